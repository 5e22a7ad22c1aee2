"""npm, pnpm and Yarn install the same files from cairn's mount as from their registries."""

import base64
import hashlib
import json
import shutil
import tempfile
from pathlib import Path

from registry import SECRET, TOOLS, LockTest, Registry, tarball


def publish(registry: Registry, name: str, version: str, content: bytes = b"", path: str = "", **keys: object) -> str:
    manifest = {"name": name, "version": version, **keys}
    files = {"package.json": json.dumps(manifest), "lib/./é.js": "", "bin/run.js": "#!/bin/sh", "lib/é.js": version}
    content, path = content or tarball("package", files), path or f"/{name}/-/{name.split('/')[-1]}-{version}.tgz"
    manifest["dist"] = {
        "tarball": registry.url + path,
        "shasum": hashlib.sha1(content).hexdigest(),
        "integrity": f"sha512-{base64.b64encode(hashlib.sha512(content).digest()).decode()}",
    }
    versions = json.loads(registry.files.get(f"/{name}", "{}")).get("versions", {}) | {version: manifest}
    times = dict.fromkeys(versions, "2020-01-01T00:00:00.000Z")
    page = {"name": name, "dist-tags": {"latest": version}, "versions": versions, "time": times}
    registry.files |= {path: content, f"/{name}": json.dumps(page).encode()}
    return registry.url + path


class Node(LockTest):
    def setUp(self) -> None:
        super().setUp()
        self.private = Registry(f"Bearer {SECRET}")
        publish(self.private, "@acme/ui", "1.0.0", path="/download/@acme/ui/1.0.0/0123abcd")
        publish(self.public, "web", "1.0.0", dependencies={"names": "^1"}, optionalDependencies={"mac": "1"})
        publish(self.public, "@types/web", "1.0.0", peerDependencies={"web": "*"})
        publish(self.public, "mac", "1.0.0", os=["darwin"])
        publish(self.public, "tester", "1.0.0", bin={"tester": "bin/run.js"})
        for version in "1.0.0", "2.0.0":
            publish(self.public, "names", version)
        local = tarball("package", {"package.json": '{"name": "local", "version": "1.0.0"}'})
        (self.dir / "local.tgz").write_bytes(local)
        self.needs = {"web": "1", "@types/web": "1", "@acme/ui": "1", "new": "npm:names@2", "local": "file:./local.tgz"}
        self.needs["sheet"] = publish(self.public, "sheet", "1.0.0", path="/cdn/sheet-1.0.0.tgz")
        self.manifest = {"name": "app", "private": True, "workspaces": ["member"], "dependencies": self.needs}
        self.manifest["devDependencies"] = {"tester": "1"}
        self.write("member/package.json", '{"name": "member", "version": "1.0.0", "dependencies": {"names": "2"}}')
        self.write(".npmrc", f"@acme:registry={self.private.url}/\n")
        self.write("../home/.npmrc", f"registry={self.public.url}/\n//{self.private.host}/:_authToken=${{TOKEN}}\n")
        self.environment |= {"TOKEN": SECRET, "npm_config_audit": "false", "npm_config_update_notifier": "false"}

    def offer_tool(self, name: str, version: str, **keys: object) -> bytes:
        content = (TOOLS / f"{name.lstrip('@').replace('/', '-')}-{version}.tgz").read_bytes()
        publish(self.public, name, version, content, **keys)
        return content

    def take_installed(self) -> set[tuple[str, object]]:
        """Removes the installed files and links, and returns them without the package manager's records."""
        paths = [path for path in self.dir.glob("**/node_modules/**/*") if not path.name.startswith(".")]
        found = {(str(path), hash(path.read_bytes())) for path in paths if path.is_file()}
        links = {(str(path), path.readlink()) for path in paths if path.is_symlink()}
        for directory in "node_modules", "member/node_modules", ".yarn":
            shutil.rmtree(self.dir / directory, ignore_errors=True)
        return found | links

    def install_natively(self, *command: object) -> None:
        self.write("package.json", json.dumps(self.manifest))
        self.call(*command, "install")
        self.expected = self.take_installed()
        self.assertIn(f"{self.dir}/node_modules/.bin/tester", dict(self.expected))

    def go_offline(self) -> Path:
        """Returns the mount. Like a RUN line, what follows has no registry, cache or login."""
        out = self.provided()
        self.assert_kept_private("acme")
        self.public.files, self.private.files = {}, {}
        self.environment |= {"HOME": tempfile.mkdtemp(dir=self.root), "TOKEN": ""}
        self.environment["npm_config_registry"] = self.environment["pnpm_config_registry"] = self.public.url
        return out

    def assert_same(self) -> None:
        self.assertEqual(self.take_installed(), self.expected)

    def assert_production(self, *command: object) -> None:
        self.call(*command)
        self.assertEqual([(self.dir / "node_modules" / name).exists() for name in ("web", "tester")], [True, False])


