"""Mistakes inside a Pod. Each case has a phrase of its explanation, and its objects, of which the first is the subject.

In `CORRECTED`, the edit that the explanation names ends the problem. In `UNDECIDED`, no edit is the only plausible one.
"""

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain
from core.analysis.why.corrections.command_lines import through_shell, with_near_flag, with_shell_variables
from core.analysis.why.corrections.nginx_files import corrected
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.corrections import agreed_proposal, apply, started
from tests.support.analysis.incidents.manifests import claim, manifest, service, workload
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

REDIS, ALPINE = "image: 'redis:7'", "image: alpine"
POSTGRES = "image: 'postgres:16'"
PASSWORD = "env: [{name: POSTGRES_PASSWORD, value: a}]"
SITE = "server {\n  listen 80;\n  location / {\n    return 200 ok;\n  }\n}\n"
MAIN = "events {}\nhttp {\n  include mime.types;\n  server { listen 80; }\n}\n"
SITES, MAIN_FILE = "/etc/nginx/conf.d", "/etc/nginx/nginx.conf, subPath: file.conf"
METRICS_SERVER = "registry.k8s.io/metrics-server/metrics-server:v0.7.2"
ITEMS = "items: [{key: ca.pem, path: ca.pem}]"


def web(container: str = "", pod: str = "", name: str = "web") -> Obj:
    return workload(name, container, f"terminationGracePeriodSeconds: 1, {pod}")


def runs(command: str, more: str = "") -> Obj:
    return web(f"image: busybox, command: {command}, {more}")


def probed(command: str, container: str = "") -> Obj:
    action = f"{{exec: {{command: {command}}}}}"
    return web(f"readinessProbe: {action}, livenessProbe: {action}, {container}")


def data(kind: str, name: str, values: dict[str, str]) -> Obj:
    return manifest(kind, name) | {"stringData" if kind == "Secret" else "data": values}


def mounting(path: str, volume: str, container: str = "", pod: str = "") -> Obj:
    return web(
        f"volumeMounts: [{{name: v, mountPath: {path}}}], {container}", f"volumes: [{{name: v, {volume}}}], {pod}"
    )


def configured(path: str, text: str, container: str = "", key: str = "file.conf") -> tuple[Obj, Obj]:
    return mounting(path, "configMap: {name: files, defaultMode: 493}", container), data(
        "ConfigMap", "files", {key: text}
    )


def script(text: str, command: str = "[/v/run.sh]", path: str = "/v") -> tuple[Obj, Obj]:
    return configured(path, text, f"{ALPINE}, command: {command}", "run.sh")


def listing(other: str) -> tuple[Obj, ...]:
    mounts = "volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]"
    volumes = f"[{{name: a, configMap: {{name: a, {ITEMS}}}}}, {{name: b, configMap: {{name: b, {other}}}}}]"
    sources = data("ConfigMap", "a", {"app.ini": "a"}), data("ConfigMap", "b", {"ca.pem": "b"})
    return web(mounts, f"volumes: {volumes}"), *sources


def private(more: str = "") -> Obj:
    command = "command: [python, -m, http.server, '80', -b, localhost], env: [{name: DB_HOST, value: localhost}]"
    return web(f"image: 'python:3.12', {command}, {more}")


