"""Running cairn and other programs within a job's time. The scripts get the path of cairn as their first argument."""

import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any, TypeVar

T = TypeVar("T")

DIFFERS, UNTRUSTED = 3, 4
DEADLINE = time.monotonic() + float(os.environ.get("CAIRN_HOURS") or 5) * 3600
# How long a server may be down before a job gives up.
PATIENCE = float(os.environ.get("CAIRN_OUTAGE_MINUTES") or 15) * 60
# What skopeo, git and cairn say about a failure that may pass.
PASSING = re.compile(r"\b(408|429|5\d\d)\b|too ?many ?requests|no answer|time.?out|timed out|connect|resolve|no such host|EOF|TLS", re.IGNORECASE)


class Failed(Exception):
    """Trying again in this job would not help."""

    def __init__(self, reason: str, status: int = 1) -> None:
        super().__init__(reason)
        self.status = status


class Outage(Failed):
    """A server does not answer."""


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def cairn(architecture: str, *arguments: str) -> list[str]:
    return [sys.argv[1], "--platform", f"linux/{architecture}", *arguments]


def output(*command: str, **options: Any) -> str:
    return str(subprocess.check_output(command, text=True, **options)).strip()


def events(architecture: str, *arguments: str, check: bool = True) -> list[dict[str, Any]]:
    """What a command prints with --json."""
    result = subprocess.run(cairn(architecture, "--json", *arguments), stdout=subprocess.PIPE, text=True, check=False)
    found = [json.loads(line) for line in result.stdout.splitlines()]
    errors = ["\nCaused by: ".join([event["message"], *event["causes"]]) for event in found if event.get("event") == "error"]
    if check and result.returncode != 0:
        raise Failed("\n".join(errors), result.returncode)
    return [event for event in found if event.get("event") != "error"]


def patiently(attempt: Callable[[], T], until: float = float("inf")) -> T:
    """Repeats an attempt during an outage."""
    until, pause = min(until, time.monotonic() + PATIENCE), 1
    while True:
        try:
            return attempt()
        except Outage as outage:
            if time.monotonic() + pause > until:
                raise
            say(f"Trying again in {pause} s: {outage}")
        time.sleep(pause)
        pause = min(2 * pause, 30)


def online(*command: str, until: float = float("inf"), timeout: float | None = None) -> str:
    """Runs a command that needs a server, and returns all that it prints. Only cairn's can do without a `timeout`."""

    def attempt() -> str:
        try:
            result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=timeout, check=False)
        except subprocess.TimeoutExpired:
            raise Outage(f"{command[0]} did not finish in {timeout} seconds") from None
        said = (result.stdout + result.stderr).strip()
        if result.returncode == 0:
            return said
        is_passing = result.returncode not in (DIFFERS, UNTRUSTED) and PASSING.search(said)
        raise (Outage if is_passing else Failed)(said.removeprefix("Error: "), result.returncode)

    return patiently(attempt, until)


def set_output(name: str, value: str) -> None:
    """Hands a value to later jobs on GitHub."""
    if path := os.environ.get("GITHUB_OUTPUT"):
        with open(path, "a") as outputs:
            print(f"{name}={value}", file=outputs)


def run_script(main: Callable[[], int]) -> None:
    try:
        sys.exit(main())
    except Failed as failure:
        say(f"Error: {failure}")
        sys.exit(failure.status)
