from containers import LOCKED_DOWN, ServiceTest, needs_our_build

CONFIGURATION = "/usr/local/etc/redis/redis.conf"


class Redis(ServiceTest):
    pallet = "redis"
    health = "redis-cli ping | grep PONG"

    @needs_our_build
    def test_it_does_not_start_where_it_cannot_save(self) -> None:
        unwritable = f"--volume={self.directory()}:/data"
        for command in ([], ["sh", "-c", "redis-server"], ["--save", "", "--appendonly", "yes"]):
            self.refuses("cannot save to /data.*\n.*chown -R 999", unwritable, command=command)
        self.refuses("cannot save", f"--volume={self.directory({'dump.rdb': ''}, mode=0o1777)}:/data")

    def test_it_does_not_start_where_data_would_be_lost(self) -> None:
        self.refuses("-v VOLUME:/data", f"--volume={self.directory(owner='999')}:/var/lib/redis")
        elsewhere = self.mount(CONFIGURATION, 'dir "/var/lib/redis"\r\n')
        self.refuses("does not keep", f"--volume={self.directory(owner='999')}:/data", elsewhere, command=[CONFIGURATION])
        self.refuses("--dir /data/redis", f"--volume={self.released_volume('redis').parent}:/data")

    def test_a_cache_needs_no_writable_directory_and_a_closed_server_stays_closed(self) -> None:
        options = [f"--volume={self.directory()}:/data", self.mount(CONFIGURATION, 'save ""\n')]
        server = self.start(*options, command=["redis-server", CONFIGURATION])
        self.assertIn("yes", server.sh("redis-cli config get protected-mode"))
        self.assertIn("protected mode refuses", server.logs())
        server = self.start(command=["sh", "-c", "redis-server"])
        self.assertIn("yes", server.sh("redis-cli config get protected-mode"))

    def test_a_password_variable_never_leaves_the_server_open(self) -> None:
        self.refuses("--requirepass PASSWORD", "--env=REDIS_PASSWORD=secret")

    def test_settings_without_effect_are_named(self) -> None:
        server = self.start("--user=0", "--env=REDIS_ARGS=--port 1")
        self.assertRegex(server.logs(), "(?s)REDIS_ARGS has no effect.*runs as root")
        server.sh("/usr/local/bin/redis-sentinel --version | grep -F v=$REDIS_VERSION")

    def test_turning_on_appendonly_does_not_wipe_the_snapshot(self) -> None:
        volume = f"--volume={self.directory(owner='999')}:/data"
        server = self.start(*LOCKED_DOWN, volume)
        server.sh("redis-cli set a 42")
        self.stop(server)
        self.refuses("config set appendonly yes", volume, command=["--appendonly", "yes"])
        server = self.start(volume)
        server.sh("redis-cli config set appendonly yes")
        server.until("redis-cli info | grep aof_rewrite_in_progress:0")
        self.stop(server)
        self.assertEqual(self.start(volume, command=["--appendonly", "yes"]).sh("redis-cli get a"), "42")

    def test_a_released_volume_opens_and_kills_lose_no_acknowledged_write(self) -> None:
        volume = f"--volume={self.released_volume('redis')}:/data"
        server = self.start(volume, command=["--appendonly", "yes", "--appendfsync", "always"])
        self.assertEqual(server.sh("redis-cli dbsize; redis-cli get key:1000"), "1000\nvalue-1000")
        self.survives_kills(server, "redis-cli -r -1 rpush list x", lambda: int(server.sh("redis-cli llen list")))
