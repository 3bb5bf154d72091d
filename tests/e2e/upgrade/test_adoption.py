"""Containers of the versions without processes keep to their records when they get processes."""

from dataclasses import replace

import orjson
import pytest

from core import models
from core.kubernetes.kubelet import prober
from core.kubernetes.runtime.records import Container, LogChunk, Sandbox
from core.kubernetes.runtime.volumes import Content
from core.models.fields import load_json
from core.simulator.engine.lifecycle import adoption
from core.simulator.engine.lifecycle.checkpoint import Table
from core.simulator.engine.lifecycle.upgrade_nodes import converted
from tests.support.kubernetes.kubelet.pod.looks import pod
from tests.support.linux.kernel.node import START, Node, Running

pytestmark = pytest.mark.quick

SANDBOX = Sandbox("s", "default/web", "", 0, "10.244.1.2", 1, START, START)
DISK = {"mounts": [["/data", True]], "volumes": [["/data", "disk-1", ""]]}
APPENDS = "while true; do echo tick >> /data/log; sleep 10; done"


def table(*rows):
    return Table(tuple(rows[0]) if rows else (), tuple(tuple(row.values()) for row in rows))


def old_row(script, *, image="busybox", uid="gone", config=None, **more):
    command = ["sh", "-c", script] if script else []
    asked = {
        "image": image,
        "command": command,
        "user": None,
        "cpu_request": 0,
        "mounts": [],
        "volumes": [],
        "files": [],
    }
    made = {"id": "c1", "sandbox_id": "s", "pod": "default/web", "pod_uid": uid, "name": "c", "attempt": 0, "boot": 1}
    times = {"created_at": START, "started_at": START}
    return made | times | {"image": image, "image_id": "1", "config": asked | (config or {})} | more


def old_disk(text="", **more):
    files = {"log": {"entry": {"text": text, "mode": None, "group": 0}, "at": START}} if text else {}
    return {
        "key": "disk-1",
        "node": "worker-1",
        "is_known": True,
        "files": files,
        "taken": {},
        "left": [],
        "left_at": None,
    } | more


def upgraded(age, row, *, volume=None, of=None, off_since=None):
    """Convert the rows at the container's `age`, and load them into a node."""
    stored = {"node": "worker-1", "container_id": "c1", "sandbox_id": "s", "name": "c"}
    machine = {"kind": "node", "node": "worker-1", "starts": 1, "since": off_since or 0.0}
    objects = [{"resource": "pods", "namespace": "default", "name": "web", "value": orjson.dumps(of)}] if of else []
    sandbox = replace(SANDBOX, pod_uid=row["pod_uid"] if row else "")
    parts = converted(
        {
            models.ClusterObject: table(*objects),
            models.Component: table(machine | {"state": "stopped" if off_since else "running"}),
            models.Sandbox: table({"node": "worker-1", "data": orjson.dumps(sandbox).decode()}),
            models.Container: table(*[stored | {"data": orjson.dumps(row).decode()}] * bool(row)),
            models.VolumeContent: table(*[{"data": orjson.dumps(volume).decode()}] * bool(volume)),
        },
        START + age,
    )
    rows = {model: [load_json(each["data"]) for each in found] for model, found in parts.items()}
    node = Node(strict=False)
    node.now = START + age
    node.disk.sandboxes.put(sandbox)
    node.disk.containers.fill(map(Container.from_row, rows[models.Container]))
    for each in rows[models.LogChunk]:
        node.disk.put_log_chunk(each["key"], LogChunk(**each))
    for each in rows[models.VolumeContent]:
        node.runtime.volumes.put(Content.from_row(each))
    node.restart()
    return Running(node, "c1")


def on_disk(box):
    return box.node.runtime.volumes.get("disk-1").files["/log"].data


def test_a_sleeping_script_ends_when_it_would_have():
    box = upgraded(70, old_row("echo begun; sleep 100; exit 3", exits_at=START + 100, code=3, reason="Error"))
    assert (box.record.started_at, box.record.exits_at, box.log()) == (START, None, "begun\n")
    box.node.run(60)
    assert (box.record.exits_at, box.record.code) == (START + 100, 3)


def test_a_loop_that_only_logs_goes_on_after_a_month():
    box = upgraded(30 * 86_400 + 1, old_row("i=0; while true; do echo $i; i=$((i+1)); sleep 5; done"))
    assert box.log(tail=1) == f"{30 * 86_400 // 5}\n"