COMMANDS = {
    "nginx": ("moves to the background, which ends the container", web("command: [nginx]")),
    "in-script": ("Start it with -g 'daemon off;'", web("command: [sh, -c], args: ['touch /tmp/a; nginx']")),
    "redis": ("--daemonize no", web(f"{REDIS}, args: [--daemonize, 'yes']")),
    "apache": ("-DFOREGROUND", web("image: 'httpd:2.4', command: [httpd]")),
    "directive": (
        "in command line”. Container main runs “nginx -g 'daemon off'”",
        web("command: [nginx, -g, 'daemon off']"),
    ),
    "quoted-directive": ("End the directive after -g", web("""command: [nginx, -g, '"daemon off;"']""")),
    "background": ("Remove the final &", runs("[sh, -c, 'sleep 999 &']")),
    "idle": ("A shell without input exits at once", web("image: ubuntu")),
    "prepares": ("Your script replaces the command", web("command: [sh, -c, 'date > /usr/share/nginx/html/a']")),
    "options": ("The image has no entrypoint that could", web("image: busybox, args: [-c, 'sleep 999']")),
    "operator": ("“&&” is an ordinary argument", runs("[echo]", "args: [a, '&&', sleep, '999']")),
    "built-in": ("cd is built into the shell", runs("[cd, /tmp, '&&', sleep, '999']")),
    "variable": ("No shell expands $T here", runs("[sleep, $T]", "env: [{name: T, value: '999'}]")),
    "quotes": ("Remove the inner quotes", runs("""[sh, -c, '"sleep 999"']""")),
    "one-item": ("into a list item of its own", web("image: hashicorp/http-echo, args: ['-text hello']")),
    "shell-path": ("The image has no shell at this path", runs("[/usr/bin/sh, -c, 'sleep 999']")),
    "typo": ("Correct the name of the program to sleep", runs("[slep, '999']")),
    "sidecar": ("This init container is a server", web(pod="initContainers: [{name: cache, image: redis}]")),
}
FILES = {
    "bash": ("names a bash that the image lacks", *script("#!/bin/bash\nsleep 999\n")),
    "crlf": ("has Windows line endings", *script("#!/bin/sh\r\nsleep 999\r\n")),
    "elsewhere": ("the file is mounted at /v/run.sh", *script("sleep 999", "[sh, /run.sh]")),
    "path": ("Use the path /v/run.sh in the command", *script("sleep 999", "[sh, -c, 'sh /v/rnu.sh']")),
    "directory": ("Without subPath, the mount makes /run.sh", *script("sleep 999", "[sh, /run.sh]", "/run.sh")),
    "relative": ("The command names ./run.sh, but", *script("#!/bin/sh\nsleep 999", "[./run.sh]")),
    "program-directory": ("the mount makes /run.sh", *script("#!/bin/sh\nsleep 999", "[/run.sh]", "/run.sh")),
    "no-format": (
        "exec /v/run.sh: exec format error”. The file /v/run.sh comes from files. See data.run.sh in ConfigMap files. "
        "The script names no interpreter",
        *script("sleep 999"),
    ),
    "hides": ("hides the image's files there", *configured("/etc/nginx", MAIN, key="nginx.conf")),
    "site": ("lacks the http block that a main file needs", *configured(MAIN_FILE, SITE)),
    "main": ("is a whole configuration, but nginx includes it", *configured(SITES, MAIN)),
    "events": ("Add the block events {} to the file", *configured(MAIN_FILE, MAIN.removeprefix("events {}"))),
    "semicolon": ("End the directive listen in line 2 with", *configured(SITES, SITE.replace("80;", "80"))),
    "typo": ("Correct the directive in line 2 to listen", *configured(SITES, SITE.replace("listen", "listne"))),
    "brace": ("Add a closing brace at the end", *configured(SITES, SITE.removesuffix("}\n"))),
    "items": ("These items are the same as those of another volume", *listing(ITEMS)),
    "unshared": (
        "mounts the volume v at /v, but fill does not. See spec.template.spec.initContainers[0].volumeMounts in "
        "Deployment web. Add the same mount",
        mounting("/v", "emptyDir: {}", pod="initContainers: [{name: fill, image: busybox, command: [touch, /v/a]}]"),
    ),
    "unreadable": (
        "so that this user can read the volume's files",
        mounting(
            "/v",
            "secret: {secretName: key, defaultMode: 256}",
            f"{ALPINE}, command: [sh, -c, 'cat /v/a && sleep 999']",
            "securityContext: {runAsUser: 1000}",
        ),
        data("Secret", "key", {"a": "sesame"}),
    ),
}
PROBES = {
    "built-in": ('failed: exec: "cd": executable', web("lifecycle: {postStart: {exec: {command: [cd, /tmp]}}}")),
    "exit": ('is failing: exec: "exit": executable file not found', probed("[exit, '0']")),
    "pipe": ("“|” is an ordinary argument", probed("[cat, /etc/hosts, '|', grep, localhost]")),
    "variable": (
        "Only a shell can expand P here",
        probed("[redis-cli, -p, $P, ping]", f"{REDIS}, env: [{{name: P, value: '6379'}}]"),
    ),
    "script": ("only the first item after -c", probed("[sh, -c, test, -f, /etc/hosts]")),
    "no-curl": ("The image has no curl. Use an httpGet probe", probed("[curl, -f, localhost]", "image: 'httpd:2.4'")),
    "no-http": ("Use a tcpSocket probe", web(f"{REDIS}, readinessProbe: {{httpGet: {{port: 6379}}}}")),
    "late": (
        "use a startupProbe",
        runs("[sh, -c, 'sleep 20; httpd -f -p 80']", "livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 3}"),
    ),
    "loopback": (
        "only at 127.0.0.1, but the kubelet calls the Pod's IP address. The loopback address comes from the "
        "container's command. See spec.template.spec.containers[0].command[5]",
        private("ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}"),
    ),
    "service": ("See spec.template.spec.containers[0].command[5]", service(), private()),
}
SERVERS = {
    "mount-point": (
        "is the root of the volume v, which has lost+found. This cluster's volumes are formatted disks, as in a cloud. "
        "On minikube and kind, the same file works. See spec.template.spec.containers[0].volumeMounts[0].subPath "
        "in Deployment web. Set the mount's subPath to data, so that the server gets an empty directory",
        mounting("/var/lib/postgresql/data", "persistentVolumeClaim: {claimName: data}", f"{POSTGRES}, {PASSWORD}"),
        claim("data"),
    ),
    "mysql-mount-point": (
        "which has lost+found",
        mounting(
            "/var/lib/mysql",
            "persistentVolumeClaim: {claimName: data}",
            "image: 'mysql:5.7', env: [{name: MYSQL_ROOT_PASSWORD, value: a}]",
        ),
        claim("data"),
    ),
    "as-root": (
        "which would switch to the user postgres. See spec.template.spec.containers[0].command in Deployment web. "
        "Move the command to args",
        web(f"{POSTGRES}, {PASSWORD}, command: [postgres]"),
    ),
    "root-user": (
        "names an additional user, but root always exists. See spec.template.spec.containers[0].env[1] in Deployment web. "
        "Remove MYSQL_USER. The password of root comes from",
        web("image: 'mysql:8', env: [{name: MYSQL_ROOT_PASSWORD, value: a}, {name: MYSQL_USER, value: root}]"),
    ),
    "prepared": (
        "from the key password of the Secret postgres",
        web(POSTGRES),
        data("Secret", "postgres", {"password": "a"}),
    ),
    "env-file": (
        "envFrom makes one variable of the whole file",
        web(f"{POSTGRES}, envFrom: [{{configMapRef: {{name: db}}}}]"),
        data("ConfigMap", "db", {"db.env": "POSTGRES_PASSWORD=a\n"}),
    ),
    "named-user": (
        "the number of the image's user curl_user",
        web("image: curlimages/curl, command: [sleep, '999']", "securityContext: {runAsNonRoot: true}"),
    ),
    "tag": ("nginx:v1.27 does not exist", web("image: 'nginx:v1.27'")),
    "request": (
        "Start with 100m, and adjust it",
        manifest(
            "HorizontalPodAutoscaler",
            "web",
            "spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}",
        ),
        web(pod="containers: [{name: a, image: nginx}, {name: b, image: redis}]"),
    ),
}
CORRECTED = {"commands": COMMANDS, "files": FILES, "probes": PROBES, "servers": SERVERS}
UNDECIDED = {
    "has-port": ("Set command to your program", web("image: ubuntu, ports: [{containerPort: 80}]")),
    "items": ("items[0].key in Deployment web. The volume's items list this key", *listing("")),
    "other-file": (", and has volumes at /v", *script("sleep 999", "[sh, /start.sh]")),
    "inner-brace": ('end of file, expecting "}"', *configured(SITES, SITE.replace("  }\n", ""))),
    "other-program": ("Name a program that the image has, and put each argument", runs("[python, app.py]")),
    "chmod": ("Remove chmod, and set", *script("sleep 999", "[sh, -c, 'chmod +x /v/run.sh && /v/run.sh']")),
    "other-password": ("Set POSTGRES_PASSWORD in", web(POSTGRES), data("Secret", "mail", {"password": "a"})),
    "taken-password": (
        "Set POSTGRES_PASSWORD in",
        web(POSTGRES),
        web(f"{POSTGRES}, envFrom: [{{secretRef: {{name: orders}}}}]", name="orders"),
        data("Secret", "orders", {"POSTGRES_PASSWORD": "a"}),
    ),
    "non-root": ("This image expects to start as root", web(pod="securityContext: {runAsUser: 1000}")),
}


