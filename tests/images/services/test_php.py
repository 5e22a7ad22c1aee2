from containers import Container, ServiceTest, image, run

ROOT = "/var/www/html"
SITE = """server {
    listen 80;
    root /var/www/html;
    index index.php;
    access_log /var/log/nginx/access.log main;
    location ~ [.]php$ {
        include fastcgi_params;
        fastcgi_param SCRIPT_FILENAME $document_root$fastcgi_script_name;
        fastcgi_pass ${PHP_ADDRESS};
    }
}"""


class Php(ServiceTest):
    pallet = "php"
    health = "nc -z 127.0.0.1 9000"

    def nginx(self, *options: str) -> Container:
        template = self.mount("/etc/nginx/templates/default.conf.template", SITE)
        web = self.launch(template, "--env=PHP_ADDRESS=127.0.0.1:9000", *options, pallet="nginx")
        web.until("nc -z 127.0.0.1 80")
        return web

    def test_settings_hold_at_the_official_and_the_released_paths(self) -> None:
        page = """<?php error_log(str_repeat('x', 5000) . 'end');
            echo ini_get('precision'), ini_get('user_agent'), getenv('A'), getenv('B'), getenv('C'), ' ', posix_geteuid(),
                function_exists('exec') ? ' exec' : '', PHP_VERSION == getenv('PHP_VERSION') ? '' : ' version';"""
        web = self.nginx()
        php = self.start(
            "--user=0",
            self.mount(ROOT, {"a.php": page}),
            self.mount("/usr/local/etc/php/php.ini", "precision = 1\r\n"),
            self.mount("/usr/local/etc/php/conf.d", {"a.ini": "disable_functions = exec"}),
            self.mount("/etc/php/conf.d/b.ini", "user_agent = 2"),
            self.mount("/etc/php-fpm.d/zz.conf", "[www]\nenv[A] = 3\n"),
            self.mount("/usr/local/etc/php-fpm.conf", "[www]\nenv[B] = 4\n"),
            self.mount("/usr/local/etc/php-fpm.d/www.conf", "[www]\nenv[C] = 5\n"),
            command=["/usr/local/sbin/php-fpm"],
            beside=web,
        )
        self.assertEqual(web.sh("curl -s 127.0.0.1/a.php"), "12345 82")
        self.stop(php)
        self.assertIn("x" * 5000 + "end", php.logs())
        self.assertIn('"GET /a.php" 200', php.logs())

    def test_settings_that_php_skips_are_named(self) -> None:
        files = [self.mount(f"{prefix}/etc/php/php.ini", "") for prefix in ("", "/usr/local")]
        files += [self.mount("/etc/php/conf.d/a.ini", {}), f"--volume={self.directory(mode=0o700)}:/usr/local/etc/php/conf.d"]
        self.refuses("(?s)ignoring /usr/local/etc/php/php.ini.*is a directory.*cannot read", *files, command=["false"])

    def test_a_stop_lets_running_requests_finish(self) -> None:
        page = "<?php touch('/tmp/running'); for ($i = 0; $i < 20; $i++) usleep(100000); echo 'finished';"
        web = self.nginx()
        php = self.start(self.mount(ROOT, {"a.php": page}), command=["php-fpm"], beside=web)
        run("docker", "exec", "-d", web.name, "curl", "-so", "/tmp/answer", "127.0.0.1/a.php")
        php.until("test -e /tmp/running")
        self.stop(php)
        self.assertEqual(web.until("grep . /tmp/answer"), "finished")

    def test_mediawiki_is_installed_and_serves_an_edited_page(self) -> None:
        image("postgresql")
        top = self.directory()
        run("apt-get", "download", "mediawiki", "mediawiki-classes", cwd=top)
        for package in top.glob("*.deb"):
            run("dpkg-deb", "--extract", package, top)
        run("chown", "-R", "82:82", top)
        paths = [f"{parent}/mediawiki" for parent in ("/etc", "/usr/share", "/var/cache", "/var/lib")]
        volumes = [f"--volume={top}{path}:{path}" for path in paths]
        volumes.append(f"--volume={top}/usr/share/mediawiki:{ROOT}")
        web = self.nginx(*volumes)
        database = self.launch("--env=POSTGRES_USER=wiki", "--env=POSTGRES_PASSWORD=secret", pallet="postgresql", beside=web)
        settings = self.mount("/usr/local/etc/php/conf.d/wiki.ini", "display_errors = off\nmemory_limit = 256M\n")
        php = self.start(*volumes, settings, "--user=0", f"--workdir={ROOT}", command=["php-fpm"], beside=web)
        database.until("pg_isready -h 127.0.0.1")
        php.sh(
            "gosu www-data php maintenance/install.php --dbtype postgres --dbserver 127.0.0.1 --dbname wiki --dbuser wiki"
            " --dbpass secret --server http://127.0.0.1 --scriptpath '' --confpath /etc/mediawiki"
            " --pass a-long-password Example admin"
        )
        php.sh("echo '$wgShowExceptionDetails = true;' >> /etc/mediawiki/LocalSettings.php")
        web.sh("curl -fs 127.0.0.1/api.php -d 'action=edit&format=json&title=Bread&token=%2B%5C' -d \"text='''Rye''' loaf\"")
        self.assertIn("<b>Rye</b> loaf", web.sh("curl -sL '127.0.0.1/index.php?title=Bread'"))
        self.assertIn("Bread", database.sh("psql -U wiki -c 'SELECT page_title FROM mediawiki.page'"))
