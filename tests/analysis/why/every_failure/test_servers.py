"""Every way in which a simulated server can fail a call is explained by more than its status code."""

import ast
import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import pytest

from core.analysis.incidents.typed_call import last_failure
from core.analysis.why.servers.question import EXPLAINERS
from core.lib.kube.objects import Obj
from core.lib.kube.server_reasons import ReasonKind as Kind
from core.linux import programs
from tests.support.analysis.why.quotations import is_quoted
from tests.support.analysis.why.servers import (
    CURL,
    NGINX,
    ROOT,
    app,
    applied,
    container,
    corrected,
    corrections_of,
    described,
    ingress,
    manifest,
    mount,
    nginx,
    pages,
    run,
    script,
    shared,
    started,
    text_of,
    typed_failure,
    wordpress,
)
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of


class Case(NamedTuple):
    """With `is_corrected`, the explanation names an edit after which the command succeeds. Otherwise, it names none."""

    kind: Kind
    objects: Sequence[Obj]
    command: str
    expected: str
    is_corrected: bool = False


GET, INGRESS = f"{CURL} web", "curl -s -o /dev/null -w '%{http_code}' 198.51.100.1"
REDIS_CLI = "kubectl exec cli -- redis-cli -h web"
PAGE, WRITE = {"index.html": "hi"}, "echo hi > /html/index.html; sleep 1d"
AGNHOST = "registry.k8s.io/e2e-test-images/agnhost:2.53"
METRICS_SERVER = "registry.k8s.io/metrics-server/metrics-server:v0.7.2"
BASIC = "auth_basic on; auth_basic_user_file /data/users;"
HEALTH = "server {\nlisten 80;\nlocation /health { return 200; }\n}"
SELF_SIGNED = (
    "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout /tmp/key -out /tmp/crt;"
    "echo 'server { listen 80 ssl; ssl_certificate /tmp/crt; ssl_certificate_key /tmp/key; }'"
    " > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'"
)


def podinfo(*options: str, name: str = "web") -> list[Obj]:
    server = container(name, "ghcr.io/stefanprodan/podinfo:6.7.0", command=["./podinfo", *options])
    return app(server, name=name, target=9898)


def redis(*options: str, name: str = "web") -> list[Obj]:
    return app(container(name, "redis:7", args=["redis-server", *options]), name=name, port=6379)


def calling(url: str, **env: str) -> list[Obj]:
    return described(f'responses = [{{calls = [{{url = "{url}"}}], body = "ok"}}]', env=env)


