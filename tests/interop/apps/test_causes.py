"""What `reproduce` and `diff` say about ordinary causes."""

import json
import re

from application import ApplicationTest


class Causes(ApplicationTest):
    def test_reproduce_finds_what_differs_on_another_day_or_machine(self) -> None:
        commands = {"day": "date -r /new +%F", "version": "cat /proc/version", "uname": "uname -v", "du": "du /new"}
        commands["memory"] = "grep MemTotal /proc/meminfo"
        commands["same"] = (
            "touch -d @1500000000 /old && date -r /old +%F; cp -p /new /copy; [ ! /copy -nt /new ] && echo"
        )
        self.with_shell("RUN echo >/new\n" + "\n".join(f"RUN ({text}) >/{name}" for name, text in commands.items()))
        events = map(json.loads, self.cairn("reproduce", "--with=none", "--json", "-q", ".", status=3).splitlines())
        found = {one["path"]: one["cause"] for event in events for one in event.get("differences", [])}
        self.assertEqual(set(found), set(commands) - {"same"})
        self.assertEqual((found["day"], found["version"]), ("time", "kernel"))

    def test_reproduce_names_the_line_and_a_fix_that_works(self) -> None:
        user = 'RUN mkdir -p /etc && echo "app:!:$(($(date +%s) / 86400)):0:99999:7:::" >/etc/shadow'
        cache = "mkdir -p /root/.cache && mktemp -p /root/.cache"
        self.with_shell(f"{user}\nRUN {cache}")
        said = self.cairn("reproduce", "--with=none", "-q", ".", status=3)
        self.assertRegex(said, r'etc/shadow: byte \d+: "app:!:\d+:0:99999:7:::\\n" / .* \(the time\)')
        shadow_fix = re.search(r"Dockerfile:4: .*\n.*etc/shadow\n.*(&& sed .*)", said)[1]
        cache_fix = re.search(r"Dockerfile:5: .*\n.*\n.*(RUN --mount=\S+)", said)[1]
        self.with_shell(f"{user} {shadow_fix}\n{cache_fix} {cache}")
        self.cairn("reproduce", "--with=none", ".")

    def test_the_list_of_a_wheels_hashes_gets_no_advice_of_its_own(self) -> None:
        self.with_shell("WORKDIR /a.dist-info\nRUN date >uv_cache.json && sha256sum uv_cache.json >RECORD")
        said = self.cairn("reproduce", "--with=none", "-q", ".", status=3)
        self.assertIn("UV_NO_INSTALLER_METADATA=1", said)
        self.assertNotIn("wrote a.dist-info/RECORD", said)

    def test_a_copied_or_removed_file_is_traced_to_the_line_that_made_it(self) -> None:
        copies = [f"FROM scratch\nCOPY --from=shell {paths}" for paths in ("/a /b", "/a/date /b", "/a/d* /b/")]
        for rest in [*copies, "RUN rm /a/date"]:
            self.with_shell(f"RUN mkdir /a && date >/a/date\nRUN touch /a/other\n{rest}")
            self.assertIn("Dockerfile:4: RUN", self.cairn("reproduce", "--with=none", "-q", ".", status=3), rest)

    def compare(self, script: str, *texts: str) -> dict:
        """The difference between the files that `script` makes from two texts."""
        self.write("Dockerfile", "FROM scratch\nCOPY file /\n")
        digests = []
        for text in texts:
            self.write("a.c", f'const char text[] = "{text}"; int main(int n, char **v) {{ return text[n]; }}')
            self.call("sh", "-c", script, text)
            digests.append(self.digest())
        return json.loads(self.cairn("diff", "--json", *digests, status=3).splitlines()[0])["differences"][0]

    def test_diff_looks_past_build_ids_offsets_and_compression(self) -> None:
        tar = "touch empty && tar cf - --mtime=@0 empty a.c | gzip -n >file"
        for script in ("cc -Wl,--build-id a.c -o file", "cc -c a.c && rm file && ar rcD file a.o", tar):
            found = self.compare(script, "/home/ada/src", "/home/somebody-with-a-much-longer-name/src")
            self.assertIn("/home/somebody", found["second"])
            self.assertEqual(found["cause"], "path")

    def test_diff_does_not_blame_what_merely_stands_nearby(self) -> None:
        for first, second, cause in [
            ("Copyright 2026", "Copyright 2035", "time"),
            ("tool 1.2.3 id 8f3a9c01", "tool 1.2.3 id c47be259", "random"),
            ("2024-01-01 id 8f3a9c01", "2024-01-01 id c47be259", "random"),
            ("Linux/6.1.0, x86", "Linux/5.15.3, x86", "kernel"),
            ("tool 1.2.3", "tool 1.2.4", "unknown"),
        ]:
            self.assertEqual(self.compare('echo "$0" >file', first, second)["cause"], cause, first)
