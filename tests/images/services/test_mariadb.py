import hashlib

from containers import LOCKED_DOWN, Container, ServiceTest, needs_our_build, sql_files

SETTINGS = ("--env=MARIADB_ROOT_PASSWORD=secret", "--env=MARIADB_DATABASE=shop")
INIT = "/docker-entrypoint-initdb.d"
SQL = "mariadb -uroot -psecret -Dshop -Ne"
QUICK = (*SETTINGS, "--env=MARIADB_INITDB_SKIP_TZINFO=1")
REPLICATION = ("--env=MARIADB_REPLICATION_USER=copy", "--env=MARIADB_REPLICATION_PASSWORD=word")
REPLICA = ("--server-id=2", "--port=3307")


def sql(server: Container, query: str) -> str:
    return server.exec(*SQL.split(), query)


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
        for message in ("6.dump is ignored", "upgrade not required", "GENERATED ROOT PASSWORD: .{32}"):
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

    def old_volume(self, name: str) -> str:
        """Debian's MariaDB 11.8 wrote these with --log-bin: under the scripts of our release, or the official ones.

        Each has the rows 1, 2 and 3 in shop.t. The official replica follows the official primary.
        """
        return f"--volume={self.released_volume(name, 'a086390')}:/var/lib/mysql"

    def test_a_replica_loses_no_row_after_a_switch_from_the_official_image(self) -> None:
        primary = self.start(self.old_volume("mariadb-official"), command=["--log-bin", "--expire-logs-days=0"])
        for n in range(4, 13):
            sql(primary, f"INSERT INTO t VALUES ({n})")
        replica = self.start(self.old_volume("mariadb-official-replica"), command=REPLICA, beside=primary)
        replica.until(f"{SQL} 'SELECT max(n) FROM t' | grep 12")
        self.assertEqual(sql(replica, "SELECT count(*) FROM t"), "12")
        self.assertEqual(sql(primary, "SELECT @@binlog_expire_logs_seconds"), "0")
        for server in (primary, replica):
            self.assertNotIn("mariadb-", server.sh("ls /var/lib/mysql"))
            self.assertEqual(server.sh("cat /tmp/mariadb.pid"), "1")

    def test_a_released_volume_keeps_all_its_binary_logs(self) -> None:
        volume = self.old_volume("mariadb")
        for upgrade in (0, 1, 0):
            server = self.start(volume, f"--env=MARIADB_AUTO_UPGRADE={upgrade}", command=["--log-bin", "--port=3307"])
            query = "SELECT count(*), @@gtid_binlog_pos, @@binlog_expire_logs_seconds FROM t"
            self.assertEqual(sql(server, query), "3\t0-1-2\t0")
            self.assertIn("mariadb-bin.000001", sql(server, "SHOW BINARY LOGS"))
            server.sh("healthcheck.sh --su-mysql --connect --innodb_initialized")
            self.stop(server)
        self.assertNotIn("Access denied", server.logs())

    def test_a_volume_with_logs_of_both_names_continues_the_newer(self) -> None:
        volume = self.old_volume("mariadb")
        self.stop(self.start(volume, command=["--log-bin", "--pid-file=/tmp/mysqld.pid"]))
        server = self.start(volume, command=["--log-bin"])
        self.assertIn("mysqld-bin.000002", sql(server, "SHOW BINLOG STATUS"))
        self.assertIn("may have skipped rows", server.logs())

    def test_a_new_replica_gets_the_database_and_reports_when_it_stops(self) -> None:
        user = ("--env=MARIADB_USER=ann", "--env=MARIADB_PASSWORD=word")
        table = self.mount(INIT, {"1.sql": "CREATE TABLE t AS SELECT 42"})
        primary = self.start(*QUICK, *REPLICATION, *user, table, command=["--log-bin"])
        self.assertEqual(sql(primary, "SELECT @@binlog_expire_logs_seconds"), "864000")
        settings = ["DATABASE=", "MASTER_HOST=127.0.0.1", "HEALTHCHECK_GRANTS=REPLICA MONITOR"]
        options = [*QUICK, *REPLICATION, *user, *(f"--env=MARIADB_{setting}" for setting in settings)]
        replica = self.start(*options, command=REPLICA, beside=primary)
        self.assertEqual(replica.until("mariadb -uann -pword -Ne 'SELECT * FROM shop.t'"), "42")
        check = "healthcheck.sh --replication_sql --replication_seconds_behind_master 0 --replication"
        replica.until(check)
        sql(replica, "STOP REPLICA")
        self.assertRaisesRegex(AssertionError, "--replication failed", replica.sh, check)
        self.refuses("needs an account", *QUICK, "--env=MARIADB_MASTER_HOST=127.0.0.1")

    def test_an_account_is_limited_to_its_host_and_database(self) -> None:
        settings = ["USER=ann", "PASSWORD=word", "USER_HOST=localhost", "DATABASE=a_%"]
        server = self.start(*QUICK, *(f"--env=MARIADB_{setting}" for setting in settings))
        server.sh("mariadb -uann -pword a_%")
        for attempt in ("-h127.0.0.1", "-e 'CREATE DATABASE a_b'", "-e 'CREATE DATABASE `ab%`'"):
            self.assertRaisesRegex(AssertionError, "Access denied", server.sh, f"mariadb -uann -pword {attempt}")
        self.assertNotIn("secret", server.sh("cat /proc/1/environ"))

    def test_ordinary_settings_do_not_break_the_first_start(self) -> None:
        script = r"""set -u; mysql_note "$PORT"; text=$(docker_sql_escape_string_literal "it's \\")
            "${mysql[@]}" -e "CREATE TABLE t AS SELECT '$text' a; COMMIT" """
        client = "[client]\nuser = app\npassword = other\nhost = db\n"
        server = self.start(
            "--env=MARIADB_DATABASE=shop",
            "--env=MARIADB_RANDOM_ROOT_PASSWORD=1",
            "--env=MYSQL_HOST=db",
            self.mount(INIT, {"1.sh": script}),
            self.mount("/etc/mysql/conf.d", {"a.cnf": client}),
            command=[
                *("--default-time-zone=Europe/Berlin", "--port=3307", "--socket=/tmp/other", "--autocommit=0"),
                *("--init-connect=SET NAMES utf8mb4", "--plugin-load-add=simple_password_check", "--old-mode="),
                *("--enforce-storage-engine=InnoDB", "--require-secure-transport", "--sql-mode=ANSI"),
            ],
        )
        password = server.logs().split("GENERATED ROOT PASSWORD: ")[1].split()[0]
        query = "SELECT a, @@time_zone FROM shop.t"
        answer = server.exec("mariadb", "-h127.0.0.1", "-P3307", "-uroot", f"-p{password}", "-rNe", query)
        self.assertEqual(answer, "it's \\\tEurope/Berlin")
        self.assertNotIn("Access denied", server.logs())

    def test_a_backup_among_the_init_files_is_restored_and_upgraded(self) -> None:
        raw, prepared = self.directory(owner="999"), self.directory(owner="999")
        server = self.start(self.old_volume("mariadb"), f"--volume={raw}:/raw", f"--volume={prepared}:/prepared")
        server.sh(
            """mkdir /tmp/b; cd /tmp/b; mariadb-backup -uroot -psecret --backup --target-dir=/tmp/b
            tar c . | zstd >/raw/a.tar.zst; mariadb-backup --prepare --target-dir=/tmp/b
            echo 10.11.2-MariaDB >mariadb_upgrade_info; tar c . | zstd >/prepared/a.tar.zst"""
        )
        self.refuses("--prepare", f"--volume={raw}:{INIT}")
        server = self.start(f"--volume={prepared}:{INIT}", "--env=MARIADB_AUTO_UPGRADE=1")
        self.assertEqual(sql(server, "SELECT count(*) FROM t"), "3")
        self.assertNotIn("10.11", server.sh("cat /var/lib/mysql/mariadb_upgrade_info"))
        server.sh("zstd -dc /var/lib/mysql/system_mysql_backup_10.11.2-MariaDB.sql.zst | grep -c global_priv")

    @needs_our_build
    def test_the_memory_of_a_dropped_table_is_returned(self) -> None:
        server = self.start("--env=MARIADB_ALLOW_EMPTY_ROOT_PASSWORD=1", "--env=MARIADB_INITDB_SKIP_TZINFO=1")
        megabytes = "awk '/RssAnon/ { print int($2 / 1024) }' /proc/1/status"
        before = int(server.sh(megabytes))
        script = """SET max_heap_table_size = 200000000;
            CREATE TEMPORARY TABLE t (n binary(250)) ENGINE = MEMORY SELECT seq n FROM seq_1_to_400000;
            DROP TABLE t;"""
        server.exec("mariadb", "-uroot", "mysql", stdin=script)
        self.assertLess(int(server.sh(megabytes)) - before, 30)
