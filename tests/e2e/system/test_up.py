"""Starting: what it says when it cannot, and that it takes everything with it when it ends."""

import os
import signal
import socket
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.support.machine import MIGRATION_SECONDS, ROOT, Machine, eventually
from tests.support.ports import free_port
from tests.support.soak import in_soak
from tests.support.system.terminal import open_terminal, run

pytestmark = pytest.mark.timeout(120)


def refused(*options: str, **environment: str) -> str:
    """The sentence with which `up` refuses to start: the last it says, and no traceback."""
    ports = {"CLUSTER_VIZ_PORT": str(free_port()), "CLUSTER_VIZ_API_PORT": str(free_port())}
    done = subprocess.run(
        [sys.executable, "manage.py", "up", *options],
        cwd=ROOT,
        env=os.environ | ports | environment,
        capture_output=True,
        text=True,
        timeout=30,
        check=False,
    )
    assert done.returncode != 0
    assert "Traceback" not in done.stderr
    return done.stderr.strip().splitlines()[-1]


def test_started_twice_says_so(empty_machine: Machine):
    machine = empty_machine
    sentence = refused(**machine.environment)
    assert f"already running on {machine.data} (http://127.0.0.1:{machine.port}/)" in sentence
    assert "make run DATA=… PORT=… API_PORT=…" in sentence


@pytest.mark.soak
def test_taken_port_gets_one_clear_sentence(tmp_path: Path):
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        sentence = refused("--port", str(port), "--data", str(tmp_path / "data"))
    assert f"127.0.0.1:{port}" in sentence
    assert "--port" in sentence


@pytest.mark.parametrize(
    ("options", "environment", "sentence"),
    [
        pytest.param(["--host", "0.0.0.0"], {}, "create a login first: ./manage.py instructor NAME", id="no accounts"),
        in_soak(["--port", "99999"], {}, "invalid port value: '99999'", id="port"),
        in_soak([], {"CLUSTER_VIZ_API_PORT": "x"}, "CLUSTER_VIZ_API_PORT: the port must", id="port in environment"),
        in_soak(["--port", "7", "--api-port", "7"], {}, "must differ", id="one port for two"),
        pytest.param(["--data", "/dev/null"], {}, "cannot use the data folder /dev/null", id="folder"),
        in_soak(["--data", "/proc/none"], {}, "cannot use the data folder /proc/none", id="folder not made"),
        pytest.param([], {"DATABASE_URL": "foo://u:secret@h/n"}, "DATABASE_URL is invalid", id="database URL"),
        pytest.param([], {"DATABASE_URL": "mysql://u:secret@127.0.0.1/n"}, "PostgreSQL or SQLite", id="MySQL"),
        pytest.param(
            [], {"DATABASE_URL": "postgres://u:secret@127.0.0.1:1/n"}, "cannot open the database", id="no database"
        ),
        pytest.param([], {"REDIS_URL": "http://u:secret@h"}, "REDIS_URL is invalid", id="Redis URL"),
        pytest.param([], {"REDIS_URL": "redis://u:secret@127.0.0.1:1/0"}, "cannot reach the server", id="no Redis"),
    ],
)
def test_what_cannot_be_is_refused_in_a_sentence(
    tmp_path: Path, options: list[str], environment: dict[str, str], sentence: str
):
    said = refused(*options, **{"CLUSTER_VIZ_DATA": str(tmp_path), **environment})
    assert sentence in said
    assert "secret" not in said


def test_a_database_of_a_newer_version_is_left_alone(tmp_path: Path):
    file = tmp_path / "cluster-viz.sqlite3"
    environment = {"CLUSTER_VIZ_DATA": str(tmp_path)}
    subprocess.run(
        [sys.executable, "manage.py", "shell", "-c", "from core.models.schema import update_schema; update_schema()"],
        cwd=ROOT,
        env=os.environ | environment,
        timeout=MIGRATION_SECONDS,
        check=True,
    )
    with closing(sqlite3.connect(file)) as database, database:
        database.execute(
            "INSERT INTO django_migrations (app, name, applied) VALUES ('core', '9999_later', '2030-01-01')"
        )
    assert "newer cluster-viz (core.9999_later)" in refused(**environment)
    file.write_bytes(b"no database" * 1000)
    assert "file is not a database" in refused(**environment)


