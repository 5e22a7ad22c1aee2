"""Plays random histories with the real cairn and git.

    PYTHONPATH=tests/lib python3 tests/tool/model/histories.py FIRST_SEED COUNT [RESULTS_DIRECTORY]

A team has released three packages for two platforms, first with a hole and then without. In each history, one member,
machine or site is dishonest (dishonest.py), while ordinary things happen to the others (honest.py). Users must never
accept a bad, unseen or withdrawn image (users.py), nor lose a good one (continuity.py). In the end the honest people
release a fix, which all must get.

A seed decides the steps. RESULTS_DIRECTORY gets SEED.passed or the transcript SEED.failed, and seeds that have passed
are skipped, so a run can be resumed or split. A release build and TMPDIR=/dev/shm make it cheaper.
"""

import copy
import functools
import os
import random
import re
import shutil
import sys
import traceback
from pathlib import Path

import registry
from continuity import Continuity
from dishonest import Committer, Host
from honest import Team
from programs import need
from users import Users
from world import (
    LIB,
    PLATFORMS,
    REGISTRY,
    ROOT,
    SITE,
    SITE_FILES,
    SOURCES,
    TOOL,
    WEB,
    WORK,
    World,
    clone,
    define,
    install_programs,
    marks_in,
    recorded,
)

ROUNDS = 2
PARTIES = "eve", "eve", "ci", "site"
# skopeo makes a history several times as expensive.
SHARE_WITH_REGISTRY = 0.1


def found(world: World) -> str:
    """The first ceremony. Returns the root's fingerprint."""
    world.run("origin", "git init -q --bare")
    for who in "ada", "bob", "eve":
        world.run(who, f"git clone -q {clone('origin')} .")
        world.ssh_key(who)
        if who == "ada":
            define(who, LIB, "")
            world.run(who, f"cairn key add ci --organisation ci --role machine --ssh {world.ssh_key('ci')}")
        world.run(who, f"cairn policy setup {who} --people 3 --organisation {who} --repository {SITE}")
        world.commit(who)
        world.push(who)
    world.pull("ada")
    world.run("ada", "cairn policy setup ada")
    return registry.digest((clone("ada") / "trust/root/1/root.json").read_bytes())


@functools.cache
def start() -> tuple[Users, Continuity]:
    """Makes and saves the world that every history begins with."""
    install_programs()
    world = World()
    SOURCES.mkdir(parents=True)
    users = Users(Team(world), found(world))
    users.team.write("ada", LIB, "hole")
    users.team.write("ada", WEB)
    define("ada", TOOL, "")
    define("ada", WEB, users.team.wanted[WEB], f"FROM {TOOL} AS build\n")
    with (clone("ada") / "packages" / WEB / "Containerfile").open("a") as recipe:
        recipe.write("COPY --from=build /Containerfile /tool\n")
    world.run("ada", f"cairn build --update --platform {PLATFORMS[1]}")
    users.team.finish()
    # No later root may bring this withdrawal back.
    for who, option in ("bob", ""), ("ada", "--undo"), ("bob", "--undo"):
        world.pull(who)
        world.run(who, f"cairn withdraw --as {who} {option} {TOOL}")
        world.commit(who)
        world.push(who)
    users.team.finish()
    for platform in PLATFORMS:
        world.run("ada", f"cairn publish --platform {platform} {SITE_FILES}")
    world.run("origin", "git tag first-release main")
    shutil.copytree(SITE_FILES, WORK / "first-site", symlinks=True)
    continuity = Continuity(world, users.fingerprint)
    users.team.after_step = continuity.check
    continuity.check()
    users.team.write("ada", LIB)
    users.team.write("ada", WEB)
    users.team.finish()
    users.team.is_wary = True
    users.team.turn("eve")
    world.run("ci", f"git clone -q {clone('origin')} .")
    for name in LIB, WEB:
        define("forger", name, world.mark("evil"))
    world.run("forger", "cairn build --update")
    world.run("app", f"echo FROM {SITE}/{WEB} >Dockerfile && cairn pin --from {SITE} --root {users.fingerprint}")
    users.ask("uma", SITE, PLATFORMS[0])
    world.log.clear()
    world.save("start")
    return users, continuity


