"""The catalogue's commands, with the real Podman."""

import unittest

from team import WORK, Team


class Page(unittest.TestCase):
    def test_the_lines_for_podman_work_when_pasted(self) -> None:
        team = Team()
        podman = team.page_commands()[1]
        private = f"env -u LD_PRELOAD podman --root {WORK}/podman --runroot {WORK}/run --storage-driver vfs"
        team.run("uma", f'podman() {{ {private} "$@"; }}; {podman}')
        self.assertIn(team.image(), team.run("uma", f"{private} images --digests"))
