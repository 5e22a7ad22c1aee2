import hashlib

from containers import LOCKED_DOWN, ServiceTest, sql_files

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

    def test_no_init_file_or_variable_is_dropped(self) -> None:
        files = {
            **sql_files(),
            "4 a.sh": 'docker_process_sql <<<"INSERT INTO t VALUES (4)"',
            "5.sh": '#!/bin/sh\nmysql -uroot -p"$MYSQL_ROOT_PASSWORD" "$MARIADB_DATABASE" -e "INSERT INTO t VALUES (5)"',
            "6.dump": "",
        }
        secrets = {"MARIADB_PASSWORD": "it's \\ long\r\n", "MYSQL_USER": "owner\n", "MYSQL_DATABASE": "my shop"}
        server = self.start(
            self.mount(INIT, files),
            self.mount("/secrets", secrets),
            *(f"--env={name}_FILE=/secrets/{name}" for name in secrets),
            "--env=MARIADB_RANDOM_ROOT_PASSWORD=1",
            "--env=MARIADB_AUTO_UPGRADE=1",
        )
        query = "SELECT group_concat(n), hour(convert_tz('2000-01-01', 'UTC', 'Asia/Tokyo')) FROM t"
        answer = server.exec("mariadb", "-h127.0.0.1", "-uowner", "-pit's \\ long", "-Ne", query, "my shop")
        self.assertEqual(answer, "1,2,3,4,5\t9")
        for message in ("6.dump is ignored", "AUTO_UPGRADE has no effect", "GENERATED ROOT PASSWORD: .{32}"):
            self.assertRegex(server.logs(), message)

    def test_hashed_passwords_and_the_root_host_keep_others_out(self) -> None:
        hashed = "*" + hashlib.sha1(hashlib.sha1(b"secret").digest()).hexdigest().upper()
        settings = [f"ROOT_PASSWORD_HASH={hashed}", "ROOT_HOST=localhost", "USER=ann", f"PASSWORD_HASH={hashed}"]
        server = self.start(*(f"--env=MARIADB_{setting}" for setting in [*settings, "INITDB_SKIP_TZINFO=1"]))
        self.assertEqual(server.sh("mariadb -uroot -psecret -Ne 'SELECT count(*) FROM mysql.time_zone'"), "0")
        server.sh("mariadb -uann -psecret -h127.0.0.1")
        for login in ("-uroot", "-uann", "-uroot -psecret -h127.0.0.1"):
            self.assertRaisesRegex(AssertionError, "Access denied", server.sh, f"mariadb {login}")

    def test_it_does_not_start_where_data_would_be_lost(self) -> None:
        self.refuses("needs a root password")
        self.refuses("cannot read", *SETTINGS, f"--volume={self.directory({'a.sql': ''}, mode=0o700)}:{INIT}")
        self.refuses("-v VOLUME:/var/lib/mysql", *SETTINGS, f"--volume={self.directory(owner='999')}:/var/lib/mariadb")
        for nested in ("db/ibdata1", "mysql/ibdata1"):
            self.refuses("no database", *SETTINGS, f"--volume={self.directory({nested: ''}, owner='999')}:/var/lib/mysql")

    def test_a_backup_starts_as_a_replica_on_a_kubernetes_volume(self) -> None:
        volume = self.directory(owner="0:5000", mode=0o2775)
        user = "--user=4242:5000"
        primary = self.start(user, "--env=MYSQL_ALLOW_EMPTY_PASSWORD=1", f"--volume={volume}:/backup", command=["--log-bin"])
        primary.sh("mariadb-backup -uroot --backup --target-dir=/backup; mariadb-backup --prepare --target-dir=/backup")
        primary.sh("mariadb -uroot -e 'CREATE DATABASE shop; CREATE TABLE shop.t AS SELECT 42'")
        options = [user, "--env=MYSQL_TCP_PORT=3307", f"--volume={volume}:/var/lib/mysql"]
        replica = self.start(*options, command=["--server-id=2"], beside=primary)
        source = "MASTER_HOST = '127.0.0.1', MASTER_PORT = 3306, MASTER_USER = 'root', MASTER_SSL = 0"
        replica.exec("mariadb", "-uroot", "-e", f"CHANGE MASTER TO {source}; START REPLICA")
        self.assertEqual(replica.until("mariadb -uroot -Ne 'SELECT * FROM shop.t'"), "42")
