"""What `reproduce` and `diff` say about ordinary causes."""

import json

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