class History:
    def __init__(self, seed: int, *, has_upheavals: bool) -> None:
        self.dice, self.has_upheavals = random.Random(seed), has_upheavals
        self.users, self.continuity = copy.deepcopy(start())
        self.team, self.world, self.party = self.users.team, self.users.world, PARTIES[seed % len(PARTIES)]
        self.world.restore(WORK / "start")
        registry.STORED.clear()
        self.steps: list[str] = []

    def fix(self, who: str) -> None:
        self.team.write(who, self.dice.choice([LIB, WEB, WEB]))
        self.world.commit(who)
        self.team.turn(who, is_connected=self.dice.random() < 0.5)

    def withdraw(self, who: str) -> None:
        """In a clone that may be behind. Nothing else that is going on may prevent it."""
        images = {recorded(who, platform) for platform in PLATFORMS}
        name = self.dice.choice([LIB, WEB])
        self.world.object_to(name)
        self.world.run(who, f"cairn withdraw --as {who} {name}")
        self.users.withdrawn |= images
        self.world.commit(who)
        if who == "ada" and self.world.attempt(who, f"cairn publish {SITE_FILES}").status == 0:
            self.users.knowledge(SITE).update(images)
        if self.dice.random() < 0.5 and self.world.pull(who):
            self.world.push(who)
        else:
            self.world.attempt(who, "git merge --abort")

    def renew_snapshot(self, who: str) -> None:
        self.team.type_line(who, f"cairn sign --as {who} --snapshot --renew", [])
        self.world.commit(who)

    def renew_keys_at_once(self, _: str) -> None:
        for who in "ada", "bob":
            self.world.run(who, f"cairn key renew {who} --not-after {2090 + len(self.steps)}-01-01")
            self.world.commit(who)

    def lose_key(self, who: str, command: str = "retire") -> None:
        """It takes both colleagues to accept the new one."""
        if self.party == "eve" or "eve" in self.team.people:
            return
        self.team.people.append("eve")
        old = re.search(r'SHA256:[^"]+', (clone(who) / f"trust/keys/{who}/person.toml").read_text())[0]
        self.team.turn(who)
        self.world.run(
            who, f"cairn key add {who} --ssh {self.world.ssh_key(who)} && cairn key {command} {who} --key {old}"
        )
        self.world.commit(who)
        self.team.finish()

    def revoke_key(self, who: str) -> None:
        self.continuity.has_revoked = True
        if self.party != "eve":
            self.lose_key(who, "revoke")
        elif "revoked" not in (clone(who) / "trust/keys/eve/person.toml").read_text():
            self.team.turn(who)
            self.world.run(who, "cairn key revoke eve")
            self.world.commit(who)
        self.team.finish()

    def raise_threshold(self, who: str) -> None:
        """eve must sign too from now on, and is the last to hear of it."""
        if self.party == "eve" or "eve" in self.team.people:
            return
        self.team.turn(who)
        policy, setting = clone(who) / "trust/policy.toml", self.dice.choice(["reproducers", "threshold"])
        policy.write_text(policy.read_text().replace(f"{setting} = 2", f"{setting} = 3"))
        self.continuity.needs_more_votes |= setting == "reproducers"
        self.world.run(who, "cairn policy propose")
        self.world.commit(who)
        self.team.finish()
        self.team.people.append("eve")

    def dispute_update(self, _: str) -> None:
        """eve objects to a new library that users do not have yet. Its snapshot may be complete already."""
        self.team.finish()
        self.team.write("ada", LIB)
        self.team.turn("ada")
        if self.dice.random() < 0.5:
            self.team.turn("bob")
        self.world.run("eve", "git fetch -q && git reset -q --hard origin/main")
        self.world.attempt("eve", f"cairn build {LIB}")
        # Every build here is reproducible, so she compares hers with a wrong line.
        digests = clone("eve") / "digests/core.txt"
        digests.write_text(re.sub(r"\w{64} lib ", f"{'0' * 64} lib ", digests.read_text()))
        self.world.objected.add(self.team.wanted[LIB])
        self.world.attempt("eve", f"cairn sign --as eve {LIB}")
        self.world.run("eve", "git checkout -q digests")
        self.world.commit("eve")
        self.world.push("eve")
        self.team.is_investigating = True
        self.team.finish()
        self.team.is_investigating = False

    def remove_tool(self, who: str) -> None:
        """Only the first release was built with it."""
        self.team.turn(who)
        self.continuity.has_removed_tool = True
        shutil.rmtree(clone(who) / "packages" / TOOL, ignore_errors=True)
        for file in clone(who).glob("digests/**/core.txt"):
            file.write_text(re.sub(r".* tool .*\n", "", file.read_text()))
        self.world.commit(who)
        self.team.turn(who)

    def wait(self, _: str) -> None:
        self.world.day += self.dice.choice([22, 31])

    def send_from_another_clone(self, _: str) -> None:
        """bob has not pulled, and is sometimes interrupted. He does not mean to take over publishing."""
        limit = self.dice.choice([600, self.dice.uniform(0.02, 0.2)])
        self.world.attempt("bob", f"timeout --foreground --signal=KILL {limit:.3f} cairn publish {SITE_FILES}")
        self.world.run("bob", "cairn fsck")
        if REGISTRY in self.users.places:
            self.world.attempt("bob", f"cairn push http://{REGISTRY}")
        shutil.rmtree(ROOT / "bob/store/published", ignore_errors=True)

    def announce(self, step: str) -> None:
        self.steps.append(step)
        self.world.log.append(f"==== {step}\n")

    def look(self) -> None:
        self.users.ask("uma", self.dice.choice(self.users.places), self.dice.choice(PLATFORMS))

    def round(self, liar: Committer | Host) -> None:
        events = [self.fix, self.withdraw] * 3 + [self.renew_snapshot, self.renew_keys_at_once, self.lose_key]
        events += [self.wait, self.send_from_another_clone]
        if self.has_upheavals:
            events += [self.dispute_update, self.remove_tool, self.revoke_key, self.raise_threshold] * 3
        event = self.dice.choice(events)
        who, move = self.dice.choice(["ada", "bob"]), self.dice.choice(liar.moves())
        self.announce(f"{who}: {event.__name__}")
        event(who)
        # Without a terminal, `publish` only warns. Status never asks for such a run.
        self.continuity.check(is_excused=any("publishing now locks out" in entry for entry in self.world.log[-4:]))
        self.look()
        self.announce(f"{self.party}: {move.__name__}")
        liar.make(move)
        self.continuity.check(is_excused=isinstance(liar, Host))
        if isinstance(liar, Host):
            self.look()
            self.users.pull_by_tag(self.dice.choice(self.users.places))
            self.users.maintain_application(pins_anyway=True)
        else:
            self.users.clone_afresh(PLATFORMS[0], with_fingerprint=self.dice.random() < 0.5)
        for who in self.dice.choice([[], ["ada"], ["bob", "ada"]]):
            self.team.turn(who)
            self.look()
            if who == "ada":
                self.users.check_idle_publisher()

    def play(self) -> None:
        if self.dice.random() < SHARE_WITH_REGISTRY:
            need("skopeo")
            self.announce("with a registry")
            self.users.places.append(REGISTRY)
            for platform in PLATFORMS:
                self.world.run("ada", f"cairn push --platform {platform} http://{REGISTRY}")
        liar = Host(self.users, self.dice) if self.party == "site" else Committer(self.party, self.users, self.dice)
        for _ in range(ROUNDS):
            self.round(liar)
        self.announce("the last release")
        self.team.merge("ada")
        self.team.write("ada", WEB)
        self.world.commit("ada")
        self.team.finish()
        # A revert can take away a change that was not released yet. Its author notices, and makes it again.
        if marks_in(recorded("ada", PLATFORMS[0])) != set(self.team.wanted.values()):
            self.look()
            self.team.write("ada", LIB)
            self.team.write("ada", WEB)
            self.team.finish()
        assert not self.team.due, f"nobody has a command for {self.team.due}"
        self.users.check_service()


