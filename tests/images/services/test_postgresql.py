import time
from pathlib import Path

from containers import (
    KILLS,
    LOCKED_DOWN,
    Container,
    ServiceTest,
    needs_our_build,
    run,
    sql_files,
)

DATA = "/var/lib/postgresql/data"
INIT = "/docker-entrypoint-initdb.d"
PASSWORD = "--env=POSTGRES_PASSWORD=secret"
DEBIAN = Path("/usr/lib/postgresql/15/bin")


def sql(server: Container, query: str, *options: str) -> str:
    return server.exec("psql", "-U", "postgres", "-qtAc", query, *options)


class PostgreSQL(ServiceTest):
    pallet = "postgresql"
    health = "pg_isready -q -h 127.0.0.1 -U postgres"

    def test_no_init_file_or_variable_is_dropped(self) -> None:
        files = {
            **sql_files(),
            "4 a.sh": '"${psql[@]}" <<<"INSERT INTO t VALUES (4)"; file_env N; docker_process_sql -c "INSERT INTO t VALUES ($N)"',
            "6.sh": '#!/bin/bash\ngosu postgres psql -U "$POSTGRES_USER" -c "INSERT INTO t VALUES (6)" "$POSTGRES_DB"',
            "7.dump": "",
        }
        secrets = {"N": "5", "POSTGRES_PASSWORD": "two words\r\n", "POSTGRES_USER": "owner\n", "POSTGRES_DB": "my shop"}
        secrets["POSTGRES_INITDB_ARGS"] = "--auth=scram-sha-256 --data-checksums --encoding='UTF8'"
        wal = self.directory(owner="70")
        server = self.start(
            *LOCKED_DOWN,
            self.mount(INIT, files),
            self.mount("/secrets", secrets),
            *(f"--env={name}_FILE=/secrets/{name}" for name in secrets),
            f"--volume={wal}:/wal",
            "--env=POSTGRES_INITDB_WALDIR=/wal",
            "--env=POSTGRES_INITDB_XLOGDIR=/old",
            command=["-c", "max_connections=21"],
        )
        query = "SELECT array_agg(n), current_setting('data_checksums'), current_setting('max_connections') FROM t"
        login = "user=owner dbname='my shop'"
        self.assertEqual(server.exec("psql", "-tAc", query, login + " password='two words'"), "{1,2,3,4,5,6}|on|21")
        self.assertRaisesRegex(AssertionError, "no password", server.exec, "psql", "-wl", login)
        self.assertTrue((wal / "archive_status").is_dir())
        for warning in ("ignoring .*7.dump", "XLOGDIR has no effect"):
            self.assertRegex(server.logs(), warning)
        self.stop(server)

    @needs_our_build
    def test_a_locale_that_musl_cannot_sort_by_is_named(self) -> None:
        server = self.start(PASSWORD, "--env=POSTGRES_INITDB_ARGS=--locale='de_DE.utf8'")
        self.assertIn("sorts text by bytes", server.logs())

    def test_root_hands_over_and_the_official_sockets_work(self) -> None:
        server = self.start(
            "--user=0",
            "--env=POSTGRES_HOST_AUTH_METHOD=trust",
            f"--volume={self.directory()}:{DATA}",
            self.mount("/etc/postgresql/postgresql.conf", "listen_addresses = '*'\nwork_mem = 7MB\n"),
            command=["-c", "config_file=/etc/postgresql/postgresql.conf"],
        )
        self.assertIn("Uid:\t70", server.sh("cat /proc/1/status"))
        for host in ("/tmp", "/var/run/postgresql", "127.0.0.1"):
            self.assertEqual(sql(server, "SHOW work_mem", "-h", host), "7MB")

    @needs_our_build
    def test_the_official_paths_work(self) -> None:
        server = self.launch(command=["sleep", "600"])
        server.sh("/usr/lib/postgresql/$PG_MAJOR/bin/postgres -V | grep -F $PG_VERSION")
        server.sh("ls /usr/share/postgresql/postgresql.conf.sample /usr/local/share/postgresql/postgresql.conf.sample")

    def test_custom_entry_scripts_can_source_ours(self) -> None:
        script = """source docker-entrypoint.sh; docker_setup_env; docker_create_db_directories
            test -z "$DATABASE_ALREADY_EXISTS"; docker_verify_minimum_env; docker_init_database_dir; pg_setup_hba_conf
            docker_temp_server_start postgres; docker_setup_db; docker_process_init_files /always/*; docker_temp_server_stop
            docker-ensure-initdb.sh; docker-enforce-initdb.sh || _main postgres"""
        always = self.mount("/always", {"a.sql": "CREATE TABLE t AS SELECT 42"})
        self.assertEqual(sql(self.start(PASSWORD, always, command=["bash", "-c", script]), "TABLE t"), "42")

    def test_it_does_not_start_where_data_would_be_lost(self) -> None:
        self.refuses("cannot write.*\n.*chown -R 70", PASSWORD, f"--volume={self.directory()}:{DATA}")
        for path in ("/var/lib/postgresql", "/var/lib/postgres/data"):
            self.refuses(f"-v VOLUME:{DATA}", PASSWORD, f"--volume={self.directory(owner='70')}:{path}")
        self.refuses("does not keep", PASSWORD, f"--volume={self.directory(owner='70')}:{DATA}", "--env=PGDATA=/tmp/db")
        volume = self.released_volume("postgresql")
        volume.parent.chmod(0o777)
        self.refuses(f"-e PGDATA={DATA}/postgresql", PASSWORD, f"--volume={volume.parent}:{DATA}")
        self.refuses(f"-e PGDATA={DATA}\n", PASSWORD, f"--volume={volume}:{DATA}", f"--env=PGDATA={DATA}/pgdata")
        self.refuses("chown -R 4242", PASSWORD, f"--volume={volume}:{DATA}", "--user=4242")

    def test_it_does_not_start_with_init_files_that_cannot_run(self) -> None:
        self.refuses("cannot read", PASSWORD, f"--volume={self.directory({'a.sql': ''}, mode=0o700)}:{INIT}")
        self.refuses("dos2unix", PASSWORD, self.mount(INIT, {"a.sh": "#!/bin/sh\r\ntrue\r\n"}))
        self.refuses("is a directory", PASSWORD, self.mount(INIT + "/a.sql", {}))

    def test_a_failed_first_start_is_repeated_but_never_deletes_later_work(self) -> None:
        volumes = [f"--volume={self.directory(owner='70')}:{path}" for path in (DATA, "/wal")]
        options = [PASSWORD, "--env=POSTGRES_INITDB_WALDIR=/wal", *volumes]
        for _ in range(2):
            self.refuses('at or near "typo"', *options, self.mount(INIT, {"a.sql": "CREATE TABLE t (); typo;"}))
        self.stop(self.start(*options, "--entrypoint=postgres"))
        self.refuses("has been used", *options)

    def test_a_killed_first_start_never_passes_for_finished(self) -> None:
        files = {"1.sql": "CREATE TABLE t AS SELECT 1 n; SELECT pg_sleep(0.5)", "2.sql": "INSERT INTO t VALUES (2)"}
        files["3.sh"] = "test -e /control/killed || sleep 600"
        moments = ["1.sql", "bootstrap script", "SELECT 1", "belonging to", "post-bootstrap", "server to start"]
        moments += ["server started", "CREATE DATABASE", "2.sql", "3.sh"]
        for moment in moments[:KILLS]:
            control = self.directory()
            mounts = [f"--volume={control}:/control", self.mount(INIT, files)]
            server = self.launch(PASSWORD, "--env=POSTGRES_DB=shop", "--tty", *mounts)
            while moment not in server.logs():
                self.assertEqual(server.state("Running"), "true", server.logs())
                time.sleep(0.05)
            server.docker("kill")
            (control / "killed").touch()
            server.docker("start")
            server.until(self.health)
            self.assertEqual(sql(server, "SELECT array_agg(n) FROM t", "shop"), "{1,2}", moment)
            self.assertIn("did not finish; starting it again", server.logs())

    @needs_our_build
    def test_a_released_volume_opens_and_kills_lose_no_acknowledged_write(self) -> None:
        server = self.start(f"--volume={self.released_volume('postgresql')}:{DATA}")
        summary = sql(server, "SELECT count(*), md5(string_agg(name, ',' ORDER BY label)) FROM items")
        self.assertEqual(summary, "2000|6b99344b14337cc7562ccf47c31c7f9c")
        sql(server, "SELECT bt_index_check('items_pkey', true), bt_index_check('items_label_key', true)")
        self.assertRaisesRegex(AssertionError, "no password", sql, server, "SELECT", "-wh", "127.0.0.1")
        sql(server, "CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t VALUES (1)")
        writer = "yes 'INSERT INTO t SELECT max(n) + 1 FROM t RETURNING n;' | psql -qtA"
        self.survives_kills(server, writer, lambda: int(sql(server, "SELECT count(*) FROM t")))

    @needs_our_build
    def test_a_primary_and_its_replica_restart_on_kubernetes_volumes(self) -> None:
        volumes = [self.directory(owner="0:5000", mode=0o2775) for _ in range(2)]
        (volumes[0] / "lost+found").mkdir(0o700)
        user = ["--user=4242:5000", "--env=PGUSER=postgres", "--env=PGPASSWORD=secret"]
        primary = self.start(*user, PASSWORD, f"--volume={volumes[0]}:{DATA}")
        primary.sh("pg_ctl reload; pg_controldata")
        self.stop(primary)
        run("chmod", "-R", "g+rwX", volumes[0])
        primary.docker("start")
        primary.until(self.health)
        script = "test -s $PGDATA/PG_VERSION || pg_basebackup -h 127.0.0.1 -p 5432 -c fast -R -D $PGDATA"
        command = ["sh", "-ec", script + "; exec docker-entrypoint.sh postgres"]
        replica = self.start(*user, "--env=PGPORT=5433", f"--volume={volumes[1]}:{DATA}", command=command, beside=primary)
        replica.docker("restart")
        sql(primary, "CREATE TABLE t AS SELECT 42")
        self.assertEqual(replica.until("psql -tAc 'TABLE t'"), "42")

    @needs_our_build
    def test_data_sorted_by_glibc_is_refused_and_the_advice_brings_it_over(self) -> None:
        if not (DEBIAN / "initdb").exists():
            print("\nnot run: a volume from Debian's PostgreSQL 15, which is not installed", flush=True)
            self.skipTest("no PostgreSQL 15")
        top = self.directory(owner="nobody")
        run("localedef", "-i", "en_US", "-f", "UTF-8", top / "en_US.utf8")

        def debian(program: str, *arguments: str) -> str:
            environment = [f"LOCPATH={top}", f"PGDATA={top}/data", f"PGHOST={top}", "PGUSER=postgres"]
            return run("runuser", "-u", "nobody", "--", "env", *environment, DEBIAN / program, *arguments, cwd=top)

        column = "CREATE COLLATION words (locale = 'en_US.utf8'); CREATE TABLE t (name text COLLATE words PRIMARY KEY)"
        for locale, table in (("C.UTF-8", column), ("en_US.utf8", "CREATE TABLE t (name text PRIMARY KEY)")):
            run("rm", "-rf", top / "data")
            debian("initdb", "--no-sync", "-U", "postgres", "--locale", locale)
            debian("pg_ctl", "start", "-l", "log", "-o", f"-h '' -k {top}")
            try:
                debian("createdb", "shop")
                rows = "INSERT INTO t SELECT chr(65 + n % 26 + n % 2 * 32) || n FROM generate_series(1, 2000) n"
                debian("psql", "-c", f"{table}; {rows}", "shop")
                dump = debian("pg_dumpall")
            finally:
                debian("pg_ctl", "stop")
            message = self.refuses("sorted by glibc", "--user=65534", f"--volume={top}/data:{DATA}")
        server = self.start(PASSWORD)
        advice = message.split("docker exec OLD pg_dumpall -U postgres |")[1]
        run("sh", "-c", advice.replace("NEW", server.name), stdin=dump)
        sql(server, "CREATE EXTENSION amcheck; SELECT bt_index_check('t_pkey', true)", "shop")
        self.assertEqual(sql(server, "SELECT count(*) FROM t", "shop"), "2000")
        (top / "data/standby.signal").touch()
        self.refuses("needs a primary", "--user=65534", f"--volume={top}/data:{DATA}")

    @needs_our_build
    def test_a_pooled_connection_returns_the_memory_of_a_finished_sort(self) -> None:
        script = r"""SET work_mem = '64MB';
            SELECT repeat('x', 400) || g FROM generate_series(1, 100000) g ORDER BY -g OFFSET 100000;
            SELECT substring(pg_read_file('/proc/self/status') FROM 'RssAnon:\s*(\d+)')::int / 1024;"""
        self.assertLess(int(self.start(PASSWORD).exec("psql", "-qtA", stdin=script)), 10)

    def test_the_numeric_user_has_the_name_groups_and_home_of_postgres(self) -> None:
        said = self.launch(command=["sleep", "600"]).sh("echo $(id -un) $(id -u) $(id -G) $HOME")
        self.assertEqual(said, "postgres 70 70 /var/lib/postgresql")
