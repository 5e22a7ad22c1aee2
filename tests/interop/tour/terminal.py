"""An interactive shell at a pseudo-terminal."""

import os
import pty
import re
import select
import signal
import termios
from pathlib import Path

PROMPT = re.compile(r"<status (\d+)>\Z")
QUESTION = re.compile(r"\[[yY]/[nN]\] \Z")
ESCAPE = re.compile(r"\x1b\[[\d;?]*[A-Za-z]")
# This only ends a test that hangs, as at a question of an unknown form.
LONGEST_SILENCE = 600


class Shell:
    def __init__(self, directory: Path) -> None:
        self.process, self.terminal = pty.fork()
        if self.process == 0:
            os.chdir(directory)
            settings = {"PS1": "<status $?>", "PROMPT_COMMAND": "", "HISTFILE": "", "TERM": "xterm"}
            os.execvpe("bash", ["bash", "--norc", "--noediting"], os.environ | settings)
        termios.tcsetwinsize(self.terminal, (24, 80))
        self.read()

    def type(self, line: str) -> tuple[str, int | None]:
        """What appears after the line is typed, and the exit status, which is None while a question is open."""
        os.write(self.terminal, f"{line}\n".encode())
        return self.read()

    def read(self) -> tuple[str, int | None]:
        received = b""
        while select.select([self.terminal], [], [], LONGEST_SILENCE)[0]:
            received += os.read(self.terminal, 65536)
            text = re.sub(r"\r+\n?", "\n", ESCAPE.sub("", received.decode(errors="replace")))
            if prompt := PROMPT.search(text):
                return text[: prompt.start()], int(prompt[1])
            if QUESTION.search(text):
                return text, None
        raise TimeoutError(received.decode(errors="replace"))

    def close(self) -> None:
        os.kill(self.process, signal.SIGHUP)
        os.close(self.terminal)
        os.waitpid(self.process, 0)
