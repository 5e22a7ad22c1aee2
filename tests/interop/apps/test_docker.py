"""What only applications may write gives the digest of stock Docker."""

import buildkit
from application import ApplicationTest
from world import HOST, TOP, World, signed

LINES = [
    "COPY a b /bin",
    "COPY a b /new",
    "COPY d e /new",
    "COPY d a /new",
    "WORKDIR /w\nCOPY a b d .",
    "HEALTHCHECK CMD wget -q localhost || exit 1",
    'HEALTHCHECK --interval=90s --timeout=500ms --start-period=2h --retries=10 CMD ["a", "b"]\nSHELL ["/bin/sh"]',
    "HEALTHCHECK --retries=3 --start-interval=1.5s CMD a\nHEALTHCHECK NONE",
    "COPY a /w/\nRUN mkdir /w/modules\nFROM scratch\nCOPY --from=shell /w /w\nCOPY a b /w/",
    "MAINTAINER Ada <ada@example.org>",
    'RUN --network=default echo "$LC_ALL$TZ" >/locale',
    "RUN --mount=type=cache,id=c,target=/x echo 1 >/x/f\nRUN --mount=type=cache,id=c,target=/y cp /y/f /f",
]


class Docker(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.require(buildkit.start(), "root and Debian's BuildKit")

    def test_the_digest_is_dockers(self) -> None:
        for name in "a", "b", "d/c", "e/f":
            self.write(name, name * ord(name[0]))
        for lines in LINES:
            with self.subTest(lines):
                self.with_shell(lines)
                self.assertEqual(self.digest(), buildkit.digest(self.dir))

    def test_secrets_have_dockers_paths_and_owners_and_leave_no_trace(self) -> None:
        file = buildkit.SHARED / "secret"
        file.write_text("example")
        self.with_shell(
            "RUN --mount=type=secret,id=a --mount=type=secret,id=absent stat -c '%n %a %u %s' /run/secrets/* >/one\n"
            "RUN --mount=type=secret,target=/new/a,uid=5,gid=6,mode=0440 stat -c '%a %u %g %s' /new/a >/two"
        )
        option = f"--secret=id=a,src={file}"
        self.assertEqual(self.digest(option), buildkit.digest(self.dir, option))

    def test_files_and_directories_have_dockers_times(self) -> None:
        for name in "a", "d/c":
            self.write(name, name)
        self.with_shell(
            "RUN mkdir -p /old/a/b /old/c/d && touch /old/a/b/f /old/gone && find /old | xargs touch -d @1000000000\n"
            "RUN cp -a /old /kept && tar cf /old.tar -C /old a && touch /old/a/b/new && rm /old/gone\n"
            "FROM shell\nCOPY --from=shell /old /copy\nCOPY --from=shell /kept/a /bin\nCOPY a /kept/a/b/\n"
            "COPY d /kept/c\nWORKDIR /old/c/d/e/f\nRUN chmod 600 /copy/a/b/f && chown 0 /kept/gone\n"
            "COPY <<END /copy/c/d/text\ntext\nEND\nARG SOURCE_DATE_EPOCH\nRUN echo $SOURCE_DATE_EPOCH >/date"
        )
        date = 1700000000
        self.assertEqual(self.digest(f"--build-arg=SOURCE_DATE_EPOCH={date}"), buildkit.digest(self.dir, date=date))

    def test_also_on_a_pinned_image(self) -> None:
        image = f"{HOST}/{TOP}@{World(signed()).recorded(TOP)}"
        copies = f"COPY --from={image} . /all\nCOPY --from={image} /below /part\nCOPY Dockerfile /all/below/\n"
        self.write("Dockerfile", f"FROM {image}\nUSER 7\nCOPY Dockerfile /\n{copies}")
        self.assertEqual(self.digest(), buildkit.digest(self.dir))