class Npm(Node):
    mount = "npm-lock"

    def test_npm(self) -> None:
        self.install_natively("npm")
        out = self.go_offline()
        self.assertIn("sheet comes from a URL", self.said)
        self.write("package-lock.json", (out / "package-lock.json").read_text().replace("file:/npm", f"file:{out}"))
        self.call("npm", "cache", "add", *out.glob("urls/*"))
        self.call("npm", "ci", "--offline")
        self.assert_same()

    def publish_with(self, name: str, files: dict[str, object], **keys: object) -> None:
        files = {"package.json": {"name": name, "version": "1.0.0", **keys}} | files
        content = tarball("package", {path: json.dumps(value) for path, value in files.items()})
        publish(self.public, name, "1.0.0", content, **keys)
        self.needs[name] = "1"

    def test_shrinkwrap_files_and_bundles_install_offline(self) -> None:
        release = json.loads(self.public.files["/names"])["versions"]["1.0.0"]["dist"]
        locked = {"version": "1.0.0", "resolved": release["tarball"], "integrity": release["integrity"]}
        needs = {"dependencies": {"names": "*"}}
        shrinkwrap = {"lockfileVersion": 3, "packages": {"": needs, "node_modules/names": locked}}
        self.publish_with("wrapped", {"npm-shrinkwrap.json": shrinkwrap}, _hasShrinkwrap=True, **needs)
        inner = {"node_modules/unpublished/package.json": {"name": "unpublished", "version": "1.0.0"}}
        self.publish_with("full", inner, dependencies={"unpublished": "1"}, bundleDependencies=["unpublished"])
        self.publish_with("empty", {}, dependencies={"left-out": "1"}, bundleDependencies=["left-out"])
        self.publish_with("left-out", {})
        self.manifest["bundleDependencies"] = ["@types/web"]
        self.write("package.json", json.dumps(self.manifest))
        self.call("npm", "install", "--package-lock-only")
        # These are the entries that npm writes for bundles if it has seen their packages elsewhere.
        lock = json.loads(self.read("package-lock.json"))
        entry = lock["packages"]["node_modules/left-out"] | {"inBundle": True}
        lock["packages"]["node_modules/empty/node_modules/left-out"] = entry
        lock["packages"]["node_modules/full/node_modules/unpublished"]["integrity"] = "sha512-AAAA"
        self.write("package-lock.json", json.dumps(lock))
        self.call("npm", "ci")
        self.expected = self.take_installed()
        out = self.go_offline()
        self.assertIn("wrapped has its own npm-shrinkwrap.json", self.said)
        self.write("package-lock.json", (out / "package-lock.json").read_text().replace("file:/npm", f"file:{out}"))
        self.call("npm", "cache", "add", *out.glob("urls/*"))
        self.call("npm", "ci", "--offline")
        self.assert_same()

    def test_a_package_from_git_is_refused_by_name(self) -> None:
        package = {"version": "1.0.0", "resolved": f"git+{self.public.url}/a.git#0", "integrity": "sha512-AAAA"}
        self.write("package-lock.json", json.dumps({"packages": {"node_modules/forked": package}}))
        self.assert_refused("forked .* npm pack")


