"""Whole runs in qemu: the good one, and those that must stop or give another digest."""

import unittest

import support


class Boot(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = support.Tree()

    def assert_stops(self, *messages: str) -> str:
        done = self.tree.boot()
        for message in messages:
            self.assertIn(message, done.stdout)
        self.assertEqual(done.returncode, 1)
        self.assertNotIn(support.recorded_digest(), done.stdout)
        return done.stdout

    def change(self, old: bytes, new: bytes) -> None:
        self.tree.write_disk()
        self.tree.change_byte(old, new)

    def run_small_c(self, body: str) -> None:
        (self.tree.top / support.STAGE0 / "trial.c").write_text(f"int main(int argc, char **argv) {{ {body} }}\n")
        self.tree.replace_stage0('RUN ["bin/scc", "bin/trial", "cc/lib.c", "trial.c"]\nRUN ["bin/trial"]\n')
        self.tree.write_disk()

    def test_make_boot_prints_the_recorded_digest(self) -> None:
        done = self.tree.call("make", "boot")
        self.assertIn(f"\nbuilt: bootstrap/stage0 {support.recorded_digest()}\n", done.stdout)
        self.assertIn("bootstrap/stage0 has its recorded digest", done.stdout)
        self.assertEqual(done.returncode, 0)
        self.assertNotIn(support.recorded_digest()[7:].encode(), self.tree.disk.read_bytes(), "it must be computed")

    def test_a_changed_byte_in_a_source_changes_the_digest(self) -> None:
        self.change(b"mkdir: cannot make", b"mkdir: cannot bake")
        self.assert_stops("built: bootstrap/stage0 sha256:", "which is not its digest in digests/bootstrap.txt")

    def test_a_changed_byte_in_an_early_source_fails_its_proof(self) -> None:
        self.change(b"run: failed: \", copy", b"run: foiled: \", copy")
        self.assert_stops("bin/run: expected sha256", "walker: the command failed with status 1")

    def test_a_changed_byte_in_an_archive_stops_the_run(self) -> None:
        old = next(support.sources().iterdir()).read_bytes()[300000:300016]
        self.change(old, bytes([old[0] ^ 1]) + old[1:])
        self.assert_stops("walker: this is not the pinned archive")

    def test_a_changed_byte_in_the_kernel_stops_the_run(self) -> None:
        self.change(b"if (n == 61) ", b"if (n == 62) ")
        self.assert_stops("halted: unknown system call 61\n")

    def test_a_kernel_that_does_not_compile_stops_the_monitor(self) -> None:
        self.change(b"void schedule() {", b"void schedule() [")
        self.assert_stops("boot/kernel/schedule.c:", "halted: exit status 1\n")

    def test_a_kernel_that_faults_says_so(self) -> None:
        self.change(b"EPOCH + now / 1000;", b"EPOCH / now / 1000;")
        self.assert_stops("halted: the kernel failed at address ")

    def test_the_sector_refuses_a_monitor_that_is_not_hexadecimal(self) -> None:
        self.change(b"\n66 31 ed ", b"\n66 31 eg ")
        self.assertEqual(self.assert_stops(), "boot/run: the disk did not boot, qemu was stopped, or the time ran out\n")

    def test_the_monitor_names_an_unknown_call(self) -> None:
        self.change(b"mov eax, 8; int 0x80; test eax, eax; js write_failed", b"mov eax, 9; int 0x80; test eax, eax; js write_failed")
        self.assertNotIn("kernel: started", self.assert_stops("halted: unknown system call 9\n"))

    def test_too_little_memory_is_reported(self) -> None:
        self.tree.write_disk()
        self.assertIn("halted: too little memory", self.tree.call("env", "BOOT_MEMORY=256", "boot/run", self.tree.disk).stdout)

    def test_an_unsupported_form_of_a_call_stops_the_machine(self) -> None:
        self.run_small_c("sys(221, 1, 13, 0);")
        self.assert_stops("halted: unsupported form of system call 221\n")

    def test_a_deadlock_stops_the_machine(self) -> None:
        self.run_small_c("int *ends = alloc(8); sys(42, ends, 0, 0); sys(3, ends[0], ends, 1);")
        self.assert_stops("halted: all processes wait for ever; the newest is in system call 3\n")

    def test_running_out_of_memory_stops_the_machine(self) -> None:
        self.run_small_c("for (;;) *alloc(4096) = 1;")
        self.assert_stops("halted: out of memory")

    def test_time_and_chance_are_the_same_in_every_run(self) -> None:
        self.run_small_c('int *n = alloc(16); sys(403, 0, n, 0); sys(3, sys(5, "/dev/urandom", 0, 0), n + 1, 3);'
                         'say("values: "); say_number(n[0]); say_number(n[1]); say_number(n[2]); die("", "");')
        self.assertEqual(self.assert_stops("values: 1893456000"), self.assert_stops())
