import json

from containers import LOCKED_DOWN, ServiceTest, needs_our_build

TEMPLATES = "/etc/nginx/templates"
STEPS = "/docker-entrypoint.d"


def site(port: int, answer: str) -> str:
    return f'server {{ listen {port}; return 200 "{answer}"; }}\n'


class Nginx(ServiceTest):
    pallet = "nginx"
    health = "curl -s 127.0.0.1"

    def test_no_step_or_template_is_dropped(self) -> None:
        templates = {
            "a.conf.template": site(81, "$EARLY $NGINX_LOCAL_RESOLVERS $uri"),
            "parts/b.template": "$EARLY",
            "c.conf.stream-template": "server { listen 82; proxy_pass 127.0.0.1:81; }",
            "d.conf": "",
        }
        server = self.start(
            self.mount(TEMPLATES, templates),
            self.mount(f"{STEPS}/1-first.sh", "#!/bin/sh\ncat"),
            self.mount(f"{STEPS}/9-early.envsh", "#!/bin/sh\nexport EARLY=42"),
            self.mount(f"{STEPS}/more", {"a.sh": "#!/bin/sh\ntouch /tmp/ran", "b.sh": "", "c.py": ""}),
            self.mount("/etc/resolv.conf", "nameserver 127.0.0.9\nnameserver ::1\n"),
            self.mount("/sys/fs/cgroup", {"cpu.max": "50000 100000\n"}),
            "--env=NGINX_ENTRYPOINT_LOCAL_RESOLVERS=1",
            "--env=NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE=1",
            "--entrypoint=/docker-entrypoint.sh",
            command=["nginx-debug", "-g", "daemon off;"],
        )
        self.assertEqual(server.sh("curl -s 127.0.0.1:82/x"), "42 127.0.0.9 [::1] /x")
        self.assertEqual(server.sh("cat /etc/nginx/conf.d/parts/b /tmp/ran /var/run/nginx.pid"), "421")
        self.assertIn("worker_processes 1;", server.sh("nginx -T"))
        self.assertRegex(server.logs(), "(?s)ignoring .*d.conf.*b.sh, which is not executable.*ignoring .*c.py")
        server.sh("nginx -v 2>&1 | grep -F $NGINX_VERSION; nginx -s reload")
        server.docker("restart")
        server.until("curl -s 127.0.0.1:82")

    def test_the_template_variables_hold(self) -> None:
        settings = {"TEMPLATE_DIR": "/in", "TEMPLATE_SUFFIX": ".a", "OUTPUT_DIR": "/tmp/a", "FILTER": "^MY_"}
        settings |= {"STREAM_TEMPLATE_SUFFIX": ".b", "STREAM_OUTPUT_DIR": "/tmp/b"}
        server = self.start(
            self.mount("/in", {"x.a": "${MY_NAME} $HOME ", "y.b": "$MY_NAME"}),
            *(f"--env=NGINX_ENVSUBST_{name}={value}" for name, value in settings.items()),
            "--env=MY_NAME=a&b",
            "--env=NGINX_ENTRYPOINT_QUIET_LOGS=1",
        )
        self.assertEqual(server.sh("cat /tmp/a/x /tmp/b/y"), "a&b $HOME a&b")
        self.assertNotIn("entrypoint", server.logs())

    @needs_our_build
    def test_logs_go_to_a_mounted_directory(self) -> None:
        logs = self.directory(owner="101:101")
        server = self.start(f"--volume={logs}:/var/log/nginx")
        server.sh("curl -s 127.0.0.1/seen")
        self.stop(server)
        self.assertIn("GET /seen", (logs / "access.log").read_text())
        self.assertNotIn("warning", server.logs())

    @needs_our_build
    def test_setups_for_the_released_pallet_keep_working(self) -> None:
        template = "log_format main 'mine $uri'; access_log /dev/stdout main; aio on;\n" + site(81, "$WORD")
        server = self.start(
            self.mount(TEMPLATES, {"a.conf.template": template}),
            self.mount(STEPS, {"01.sh": "#!/bin/sh\nsed -i s/rendered/edited/ /etc/nginx/conf.d/a.conf"}),
            self.mount("/var/log/nginx", {}),
            "--env=WORD=rendered",
        )
        self.assertEqual(server.sh("curl -s 127.0.0.1:81/x"), "edited")
        self.stop(server)
        self.assertIn("mine /x", server.logs())
        self.assertIn("not to /var/log/nginx", server.logs())

    @needs_our_build
    def test_it_serves_read_only_on_a_kernel_without_ipv6(self) -> None:
        rule = {"names": ["socket"], "action": "SCMP_ACT_ERRNO", "errnoRet": 97}  # EAFNOSUPPORT
        rule["args"] = [{"index": 0, "value": 10, "op": "SCMP_CMP_EQ"}]  # AF_INET6
        profile = self.directory({"json": json.dumps({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [rule]})}) / "json"
        pages = self.mount("/usr/share/nginx/html", {"index.html": "hello"})
        server = self.start(*LOCKED_DOWN, f"--security-opt=seccomp={profile}", pages, "--env=TZ=Asia/Kathmandu")
        self.assertEqual(server.sh(self.health), "hello")
        self.stop(server)
        self.assertIn("no IPv6", server.logs())
        self.assertIn("+0545]", server.logs())

    def test_it_does_not_start_half_configured(self) -> None:
        self.refuses("--tmpfs /tmp", "--read-only")
        self.refuses("cannot write /etc/nginx/conf.d/a", *LOCKED_DOWN, self.mount(TEMPLATES, {"a.template": ""}))
        self.refuses("broken", self.mount(STEPS, {"a.sh": "#!/bin/sh\necho broken; false"}))
        for path in (STEPS, TEMPLATES):
            self.refuses(f"cannot read {path}", f"--volume={self.directory(mode=0o700)}:{path}")
