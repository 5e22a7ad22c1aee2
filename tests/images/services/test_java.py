from containers import LOCKED_DOWN, ServiceTest


class Java(ServiceTest):
    pallet = "java"

    def test_the_heap_fits_the_memory_limit(self) -> None:
        command = ["-XX:MaxRAMPercentage=50", "-XX:+PrintCommandLineFlags", "-version"]
        container = self.launch(*LOCKED_DOWN, "--user=4321", "--memory=600m", command=command)
        self.assertEqual(container.docker("wait"), "0")
        self.assertIn(f"-XX:MaxHeapSize={300 * 2**20} ", container.logs())


class Java21(Java):
    pallet = "java-21"


class Runtime(Java):
    pallet = "jre"
