"""What runs in a container whose image is neither in the catalog nor described."""

from dataclasses import replace

import pytest

from core.kubernetes.runtime.images import PullError, pull
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import get, status

APP, MIB = "acme/ledger:1", 1 << 20
NO_WORK = "is not simulated; it does no real work and exits with 0"


def test_without_a_declared_port_it_answers_on_any_that_is_not_another_containers():
    node = Node()
    pod = node.pod()
    app = node.start(APP, pod=pod, any_port_except=(9100,))
    node.start("nginx", pod=pod, name="proxy")
    node.restart()
    assert "stand-in server" in get(app, port=3000).body
    assert "Welcome to nginx!" in get(app, port=80).body
    assert app.exec("nc", "-z", "localhost", "9100").status == 1
    assert "0.0.0.0:* " in app.exec("netstat", "-tln").out.splitlines()[2][:45]


def test_a_path_that_is_named_as_missing_is_not_found():
    app = Node().start(APP, ports=(80,))
    assert [get(app, path).status for path in ("/healthz", "/nonexistent")] == [200, 404]


@pytest.mark.parametrize("config", [{}, {"args": ("report", "--all")}, {"command": ("/app/run",), "ports": (80,)}])
def test_in_a_job_it_ends_and_says_that_it_did_no_work(config):
    node, config = Node(), dict(config)
    job = node.start(APP, *config.pop("command", ()), is_batch=True, completes=True, **config)
    node.run(5)
    assert status(job) == 0
    assert NO_WORK in job.log()


@pytest.mark.parametrize(
    ("script", "ended"),
    [
        ("migrate up; echo migrated; exec web", ["migrate"]),
        ("migrate up && seed\nweb\n", ["migrate", "seed"]),
        ("KEY=$(keygen); timeout 9 check; web 2>&1 | cat", ["keygen", "check"]),
        ("trap 'echo bye' TERM; web & wait", []),
        ("(migrate; web) & sleep 1000", ["migrate"]),
        ("chmod +x /app/run.sh; chown -R 1000 /var/lib/ledger; /app/run.sh", []),
        ("ledger serve; echo stopped", []),
        (". /opt/lib.sh; cd /opt/ledger && cp /usr/bin/ledger /tmp/l && /tmp/l init && sh /opt/run.sh", ["l"]),
    ],
)
def test_only_the_last_program_of_a_script_is_the_server(script, ended):
    node = Node()
    app = node.start(APP, "sh", "-ec", script, ports=(80,))
    node.run(10)
    assert [line.split()[1] for line in app.log().splitlines() if NO_WORK in line] == ended
    assert get(app).status == 200


@pytest.mark.parametrize(
    "command",
    ["slep", "sleepp", "pythoin", "hostmame", "/bin/ecoh", "/no/such/file", "sleep 10", "./does-not-exist.sh"],
)
def test_a_visibly_wrong_command_does_not_start(command):
    assert Node().start(APP, command, "10").record.reason == "StartError"


@pytest.mark.parametrize(
    "command",
    [
        "/manager",
        "start",
        "seed",
        "/ko-app/controller",
        "sleeper",
        "ipython",
        "wget2",
        "pythonw",
        "gsleep",
        "get",
        "peels",
    ],
)
def test_any_other_command_starts(command):
    assert get(Node().start(APP, command, ports=(80,))).status == 200


def test_a_missing_file_is_an_error_in_a_known_place_and_explained_elsewhere():
    app = Node().start(APP, "sh", "-c", "cp /tmp/a /tmp/b; echo cp $?; cat /etc/ledger.ini")
    assert "cp 1" in app.log()
    assert "cluster-viz: the files of the image docker.io/acme/ledger:1 are unknown" in app.log()


@pytest.mark.parametrize("script", ["sed -i s/a/b/ /etc/ledger.ini", "wc < /etc/ledger.ini", "echo > /etc/ledger/id"])
def test_text_tools_and_redirections_also_explain_a_missing_file(script):
    assert "the real image may have this one" in Node().start(APP, "sh", "-c", script).log()


@pytest.mark.parametrize("image", ["rockylinux:9", "registry.access.redhat.com/ubi9/ubi-minimal"])
def test_an_operating_system_starts_a_shell_that_ends_without_input(image):
    assert status(Node().start(image)) == 0


def test_asked_for_its_version_it_ends():
    node = Node()
    app = node.start(APP, args=("--version",), ports=(80,))
    node.run(5)
    assert status(app) == 0


def test_with_a_terminal_it_starts_a_shell():
    toolbox = Node().start("acme/toolbox", stdin=True, tty=True)
    assert [each.program for each in toolbox.task.state.processes] == ["sh"]


def test_assumed_memory_stays_below_the_limit():
    node = Node()
    apps = [node.start(f"acme/app{number}", memory_limit=8 * MIB) for number in range(4)]
    for app in apps:
        node.runtime.update_container(app.record, replace(app.record.config, memory_limit=MIB), node.now)
    assert [status(app) for app in apps] == [None] * 4


@pytest.mark.parametrize(
    ("image", "message"),
    [
        ("registry.invalid/app", "lookup registry.invalid: no such host"),
        ("registry.k8s.io/ngnix:1", "not found"),
        ("k8s.gcr.io/ledger", "not found"),
        ("gcr.io/google-samples/helo-app:1.0", "not found"),
        ("hashicorp/http-ecoh", "pull access denied"),
        ("acme/no-such-image", "pull access denied"),
        ("acme/ledger:does-not-exist", "not found .cluster-viz assumes"),
        ("curlimages/curl:99.9.9", "not found"),
        ("grafana/grafana:42.0.0", "not found"),
        ("private.example.com/ledger", "401 Unauthorized"),
    ],
)
def test_an_image_that_cannot_exist_is_not_pulled(image, message):
    with pytest.raises(PullError, match=message):
        pull(image)


@pytest.mark.parametrize(
    "image",
    [
        *("elasticsearch:5", "registry.k8s.io/defaultbackend-amd64:1.5", "registry.k8s.io/sig-storage/csi-attacher:v4"),
        *("gcr.io/google-samples/hello-app2", "hashicorp/http2-echo"),
        *("grafana/loki", "martinhelmich/typo3", "private.example.com/ledger"),
    ],
)
def test_any_other_image_is_pulled(image):
    assert pull(image, logins=["ci:secret"]).layers


@pytest.mark.parametrize("command", [("/app",), ("./app", "-port=80"), ("sh", "-c", "exec /app")])
def test_the_program_can_be_named_like_the_assumed_directory(command):
    app = Node().start(APP, *command, ports=(80,))
    assert status(app) is None
    assert app.sh("/etc").status == 126
