"""The servers of images follow their configuration, and stand-ins say what they are."""

import pytest

from core.kubernetes.runtime.records import User
from core.linux.kernel.errors import Signal
from tests.support.linux.kernel.node import Node, run
from tests.support.linux.programs.servers.client import exchange, get, ports, signal, status

SITE, AGNHOST = "/etc/nginx/conf.d/default.conf", "registry.k8s.io/e2e-test-images/agnhost:2.53"
PODINFO, PASSWORD = "ghcr.io/stefanprodan/podinfo:6.14.1", {"POSTGRES_PASSWORD": "p"}


def site(text):
    return {"files": {SITE: text}}


@pytest.mark.parametrize(
    ("image", "args", "port", "target", "text"),
    [
        ("nginx", (), 80, "/", "Welcome to nginx!"),
        ("nginx", (), 80, "/../etc/passwd", "400 Bad Request"),
        ("httpd:2.4", (), 80, "/", "It works!"),
        ("httpd:2.4", (), 80, "/absent", "404 Not Found"),
        ("busybox", ("httpd", "-f", "-p", "81", "-h", "/etc"), 81, "/passwd", "root:x:0"),
        ("python:3.12", ("python", "-m", "http.server"), 8000, "/", "Directory listing for /"),
        ("hashicorp/http-echo", ("-text=hi", "-listen", ":81"), 81, "/", "hi\n"),
        ("traefik/whoami", (), 80, "/", "Hostname: pod-0"),
        ("jocatalin/kubernetes-bootcamp:v2", (), 8080, "/", "Running on: pod-0 | v=2"),
        (PODINFO, (), 9898, "/status/503", '"status": 503'),
        (PODINFO, ("./podinfo", "--prefix=/"), 9898, "/readyz", "OK"),
        (PODINFO, ("./podinfo", "--prefix=app/", "--ui-logo=a.png"), 9898, "/app/version", "6.14.1"),
        (PODINFO, ("./podinfo", "--prefix=/app"), 9898, "/version", "404 page not found"),
        (AGNHOST, ("netexec",), 8080, "/shell?cmd=echo+a", '{"output":"a\\n"}'),
        (AGNHOST, ("serve-hostname",), 9376, "/", "pod-0"),
        ("own/app", (), 8000, "/", "this is a stand-in server"),
    ],
)
def test_a_server_responds(image, args, port, target, text):
    server = Node().start(image, args=args, ports=(8000,))
    assert exchange(server, "\0junk\r\n\r\n", port).startswith("HTTP/1.1 400")
    assert text in get(server, target, port).body


@pytest.mark.parametrize(
    ("image", "config", "code", "text"),
    [
        ("nginx", site("foo;"), 1, f'unknown directive "foo" in {SITE}:1'),
        ("nginx", site(f"include {SITE};"), 1, "levels of includes"),
        ("nginx", site("server { location / { proxy_pass http://api; } }"), 1, 'host not found in upstream "api"'),
        ("nginx", {"user": User(1000, 0, (0,))}, 1, 'client_temp" failed (13: Permission denied)'),
        ("nginx", {"read_only": True}, 1, "(30: Read-only file system)"),
        ("postgres:15", {}, 1, "superuser password is not specified"),
        ("postgres:15", {"env": PASSWORD, "files": {"/var/lib/postgresql/data/lost+found/x": ""}}, 1, "a lost+found"),
        ("fedora:41", {"args": ("sh", "-c", "echo no; exit 3")}, 3, "no\n"),
        ("own/app", {"args": ("migrate",), "completes": True}, 0, "is not simulated; it does no real work"),
        ("python", {"args": ("python", "-c", "pass")}, 125, "running code in python is not simulated"),
        ("perl:5.34.0", {"args": ("perl", "-Mbignum=bpi", "-wle", "print bpi(8)")}, 0, "3.1415927\n"),
        (AGNHOST, {"args": ("mounttest", "--new_file_0644=/f", "--file_perm=/f")}, 0, 'file "/f": -rw-r--r--'),
    ],
)
def test_a_container_ends_with_a_message(image, config, code, text):
    container = Node().start(image, **config)
    container.node.run(60)
    assert text in container.log()
    assert status(container) == code


def test_nginx_proxies_reloads_and_stops():
    node = Node()
    backend = node.start(PODINFO)
    server = node.start(
        "nginx",
        **site(f"server {{ location /a/ {{ proxy_pass http://{backend.address}:9898/; proxy_read_timeout 2; }} }}"),
    )
    assert [get(server, each).status for each in ("/a/healthz", "/a/delay/5")] == [200, 504]
    assert '"GET /a/healthz HTTP/1.1" 200' in server.log()
    server.write(SITE, "server { listen 8081; return 204; }")
    assert server.exec("nginx", "-s", "reload").status == 0
    assert (ports(server), get(server, port=8081).status) == ([8081], 204)
    signal(server, Signal.QUIT)
    assert status(server) == 0


def test_a_taken_port_is_refused():
    node = Node()
    node.start("nginx", pod=(pod := node.pod()))
    assert "could not bind to address 0.0.0.0:80" in node.start("httpd", pod=pod, name="second").log()


def test_the_guestbook_keeps_its_messages_in_redis():
    node = Node()
    env = {"GET_HOSTS_FROM": "env", "REDIS_LEADER_SERVICE_HOST": node.start("redis").address}
    env["REDIS_FOLLOWER_SERVICE_HOST"] = node.start("gcr.io/google_samples/gb-redis-follower:v2", env=dict(env)).address
    node.run(1)
    frontend = node.start("gcr.io/google_samples/gb-frontend:v5", env=env)
    get(frontend, "/guestbook.php?cmd=set&key=messages&value=hi")
    assert get(frontend, "/guestbook.php?cmd=get&key=messages").body == '{"data":"hi"}'


def test_the_checks_of_charts_reach_their_servers():
    node = Node()
    podinfo = node.start(PODINFO, "./podinfo", "--grpc-port=9999")
    script = 'T=$(curl -sd test $S/token | jq -r .token) && curl -sH "Authorization: Bearer $T" $S/token/validate'
    assert '"test"' in node.idle("giantswarm/tiny-tools", env={"S": f"{podinfo.address}:9898"}).sh(script).out
    assert podinfo.exec("podcli", "check", "grpc", "localhost:9999").status == 0
    get(podinfo, "/readyz/disable", 9898, method="POST")
    assert podinfo.exec("podcli", "check", "http", "localhost:9898/readyz").status == 1
    assert node.start("postgres", env=PASSWORD).exec("pg_isready").status == 0
    assert run("pg_isready", image="postgres").status == 2
    assert node.start("mysql", env={"MYSQL_ROOT_PASSWORD": "p"}).exec("mysqladmin", "ping").out == "mysqld is alive\n"


def test_agnhost_liveness_fails_after_ten_seconds():
    server = Node().start(AGNHOST, args=("liveness",))
    assert get(server, "/healthz", 8080).status == 200
    server.node.run(11)
    assert get(server, "/healthz", 8080).status == 500
