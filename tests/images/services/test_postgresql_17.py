from containers import LOCKED_DOWN, ServiceTest
from test_postgresql import DATA, PASSWORD, sql


class PostgreSQL17(ServiceTest):
    pallet = "postgresql-17"
    health = "pg_isready -q -h 127.0.0.1 -U postgres"

    def test_a_volume_at_the_official_path_keeps_its_data(self) -> None:
        volume = f"--volume={self.directory(owner='70', mode=0o700)}:{DATA}"
        server = self.start(*LOCKED_DOWN, PASSWORD, volume)
        sql(server, "CREATE TABLE t AS SELECT 42")
        self.stop(server)
        self.assertEqual(sql(self.start(volume), "TABLE t"), "42")

    def test_a_volume_of_version_15_is_refused(self) -> None:
        volume = f"--volume={self.directory(owner='70', mode=0o700)}:{DATA}"
        old = self.launch(PASSWORD, volume, pallet="postgresql")
        old.until(self.health)
        self.stop(old)
        self.refuses("(?s)from PostgreSQL 15.*pg_dumpall", PASSWORD, volume)
