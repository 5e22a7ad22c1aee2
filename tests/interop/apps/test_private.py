"""Private files and secrets stay out of an application's image."""

import re

from application import ApplicationTest

TOKEN = "example-token-value"


class Private(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.write("Dockerfile", "FROM scratch\nCOPY . /app\n")
        self.write(".dockerignore", ".git\n")
        self.write(".gitignore", ".env*\n!.env.example\nlocal.yml\nnode_modules\ndist\n")
        self.write("main.js", "main()")
        self.call("sh", "-c", "git init -q && git add .")

    def refusal(self, *options: str) -> str:
        said = self.cairn("build", *options, "-o", self.root / "image.tar", ".", status=1)
        self.assertIn("would give away private data", said)
        self.assertFalse((self.root / "image.tar").exists())
        return said

    def test_a_credential_that_git_ignores_stops_the_build_until_the_hint_is_followed(self) -> None:
        self.write("api/.env.local", "A=1")
        self.write("local.yml", "password: example")
        lines = re.findall(r"add the line (\S+) to .*\.dockerignore", self.refusal("--update"))
        self.assertEqual(lines, ["api/.env.local", "local.yml"])
        self.assertFalse((self.dir / "digests/app.txt").exists())
        self.cairn("export", ".", self.root / "image.tgz", status=1)
        self.write(".dockerignore", "\n".join([".git", *lines]))
        self.assertTrue((self.files() / "app/main.js").exists())

    def test_an_ordinary_project_builds_also_under_a_strict_umask(self) -> None:
        for name in "node_modules/a/test/server.key", "node_modules/a/.env", "dist/secrets.js", "dist/en/password.json":
            self.write(name, "password=example")
        self.write("test/sample.key", "example")
        self.call("git", "add", "test")
        usual = self.digest()
        self.call("chmod", "-R", "go=", ".")
        self.assertEqual(self.digest(), usual)
        self.write("server.key", "example key")
        self.call("chmod", "600", "server.key")
        self.assertIn("server.key is private", self.refusal())

    def test_a_credential_may_reach_a_stage_that_is_not_shipped(self) -> None:
        for name in ".env", ".env.example":
            self.write(name, "PASSWORD=example")
        self.write("Dockerfile", "FROM scratch AS a\nCOPY . /a\nFROM scratch\nCOPY --from=a /a/*.example /\n")
        self.assertTrue((self.files() / ".env.example").exists())
        self.write("Dockerfile", "FROM scratch AS a\nCOPY . /a\nFROM scratch\nCOPY --from=a /a /\n")
        self.refusal()

    def test_a_deleted_credential_is_still_in_its_layer(self) -> None:
        self.write(".env", "PASSWORD=example")
        self.with_shell("COPY . /app\nRUN rm /app/.env")
        self.refusal()

    def test_only_the_very_name_is_consent(self) -> None:
        self.write(".env", "PASSWORD=example")
        self.write("Dockerfile", "FROM scratch\nCOPY .env* /\n")
        self.refusal()
        self.write("Dockerfile", "FROM scratch\nCOPY ./.env /\n")
        self.assertTrue((self.files("--secret=id=a,src=.env") / ".env").exists())

    def test_a_private_file_does_not_become_readable(self) -> None:
        self.write("conf/notes", "example").chmod(0o600)
        self.assertIn("conf/notes is private", self.refusal())
        self.write("Dockerfile", "FROM scratch\nCOPY --from=extra . /\n")
        self.assertIn("conf/.dockerignore", self.refusal("--build-context=extra=conf"))
        self.with_shell("COPY conf /conf\nRUN chmod 600 /conf/*")
        self.assertEqual((self.files() / "conf/notes").stat().st_mode & 0o777, 0o600)

    def test_a_token_in_gits_settings_stops_the_build(self) -> None:
        self.write(".dockerignore", "")
        self.call("git", "remote", "add", "origin", "https://ada@git.example/app")
        self.digest()
        self.call("git", "remote", "set-url", "origin", f"https://ci:{TOKEN}@git.example/app")
        self.assertIn("add the line .git/config", self.refusal())

    def test_a_secret_is_refused_however_it_enters_and_also_later_without_the_option(self) -> None:
        self.write("../value", TOKEN + "\n")
        secret = "--secret=id=a,src=../value"
        self.with_shell("RUN --mount=type=secret,id=a echo token=$(cat /run/secrets/a) >/rc")
        for options in [secret], []:
            said = self.refusal(*options)
            self.assertIn("/rc holds the secret a", said)
            self.assertNotIn(TOKEN, said)
        self.with_shell("ARG A\nENV A=$A")
        self.assertIn("history hold the secret a", self.refusal(secret, f"--build-arg=A={TOKEN}"))
        self.write("Dockerfile", "FROM scratch\nCOPY . /app\n")
        self.write("value", TOKEN + "\n")
        self.assertIn("add the line value", self.refusal(secret))

    def test_a_token_in_a_build_argument_may_serve_only_a_stage_that_is_not_shipped(self) -> None:
        option = f"--build-arg=NPM_TOKEN={TOKEN}"
        self.with_shell("ARG NPM_TOKEN\nRUN touch /done")
        self.assertIn("history hold the secret NPM_TOKEN", self.refusal(option))
        self.with_shell("ARG NPM_TOKEN\nRUN touch /done\nFROM scratch\nCOPY --from=shell /done /")
        self.assertTrue((self.files(option) / "done").exists())
