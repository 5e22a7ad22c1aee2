"""Dependencies from lock files. The real cargo, npm and pip install from what cairn provides."""

import base64
import hashlib
import json
import os
import shutil
import sys
import zipfile
from pathlib import Path

from application import ApplicationTest, free_port, wait_for
from python_index import serve_index
from world import CHECKOUT, serve


class Locks(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.served: dict[str, bytes] = {}
        self.mirror = f"http://{serve(lambda path: self.served.get(path.rstrip('/').rsplit('/', 1)[1]))}"
        self.environment |= {f"{name}_MIRROR": self.mirror for name in ("CRATES", "NPM", "PYPI")}

    def offer(self, file: str, directory: str) -> bytes:
        self.call("tar", "czf", file, "--remove-files", directory)
        self.served[file] = (self.dir / file).read_bytes()
        return self.served[file]

    def provided(self, name: str) -> Path:
        self.write("Dockerfile", f"FROM scratch\nCOPY --from={name} / /\n")
        return self.files()

    def commit(self, name: str) -> str:
        git = ["git", "-C", f"../{name}", "-c", "user.name=a", "-c", "user.email=a@example.org"]
        for words in "init -b a/b", "add .", "commit -m a":
            self.call(*git, *words.split())
        return self.call(*git, "rev-parse", "HEAD").strip()

    def test_cargo_builds_with_a_crate_and_a_git_workspace_with_a_submodule(self) -> None:
        self.write("one-1.0.0/Cargo.toml", '[package]\nname = "one"\nversion = "1.0.0"\n')
        self.write("one-1.0.0/src/lib.rs", 'pub const A: &str = "registry";')
        checksum = hashlib.sha256(self.offer("one-1.0.0.crate", "one-1.0.0")).hexdigest()
        self.write("../repo/data/word", "submodule")
        self.commit("repo/data")
        self.write("../repo/.gitmodules", '[submodule "d"]\npath = data\nurl = ../repo/data\n')
        workspace = '[workspace]\nmembers = ["crates/*"]\npackage.version = "2.0.0"\n'
        self.write("../repo/Cargo.toml", workspace + 'dependencies.three.path = "crates/three"\n')
        member = '[package]\nname = "{}"\nversion.workspace = true\nedition = "2021"\n[dependencies]\n'
        self.write("../repo/crates/two/Cargo.toml", member.format("two") + "three.workspace = true\n")
        self.write("../repo/crates/two/src/lib.rs", "pub use three::B;")
        self.write("../repo/crates/three/Cargo.toml", member.format("three"))
        self.write("../repo/crates/three/src/lib.rs", 'pub const B: &str = include_str!("../../../data/word");')
        port = free_port()
        url, program = (f"git://127.0.0.1:{port}/repo", self.call("git", "--exec-path").strip() + "/git-daemon")
        daemon = self.start(program, "--export-all", "--listen=127.0.0.1", f"--port={port}", f"--base-path={self.root}")
        wait_for(port)
        source = f'version = "2.0.0"\nsource = "git+{url}?branch=a%2Fb#{self.commit("repo")}"\n'
        registry = next(line for line in (CHECKOUT / "Cargo.lock").read_text().splitlines() if "registry+" in line)
        self.write(
            "Cargo.lock",
            'version = 4\n[[package]]\nname = "app"\nversion = "0.0.0"\ndependencies = ["one", "two"]\n'
            f'[[package]]\nname = "one"\nversion = "1.0.0"\n{registry}\nchecksum = "{checksum}"\n'
            f'[[package]]\nname = "three"\n{source}[[package]]\nname = "two"\n{source}dependencies = ["three"]\n',
        )
        dependencies = f'one = "1"\ntwo = {{ git = "{url}", branch = "a/b" }}\n'
        self.write("Cargo.toml", f'[package]\nname = "app"\nedition = "2021"\n[dependencies]\n{dependencies}')
        self.write("src/main.rs", 'fn main() { println!("{} {}", one::A, two::B) }')
        self.provided("cargo-lock").rename(self.root / ".cargo")
        daemon.kill()
        self.served.clear()
        rustup = os.environ.get("RUSTUP_HOME", str(Path.home() / ".rustup"))
        self.assertEqual(self.call("cargo", "run", "-q", "--locked", RUSTUP_HOME=rustup), "registry submodule\n")
        self.assertIn("equal", self.cairn("reproduce", "--with=none", "."))
        self.assertRegex(self.cairn("fetch", "--locks", "l", "."), "--build-context=cargo-lock=l/")

    def test_npm_installs_what_the_lock_file_names_and_nothing_else(self) -> None:
        self.require(shutil.which("npm"), "npm")
        self.write("package/package.json", '{"name": "@a/one", "version": "1.0.0"}')
        self.write("package/index.js", "console.log('one')")
        right = self.offer("one-1.0.0.tgz", "package")
        entry = {"version": "1.0.0", "integrity": f"sha512-{base64.b64encode(hashlib.sha512(right).digest()).decode()}"}
        project = {"dependencies": {"@a/one": "^1"}, "optionalDependencies": {"mac": "1"}}
        mac = {"version": "1.0.0", "optional": True, "os": ["darwin"]}
        packages = {"": project, "node_modules/@a/one": entry, "node_modules/mac": mac}
        self.write("package.json", json.dumps(project))
        self.write("package-lock.json", json.dumps({"lockfileVersion": 3, "packages": packages}))
        self.served["one-1.0.0.tgz"] = right + b"\0"
        self.assertRaisesRegex(AssertionError, "not the file that the lock file names", self.provided, "npm-lock")
        self.served["one-1.0.0.tgz"] = right
        out = self.provided("npm-lock")
        self.write("package-lock.json", (out / "package-lock.json").read_text().replace("file:/npm", f"file:{out}"))
        self.call("npm", "ci", "--offline", "--no-audit", "--no-update-notifier", "--registry", self.mirror)
        self.assertEqual(self.call("node", "-e", "require('@a/one')"), "one\n")

    def use_index(self, url: str) -> None:
        del self.environment["PYPI_MIRROR"]
        self.call(sys.executable, "-m", "venv", "../venv")
        self.environment |= {"PIP_INDEX_URL": url, "PIP_CONFIG_FILE": os.devnull}
        self.environment["PATH"] = f"{self.root}/venv/bin:{os.environ['PATH']}"

    def test_a_private_index_provides_a_wheel_that_the_hosts_pip_cannot_use(self) -> None:
        wheel, content = "one-1.0-cp313-cp313-musllinux_1_2_x86_64.whl", b"a wheel"
        self.use_index(serve_index(wheel, content, login="ann:secret"))
        self.write("requirements.txt", f"one==1.0 --hash=sha256:{hashlib.sha256(content).hexdigest()}\n")
        self.assertEqual(next(self.provided("python-lock").rglob(wheel)).read_bytes(), content)

    def test_pip_installs_from_the_lock_files_of_uv_and_pip(self) -> None:
        wheel = "one-1.0-py3-none-any.whl"
        with zipfile.ZipFile(self.root / wheel, "w") as archive:
            archive.writestr("one.py", "")
            archive.writestr("one-1.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: one\nVersion: 1.0\n")
            archive.writestr("one-1.0.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
            archive.writestr("one-1.0.dist-info/RECORD", "")
        self.served[wheel] = (self.root / wheel).read_bytes()
        checksum = hashlib.sha256(self.served[wheel]).hexdigest()
        self.use_index(serve_index(wheel, self.served[wheel]))
        one = f'name = "one"\nversion = "1.0"\nwheels = [{{ url = "{self.mirror}/{wheel}"'
        needs = """[{ name = "one" }, { name = "win", marker = "sys_platform == 'win32'" }]"""
        for file, text in {
            "requirements.txt": f"# pip-compile\r\none==1.0 \\\r\n    --hash=sha256:{checksum}\r\n    # via app\r\n",
            "pylock.toml": f'[[packages]]\n{one}, hashes.sha256 = "{checksum}" }}]\n',
            "uv.lock": f'[[package]]\nname = "app"\nsource.virtual = "."\ndependencies = {needs}\n'
            f'[[package]]\n{one}, hash = "sha256:{checksum}" }}]\n',
        }.items():
            self.write(file, text)
            out = self.provided("python-lock")
            self.call("pip", "install", "--target", out / "site", "-r", out / "requirements.txt")
            self.assertTrue((out / "site/one.py").exists(), file)