@pytest.mark.parametrize(
    ("image", "script"),
    [
        ("python:3.12", "python -c 'import time; time.sleep(1e6)'"),
        ("busybox", "sleep 500; no-such-program"),
        ("busybox", "until wget -T 1 -O- 10.0.0.9; do sleep 2; done"),
        ("postgres:16", ""),  # it has no password
    ],
)
def test_a_container_that_stayed_up_because_it_was_not_understood_becomes_a_stand_in(image, script):
    box = upgraded(60, old_row(script, image=image))
    box.node.run(100_000)
    assert (box.record.exits_at, box.record.started_at) == (None, START)
    assert box.task.processes[box.task.state.init].program == "stand-in/server"


def test_a_job_that_was_not_understood_still_completes():
    box = upgraded(2, old_row("no-such-program", exits_at=START + 5, code=0, reason="Completed"))
    box.node.run(10)
    assert (box.record.exits_at, box.record.code, box.record.reason) == (START + 5, 0, "Completed")


def test_a_load_generator_starts_to_send_requests():
    box = upgraded(60, old_row("while sleep 1; do wget -q -T 1 -O- 10.0.0.9; done"))
    assert (box.record.started_at, box.log()) == (START, "")
    box.node.run(5)
    assert "timed out" in box.log()


def test_a_container_that_is_being_stopped_ends_when_it_would_have():
    box = upgraded(70, old_row("sleep 1000", exits_at=START + 90, code=137, reason="Error", grace=30.0))
    assert box.record.kills_at == START + 90
    box.node.run(60)
    assert (box.record.exits_at, box.record.code) == (START + 90, 137)


@pytest.mark.parametrize(("script", "log"), [("echo failing; exit 1", "failing\n"), ("echo x; no-such-program", "")])
def test_an_ended_container_keeps_its_end_and_a_log_that_fits_it(script, log):
    box = upgraded(60, old_row(script, exits_at=START, code=1, reason="Error", message="why"))
    assert (box.record.exits_at, box.record.code, box.record.message, box.log()) == (START, 1, "why", log)


def test_writes_that_a_volume_already_holds_are_not_repeated():
    volume = old_disk("earlier\n" + "tick\n" * 3, taken={"c1": START + 25})
    assert on_disk(upgraded(45, old_row(APPENDS, config=DISK), volume=volume)) == "earlier\n" + "tick\n" * 5


def test_a_machine_without_power_has_written_nothing_since():
    box = upgraded(500, old_row(APPENDS, config=DISK), volume=old_disk(), off_since=START + 25)
    assert (on_disk(box), box.record.exits_at, box.record.task.processes) == ("tick\n" * 3, None, [])


def test_a_disk_keeps_what_a_terminated_machine_had_written():
    volume = old_disk("earlier\n", left=[old_row(APPENDS, config=DISK)], left_at=START + 15)
    assert on_disk(upgraded(500, None, volume=volume)) == "earlier\ntick\ntick\n"


def test_a_loop_past_the_budget_misses_iterations_and_goes_on(monkeypatch):
    monkeypatch.setattr(adoption, "RUN_UNITS", 1_000)
    box = upgraded(1e8, old_row(APPENDS, config=DISK), volume=old_disk())
    before = on_disk(box).count("tick")
    box.node.run(25)
    assert 0 < before < 1_000
    assert on_disk(box).count("tick") in (before + 2, before + 3)


def probed(script, command):
    made = pod()
    spec = made["spec"]["containers"][0]
    spec |= {"image": "busybox", "command": ["sh", "-c", script], "livenessProbe": {"exec": {"command": command}}}
    made["status"] = {
        "containerStatuses": [{"name": "c", "containerID": "containerd://c1", "started": True, "ready": True}]
    }
    box = upgraded(15, old_row(script, uid=made["metadata"]["uid"]), of=made)
    box.node.run(100)
    return prober.state_of(box.record, prober.LIVENESS, spec["livenessProbe"]).success


def test_a_probe_fails_later_as_it_would_have():
    assert probed("touch /tmp/ok; sleep 30; rm /tmp/ok; sleep infinity", ["cat", "/tmp/ok"]) is False


def test_a_probe_that_only_succeeded_because_it_was_not_understood_kills_nothing():
    assert probed("sleep infinity", ["/health-check"]) is True
