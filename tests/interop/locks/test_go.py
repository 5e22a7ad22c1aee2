"""Go takes the same modules from cairn's mount as from a proxy."""

import io
import json
import shutil
import zipfile

from registry import BASIC, SECRET, LockTest, Registry


class Go(LockTest):
    mount = "go-lock"

    def publish(self, name: str, version: str, requires: str = "", method: int = zipfile.ZIP_DEFLATED) -> None:
        module, out = f"m.example/{name}", io.BytesIO()
        manifest = f"module {module}\ngo 1.16\n{requires}\n"
        with zipfile.ZipFile(out, "w", method) as archive:
            archive.writestr(f"{module}@{version}/go.mod", manifest)
            archive.writestr(f"{module}@{version}/a.go", "package a\n")
        path = f"/{module.replace('W', '!w')}/@v/{version}"
        self.public.files |= {f"{path}.mod": manifest.encode(), f"{path}.zip": out.getvalue()}
        self.public.files[f"{path}.info"] = json.dumps({"Version": version}).encode()

    def project(self, directory: str, needs: dict[str, str], rest: str = "") -> None:
        requires = "".join(f"require m.example/{name} {version}\n" for name, version in needs.items())
        self.write(f"{directory}/go.mod", f"module app{directory.strip('.')}\ngo 1.18\n{requires}{rest}")
        self.write(f"{directory}/a.go", "package a\n" + "".join(f'import _ "m.example/{name}"\n' for name in needs))
        self.call("env", "-C", directory, "go", "mod", "tidy")

    def setUp(self) -> None:
        super().setUp()
        self.environment |= {"GOPROXY": self.public.url, "GOSUMDB": "off", "GOFLAGS": "-modcacherw"}
        self.publish("Web", "v1.0.0", "require m.example/names v1.0.0")
        for version in "v1.0.0", "v1.1.0", "v1.2.0":
            self.publish("names", version)
        replace = "replace m.example/names v1.1.0 => m.example/names v1.2.0\n"
        self.project(".", {"Web": "v1.0.0", "names": "v1.1.0"}, replace)

    def assert_same(self, *packages: str) -> None:
        listing = ["go", "list", "-deps", "-f", "{{.Module}}", *packages]
        offline = {"GOPROXY": f"file://{self.provided()}", "GOMODCACHE": str(self.root / "modules"), "GOSUMDB": ""}
        for command in ["mod", "download"], ["build", *packages]:
            self.call("go", *command, **offline)
        self.assertEqual(self.call(*listing, **offline), self.call(*listing))

    def test_a_module_with_a_replacement(self) -> None:
        self.assert_same(".")

    def test_a_workspace_and_a_second_proxy(self) -> None:
        self.publish("jobs", "v1.0.0")
        self.project("worker", {"jobs": "v1.0.0"})
        self.call("go", "work", "init", ".", "worker")
        self.environment["GOPROXY"] = f"{Registry().url},{self.public.url}"
        self.assert_same(".", "./worker")

    def test_a_private_proxy_that_packs_differently_gives_the_same_image(self) -> None:
        expected, private = self.digest(), Registry(BASIC)
        shutil.rmtree(self.root / "store")
        self.publish("names", "v1.2.0", method=zipfile.ZIP_STORED)
        private.files = self.public.files
        self.environment["GOPROXY"] = f"http://ann:{SECRET}@{private.host}"
        self.provided()
        self.assertEqual(self.digest(), expected)

    def test_a_changed_module_is_refused(self) -> None:
        self.publish("names", "v1.2.0", "// changed")
        self.assert_refused("(?s)(m.example/names@v1.2.0.*not the file that the lock file names.*){2}")
