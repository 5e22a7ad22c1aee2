"""`cairn build .` and the other commands, on a Dockerfile that pins nothing."""

import json
import os
import re
import shlex
import shutil
import tarfile

from application import ApplicationTest
from world import CAIRN, CHECKOUT, WORK

RANDOM = "head -c 9 /dev/urandom | md5sum"


class Build(ApplicationTest):
    def test_the_hint_of_log_helps_in_a_copy_of_a_built_application(self) -> None:
        self.with_shell("RUN echo $((6 * 7))")
        self.cairn("build", ".")
        self.dir = self.dir.rename(self.root / "copy")
        self.cairn("build", ".")
        hint = self.cairn("log", ".", status=1).splitlines()[-1]
        self.cairn(*hint.partition("cairn ")[2].split())
        self.assertIn("42", self.cairn("log", "."))

    def test_dockers_options_choose_the_file_stage_and_arguments(self) -> None:
        self.write("test/a", "a")
        self.write("packages/web/b", "b")
        self.write("ci/Other.dockerignore", "packages\n")
        unusable = "FROM debian:12\nRUN --mount=type=secret,id=a,required true\n"
        self.write("ci/Other", f"FROM scratch AS one\nARG TO\nCOPY . /$TO/\n{unusable}")
        self.environment["TO"] = "there"
        out = self.files("-f", "ci/Other", "--target", "one", "--build-arg", "TO")
        self.assertEqual(sorted(os.listdir(out / "there")), ["ci", "test"])
        self.assertIn("cairn pin", self.cairn("build", "-f", "ci/Other", ".", status=1))

    def test_an_image_file_has_its_tags_and_skopeo_reads_it(self) -> None:
        self.write("Containerfile", "\ufeffFROM scratch\r\nCOPY Containerfile /\r\n")
        digest = self.digest("-t", "host.example:5000/a/b:1", "-o", "image.tar")
        self.assertEqual(json.loads(self.call("skopeo", "inspect", "oci-archive:image.tar"))["Digest"], digest)
        with tarfile.open(self.dir / "image.tar") as archive:
            self.assertEqual(
                json.load(archive.extractfile("manifest.json"))[0]["RepoTags"], ["host.example:5000/a/b:1"]
            )
        self.cairn("diff", ".", "image.tar")
        self.cairn("build", "-t", "Not A Name", ".", status=2)

    def test_plain_files_are_never_written_through_a_link(self) -> None:
        self.with_shell("RUN mkdir /d && echo new >/d/a && ln /d/a /d/b && chmod 4755 /d/a\nRUN rm /d/a")
        (self.root / "elsewhere").mkdir()
        self.write("out/mine", "kept").with_name("d").symlink_to(self.root / "elsewhere")
        self.cairn("build", "-o", "out", ".")
        self.assertEqual(os.listdir(self.root / "elsewhere"), [])
        self.assertEqual((self.read("out/d/b"), self.read("out/mine")), ("new\n", "kept"))
        self.assertEqual((self.dir / "out/d/b").stat().st_mode & 0o7777, 0o755)

    def test_only_a_change_to_copied_files_repeats_a_step_even_after_gc(self) -> None:
        self.write("package.json", "1")
        self.write("real/code", "1")
        (self.dir / "link").symlink_to("real")
        self.with_shell(f"COPY package*.json /\nRUN {RANDOM} >/id\nCOPY link/code /")
        first = (self.files() / "id").read_text()
        self.write("real/code", "2")
        (self.root / "tree/packages").mkdir(parents=True)
        self.cairn("--tree", self.root / "tree", "gc")
        second = self.files()
        self.assertEqual([(second / name).read_text() for name in ("id", "code")], [first, "2"])
        self.write("package-lock.json", "")
        self.assertNotEqual((self.files() / "id").read_text(), first)

    def test_a_cache_lasts_within_a_build_and_never_into_the_next(self) -> None:
        run = "RUN --mount=type=cache,target=/cache"
        for word in "one", "two":
            self.with_shell(
                f"{run} {RANDOM} | tee /id >>/cache/log\n{run} echo {word} >>/cache/log\n{run} cp /cache/log /"
            )
            out = self.files()
            self.assertEqual((out / "log").read_text(), f"{(out / 'id').read_text()}{word}\n")
        for log in (self.root / "store/trees").glob("*/log"):
            shutil.rmtree(log.parent)
        self.write("Dockerfile", self.read("Dockerfile") + "ENV A=1\n")
        out = self.files()
        self.assertEqual((out / "log").read_text(), f"{(out / 'id').read_text()}two\n")

    def test_reproduce_log_shell_and_seeds_work_on_a_directory(self) -> None:
        run = "RUN --mount=type=cache,target=/c,uid=7"
        self.with_shell(
            f"ARG WORD\nUSER 7:7\nWORKDIR /w\n{run} mkdir /c/d && echo $WORD >/c/d/f\n"
            f"{run} touch /c/new /c/d/new && cat /c/d/f | tee /w/f\nFROM scratch\nCOPY missing /"
        )
        options = ["--build-arg=WORD=hello", "--target=shell", "."]
        self.assertIn("equal app/main", self.cairn("reproduce", "--with=none", *options))
        self.assertIn("hello", self.cairn("log", "."))
        self.assertIn("hello", self.cairn("shell", *options, "--", "cat", "/w/f"))
        self.assertIn("busybox", self.cairn("seeds", *options))

    def test_the_hints_after_a_failure_work_from_another_directory(self) -> None:
        self.with_shell("ARG WORDS\nRUN echo $WORDS >/words\nRUN tr a-z A-Z </words && false")
        application, self.dir = self.dir, self.root
        file = (application / "Dockerfile").rename(application / "other")
        said = self.cairn("build", "-f", file, "--build-arg=WORDS=two words", application, status=1)
        log, shell = map(shlex.split, re.findall("Hint: cairn (.*)", said.replace("=VALUE", "='two words'")))
        self.assertIn("TWO WORDS", self.cairn(*log))
        self.assertIn("two words", self.cairn(*shell, "--", "cat", "/words").splitlines())

    def test_cairn_tree_does_not_hide_the_application_in_the_current_directory(self) -> None:
        self.with_shell("")
        self.write("cairn.toml", 'name = "wallet"')
        self.assertIn("app/wallet", self.cairn("build", "--dry-run", CAIRN_TREE=str(CHECKOUT)))
        self.assertNotIn("app/wallet", self.cairn("build", "--dry-run", "--tree", CHECKOUT))

    def test_an_ordinary_user_gets_roots_digest(self) -> None:
        self.require(os.geteuid() == 0, "root")
        self.with_shell("RUN mkdir /a && chown 5:6 /a")
        digest = self.digest()
        WORK.chmod(0o755)
        self.root.chmod(0o777)
        user = ["setpriv", "--reuid=61999", "--regid=61999", "--clear-groups", shutil.copy(CAIRN, self.root)]
        self.assertIn(digest, self.call(*user, "--home", self.root / "theirs", "build", "."))

    def test_a_package_stays_a_package_and_never_gets_a_network(self) -> None:
        self.write("packages/core/tool/Containerfile", "FROM scratch\nCOPY Containerfile /\n")
        self.write("tool/Dockerfile", "FROM scratch\nCOPY Dockerfile /\n")
        for name in "tool", "packages/core/tool", "./packages/core/tool/":
            self.assertIn(" core/tool", self.cairn("build", name))
            self.cairn("build", "--allow-network", name, status=2)
        self.assertIn(" app/main", self.cairn("build", "./tool"))

    def test_a_refusal_names_the_line_and_a_way_out(self) -> None:
        for line in (
            "ONBUILD RUN a",
            "RUN --network=host a",
            "ADD https://a.example/b /",
            "HEALTHCHECK --timeout=3 CMD a",
        ):
            self.write("Dockerfile", f"FROM scratch\n{line}\n")
            self.assertRegex(self.cairn("build", ".", status=1), r"(?s)Dockerfile:2:.*= expected \w")

    def test_lint_finds_a_program_that_cannot_start(self) -> None:
        shutil.copy("/bin/ls", self.dir)
        self.write("Dockerfile", "FROM scratch\nCOPY ls /\n")
        self.assertRegex(self.cairn("lint", ".", status=1), r"(?s)loader /lib.*library libc\.so")
        self.with_shell("")
        self.cairn("lint", ".")
