from containers import LOCKED_DOWN, ServiceTest, needs_our_build, run


class Valkey(ServiceTest):
    pallet = "valkey"
    health = "valkey-cli ping | grep PONG"

    @needs_our_build
    def test_it_does_not_start_where_data_would_be_lost(self) -> None:
        self.refuses("cannot save to /data", f"--volume={self.directory()}:/data")

    def test_a_stop_saves_the_data(self) -> None:
        volume = f"--volume={self.directory(owner='999')}:/data"
        server = self.start(*LOCKED_DOWN, volume)
        server.sh("valkey-cli set a 42")
        self.stop(server)
        self.assertEqual(self.start(volume).sh("valkey-cli get a"), "42")

    def test_a_redis_volume_opens_and_kills_lose_no_acknowledged_write(self) -> None:
        volume = f"--volume={self.released_volume('redis')}:/data"
        server = self.start(volume, command=["--appendonly", "yes", "--appendfsync", "always"])
        self.assertEqual(server.sh("valkey-cli get key:1000"), "value-1000")
        self.survives_kills(server, "valkey-cli -r -1 rpush list x", lambda: int(server.sh("valkey-cli llen list")))


class Memcached(ServiceTest):
    pallet = "memcached"
    health = "nc -z 127.0.0.1 11211"

    def test_a_memory_file_keeps_the_cache_over_a_restart(self) -> None:
        options = [*LOCKED_DOWN, "--stop-signal=SIGUSR1", f"--volume={self.directory(owner='11211')}:/data"]
        files = self.directory({"answer": "42"})
        for client, output in ("memccp", ""), ("memccat", "42"):
            server = self.start(*options, command=["--memory-file=/data/cache"])
            network = ["nsenter", "--net", f"--target={server.state('Pid')}"]
            self.assertEqual(run(*network, client, "--servers=127.0.0.1", "answer", cwd=files), output)
            self.stop(server)

    def test_it_stops_cleanly(self) -> None:
        self.stop(self.start(*LOCKED_DOWN))
