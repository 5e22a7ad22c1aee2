"""People who type what `cairn status` prints, and refuse what they are shown to be bad. ada publishes."""

import re
from collections.abc import Callable

from world import LIB, MARK, WEB, World, clone, define

BAD_PACKAGE = re.compile(r"^\+.*(evil|hole)-|(lib|web)( for \S+)?: REMOVED", re.MULTILINE)
BAD_ROOT = re.compile(r"mallory|reproducers = 1")
MOST_ROUNDS = 16


class Team:
    def __init__(self, world: World) -> None:
        self.world, self.people = world, ["ada", "bob"]
        # Nobody recognises the hole in the first release until it has been fixed.
        self.is_wary = False
        self.wanted: dict[str, str] = {}
        self.readers: dict[str, set[str]] = {}
        self.due: list[dict] = []
        # While they look for the cause of a dispute, the roots do not settle it.
        self.is_investigating = False
        self.after_step: Callable[[], None] | None = None

    def write(self, who: str, name: str, kind: str = "good") -> None:
        mark = self.wanted[name] = self.world.mark(kind)
        self.readers[mark] = {who}
        self.world.written[name].add(mark)
        define(who, name, mark)

    def put_right(self, who: str) -> None:
        for name, mark in self.wanted.items():
            define(who, name, mark)

    def accepts(self, screen: str) -> bool:
        return not self.is_wary or not (BAD_PACKAGE.search(screen) or BAD_ROOT.search(screen))

    def type_line(self, who: str, line: str, notes: list[str]) -> bool:
        """Returns whether the person goes on to the next line."""
        world = self.world
        result = (
            world.at_terminal(who, line, self.accepts)
            if re.search(" sign | setup ", line)
            else world.attempt(who, line)
        )
        assert "a step back" not in result.text, "status recommended a step back"
        for mark in MARK.findall("\n".join(re.findall(r"^\+.*", result.text, re.MULTILINE))):
            self.readers.setdefault(mark, set()).add(who)
        if self.accepts(result.text):
            # A build that differs from digests/ is an answer, and status goes on from it.
            assert result.status in (0, 3) or " push " in line, f"a command from status failed: {world.log[-1]}"
            return result.status != 3
        if BAD_ROOT.search(result.text):
            self.follow_advice(who, "\n".join(notes))
        else:
            self.put_right(who)
        return False

    def follow_advice(self, who: str, advice: str) -> None:
        command = re.search(r'git restore [^"\n]*', advice)
        assert command, f"a dead end: {advice}"
        self.world.run(who, command[0])

    def step(self, who: str) -> bool:
        """Asks status once, and acts on it. Returns whether there was anything to do."""
        answer = self.world.attempt(who, f"cairn status --json --as {who}")
        if answer.status != 0:
            self.follow_advice(who, answer.text)
            return True
        (status,) = answer.objects()
        self.due, lines = status["due"], status["next"].get(who, [])
        lines = [line for line in lines if not (self.is_investigating and "--settle" in line)]
        for line in lines:
            if not self.type_line(who, line, status["notes"]):
                break
        if self.after_step:
            self.after_step()
        return bool(lines) or self.use_editor(who)

    def use_editor(self, who: str) -> bool:
        """Does what status asks for in words."""
        for task in self.due:
            if task["kind"] == "resolve":
                self.put_right(who)
                # A person's file stays if the other side has deleted it.
                for path in re.findall(r" 3\t(.*)", self.world.run(who, "git ls-files --unmerged trust/keys")):
                    self.world.run(who, f"git checkout -q --theirs {path}")
                self.world.run(who, "git add packages trust/keys")
                return True
            if task["kind"] in ("replace", "step-back"):
                self.write(who, LIB if LIB in task["packages"] else WEB)
                return True
        return False

    def merge(self, who: str) -> None:
        if self.world.pull(who):
            return
        for _ in range(MOST_ROUNDS):
            assert self.step(who), "status does not know of the conflict"
            if not self.world.run(who, "git ls-files --unmerged"):
                break
        self.world.run(who, "git commit -qm merge")

    def turn(self, who: str, *, is_connected: bool = True) -> bool:
        """Follows status to its end. Without a connection to the remote, the clone falls behind."""
        if is_connected:
            self.merge(who)
        rounds = 0
        while self.step(who):
            rounds += 1
            assert rounds < MOST_ROUNDS, f"status never ends for {who}"
        if rounds:
            self.world.commit(who)
        if is_connected:
            self.world.push(who)
        return rounds > 0

    def finish(self) -> None:
        """Takes turns until nobody has anything to do or to merge."""
        idle, head = 0, clone("origin") / "refs/heads/main"
        for who in self.people * MOST_ROUNDS:
            before = head.read_text()
            self.turn(who)
            idle = idle + 1 if head.read_text() == before else 1
            if idle == len(self.people):
                return
        raise AssertionError("the work never ends")
