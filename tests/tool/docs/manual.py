"""Finds the commands in the manual."""

import re

from world import CHECKOUT

PAGES = [*CHECKOUT.glob("*.md"), *(page for page in CHECKOUT.glob("docs/**/*.md") if not page.is_symlink())]


def section(page: str, heading: str) -> str:
    """Its text, with version 1 for every image."""
    text = re.sub(r"(localhost/\S+):\S+", r"\1:1", (CHECKOUT / page).read_text())
    return re.split(r"(?m)^#+ ", text.split(f"# {heading}\n")[1])[0]


def commands(text: str) -> list[str]:
    """The indented shell commands, without their comments."""
    lines = re.findall(r"(?m)^ {4,}((?:cairn|docker|export|make) .*)", text)
    return [re.split(r" {2,}| # ", line)[0] for line in lines]


def mentions(text: str) -> list[str]:
    """The arguments of every cairn command, including those in running text and in transcripts."""
    lines = commands(text) + re.findall(r"`(cairn [^`]+)`", text) + re.findall(r"(?m)^\$ (cairn .*)", text)
    return [arguments for line in lines for arguments in re.findall(r"(?:^|&& )cairn ([^|&>\\]+)", line)]