CLI = app(container("cli", "redis:7"), name="cli", port=6379)
API = described('responses = [{path = "/users", body = "[]"}]', name="api")
CASES = {
    # Files
    "wrong path": Case(
        Kind.NO_FILE,
        app(container("web", NGINX)),
        f"{GET}/shop",
        "has 50x.html, index.html. No volume is mounted there",
    ),
    "empty volume": Case(Kind.NO_INDEX, shared(), GET, "is empty. The volume v (emptyDir) is mounted at"),
    "read-only writer": Case(
        Kind.NO_INDEX,
        shared(script("writer", WRITE, mount("/html", readOnly=True))),
        GET,
        "Container writer should write index.html … , but logs “ … "
        "Read-only file system”. Container writer mounts the volume v with readOnly: true",
        is_corrected=True,
    ),
    "writer in a missing directory": Case(
        Kind.NO_INDEX,
        shared(script("writer", WRITE, mount("/data"))),
        GET,
        "mounts the volume v at /data … Use the same directory in the command and in mountPath.",
        is_corrected=True,
    ),
    "writer beside the volume": Case(
        Kind.NO_INDEX,
        shared(init=[script("init", "mkdir /work; echo hi > /work/index.html", mount("/html"))]),
        GET,
        "init wrote /work/index.html to its own file system",
        is_corrected=True,
    ),
    "writer without the volume": Case(
        Kind.NO_INDEX, shared(script("writer", WRITE)), GET, "writer does not mount the volume v", is_corrected=True
    ),
    "reader": Case(
        Kind.NO_INDEX,
        shared(script("reader", "cat /html/index.html; sleep 1d", mount("/html", readOnly=True))),
        GET,
        "Write index.html into the volume",
    ),
    "written page below a prefix": Case(
        Kind.NO_FILE,
        [*shared(script("writer", WRITE, mount("/html"))), ingress("/app")],
        f"{INGRESS}/app/",
        "passes the path /app/ on to web",
        is_corrected=True,
    ),
    "writer in another volume": Case(
        Kind.NO_INDEX,
        shared(script("writer", WRITE, mount("/html", "other"))),
        GET,
        "wrote index.html to the volume other",
        is_corrected=True,
    ),
    "writer in another subPath": Case(
        Kind.NO_INDEX,
        app(
            container("web", NGINX, mount(ROOT, subPath="site")),
            script("writer", WRITE, mount("/html")),
            volumes=[{"name": "v", "emptyDir": {}}],
        ),
        GET,
        "writer wrote index.html, but it mounts another part of the volume v … Use the same subPath in both containers.",
        is_corrected=True,
    ),
    "writer that has ended": Case(
        Kind.NO_INDEX,
        shared(init=[script("init", "date > /tmp/date.txt", mount("/html"))]),
        GET,
        "Container init is not running, and has not written index.html … Check to which path init writes.",
    ),
    "writer of another file": Case(
        Kind.NO_INDEX,
        shared(script("writer", "date > /html/date.txt; sleep 1d", mount("/html"))),
        GET,
        "has date.txt",
    ),
    "writer is a stand-in": Case(
        Kind.NO_INDEX, shared(container("sync", "acme.example/sync:1", mount("/html"))), GET, "which writes no files"
    ),
    "subdirectory": Case(
        Kind.NO_INDEX,
        shared(init=[script("init", "mkdir /html/site; echo hi > /html/site/index.html", mount("/html"))]),
        GET,
        f"has {ROOT}/site/index.html … Mount that subdirectory at {ROOT} with subPath, or move the files there.",
        is_corrected=True,
    ),
    "near key": Case(
        Kind.NO_INDEX,
        pages({"Index.html": "hi"}, mount(ROOT)),
        GET,
        "its key is Index.html … Rename the key to index.html.",
        is_corrected=True,
    ),
    "keys of a Secret": Case(
        Kind.NO_INDEX,
        [
            manifest("Secret", "v", stringData={"home.html": "<html>"}),
            *app(container("web", NGINX, mount(ROOT)), volumes=[{"name": "v", "secret": {"secretName": "v"}}]),
        ],
        GET,
        f"The directory {ROOT} has home.html",
    ),
    "other keys": Case(Kind.NO_INDEX, pages({"a.html": "", "b.html": ""}, mount(ROOT)), GET, "has a.html, b.html"),
    "items": Case(
        Kind.NO_INDEX,
        pages(PAGE | {"a": ""}, mount(ROOT), items=[{"key": "a", "path": "a"}]),
        GET,
        "create a, but not index.html … Add an item whose path is index.html, or remove items.",
        is_corrected=True,
    ),
    "optional": Case(Kind.NO_INDEX, pages(PAGE, mount(ROOT), optional=True)[1:], GET, "ConfigMap v does not exist"),
    "one level up": Case(
        Kind.NO_FILE, pages(PAGE, mount("/usr/share/nginx")), GET, f"the server reads from {ROOT}", is_corrected=True
    ),
    "Apache's root": Case(
        Kind.NO_FILE,
        pages({"a.html": ""}, mount("/var/www/html"), image="httpd:2.4"),
        f"{GET}/a.html",
        "reads from /usr/local/apache2/htdocs",
        is_corrected=True,
    ),
    "not mounted": Case(Kind.NO_FILE, pages({"a.html": ""}), f"{GET}/a.html", "does not mount it", is_corrected=True),
    "no subPath": Case(
        Kind.NO_INDEX,
        pages({"page": "hi"}, mount(f"{ROOT}/a.html")),
        f"{CURL} -L web/a.html",
        "as a directory, not as a file",
        is_corrected=True,
    ),
    "wrong subPath": Case(
        Kind.NO_INDEX,
        pages(PAGE, mount(f"{ROOT}/a.html", subPath="indx.html")),
        f"{CURL} -L web/a.html",
        "has no file indx.html … Set subPath to a file that the volume has.",
        is_corrected=True,
    ),
    "root for alias": Case(
        Kind.NO_FILE,
        nginx("location /static/ {\nroot /data;\n}", files={"a.css": ""}),
        f"{GET}/static/a.css",
        "The file is at /data/a.css, but root in … also adds /static to the directory … Use alias instead of root.",
        is_corrected=True,
    ),
    "missing root": Case(Kind.NO_FILE, nginx("root /srv/www;"), GET, "The path comes from line 3 of"),
    "try_files": Case(
        Kind.NO_FILE, nginx("root /data; try_files $uri =404;", files=PAGE), f"{GET}/a", "/data has index.html"
    ),
    "fallback": Case(
        Kind.REDIRECT_LOOP, nginx("root /data; try_files $uri /app.html;"), GET, "on the file /data/app.html"
    ),
    "unread configuration": Case(
        Kind.NO_FILE,
        pages({"site": HEALTH}, mount("/etc/nginx/sites-enabled")),
        f"{GET}/health",
        "nginx does not read /etc/nginx/sites-enabled/site … "
        "Mount the file at /etc/nginx/conf.d/default.conf, with subPath.",
        is_corrected=True,
    ),
    "second server": Case(
        Kind.NO_FILE,
        pages({"z.conf": HEALTH}, mount("/etc/nginx/conf.d/z.conf", subPath="z.conf")),
        f"{GET}/health",
        "The image's server in /etc/nginx/conf.d/default.conf got the request",
    ),
    "no reload": Case(
        Kind.DIRECTIVE,
        nginx("return 403;"),
        f"""kubectl patch cm web -p '{{"data": {{"default.conf": "server {{}}"}}}}'; {GET}""",
        "web has changed since the container read it",
    ),
    "mode": Case(
        Kind.UNREADABLE,
        pages(PAGE, mount(ROOT), defaultMode=0o400),
        GET,
        "Container web may not read … has mode 0400",
        is_corrected=True,
    ),
    "mode of a Secret": Case(
        Kind.UNREADABLE,
        [
            manifest("Secret", "v", stringData=PAGE),
            *app(
                container("web", NGINX, mount(ROOT)),
                volumes=[{"name": "v", "secret": {"secretName": "v", "defaultMode": 0o400}}],
            ),
        ],
        GET,
        "Set the Pod's fsGroup to the group of the server's user, or set the mode to 0644.",
    ),
    "umask": Case(
        Kind.UNREADABLE, shared(script("writer", f"umask 077; {WRITE}", mount("/html"))), GET, "containers[1].command"
    ),
    "busybox": Case(Kind.NO_INDEX, app(script("web", "mkdir /www; httpd -f -h /www")), GET, "/www is empty"),
    "python": Case(
        Kind.NO_FILE,
        app(container("web", "python:3.12", command=["python", "-m", "http.server", "80", "-d", "/srv/a"])),
        GET,
        "/srv/a does not exist",
    ),
    # Routes, methods and logins
    "route": Case(Kind.NO_ROUTE, podinfo(), f"{GET}/health", "serves no path /health. It serves /, /healthz"),
    "prefix": Case(
        Kind.NO_FILE,
        [*app(container("web", NGINX)), ingress("/app")],
        f"{INGRESS}/app",
        "passes the path /app on to web",
        is_corrected=True,
    ),
    "page below a prefix": Case(
        Kind.NO_FILE,
        [*app(container("web", NGINX)), ingress("/app")],
        f"{INGRESS}/app/50x.html",
        "set the path to /app(/|$)(.*)",
        is_corrected=True,
    ),
    "right rewrite": Case(
        Kind.NO_INDEX,
        [*app(script("web", "mkdir /www; httpd -f -h /www")), ingress("/app", rewrite_target="/")],
        f"{INGRESS}/app",
        "Mount a volume that has index.html at /www",
    ),
    "method": Case(
        Kind.WRONG_METHOD, app(container("web", NGINX)), f"{GET} -d a", "method POST for this path, only GET"
    ),
    "described method": Case(Kind.WRONG_METHOD, described('responses = [{method = "POST"}]'), GET, "only POST"),
    "no login": Case(Kind.NO_LOGIN, nginx(BASIC), GET, "auth_basic is set in line 3"),
    "password": Case(
        Kind.WRONG_LOGIN,
        nginx(BASIC, files={"users": "a:{PLAIN}b"}),
        f"{GET} -u a:c",
        "It reads the accepted logins from /data/users … /data/users comes from web-data",
    ),
    "password file": Case(
        Kind.NO_FILE, nginx(BASIC, files={"auth": "a:{PLAIN}b"}), f"{GET} -u a:b", "Add the key users"
    ),
    "Redis without a login": Case(
        Kind.NO_LOGIN,
        [*redis("--requirepass", "a"), *CLI],
        f"{REDIS_CLI} get a",
        "requirepass is set in the container's",
    ),
    "Redis password": Case(
        Kind.WRONG_LOGIN,
        [*redis("--requirepass", "a"), *CLI],
        f"{REDIS_CLI} -a b get a",
        "refuses the login, because the credentials are wrong",
    ),
    "Redis without a password": Case(
        Kind.UNUSED_LOGIN,
        [*redis(), *CLI],
        f"{REDIS_CLI} -a b get a",
        "The client sent a password, but container web runs without requirepass … "
        "Give the server that password, or remove it from the client.",
    ),
    # Settings
    "deny": Case(
        Kind.DIRECTIVE,
        nginx("deny all;"),
        GET,
        "“deny all” in line 3 of /etc/nginx/conf.d/default.conf … "
        "If the server should serve this request, change that directive.",
    ),
    "closed": Case(
        Kind.DIRECTIVE, nginx("return 444;"), GET, "Container web rejects the request because of “return 444”"
    ),
    "protected mode": Case(
        Kind.OPTION,
        [*redis("--protected-mode", "yes"), *CLI],
        f"{REDIS_CLI} get a",
        "In protected mode, Redis needs a password for clients outside the Pod. Set requirepass.",
    ),
    "replica": Case(
        Kind.OPTION,
        [*redis("--replicaof", "cli", "6379"), *CLI],
        f"{REDIS_CLI} set a b",
        "A replica is read-only. Send writes to the primary.",
    ),
    "full Redis": Case(
        Kind.OPTION, [*redis("--maxmemory", "1"), *CLI], f"{REDIS_CLI} set a b", "Raise maxmemory, or store less data."
    ),
    "body": Case(
        Kind.DIRECTIVE,
        app(container("web", NGINX)),
        "kubectl exec client -- sh -c 'head -c 1100000 /dev/zero | curl --data-binary @- web'",
        "default “client_max_body_size 1m” … Set that directive in the server's configuration.",
    ),
    "switch": Case(
        Kind.OPTION,
        podinfo("--unready"),
        f"{GET}/readyz",
        "Container web fails this request because of the setting --unready … Remove or change --unready.",
        is_corrected=True,
    ),
    "status code": Case(
        Kind.OPTION,
        app(container("web", "hashicorp/http-echo", args=["-text=a", "-status-code=418"]), target=5678),
        GET,
        "args[1]",
    ),
    "variable": Case(
        Kind.UNSET_VARIABLE,
        described('responses = [{if_env = "BACKEND"}, {status = 503}]', env={"BACKNED": "a"}),
        GET,
        "only if the variable BACKEND is set",
        is_corrected=True,
    ),
    "empty variable": Case(
        Kind.UNSET_VARIABLE,
        described('responses = [{if_env = "BACKEND"}, {status = 503}]', env={"BACKEND": ""}),
        GET,
        "BACKEND is set. It was empty when the container started.",
    ),
    # The server's own calls
    "address without a Service": Case(
        Kind.CALL_FAILED,
        nginx("location / { proxy_pass http://10.64.7.211; proxy_connect_timeout 1; }"),
        GET,
        "To reach a server in the cluster, use the name of its Service instead of this address.",
    ),
    "foreign address": Case(
        Kind.CALL_FAILED, wordpress("10.64.7.211"), GET, "comes from the variable WORDPRESS_DB_HOST", is_corrected=True
    ),
    "impatient client": Case(
        Kind.CALL_PENDING,
        wordpress("10.64.7.211:3306"),
        f"{GET} -m2",
        "Container web was still waiting for its call to 10.64.7.211:3306 … Use db instead",
        is_corrected=True,
    ),
    "localhost": Case(
        Kind.CALL_FAILED,
        wordpress("localhost"),
        GET,
        "Container web called localhost:3306 … , which failed: … "
        "Use db instead, the name of the only Service that has this port.",
        is_corrected=True,
    ),
    "host": Case(Kind.CALL_FAILED, wordpress("mysql"), GET, "Only the Service db has port 3306", is_corrected=True),
    "database password": Case(
        Kind.CALL_FAILED, wordpress("db", "a"), GET, "WORDPRESS_DB_PASSWORD comes from", is_corrected=True
    ),
    "recreated Service": Case(
        Kind.CALL_FAILED,
        [*API, *nginx("location / { proxy_pass http://api; proxy_connect_timeout 1; }")],
        f"kubectl delete svc api; kubectl expose pod api --port 80; sleep 2; {GET}",
        "nginx looked up api when it started",
    ),
    "upstream port": Case(
        Kind.CALL_FAILED,
        [*podinfo(name="api"), *nginx("location / {\nproxy_pass http://api:9898;\n}")],
        f"{GET} -m100",
        "api:9898 comes from line 4 of",
        is_corrected=True,
    ),
    "corrected, but not reloaded": Case(
        Kind.CALL_FAILED,
        [*podinfo(name="api"), *nginx("location / { proxy_pass http://api:81; proxy_connect_timeout 1; }")],
        f"kubectl get cm web -o yaml | sed s/api:81/api:80/ | kubectl replace -f -; {GET}",
        "See data.default.conf in ConfigMap web. Restart the Pods",
    ),
    "upstream prefix": Case(
        Kind.CALL_FAILED,
        [*API, *nginx("location /api/ {\nproxy_pass http://api;\n}")],
        f"{GET}/api/users",
        "It serves /users. This call is set up in line 4 … "
        "End the URL in proxy_pass with a slash, so that nginx removes /api/ from the path.",
        is_corrected=True,
    ),
    "sidecar's port": Case(
        Kind.CALL_FAILED,
        nginx("location / {\nproxy_pass http://localhost:8000;\n}", podinfo(name="api")[1]["spec"]["containers"][0]),
        GET,
        "Use port 9898, on which the other container listens.",
        is_corrected=True,
    ),
    "sidecar's path": Case(
        Kind.NO_ROUTE,
        nginx("location / {\nproxy_pass http://localhost:9898;\n}", podinfo(name="api")[1]["spec"]["containers"][0]),
        f"{GET}/a",
        "Container api serves no path /a",
    ),
    "resolver": Case(
        Kind.CALL_FAILED, nginx("location / { set $a api; proxy_pass http://$a; }"), GET, "needs a resolver directive"
    ),
    "circle": Case(Kind.CALL_FAILED, calling("http://web/"), GET, "leads back to a server"),
    "no address": Case(Kind.CALL_FAILED, calling("http://$API/", API=""), GET, "variable API has no host"),
    "no endpoints": Case(Kind.CALL_FAILED, [API[1], *calling("http://$API/", API="api")], GET, "No Pod matches"),
    "second server's reason": Case(
        Kind.CALL_FAILED, [*nginx("deny all;", name="api"), *calling("http://$API/", API="api")], GET, "“deny all”"
    ),
    "Redis behind a server": Case(
        Kind.CALL_FAILED,
        [*redis("--requirepass", "a", name="db"), *calling("redis://$REDIS", REDIS="db")],
        GET,
        "Container db requires a login … Give this call the login that the other server accepts.",
    ),
    # The server's state, and the simulator's limits
    "delay": Case(Kind.DELAYED, podinfo(), f"{GET}/delay/9 -m1", "waits 9 s before it responds"),
    "script": Case(Kind.SCRIPT_FAILED, described('responses = [{run = "cat /etc/key"}]'), GET, "/etc/key"),
    "starting": Case(
        Kind.CHECK_FAILED, described("responses = [{after = 999}, {status = 503}]"), GET, "has not finished starting"
    ),
    "health check": Case(
        Kind.CHECK_FAILED,
        app(container("web", METRICS_SERVER, args=["--secure-port=10250"]), target=10250),
        f"{CURL} -k https://web:80/readyz",
        "In container web, the health check “metric-storage-ready” fails",
    ),
    "stopping": Case(Kind.STOPPING, podinfo(), f"kubectl exec web -- kill 1; {GET}/healthz", "was shutting down"),
    "switched off": Case(
        Kind.SWITCHED_OFF,
        podinfo(),
        f"{GET}/readyz/disable -d a; {GET}/readyz",
        "An earlier request, POST /readyz/disable, made container web fail this check. A restart undoes that",
    ),
    "requested": Case(Kind.REQUESTED, podinfo(), f"{GET}/status/500", "fails on purpose"),
    "panic": Case(Kind.REQUESTED, podinfo(), f"{GET}/panic", "fails on purpose"),
    "built in": Case(
        Kind.BUILT_IN,
        app(container("web", AGNHOST, args=["liveness"]), target=8080),
        f"{GET}/healthz",
        "once it has run for 10 s … "
        "No setting of the Pod changes this. Use another version of the image, or another path.",
    ),
    "broken image": Case(
        Kind.BUILT_IN,
        described("responses = [{status = 500}]"),
        GET,
        "The image acme.example/web:1 always fails this request",
    ),
    "no host": Case(
        Kind.BAD_REQUEST,
        app(container("web", NGINX)),
        f"{GET} -H Host:",
        "Container web cannot read the request: … no Host header",
    ),
    "TLS": Case(Kind.EXPECTS_TLS, app(container("web", NGINX, command=["sh", "-c", SELF_SIGNED])), GET, "expects TLS"),
    "HTTP to Redis": Case(Kind.OTHER_PROTOCOL, redis(), f"{GET}:6379", "speaks Redis on this port"),
    "PHP": Case(
        Kind.NOT_SIMULATED,
        pages({"index.php": "<?php echo 1;"}, mount("/var/www/html"), image="php:8.3-apache"),
        f"{GET}/index.php",
        "does not simulate what this request needs (PHP)",
    ),
    "FastCGI": Case(
        Kind.NOT_SIMULATED, nginx("location / { fastcgi_pass 127.0.0.1:9000; }"), f"{GET}/a.php", "(fastcgi_pass)"
    ),
    "stand-in": Case(
        Kind.STAND_IN,
        app(container("web", "acme.example/shop:1", ports=[{"containerPort": 80}])),
        f"{GET}/does-not-exist",
        "A stand-in runs in place of acme.example/shop:1",
    ),
}
HTTP_IMPORT = re.compile(r"programs\.http import|servers import .*\bweb\b|nginx\.context import")
RESPONSE_MAKERS = {"text": 1, "_json": 1, "Response": 0, "Status": 0, "_page": 0}
"""The functions that make a response, with the position of its status."""