def unexplained(view, cases, subjects) -> dict[str, str]:
    chains = {name: explain(view, subjects[name]) for name in cases}
    texts = {name: " ".join([*(each.text for each in chain.clauses), chain.advice]) for name, chain in chains.items()}
    return {name: text for name, text in texts.items() if cases[name][0] not in text}


@pytest.mark.parametrize("group", sweep(CORRECTED, checked=["servers"]))
def test_the_named_edit_ends_the_mistake(group):
    world, subjects = started(cases := CORRECTED[group])
    world.run(70)
    view = view_of(world)
    assert unexplained(view, cases, subjects) == {}
    edits = {name: agreed_proposal(view, [subject]) for name, subject in subjects.items()}
    assert [name for name, edit in edits.items() if not edit] == []
    for name, edit in edits.items():
        apply(world, view, edit, subjects[name])
    world.run(100)
    assert [problem.subject for problem in detect(view_of(world))] == []


def test_no_edit_is_proposed_if_another_is_plausible():
    world, subjects = started(UNDECIDED)
    world.run(70)
    view = view_of(world)
    assert unexplained(view, UNDECIDED, subjects) == {}
    assert [name for name, subject in subjects.items() if agreed_proposal(view, [subject])] == []


def test_an_autoscaler_without_metrics_leads_to_the_flag_of_metrics_server():
    server = web(f"image: '{METRICS_SERVER}', args: [--secure-prot=4443]", name="metrics")
    target = "group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 1, versionPriority: 1"
    api = manifest(
        "APIService", "v1beta1.metrics.k8s.io", f"spec: {{{target}, service: {{namespace: a, name: metrics}}}}"
    )
    objects = (
        SERVERS["request"][1],
        web("resources: {requests: {cpu: 10m}}"),
        server,
        service("metrics", "", "{port: 443}"),
    )
    world, subjects = started({"a": ("", *objects, api)})
    world.run(70)
    assert "Write --secure-port instead" in explain(view_of(world), subjects["a"]).advice


