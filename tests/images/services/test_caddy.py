from containers import LOCKED_DOWN, ServiceTest

GET = "wget -qO- 127.0.0.1"


class Caddy(ServiceTest):
    pallet = "caddy"
    health = GET

    def test_its_certificate_authority_outlives_the_container(self) -> None:
        sites = self.mount("/etc/caddy/Caddyfile", ":80 {\n respond hello\n}\nlocalhost {\n tls internal\n}\n")
        volume = f"--volume={self.directory(owner='82')}:/data"
        roots = set()
        for _ in range(2):
            server = self.start(*LOCKED_DOWN, sites, volume)
            roots.add(server.until("cat /data/caddy/pki/authorities/local/root.crt"))
            self.stop(server)
        self.assertEqual(len(roots), 1)

    def test_it_does_not_start_where_keys_would_be_lost(self) -> None:
        self.refuses("cannot write", f"--volume={self.directory()}:/data")
