from containers import LOCKED_DOWN, ServiceTest

SETTINGS = ("--env=MARIADB_ROOT_PASSWORD=secret", "--env=MARIADB_DATABASE=shop")
INIT = "/docker-entrypoint-initdb.d"
SQL = "mariadb -uroot -psecret -Dshop -Ne"


class MariaDB(ServiceTest):
    pallet = "mariadb"
    health = "healthcheck.sh --connect"

    def test_kills_lose_no_acknowledged_write(self) -> None:
        table = self.mount(INIT, {"1.sql": "CREATE TABLE t (n int);"})
        server = self.start(*LOCKED_DOWN, *SETTINGS, table, command=["--log-bin"])
        count = "SELECT count(*) FROM t"
        writer = f"while {SQL} 'INSERT INTO t VALUES (1); {count}'; do :; done"
        self.survives_kills(server, writer, lambda: int(server.sh(f"{SQL} '{count}'")))
        self.stop(server)

    def test_root_hands_over_and_mounted_settings_are_read(self) -> None:
        volume = f"--volume={self.directory()}:/var/lib/mysql"
        self.refuses("cannot write", *SETTINGS, volume)
        settings = self.mount("/etc/mysql/conf.d", {"a.cnf": "[mariadb]\r\nmax_connections = 21\r\n"})
        server = self.start("--user=0", *SETTINGS, volume, settings)
        self.assertIn("Uid:\t999", server.sh("cat /proc/1/status"))
        self.assertEqual(server.sh(f"{SQL} 'SELECT @@max_connections'"), "21")
        server.sh("test -S /run/mysqld/mysqld.sock")

    def test_a_killed_first_start_is_repeated(self) -> None:
        volume = f"--volume={self.directory(owner='999')}:/var/lib/mysql"
        files = {"1.sql": "CREATE TABLE t AS SELECT 42;"}
        first = self.launch(*SETTINGS, volume, self.mount(INIT, files | {"2.sh": "touch /tmp/waiting; sleep 999"}))
        first.until("test -e /tmp/waiting")
        first.docker("kill")
        server = self.start(*SETTINGS, volume, self.mount(INIT, files | {"2.sql": "UPDATE t SET `42` = 43;"}))
        self.assertEqual(server.sh(f"{SQL} 'SELECT * FROM t'"), "43")