def test_the_runtimes_message_is_shortened():
    world, subjects = started({"a": PROBES["exit"]})
    world.run(15)
    texts = [each.text for each in explain(view_of(world), subjects["a"]).clauses]
    assert [text for text in texts if "unable to start container process" in text] == []


def test_a_flag_is_corrected_only_if_one_is_near():
    flags = ("secure-port", "tls-cert-file", "tls-cert-files")
    meant = with_near_flag(["--secure-prot=1"], "unknown flag: --secure-prot", flags)
    assert meant == (["--secure-port=1"], "The program has no flag --secure-prot. Write --secure-port instead.")
    assert with_near_flag(["--tls-certfile"], "unknown flag: --tls-certfile", flags) is None
    assert with_near_flag(["--port"], "unknown flag: --port", flags) is None


def test_commands_that_need_no_shell_are_left_alone():
    assert through_shell(["find", "/", "-exec", "true", ";"], "") is None
    assert through_shell(["psql", "-F", "|", "shop"], "") is None
    assert with_shell_variables(["awk", "{print $1}"], ["PORT"], []) is None
    assert with_shell_variables(["nc", "-z", "localhost", "$(PORT)"], ["PORT"], ["PORT"]) is None


def test_a_directive_that_continues_on_the_next_line_gets_no_semicolon():
    text = "log_format short\n  '$status';\nroot /a  # pages\nindex a.html;\n"
    assert corrected(text, "", 4).text == text.replace("/a ", "/a; ")
    assert corrected(text, "", 2) is None