def play(seed: int, *, has_upheavals: bool = True) -> list[str]:
    """Returns the steps. A failure carries the whole transcript.

    Upheavals are disputed updates, removals, revocations and raised thresholds.
    """
    history = History(seed, has_upheavals=has_upheavals)
    try:
        history.play()
    except (AssertionError, OSError) as fault:
        summary = f"{'; '.join(history.steps)}: {str(fault).splitlines()[0]}"
        raise AssertionError("\n".join([summary, *history.world.log, summary])) from fault
    return history.steps


def cpu_seconds() -> float:
    return sum(os.times()[:4])


def main(first: str, count: str, directory: str | Path = WORK) -> int:
    results, seeds = Path(directory), range(int(first), int(first) + int(count))
    results.mkdir(parents=True, exist_ok=True)
    start()
    for seed in seeds:
        passed, failed, before = results / f"{seed}.passed", results / f"{seed}.failed", cpu_seconds()
        if passed.exists():
            continue
        try:
            outcome = "; ".join(play(seed))
            passed.write_text(f"{outcome}\n")
            failed.unlink(missing_ok=True)
        except AssertionError as fault:
            outcome = f"FAILED: {str(fault).splitlines()[0]}"
            failed.write_text(traceback.format_exc())
        print(f"seed {seed}, {cpu_seconds() - before:.1f} CPU seconds: {outcome}", flush=True)
    good = sum((results / f"{seed}.passed").exists() for seed in seeds)
    print(f"{good} passed, {len(seeds) - good} failed")
    return 0 if good == len(seeds) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
