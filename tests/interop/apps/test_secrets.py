"""`--secret` and `RUN --mount=type=secret`."""

from application import ApplicationTest

VALUE = "example-value"


class Secrets(ApplicationTest):
    def test_a_secret_reaches_its_step_in_both_builds_and_is_written_nowhere(self) -> None:
        self.environment["TOKEN"] = VALUE
        self.with_shell(
            "RUN --mount=type=secret,id=a,required cat /run/secrets/a && wc -c </run/secrets/a >/lengths\n"
            "RUN --mount=env=A,id=a,type=secret echo $A && echo ${#A} >>/lengths\n"
            "RUN test ! -e /run && echo ${#A} >>/lengths"
        )
        self.assertIn("--secret id=a,", self.cairn("build", ".", status=1))
        self.assertEqual((self.files("--secret=id=a,env=TOKEN") / "lengths").read_text().split(), ["13", "13", "0"])
        self.assertIn("****", self.cairn("log", "--all", "."))
        self.assertNotIn(VALUE, self.cairn("reproduce", "--with=none", "--secret=id=a,env=TOKEN", "."))
        self.call("grep", "-r", VALUE, self.root, status=1)

    def test_no_message_repeats_a_value(self) -> None:
        self.with_shell("ARG TOKEN\nRUN test -z $TOKEN")
        self.assertNotIn(VALUE, self.cairn("build", f"--build-arg=TOKEN={VALUE}", ".", status=1))
        self.assertNotIn(VALUE, self.cairn("build", f"--secret=TOKEN={VALUE}", ".", status=2))
