"""One hosted instance as docs/deployment.md describes it: behind nginx, backed up and restored while it runs."""

import asyncio
import json
import sqlite3
import subprocess
import tempfile
import time
import zipfile
from collections import Counter
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from random import Random

import pytest
import yaml
from websockets.exceptions import ConnectionClosed, InvalidStatus

from core.hosting.backup.operations import SKIPPED_IDS
from core.lib.instance.environment import DATABASE
from core.web.dashboard.routing import TERMINAL_MESSAGE_MAX
from tests.support.hosting.clients import Browser, Kubectl
from tests.support.hosting.nginx import ADDRESS, nginx
from tests.support.machine import Machine, eventually
from tests.support.ports import free_port
from tests.support.scaleout import postgres

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]

MIB = 1 << 20
GZIP = {"Content-Type": "application/gzip"}


def test_hosted_instance(tmp_path):
    """One test, so that the instance starts once however the tests are spread over workers."""
    port = free_port()
    url = f"https://{ADDRESS}:{port}"
    machine = Machine("--no-demo", "--public-url", url)
    password = machine.manage("instructor", "grace").split()[-1]
    with ExitStack() as stack:
        authority = stack.enter_context(nginx(tmp_path, port, machine))
        stack.enter_context(machine)
        teacher, student, stranger = (stack.enter_context(Browser(url, authority)) for _ in range(3))

        assert teacher.submit("/login/", username="grace", password=password) == "/"
        assert {cookie.secure for cookie in teacher.cookies} == {True}
        console = teacher.submit("/class/", lab="why-three")
        code = console.split("/")[2]
        assert f"{url}/join/{code}" in teacher.get(console).text
        name = student.submit(f"/join/{code}", code=code, name="Ada").split("/")[2]

        kubectl = Kubectl(tmp_path, student.get(f"/clusters/{name}/kubeconfig").text)
        check_kubectl(kubectl, f"https://{ADDRESS}:{machine.api_port}/clusters/{name}")
        asyncio.run(check_websockets(student, stranger, name))
        check_uploads(teacher, stranger, kubectl, name)
        check_restore(machine, tmp_path / "backup.zip", teacher, kubectl)
        check_deleting_returns_space(machine, teacher)

        machine.stop()
        machine.options = ("--no-demo",)
        machine.start()
        assert stranger.get("/class/").url == f"{url}/login/?next=/class/"
        assert "Traceback" not in machine.log()
    check_postgresql(tmp_path / "backup.zip", tmp_path / "again.zip")


def check_kubectl(kubectl, server):
    assert yaml.safe_load(kubectl.path.read_text())["clusters"][0]["cluster"]["server"] == server
    watch = [*kubectl.command, "get", "namespaces", "--watch", "--output=name"]
    with subprocess.Popen(watch, stdout=subprocess.PIPE, text=True) as watching:
        try:
            assert watching.stdout.readline().startswith("namespace/")
            kubectl("create", "namespace", "before")
            assert "namespace/before\n" in watching.stdout
        finally:
            watching.terminate()


async def check_websockets(student, stranger, name):
    feed = f"/ws/clusters/{name}/?since=0.0"
    async with student.socket(feed) as socket:
        assert json.loads(await socket.recv())["t"]
    async with student.socket(f"/ws/clusters/{name}/terminal/") as socket:
        assert json.loads(await socket.recv())["t"] == "hello"
        await socket.send(json.dumps({"t": "run", "line": "kubectl get namespace before", "draft": "#" * 100_000}))
        output = ""
        while (message := json.loads(await socket.recv()))["t"] != "done":
            output += message["text"]
        assert "Active" in output
        with suppress(ConnectionClosed):
            await socket.send("a" * (TERMINAL_MESSAGE_MAX + 1))
        await socket.wait_closed()
        assert (socket.close_code, str(TERMINAL_MESSAGE_MAX) in socket.close_reason) == (1009, True)
    for browser, origin in ((student, f"https://{ADDRESS}"), (stranger, None)):
        with pytest.raises(InvalidStatus, match="403"):
            await browser.socket(feed, origin)


