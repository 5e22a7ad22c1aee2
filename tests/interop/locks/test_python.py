"""pip installs from cairn's mount what uv, Poetry and pip install from their own lock files."""

import hashlib
import io
import os
import platform
import sys
import tempfile
import zipfile
from pathlib import Path
from urllib.parse import quote

from application import free_port, wait_for
from registry import BASIC, SECRET, TOOLS, LockTest, Registry, tarball

MUSL = f"musllinux_1_2_{platform.machine()}"
PACKAGES = {
    "web-1.0": ["names<3", "Win.Api; sys_platform == 'win32'", "socks; extra == 'proxy'", "cache; extra == 'fast'"],
    "names-2.0": [],
    "names-3.0": [],
    "win_api-1.0": ["colours"],
    "colours-1.0": [],
    "socks-1.0": ["backport; python_version < '3.10'"],
    "backport-1.0": [],
    "cache-1.0": [],
    "fork-1.0": [],
    "fork-2.0": [],
    "tester-1.0": ["colours"],
}
PROJECT = '[project]\nname = "{}"\nversion = "1"\nrequires-python = ">=3.9"\ndependencies = {}\n'
NEEDS = ["web[proxy]", "fork==2.0; python_version < '3.10'", "fork==1.0; python_version >= '3.10'"]
MAIN = {"web-1.0", "names-2.0", "socks-1.0", "fork-1.0"}
POETRY = """[tool.poetry]
package-mode = false
source = [{{name = "open", url = "{}/simple"}}, {{name = "our-own", url = "{}/simple", priority = "explicit"}}]
extras.fast = ["cache"]
group.dev.dependencies.tester = "*"
[tool.poetry.dependencies]
python = "^3.9"
web = {{version = "^1", extras = ["proxy"]}}
fork = [{{version = "^2", python = "~3.9"}}, {{version = "^1", python = ">=3.10"}}]
cache = {{version = "*", optional = true}}
backport = {{version = "*", platform = "darwin"}}
billing = {{version = "*", source = "our-own"}}
"""


def wheel(release: str, needs: list[str], tag: str = "py3-none-any") -> bytes:
    (name, version), out = release.split("-"), io.BytesIO()
    lines = [f"Name: {name}", f"Version: {version}", "Provides-Extra: proxy", "Provides-Extra: fast"]
    lines += [f"Requires-Dist: {need}" for need in needs]
    files = {
        f"{name}.py": f"# {tag}",
        f"{release}.dist-info/METADATA": "\n".join(["Metadata-Version: 2.1", *lines, ""]),
        f"{release}.dist-info/WHEEL": f"Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: {tag}\n",
        f"{release}.dist-info/RECORD": "",
    }
    with zipfile.ZipFile(out, "w") as archive:
        for path, text in files.items():
            archive.writestr(path, text or "".join(f"{file},,\n" for file in files))
    return out.getvalue()


def publish(index: Registry, file: str, content: bytes) -> str:
    """Returns the file's option for a requirements file."""
    checksum, page = hashlib.sha256(content).hexdigest(), f"/simple/{file.split('-')[0].replace('_', '-')}/"
    link = f'<a href="../../files/{quote(file)}#sha256={checksum}">{file}</a>'.encode()
    index.files |= {f"/files/{file}": content, page: index.files.get(page, b"<!DOCTYPE html>") + link}
    return f"--hash=sha256:{checksum}"


def releases(directory: Path, having: str = "METADATA") -> set[str]:
    return {file.parent.stem for file in directory.rglob(f"*.dist-info/{having}")}