def test_an_instance_from_its_first_page_to_ctrl_c():
    with Machine() as machine:
        check_that_the_first_page_lists_the_demo(machine)
        check_that_the_forked_job_server_uses_its_own_database_and_is_replaced(machine)
        check_that_ctrl_c_ends_every_process(machine)


def check_that_the_first_page_lists_the_demo(machine: Machine):
    assert [cluster["name"] for cluster in machine.control("GET")["clusters"]] == ["demo"]
    assert machine.cluster("demo").kubeconfig.exists()
    eventually(lambda: "created the cluster `demo`" in machine.log() and "kubectl:" in machine.log())


def check_that_the_forked_job_server_uses_its_own_database_and_is_replaced(machine: Machine):
    machine.delete_clusters()
    machine.create_cluster("one", workers=1, profile="instant")
    web = machine.children()["web"]
    (server,) = Path(f"/proc/{web}/task/{web}/children").read_text().split()
    assert "jobs.server" in Path(f"/proc/{server}/cmdline").read_text()
    forked = machine.control("POST", "/one/predictions", verb="kill", target="etcd-0")
    assert [cluster["name"] for cluster in machine.control("GET")["clusters"]] == ["one"]
    os.kill(int(server), signal.SIGKILL)
    eventually(lambda: not Path(f"/proc/{server}/cmdline").read_text())
    assert machine.control("POST", "/one/predictions", verb="kill", target="etcd-0").keys() == forked.keys()


def check_that_ctrl_c_ends_every_process(machine: Machine):
    eventually(lambda: {"web", "worker", "beat", "redis"} <= machine.children().keys(), 10)
    children = machine.children()
    machine.stop()
    assert not [pid for pid in children.values() if is_alive(pid)]


def test_ctrl_c_that_arrives_before_the_supervisor_runs_ends_it():
    script = """if True:
        import os, signal
        from core.simulator.processes.supervisor import STOP_SIGNALS, Supervisor
        signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS)
        os.kill(os.getpid(), signal.SIGINT)
        Supervisor([]).run()
    """
    assert "stopping" in subprocess.check_output([sys.executable, "-c", script], cwd=ROOT, text=True, timeout=30)


@pytest.mark.soak
def test_wrappers_that_fail_are_skipped_by_every_process(tmp_path: Path):
    for name in ("kubectl", "helm", "redis-server"):
        (tmp_path / name).write_text("#!/usr/bin/env bash\n")
        (tmp_path / name).chmod(0o755)
    with Machine(environment={"PATH": str(tmp_path)}) as machine:
        server = SimpleNamespace(url=f"http://127.0.0.1:{machine.port}")

        def list_nodes():
            with open_terminal(server, "/clusters/demo/") as terminal:
                return run(terminal, "kubectl get nodes").output

        eventually(lambda: machine.cluster("demo").get("/api/v1/nodes/worker-1")["kind"] == "Node")
        assert "worker-1" in list_nodes()
        os.kill(machine.children()["web"], signal.SIGKILL)
        eventually(lambda: "web exited" in machine.log() and machine.answers())
        assert "worker-1" in list_nodes()
        assert machine.log().count(f"cannot use {tmp_path}") == 3
        assert "['']" in machine.manage("shell", "-c", "from django.conf import settings; print([settings.HELM])")


@pytest.mark.soak
def test_children_end_when_the_parent_is_killed():
    """Also the workers that began afresh, in the same process, since Redis was started anew."""
    with Machine("--no-demo") as machine:
        children = machine.children()
        before = {role: image_of(children[role]) for role in ("worker",)}
        machine.kill("redis")
        eventually(lambda: all(image_of(children[role]) != image for role, image in before.items()), 30)
        children = machine.children()
        assert machine.process is not None
        machine.process.kill()
        machine.process.wait(10)
        eventually(lambda: not [pid for pid in children.values() if is_alive(pid)], 20)


def image_of(pid: int) -> bytes:
    """Where the kernel put the program of a process: another place after each exec."""
    return Path(f"/proc/{pid}/auxv").read_bytes()


def is_alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True