def check_uploads(teacher, stranger, kubectl, name):
    head = {"apiVersion": "v1", "kind": "ConfigMap"}
    items = [
        head | {"metadata": {"name": f"c{n}"}, "data": {"a": Random(n).randbytes(500_000).hex()}} for n in range(6)
    ]
    kubectl("create", "--validate=false", "-f", "-", input=json.dumps(head | {"kind": "List", "items": items}))
    file = teacher.get(f"/clusters/{name}/file").content
    assert len(file) > 2.5 * MIB
    assert teacher.post("/api/clusters/one/file", data=iter([file]), headers=GZIP).status_code == 201
    assert teacher.post("/open", files={"file": ("two.cvz", file)}).url.endswith("/clusters/two/")
    refused = teacher.post("/own-labs/", files={"labs": ("labs.zip", bytes(70 * MIB))})
    assert (refused.status_code, "4 MiB" in refused.text) == (413, True)
    assert stranger.post("/api/clusters/three/file", data=iter([bytes(70 * MIB)]), headers=GZIP).status_code == 401


def check_restore(machine, backup, teacher, kubectl):
    machine.manage("backup", str(backup))
    kubectl("create", "namespace", "after")
    assert "running again" in machine.manage("restore", str(backup))
    assert machine.process.poll() is None
    namespaces = kubectl("get", "namespaces", "--output=name")
    assert ("namespace/before" in namespaces, "namespace/after" in namespaces) == (True, False)
    assert teacher.get("/api/clusters/one").status_code == 200
    kubectl("create", "namespace", "later")
    eventually(lambda: "default" in kubectl("get", "serviceaccounts", "--namespace=later"))  # the controllers run


def check_deleting_returns_space(machine, teacher):
    def size():
        return sum(path.stat().st_size for path in machine.data.glob(f"{DATABASE}*"))

    before = size()
    for name in ("one", "two"):
        assert teacher.delete(f"/api/clusters/{name}").ok
    eventually(lambda: size() < before - 8 * MIB)


def check_postgresql(backup, again):
    """The backup goes into an empty PostgreSQL database, then over a full one, and comes out the same.

    A restore only holds back the scores, counts as a use of each class, and skips the IDs that a learning platform
    can have links to.
    """
    started = time.time()
    with tempfile.TemporaryDirectory() as folder, postgres(Path(folder)) as url:
        machine = Machine(environment={"DATABASE_URL": url})
        with machine.folder:
            machine.manage("restore", str(backup))
            assert "the replaced data is in" in machine.manage("restore", str(backup))
            machine.manage("backup", str(again))
    first, second = contents(backup), contents(again)
    assert first.keys() == second.keys()
    (restored,) = {row["used"] for row in second["core_course"]}
    assert restored >= started
    first["core_course"] = [row | {"holds_scores": 1, "used": restored} for row in first["core_course"]]
    sequences = Counter({row["name"]: row["seq"] for row in first["sqlite_sequence"]})
    sequences.update(core_classroom=SKIPPED_IDS, core_week=SKIPPED_IDS)
    first["sqlite_sequence"] = [{"name": name, "seq": last} for name, last in sorted(sequences.items())]
    assert [name for name in first if first[name] != second[name]] == []


def contents(backup):
    """Every file and table of a backup. PostgreSQL may reformat JSON, so JSON is compared by value."""

    def value(cell):
        return json.loads(cell) if isinstance(cell, str) and cell.startswith(("{", '["', "[{", "[[")) else cell

    with zipfile.ZipFile(backup) as archive:
        found = {name: archive.read(name) for name in archive.namelist() if name not in (DATABASE, "backup.json")}
        path = archive.extract(DATABASE, backup.with_suffix(""))
    with closing(sqlite3.connect(path)) as database:
        database.row_factory = sqlite3.Row
        for (table,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall():
            query = "WHERE seq > 0 ORDER BY name" if table == "sqlite_sequence" else "ORDER BY 1"
            rows = database.execute(f"SELECT * FROM {table} {query}")
            found[table] = [{name: value(cell) for name, cell in dict(row).items()} for row in rows]
    return found