class Python(LockTest):
    mount = "python-lock"

    def setUp(self) -> None:
        super().setUp()
        for release, needs in PACKAGES.items():
            publish(self.public, f"{release}-py3-none-any.whl", wheel(release, needs))
        self.private = Registry(BASIC)
        self.billing = publish(self.private, "billing-1.0+acme-py3-none-any.whl", wheel("billing-1.0+acme", []))
        self.environment |= {
            "PIP_CONFIG_FILE": os.devnull,
            "PIP_DISABLE_PIP_VERSION_CHECK": "1",
            "PIP_INDEX_URL": f"{self.public.url}/simple",
            "UV_DEFAULT_INDEX": f"{self.public.url}/simple",
            "UV_PYTHON": sys.executable,
            "POETRY_KEYRING_ENABLED": "false",
        }

    def pip(self, requirements: Path, *options: str) -> Path:
        site = Path(tempfile.mkdtemp(dir=self.root))
        requirements.write_text(requirements.read_text().replace("///python", f"//{requirements.parent}"))
        self.call("pip", "install", "--no-compile", "--target", site, "-r", requirements, *options)
        return site

    def installed(self, requirements: Path) -> set[str]:
        return releases(self.pip(requirements, "--no-index", "--no-deps"))

    def synced(self, *options: str) -> set[str]:
        self.call("uv", "sync", "--no-default-groups", "--no-install-local", *options)
        return releases(self.dir / ".venv")

    def test_uv_with_markers_extras_groups_and_its_exports(self) -> None:
        more = 'optional-dependencies.fast = ["web[fast]"]\n[dependency-groups]\ndev = ["tester"]\n'
        self.write("pyproject.toml", PROJECT.format("app", NEEDS) + more + "[tool.uv]\npackage = true\n")
        self.assertEqual(self.synced(), MAIN)
        out = self.provided()
        for name, options in {"locked": [], "extra-fast": ["--extra=fast"], "group-dev": ["--group=dev"]}.items():
            self.assertEqual(self.installed(out / f"{name}.txt"), self.synced(*options), name)
        resolved = self.pip(out / "requirements.txt")
        self.assertEqual(releases(resolved), MAIN)
        self.assertEqual(releases(resolved, "REQUESTED"), {"web-1.0", "fork-1.0"}, "existing images would change")
        for file in "pylock.toml", "requirements.txt":
            self.call("uv", "export", "--no-dev", "-o", file)
            self.write("cairn.toml", f'locks.python-lock = "{file}"')
            self.assertEqual(self.installed(self.provided() / "locked.txt"), MAIN, file)

    def test_uv_with_a_workspace_an_override_conflicts_and_other_sources(self) -> None:
        self.write(
            "pyproject.toml",
            PROJECT.format("app", ["shared", "billing", "cache", "vendored"])
            + f"""optional-dependencies = {{old = ["fork==1.0", "spoon"], new = ["fork==2.0", "spoon"]}}
            [tool.uv]
            workspace.members = ["worker"]
            override-dependencies = ["names==3.0"]
            conflicts = [[{{extra = "old"}}, {{extra = "new"}}]]
            index = [{{name = "our-own", url = "{self.private.url}/simple", explicit = true}}]
            [tool.uv.sources]
            shared.path = "shared"
            billing.index = "our-own"
            cache.url = "{self.public.url}/files/cache-1.0-py3-none-any.whl"
            vendored.path = "vendored-1.0-py3-none-any.whl"
            """,
        )
        self.write("shared/pyproject.toml", PROJECT.format("shared", ["web"]))
        self.write("worker/pyproject.toml", PROJECT.format("worker", ["tester"]))
        publish(self.public, "spoon-1.0-py3-none-any.whl", wheel("spoon-1.0", ["fork"]))
        (self.dir / "vendored-1.0-py3-none-any.whl").write_bytes(wheel("vendored-1.0", []))
        self.environment |= {"UV_INDEX_OUR_OWN_USERNAME": "ann", "UV_INDEX_OUR_OWN_PASSWORD": SECRET}
        self.assertIn("names-3.0", self.synced())
        self.private.requests.clear()
        self.assert_refused(f"CAIRN_INDEXES={self.private.url}")
        self.assertEqual(self.private.requests, [])
        self.assert_kept_private("billing")
        self.environment["CAIRN_INDEXES"] = self.private.url
        out = self.provided()
        self.assertIn("shared is your own code", self.said)
        for name, options in {"locked": [], "extra-old": ["--extra=old"], "extra-new": ["--extra=new"]}.items():
            self.assertEqual(self.installed(out / f"{name}.txt"), self.synced(*options) | {"vendored-1.0"}, name)
        self.assertEqual(self.installed(out / "package-worker.txt"), self.synced("--package=worker"))

    def test_uv_with_a_commit_in_git(self) -> None:
        file = "tool-1-py3-none-any.whl"
        backend = '[build-system]\nrequires = []\nbuild-backend = "backend"\nbackend-path = ["."]\n'
        self.write("../repo/a/b/pyproject.toml", PROJECT.format("tool", ["cache"]) + backend)
        code = f"import shutil\ndef build_wheel(out, *_):\n    shutil.copy({file!r}, out)\n    return {file!r}\n"
        self.write("../repo/a/b/backend.py", code).with_name(file).write_bytes(wheel("tool-1", ["cache"]))
        for words in "init", "add .", "-c user.name=a -c user.email=a@example.org commit -m a":
            self.call("git", "-C", "../repo", *words.split())
        port, daemon = free_port(), self.call("git", "--exec-path").strip() + "/git-daemon"
        self.start(daemon, "--export-all", "--listen=127.0.0.1", f"--port={port}", f"--base-path={self.root}")
        wait_for(port)
        self.call("git", "config", "--global", f"url.git://127.0.0.1:{port}/.insteadOf", f"{self.public.url}/")
        self.write("pyproject.toml", PROJECT.format("app", [f"tool @ git+{self.public.url}/repo#subdirectory=a/b"]))
        self.assertEqual(self.synced(), {"tool-1", "cache-1.0"})
        self.assertEqual(self.installed(self.provided() / "locked.txt"), {"tool-1", "cache-1.0"})

    def compare_with_poetry(self, version: int) -> None:
        self.write("pyproject.toml", POETRY.format(self.public.url, self.private.url))
        self.write("../home/.config/pypoetry/auth.toml", f'[http-basic.our-own]\nusername="ann"\npassword="{SECRET}"')
        self.environment["CAIRN_INDEXES"] = self.private.url
        for name, options in {"locked": "--only main", "extra-fast": "--only main -E fast", "group-dev": ""}.items():
            self.call("uv", "venv", "--clear", "--no-project")
            self.call(TOOLS / f"poetry-{version}/bin/poetry", "install", *options.split())
            self.assertLess(MAIN, releases(self.dir / ".venv"))
            self.assertEqual(self.installed(self.provided() / f"{name}.txt"), releases(self.dir / ".venv"), name)
            self.assert_kept_private("billing")

    def test_poetry_1_whose_groups_are_in_pyproject_toml(self) -> None:
        self.compare_with_poetry(1)
        self.write("pyproject.toml", self.read("pyproject.toml") + 'tester = "*"\n')
        self.assertIn("tester==1.0", (self.provided() / "locked.txt").read_text())
        (self.dir / "pyproject.toml").unlink()
        self.assert_refused("groups in pyproject.toml")

    def test_poetry_2(self) -> None:
        self.compare_with_poetry(2)

    def test_pip_with_an_include_and_an_index_that_redirects_and_states_no_hashes(self) -> None:
        self.write("base.in", "\n".join(NEEDS))
        self.call("uv", "pip", "compile", "--universal", "--generate-hashes", "-o", "more/base.txt", "base.in")
        self.private.files["/simple/billing/"] = b'<a href="/files/billing-1.0%2Bacme-py3-none-any.whl">a</a>'
        file = "/files/billing-1.0+acme-py3-none-any.whl"
        self.public.files["/blob"], self.private.files[file] = self.private.files[file], f"{self.public.url}/blob"
        index = f"--extra-index-url http://ann:${{TOKEN}}@{self.private.host}/simple"
        own = self.write("requirements.txt", f"{index}\n-r more/base.txt\nbilling==1.0+acme {self.billing}\n")
        self.environment |= {"CAIRN_INDEXES": self.private.url, "TOKEN": f"{SECRET}-expired"}
        self.assert_refused("simple/billing/: 401")
        self.environment["TOKEN"] = SECRET
        self.assertEqual(releases(self.pip(own)), self.installed(self.provided() / "locked.txt"))
        self.assert_kept_private("billing")

    def test_pip_lock_with_a_mirror_that_is_an_index_and_a_login_in_netrc(self) -> None:
        self.call("pip", "lock", *NEEDS)
        self.private.files, self.public.files = self.public.files, {}
        self.write("../home/.netrc", f"machine {self.private.host} login ann password {SECRET}")
        self.cairn("fetch", "--set-mirror", f"pypi={self.private.url}/simple")
        self.assertEqual(self.installed(self.provided() / "locked.txt"), MAIN)

    def test_a_wheel_for_musl_is_preferred_and_its_lack_is_named_before_the_build(self) -> None:
        tags = [f"cp313-cp313-{MUSL}", "py3-none-any", f"cp313-cp313-manylinux1_{platform.machine()}"]
        musl, pure, glibc = (publish(self.public, f"fast-1-{tag}.whl", wheel("fast-1", [], tag)) for tag in tags)
        self.write("requirements.txt", f"fast==1 {musl} {pure} {glibc}")
        site = self.pip(self.provided() / "locked.txt", "--no-deps", "--python-version=3.13", f"--platform={MUSL}")
        self.assertIn(MUSL, (site / "fast.py").read_text())
        self.write("requirements.txt", f"fast==1 {glibc}")
        self.assert_refused("fast==1 has neither a wheel for musl")
        source = tarball("fast-1", {"pyproject.toml": 'build-system.requires = ["Cffi>=1"]', "fast.c": ""})
        self.write("requirements.txt", f"fast==1 {glibc} {publish(self.public, 'fast-1.tar.gz', source)}")
        for _ in "fetched", "cached":
            self.assertRegex(self.cairn("build", "."), "fast==1 has no wheel .* cffi.* C compiler")

    def test_a_group_that_cannot_be_installed_on_musl_is_named_before_the_build(self) -> None:
        file = f"fast-1-cp313-cp313-manylinux1_{platform.machine()}.whl"
        self.write(
            "pylock.toml",
            'lock-version = "1.0"\ndependency-groups = ["dev"]\n[[packages]]\nname = "fast"\nversion = "1"\n'
            'marker = "\'dev\' in dependency_groups"\n'
            f'wheels = [{{name = "{file}", url = "{self.public.url}/{file}", hashes.sha256 = "{"0" * 64}"}}]\n',
        )
        self.assertRegex(self.cairn("build", "."), "fast==1 has no wheel .* cannot install group-dev.txt")

    def test_a_file_that_cannot_be_honoured_is_refused(self) -> None:
        self.write("../outside.whl", "")
        for file, text, message in [
            ("uv.lock", "\n", "it is empty"),
            ("uv.lock", "version = 1\n", "it is incomplete"),
            ("uv.lock", "version = 2\n", "too new"),
            ("uv.lock", "version = 1\n<<<<<<< ours\n", "line 2 begins a merge conflict"),
            ("pdm.lock", "", "pdm export"),
            ("requirements.txt", "-r other.txt", "other.txt, which does not exist"),
            ("requirements.txt", f"../outside.whl {self.billing}", "not in the application's directory"),
            ("requirements.txt", f"-i {self.public.url}/${{HOME}}", "either the login or the whole URL"),
        ]:
            self.write("cairn.toml", f'locks.python-lock = "{self.write(file, text).name}"')
            self.assert_refused(message)