class Pnpm(Node):
    mount = "pnpm-lock"

    def compare(self, version: str, *command: object, **keys: object) -> None:
        checksum = hashlib.sha512(self.offer_tool("pnpm", version, **keys)).hexdigest()
        self.manifest["packageManager"] = f"pnpm@{version}+sha512.{checksum}"
        self.write("pnpm-workspace.yaml", "packages: [member]\n")
        self.write("package.json", json.dumps(self.manifest))
        self.call(*command, "install", "--lockfile-only")
        self.install_natively(*command, "--frozen-lockfile")
        out = self.go_offline()
        self.call(out / "install")
        self.assertIn("01 Jan 1970", self.read("node_modules/.modules.yaml"))
        self.assert_same()
        self.assert_production(out / "install", "--prod")

    def test_pnpm_8(self) -> None:
        # This version records no hash for a URL.
        del self.needs["sheet"]
        self.compare("8.15.9", "node", TOOLS / "pnpm-8.15.9/bin/pnpm.cjs")

    def test_pnpm_10(self) -> None:
        self.compare("10.34.11", "node", TOOLS / "pnpm-10.34.11/bin/pnpm.cjs")

    def test_pnpm_12_which_locks_itself(self) -> None:
        program = next(TOOLS.glob("pnpm-exe*/pnpm"))
        name = json.loads(program.with_name("package.json").read_text())["name"]
        self.offer_tool(name, "12.31.0")
        self.compare("12.31.0", program, optionalDependencies={name: "12.31.0"})


class Yarn(Node):
    mount = "yarn-lock"

    def compare(self) -> None:
        out = self.go_offline()
        self.call(out / "install")
        self.assert_same()
        self.assert_production(out / "install", "--production")

    def test_yarn_1(self) -> None:
        self.offer_tool("yarn", "1.22.22")
        self.environment |= {"YARN_REGISTRY": self.public.url, "YARN_DISABLE_SELF_UPDATE_CHECK": "true"}
        # For root, the default cache is outside HOME, and would hold the local archive of an earlier run.
        self.install_natively("node", TOOLS / "yarn-1.22.22/bin/yarn.js", "--cache-folder", self.root / "cache")
        self.compare()

    def test_yarn_4_after_the_printed_remedies(self) -> None:
        self.offer_tool("@yarnpkg/cli-dist", "4.19.0")
        program = TOOLS / "yarnpkg-cli-dist-4.19.0/bin/yarn.js"
        self.manifest["packageManager"] = f"yarn@4.19.0+sha224.{hashlib.sha224(program.read_bytes()).hexdigest()}"
        scope = {"npmRegistryServer": self.private.url, "npmAuthToken": "${TOKEN:-}"}
        settings = {"nodeLinker": "node-modules", "enableTelemetry": False, "unsafeHttpWhitelist": ["127.0.0.1"]}
        settings |= {"npmRegistryServer": self.public.url, "npmScopes": {"acme": scope}}
        self.write(".yarnrc.yml", json.dumps(settings | {"compressionLevel": "mixed"}))
        self.write("../home/.npmrc", "")
        self.environment["CAIRN_INDEXES"] = f"{self.public.url} {self.private.url}"
        publish(self.public, "native", "1.0.0", os=["linux"])
        publish(self.public, "web", "1.1.0", optionalDependencies={"mac": "1", "native": "1"})
        self.install_natively("node", program)
        for remedy in "config set compressionLevel 0", "add --dev native-1.0.0@npm:native@1.0.0":
            self.assert_refused(f"run yarn {remedy}")
            self.call("node", program, *remedy.split())
            self.call("node", program, "install")
        self.expected = self.take_installed()
        path = "/web/-/web-1.1.0.tgz"
        right, self.public.files[path] = self.public.files[path], self.public.files["/web/-/web-1.0.0.tgz"]
        self.assert_refused("not the file that the lock file names")
        self.public.files[path] = right
        self.compare()
