"""Finds the commands in the manual."""

import re
from pathlib import Path

from world import CHECKOUT

PAGES = sorted({page for pattern in ("*.md", "*/README.md", "docs/**/*.md") for page in CHECKOUT.glob(pattern) if not page.is_symlink()})


def with_version_1(page: str | Path) -> str:
    """A page's text, with the version of the stand-ins for every image."""
    return re.sub(r"(localhost/[\w/-]+):[\w.]+", r"\1:1", (CHECKOUT / page).read_text())


def section(page: str, heading: str) -> str:
    return re.split(r"(?m)^#+ ", with_version_1(page).split(f"# {heading}\n")[1])[0]


def commands(text: str) -> list[str]:
    """The shell commands that are indented or follow a prompt, without their comments."""
    lines = re.findall(r"(?m)^(?: {4,}|\$ )((?:cairn|docker|echo|export|make) .*)", text)
    return [re.split(r" {2,}| # ", line)[0] for line in lines]


def dockerfiles(text: str) -> list[str]:
    return re.findall(r"(?s)```dockerfile\n(.*?)```", text)


def mentions(text: str) -> list[str]:
    """The arguments of every cairn command, including those in running text and in transcripts."""
    lines = commands(text) + re.findall(r"`(cairn [^`]+)`", text)
    return [arguments for line in lines for arguments in re.findall(r"(?:^|&& )cairn ([^|&>\\]+)", line)]
