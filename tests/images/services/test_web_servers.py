from containers import LOCKED_DOWN, ServiceTest

GET = "wget -qO- 127.0.0.1"


class Httpd(ServiceTest):
    pallet = "httpd"
    health = GET

    def test_it_serves_mounted_pages_and_logs_to_the_output(self) -> None:
        server = self.start(*LOCKED_DOWN, self.mount("/usr/local/apache2/htdocs", {"index.html": "42"}))
        self.assertEqual(server.sh(GET), "42")
        self.stop(server)
        self.assertIn("GET / ", server.logs())

    def test_it_starts_again_after_a_kill(self) -> None:
        server = self.start()
        server.docker("kill")
        server.docker("start")
        self.assertIn("It works", server.until(GET))


class HAProxy(ServiceTest):
    pallet = "haproxy"
    health = GET

    def test_it_reloads_its_configuration_and_stops_cleanly(self) -> None:
        text = "listen web\n  mode http\n  bind :80\n  http-request return content-type text/plain string {}\n"
        settings = self.directory({"haproxy.cfg": text.format("old")})
        server = self.start(*LOCKED_DOWN, f"--volume={settings}:/usr/local/etc/haproxy:ro")
        self.assertEqual(server.sh(GET), "old")
        (settings / "haproxy.cfg").write_text(text.format("new"))
        server.docker("kill", "--signal=HUP")
        server.until(f"{GET} | grep new")
        self.stop(server)

    def test_it_says_where_the_configuration_belongs(self) -> None:
        self.refuses("Mount yours")
