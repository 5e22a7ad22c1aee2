"""What lies in an application's directory besides its sources, and other everyday inputs."""

import json
import os
import subprocess
import time

from application import ApplicationTest
from world import CAIRN


class Context(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("Dockerfile", "FROM scratch\nCOPY . /app\n")

    def test_a_build_never_packs_its_earlier_output(self) -> None:
        self.write("existing/source", "a")
        first = self.digest()
        for output in "image[1].tar", "new/files", "existing", ".":
            self.assertEqual(self.digest("-o", output), first, output)
        self.call("sh", "-c", '"$0" build -o type=docker . >piped.tar', CAIRN)
        self.cairn("export", ".", "exported.tgz")
        self.assertIn(first, self.cairn("reproduce", "--with=none", "."))

    def test_a_directory_outside_the_context_is_read_like_the_context(self) -> None:
        self.write("Dockerfile", "FROM scratch\nCOPY --from=extra . /\n")
        self.write("../@extra/.dockerignore", "secret")
        self.write("../@extra/secret", "")
        self.write("../@extra/bin/run", "").chmod(0o700)
        (self.root / "@extra/link").symlink_to("bin/run")
        for text in "first", "second":
            self.write("../@extra/note", text)
            out = self.files("--build-context", "extra=../@extra")
            self.assertEqual((out / "note").read_text(), text)
        self.assertEqual(sorted(os.listdir(out)), [".dockerignore", "bin", "link", "note"])
        self.assertEqual((os.readlink(out / "link"), (out / "bin/run").stat().st_mode & 0o777), ("bin/run", 0o755))
        self.assertIn("equal", self.cairn("reproduce", "--with=none", "--build-context=extra=../@extra", "."))
        self.cairn("build", "--build-context", "extra=../missing", ".", status=2)

    def test_arguments_have_the_names_that_docker_allows(self) -> None:
        lines = 'ARG A=1 # don\'t use 2.0 (see $DOCS)\nARG my-flag=x 9lives\nARG "B"=2\n'
        self.write("Dockerfile", f"ARG GLOBAL # too\nFROM scratch\n{lines}COPY Dockerfile /$A$B\n")
        self.assertEqual(os.listdir(self.files()), ["12"])

    def test_an_application_does_not_get_the_estimate_of_another(self) -> None:
        self.digest()
        self.write("changed", "")
        self.assertRegex(self.cairn("build", "--dry-run", "."), "app/main +about")
        self.write("../other/Dockerfile", "FROM scratch\nCOPY Dockerfile /\n")
        self.assertIn("never timed", self.cairn("build", "--dry-run", "../other"))

    def test_a_step_that_waits_for_the_network_is_explained_while_it_runs(self) -> None:
        self.with_shell("RUN for try in 1 2; do nslookup -timeout=1 -retry=1 a.invalid; done; sleep 3; touch /done")
        words, pipe = [CAIRN, "build", "-o", self.root / "out", "."], subprocess.PIPE
        with subprocess.Popen(words, cwd=self.dir, env=self.environment, stdout=pipe, stderr=pipe, text=True) as build:
            warning = next(line for line in build.stderr if line.startswith("Warning"))
            warned = time.monotonic()
            self.assertRegex(warning, "Dockerfile:4 tried to reach a name server.*--allow-network")
            self.assertNotIn("Warning", build.stderr.read())
        self.assertGreater(time.monotonic() - warned, 1)
        self.assertTrue((self.root / "out/done").exists())

    def test_an_output_that_is_meant_as_an_input_stays(self) -> None:
        self.write("Dockerfile", "FROM scratch AS vendor\nCOPY Dockerfile /a\nFROM scratch\nCOPY . /\n")
        self.cairn("build", "--target=vendor", "-o", "vendor", ".")
        self.cairn("build", "-o", "out", ".")
        self.write("Dockerfile", "FROM scratch\nCOPY out /\n")
        self.assertTrue((self.files() / "vendor/a").exists())

    def test_untracked_files_are_named_before_they_are_recorded(self) -> None:
        self.write(".gitignore", "notes")
        self.write("notes", "To do")
        self.write(".dockerignore", ".git")
        self.write("cairn.toml", "")
        self.call("sh", "-c", "git init -q && git add .")
        for command in ["build", "--update"], ["reproduce", "--with=none"], ["lint"]:
            self.assertIn("no clone can repeat it: notes.", self.cairn(*command, "."))
        self.assertIn("Checked app/main: 1 warning", self.cairn("lint", "."))
        self.write(".dockerignore", ".git\nnotes")
        self.assertNotIn("does not track", self.cairn("build", "--update", "."))

    def test_a_build_is_reported_once(self) -> None:
        said = self.cairn("build", "--json", ".")
        self.assertEqual((said.count('"package-finished"'), said.count('"cached":true')), (1, 0))

    def test_a_development_servers_socket_is_left_out(self) -> None:
        self.call("python3", "-c", "import socket; socket.socket(socket.AF_UNIX).bind('socket')")
        self.assertEqual(os.listdir(self.files() / "app"), ["Dockerfile"])

    def test_a_daemon_is_ended_with_a_warning(self) -> None:
        self.with_shell("RUN sleep 600 &")
        self.assertIn("left processes running", self.cairn("build", "."))

    def test_a_test_build_does_not_take_the_tag_latest(self) -> None:
        self.cairn("build", "-t", "localhost/shop:test", "-o", "image.tar", ".")
        manifest = json.loads(self.call("tar", "xOf", "image.tar", "manifest.json"))
        self.assertEqual(manifest[0]["RepoTags"], ["localhost/shop:test"])

    def test_an_ignore_file_is_read_as_people_save_it_or_refused_with_the_cause(self) -> None:
        self.write("notes", "To do")
        for encoding in "utf-8-sig", "utf-16":
            (self.dir / ".dockerignore").write_bytes("notes\r\n.dockerignore\r\n".encode(encoding))
            self.assertEqual(os.listdir(self.files() / "app"), ["Dockerfile"], encoding)
        self.write(".dockerignore", "# Ours.\rnotes\r")
        self.assertIn("line 1 has a carriage return", self.cairn("build", ".", status=1))

    def test_a_deeply_nested_file_gets_a_short_refusal(self) -> None:
        for mount, name in ("pnpm-lock", "pnpm-lock.yaml"), ("python-lock", "uv.lock"), ("python-lock", "cairn.toml"):
            self.write("Dockerfile", f"FROM scratch\nCOPY --from={mount} / /\n")
            self.write(name, ("a: " if mount == "pnpm-lock" else "a = ") + "[" * 200_000)
            said = self.cairn("build", ".", status=1)
            self.assertRegex(said, f"(?s){name}.*line 1: ")
            self.assertLess(len(said), 1000)
