"""An application's date."""

import io
import json
import tarfile
import time
import tomllib

from application import ApplicationTest

# What the last release without dates recorded for the Dockerfile below.
UNDATED = "ad3c1e3a3bbdc72e2a0cf6fbae6b7ce9a85456504114fe2e97a0d5d412ae54d4"


class Dates(ApplicationTest):
    def times(self, *options: str) -> set[int]:
        """The times of all entries in the image's layers."""
        self.cairn("build", *options, "-o", self.root / "image.tar", ".")
        times = set()
        with tarfile.open(self.root / "image.tar") as image:
            for name in json.load(image.extractfile("manifest.json"))[0]["Layers"]:
                with tarfile.open(fileobj=io.BytesIO(image.extractfile(name).read())) as layer:
                    times.update(entry.mtime for entry in layer)
        return times

    def recorded_date(self) -> int:
        return tomllib.loads(self.read("cairn.toml"))["date"]

    def test_files_and_commands_get_the_stated_date_and_never_one_before_1980(self) -> None:
        self.write("site/index.html", "page")
        self.with_shell(
            "COPY site /site\nCOPY --from=extra . /extra\n"
            "RUN --mount=source=site,target=/m (echo $SOURCE_DATE_EPOCH; stat -c %Y /site /site/* /extra/* /m/*) >/seen"
        )
        future = int(time.time()) + 10**6
        for stated, date in ("", 315619200), (0, 315532800), (1700000000, 1700000000), (future, future):
            options = [f"--build-arg=SOURCE_DATE_EPOCH={stated}", "--build-context=extra=site"]
            self.assertEqual(self.times(*options), {date})
            self.assertEqual((self.files(*options) / "seen").read_text().split(), [str(date)] * 5)
            self.assertIn("equal", self.cairn("reproduce", "--with=none", *options, "."))
        self.assertIn("seconds since 1970", self.cairn("build", "--build-arg=SOURCE_DATE_EPOCH=today", ".", status=2))

    def test_each_release_is_later_than_the_last_and_an_unchanged_one_keeps_its_date(self) -> None:
        self.write("Dockerfile", "FROM scratch\nCOPY . /app\n")
        self.write("page", "one")
        digest, first = self.digest("--update"), self.recorded_date()
        self.assertLess(time.time() - first, 2 * 86400)
        self.assertEqual((self.digest("--update"), self.digest(), self.times()), (digest, digest, {first}))
        self.write("page", "two")
        for options in [], ["--platform=linux/arm64"], []:
            self.digest("--update", *options)
        self.assertGreater(self.recorded_date(), first)
        self.assertEqual((self.files() / "app/page").stat().st_mtime, self.recorded_date())
        self.digest("--platform=linux/arm64")

    def test_an_application_that_was_recorded_without_a_date_keeps_its_digest_until_it_is_updated(self) -> None:
        self.write("Dockerfile", "FROM scratch\nARG SOURCE_DATE_EPOCH\nCOPY Dockerfile /\n")
        self.write("cairn.toml", 'args = { SOURCE_DATE_EPOCH = "1700000000" }\n')
        self.write("digests/app.txt", f"{UNDATED} main -\n")
        self.assertEqual(self.times(), {0})
        self.assertIn("equal", self.cairn("reproduce", "--with=none", "."))
        self.assertEqual(self.times("--update"), {1700000000})

    def test_an_application_is_the_same_base_from_the_store_and_from_a_layout(self) -> None:
        self.write("Dockerfile", "FROM scratch\nCOPY Dockerfile /\n")
        base = self.digest("-o", "../base.tar")
        self.call("sh", "-c", "mkdir ../base && tar xf ../base.tar -C ../base")
        self.write("Dockerfile", f"FROM localhost/app/main@{base}\nCOPY Dockerfile /second\n")
        digest = self.digest()
        self.environment |= {"CAIRN_HOME": str(self.root / "other"), "CAIRN_IMAGES": str(self.root / "base")}
        self.assertEqual(self.digest(), digest)