def test_each_kind_of_reason_has_a_case():
    assert {case.kind for case in CASES.values()} == set(Kind) == set(EXPLAINERS)


def _statuses(node: ast.expr) -> list[int | None]:
    """Return the values that an expression can have, with None for one that is computed."""
    if isinstance(node, ast.IfExp):
        return [*_statuses(node.body), *_statuses(node.orelse)]
    return [node.value if isinstance(node, ast.Constant) and isinstance(node.value, int) else None]


def _errors_without_cause(file: Path) -> list[str]:
    found = []
    for call in (node for node in ast.walk(ast.parse(file.read_text())) if isinstance(node, ast.Call)):
        position = RESPONSE_MAKERS.get(ast.unparse(call.func).removeprefix("web."), len(call.args))
        statuses = [each for node in call.args[position : position + 1] for each in _statuses(node)]
        is_redirect = "Location" in ast.unparse(call)
        if any(each is None or each >= 400 for each in statuses) and not is_redirect:
            found += [f"{file.name}:{call.lineno}"] * all(each.arg != "cause" for each in call.keywords)
    return found


def test_no_server_makes_an_error_without_a_cause():
    folders = (Path(programs.__file__).parent / each for each in ("servers", "addons", "coredns", "control_plane"))
    files = [file for folder in folders for file in folder.rglob("*.py")]
    files = [file for file in files if HTTP_IMPORT.search(file.read_text())]
    assert len(files) > 20
    assert not " ".join(place for file in files for place in _errors_without_cause(file))


@pytest.mark.django_db
def test_an_error_that_a_script_writes_names_that_script():
    world = started(app(script("web", "while true; do printf 'HTTP/1.1 503 No\\r\\n\\r\\n' | nc -l -p 80; done")))
    text = text_of(typed_failure(world, GET))
    assert "web itself responded to / with HTTP 503" in text
    assert "Container web runs “sh -c 'while true; do printf" in text


FIRST_OF_EACH_KIND = {case.kind: name for name, case in reversed(CASES.items())}


@pytest.mark.django_db
@pytest.mark.parametrize("name", sweep(CASES, checked=FIRST_OF_EACH_KIND.values()))
def test_a_failure_is_explained_by_its_reason(name):
    case = CASES[name]
    seconds = 40 if "mysql" in str(case.objects) else 15
    world = started(case.objects, seconds)
    chain = typed_failure(world, case.command)
    text, corrections = text_of(chain), corrections_of(chain)
    assert last_failure(view_of(world)).call.reason == case.kind
    assert is_quoted(text, case.expected), text
    assert "do not show why" not in text
    assert len(corrections) == case.is_corrected
    for correction in corrections:
        applied(world, corrected(case.objects, correction), seconds)
        assert run(world, case.command).endswith("200")
