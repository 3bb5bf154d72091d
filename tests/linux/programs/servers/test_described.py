"""What the keys of a description make a container do."""

import re

import pytest

from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.descriptions.keys import IMAGE, RESPONSE
from core.kubernetes.runtime.descriptions.parser import parse
from core.kubernetes.runtime.images import image_of
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.programs.http import Request, parse_response
from core.linux.programs.servers.web import GRPC_HEALTH
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import connect, get, ports, receive, signal, status
from tests.support.machine import ROOT

SERVER = 'ports = [80]\nresponses = [{ path = "/slow", delay = 5, body = "late" }, { body = "$tag $MODE" }]\n'


def start(description, *command, tag="v1", **config):
    return Node().start(f"acme/shop:{tag}", *command, image_description=description, **config)


def test_the_pod_overrides_the_default_variables():
    description = SERVER + 'env = { MODE = "safe", RETRIES = 2 }\nrequired = ["MODE"]'
    assert get(start(description)).body == "v1 safe"
    assert get(start(description, env={"MODE": "fast"})).body == "v1 fast"
    assert start(description).sh("echo $RETRIES").out == "2\n"


def test_a_server_listens_after_its_start_seconds():
    server = start(SERVER + "start_seconds = 5")
    server.node.run(4.9)
    server.node.restart()
    assert ports(server) == []
    server.node.run(0.2)
    assert get(server).status == 200


def test_a_server_that_is_starting_can_be_stopped():
    signal(server := start(SERVER + "start_seconds = 500"), Signal.TERM)
    assert status(server) == 0


@pytest.mark.parametrize(
    ("choice", "answer", "accepts", "code"),
    [("exit", "", False, 0), ("drain", "late", False, 0), ("ignore", "late", True, None)],
)
def test_sigterm_during_a_request(choice, answer, accepts, code):
    server = start(SERVER + f'on_sigterm = "{choice}"')
    stream = connect(server)
    stream.write(Request("GET", "/slow", (("Host", "web"),)).encode())
    server.node.run(1)
    signal(server, Signal.TERM)
    assert bool(ports(server)) is accepts
    assert receive(server.node, stream).partition("\r\n\r\n")[2] == answer
    assert status(server) == code


@pytest.mark.parametrize(
    ("user", "ids"), [("1000", (1000, 0)), ("7:8", (7, 8)), ("app", (1000, 1000)), ("nobody", (65534, 65534))]
)
def test_the_user_of_the_image(user, ids):
    found = user_of(image_of("acme/shop", f'user = "{user}"'), {})
    assert (found.uid, found.gid) == ids


def test_the_shell_handles_a_request():
    server = start("""
ports = [80]
[[responses]]
path = "/visits"
run = "echo x >> /tmp/visits; wc -l < /tmp/visits"
[[responses]]
path = "/echo/*"
run = 'echo "$REQUEST_METHOD $PATH_INFO $QUERY_STRING $HTTP_X_USER $(cat)"; echo noted >&2'
status = 201
body = "got $output"
[[responses]]
run = "echo broken; exit 3"
""")
    assert [get(server, "/visits").body for _ in range(2)] == ["1\n", "2\n"]
    echoed = get(server, "/echo/a?b=1", method="POST", body="$(id) $HOME", X_User="ann")
    assert (echoed.status, echoed.body) == (201, "got POST /echo/a b=1 ann $(id) $HOME\n")
    failed = get(server)
    assert (failed.status, failed.body, server.log()) == (500, "broken\n", "noted\n")
    assert len(server.task.processes) == 1


@pytest.mark.parametrize("script", ["sleep 1000", "yes", "while sleep 100; do echo; done"])
def test_a_script_that_does_not_end_fails_its_request(script):
    server = Node(strict=False).start("shop", image_description=f'ports = [80]\nresponses = [{{ run = "{script}" }}]')
    stream = connect(server)
    stream.write(Request("GET", "/", (("Host", "web"),)).encode())
    response = parse_response(receive(server.node, stream, 400), "GET", at_end=True)
    assert (response.status, "`run` can take" in response.body) == (500, True)


def test_a_response_can_begin_after_a_time_or_a_number_of_requests():
    server = start(
        'ports = [80]\nresponses = [{ path = "/a", after = "1m", status = 503 },'
        '{ path = "/b", after_requests = 2, status = 500 }, {}]'
    )
    assert [get(server, "/b").status for _ in range(4)] == [200, 200, 500, 500]
    server.node.run(59)
    server.node.restart()
    assert get(server, "/a").status == 200
    server.node.run(2)
    assert get(server, "/a").status == 503


