from containers import LOCKED_DOWN, ServiceTest
from test_postgresql import DATA, PASSWORD, sql


class PostgreSQL18(ServiceTest):
    pallet = "postgresql-18"
    health = "pg_isready -q -h 127.0.0.1 -U postgres"

    def test_a_volume_of_version_15_is_refused_and_its_dump_is_restored(self) -> None:
        old_data = self.directory(owner="70", mode=0o700)
        old = self.launch(PASSWORD, f"--volume={old_data}:{DATA}", pallet="postgresql")
        old.until(self.health)
        sql(old, "CREATE TABLE t AS SELECT 42")
        dump = old.sh("pg_dumpall -U postgres | grep -vx 'CREATE ROLE postgres;'")
        self.stop(old)
        for path in DATA, "/var/lib/postgresql":
            self.refuses("(?s)from PostgreSQL 15.*pg_dumpall", PASSWORD, f"--volume={old_data}:{path}")

        volume = f"--volume={self.directory(owner='70')}:/var/lib/postgresql"
        new = self.start(*LOCKED_DOWN, PASSWORD, volume)
        new.exec("psql", "-U", "postgres", "-v", "ON_ERROR_STOP=1", stdin=dump)
        self.stop(new)
        self.assertEqual(sql(self.start(volume), "TABLE t"), "42")

    def test_it_does_not_start_with_a_volume_at_the_old_path(self) -> None:
        self.refuses("-v VOLUME:/var/lib/postgresql(?!/data)", PASSWORD, f"--volume={self.directory(owner='70')}:{DATA}")

    def test_kills_lose_no_acknowledged_write(self) -> None:
        server = self.start(PASSWORD)
        sql(server, "CREATE TABLE t AS SELECT 1 n")
        writer = "yes 'INSERT INTO t SELECT max(n) + 1 FROM t RETURNING n;' | psql -qtA"
        self.survives_kills(server, writer, lambda: int(sql(server, "SELECT count(*) FROM t")))
