"""The walker computes cairn's digests, and refuses what it cannot do as cairn would."""

import pathlib
import unittest

import support

IMAGE = pathlib.Path(__file__).with_name("image")
# What `cairn build` prints for a copy of that directory among its packages.
IMAGE_DIGEST = "sha256:1a7402ab31e47e1a75c655a54c1d068f7c74817aab4078b0000aba42ad3a0dfd"

REFUSED = {
    "CMD x": "cannot obey this: CMD x",
    "FROM fetch AS again": "neither scratch nor the previous stage: fetch",
    "FROM scratch": "expected FROM BASE AS NAME",
    "COPY --link hex0 /": "cannot obey this flag: --link",
    "COPY --from=nowhere hex0 /": "no such stage or package: nowhere",
    "COPY missing /": "no such file: ",
    "COPY *.run /": "cannot read this: *.run",
    "ENV A=$B": "cannot read this: $B",
    "ENV A=${B:-c}": "cannot expand B:-c",
    "ENV A \\": "cannot read this: ENV A",
    'LABEL a="b': "a quote is not closed",
    "LABEL a=b&c": "cannot put this in a config",
    "USER nobody": "expected USER:GROUP",
    "ADD hex0 /": "expected --checksum=sha256:HASH",
    'RUN --network=none ["bin/scc"]': "cannot obey this flag",
    'RUN ["bin/scc", "a\\n"]': "cannot read this: [",
    'RUN ["bin/scc"]': "the command failed with status 1",
    'RUN ["bin/missing"]': "error 2 with bin/missing",
    "LABEL a=b": "the last stage must have one COPY",
    "FROM scratch AS package\nCOPY hex0 /a\nCOPY hex0 /b": "the last stage must have one COPY",
    "FROM scratch AS package\nUSER 1:1\nCOPY hex0 /": "the last stage must have one COPY",
    "FROM scratch AS package\nCOPY hex0 /" + "n" * 101: "a name is too long for the layer",
}


class Walker(unittest.TestCase):
    def test_owners_links_and_long_names_give_cairns_digest(self) -> None:
        tree = support.Tree()
        tree.add_package("tests/image", IMAGE)
        self.assertIn(f"built: tests/image {IMAGE_DIGEST}\n", tree.walk_on_linux().stdout)

    def test_what_it_does_not_know_is_refused(self) -> None:
        for instructions, message in REFUSED.items():
            with self.subTest(instructions):
                tree = support.Tree()
                tree.replace_stage0(instructions + "\n")
                done = tree.walk_on_linux()
                self.assertIn("walker: " + message, done.stdout)
                self.assertEqual(done.returncode, 1)
