"""cargo builds offline with a crate from a private registry."""

import hashlib
import json
import os
import shutil
from pathlib import Path

from registry import SECRET, LockTest, Registry, tarball

MANIFEST = '[package]\nname = "{}"\nversion = "1.0.0"\nedition = "2021"\n'


class Cargo(LockTest):
    mount = "cargo-lock"

    def test_a_registry_with_a_token_that_the_project_or_the_user_names(self) -> None:
        private = Registry(SECRET)
        crate = tarball("billing-1.0.0", {"Cargo.toml": MANIFEST.format("billing"), "src/lib.rs": "pub struct A;"})
        entry = {"name": "billing", "vers": "1.0.0", "deps": [], "cksum": hashlib.sha256(crate).hexdigest()}
        private.files = {
            "/config.json": json.dumps({"dl": private.url, "auth-required": True}).encode(),
            "/bi/ll/billing": json.dumps(entry | {"features": {}}).encode(),
            "/billing/1.0.0/download": crate,
        }
        settings = f'[registries.own]\nindex = "sparse+{private.url}/"\ncredential-provider = "cargo:token"\n'
        self.write(".cargo/config.toml", settings)
        self.write("Cargo.toml", MANIFEST.format("app") + '[dependencies]\nbilling = {version = "1", registry = "own"}')
        self.write("src/lib.rs", "pub use billing::A;")
        self.environment["RUSTUP_HOME"] = os.environ.get("RUSTUP_HOME", str(Path.home() / ".rustup"))
        self.environment["CARGO_REGISTRIES_OWN_TOKEN"] = SECRET
        self.call("cargo", "generate-lockfile")
        self.assert_refused(f"CAIRN_INDEXES={private.url}")
        self.cairn("build", ".", CAIRN_INDEXES=private.url)
        for directory in "store", "home/.cargo":
            shutil.rmtree(self.root / directory)
        self.write("../home/.cargo/config.toml", settings)
        self.provided().rename(self.root / ".cargo")
        private.files.clear()
        self.call("cargo", "check", "--locked", CARGO_HOME=str(self.root / "empty"))