def test_a_script_is_the_main_process():
    job = start('script = "echo $1 $MODE; sleep 3; exit 4"\nenv = { MODE = "all" }', args=("--export",))
    job.node.run(2)
    job.node.restart()
    assert status(job) is None
    job.node.run(2)
    assert (status(job), job.log()) == (4, "--export all\n")


@pytest.mark.parametrize(("choice", "codes"), [("exit", [143, 143]), ("drain", [None, 0]), ("ignore", [None, None])])
def test_sigterm_during_a_script(choice, codes):
    worker = start(f'script = "while true; do sleep 10; done"\non_sigterm = "{choice}"')
    worker.node.run(1)
    signal(worker, Signal.TERM)
    at_once = status(worker)
    worker.node.run(10)
    assert [at_once, status(worker)] == codes


def test_a_script_can_start_the_server():
    server = start(SERVER + 'script = "(while sleep 5; do echo tick; done) & exec server"')
    server.node.run(11)
    assert (get(server).status, server.log()) == (200, "tick\ntick\n")
    signal(server, Signal.TERM)
    assert status(server) == 0


@pytest.mark.parametrize("extra", ["", '\nscript = "sleep 100"'])
def test_the_memory_of_a_description_can_exceed_the_limit(extra):
    assert status(start('memory = "40Mi"' + extra, memory_limit=41 << 20)) is None
    assert start('memory = "40Mi"' + extra, memory_limit=32 << 20).record.reason == "OOMKilled"


@pytest.mark.parametrize("command", [("/app/shop",), ("python", "app.py")])
def test_other_commands_start_the_main_process(command):
    description = SERVER + 'commands = ["/app/shop", "python"]\nrequired = ["MODE"]'
    assert get(start(description, *command, env={"MODE": "x"})).body == "v1 x"
    assert status(start(description, *command)) == 1


def test_a_tag_overrides_keys():
    description = (
        SERVER
        + """env = { MODE = "safe", KEPT = "yes" }
[by_tag."2.*"]
env = { MODE = "new" }
responses = [{ path = "/healthz", status = 500 }]
[by_tag.slow]
start_seconds = 30
"""
    )
    old, new = start(description), start(description, tag="2.1")
    assert [get(old, "/healthz").status, get(new, "/healthz").status] == [200, 500]
    assert (get(new).body, new.sh("echo $KEPT").out) == ("2.1 new", "yes\n")
    with pytest.raises(SystemCallError):
        connect(start(description, tag="slow"))


def test_a_grpc_health_check_succeeds_unless_a_response_has_its_path():
    description = SERVER + f'[by_tag.v2]\nresponses = [{{ path = "{GRPC_HEALTH}", body = "NOT_SERVING" }}]'
    bodies = [get(start(description, tag=tag), GRPC_HEALTH, method="POST").body for tag in ("v1", "v2")]
    assert bodies == ["SERVING", "NOT_SERVING"]


@pytest.mark.parametrize(
    ("description", "message"),
    [
        ('script = "sleep 1"\nports = [80]', 'line 2: ports has no effect unless the script runs the command "server"'),
        ('tags = ["v1"]\n[by_tag.v2]', "line 2: by_tag.v2 matches none"),
        ("[by_tag.v1.2]", "line 1: by_tag.v1.2 is an unknown key; put a name that contains a dot in quotation marks"),
        ('[by_tag.v1]\nmemory = "1Mi"\n[by_tag.v2]\nmemory = 40', "line 4: by_tag.v2.memory must be a quantity"),
        ('on_sigterm = "wait"', 'must be one of "exit", "drain", "ignore"'),
        ("[env]\nDEBUG = true", "line 2: env.DEBUG must be a string"),
        ('user = "a:b:c"', "user must be a user such as"),
        ("start_seconds = nan", "start_seconds must be a number of seconds"),
    ],
)
def test_a_wrong_description_names_its_key_and_line(description, message):
    with pytest.raises(ValueError, match=message):
        parse(description)


def test_the_manual_has_valid_examples_and_every_key():
    manual = (ROOT / "docs/reference/images.md").read_text(encoding="utf-8")
    assert all(parse(example) for example in re.findall(r"```toml\n(.*?)```", manual, re.DOTALL))
    assert [key for key in (*IMAGE, *RESPONSE) if f"`{key}`" not in manual] == []
