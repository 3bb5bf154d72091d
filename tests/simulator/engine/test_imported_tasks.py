"""A cluster file can hold any JSON as a container's processes. It is refused, or harms only those processes."""

import logging
from copy import deepcopy

import orjson
import pytest

from core.kubernetes.kubelet import prober
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.stats import usage
from core.linux.kernel import scheduler
from core.simulator.engine.history.clusterfile.consistency import NOT_READ
from core.simulator.engine.history.clusterfile.tasks import is_valid_task
from core.simulator.engine.history.clusterfile.type_checks import fits
from tests.support.kubernetes.kubelet.containers import Worker
from tests.support.linux.kernel.node import Node, Running

SCRIPT = "echo begun; exec 3> /tmp/log; sleep 2 | cat; echo done >&3; sleep 600"
PROBE = {"exec": {"command": ["true"]}}
JUNK = (None, -1, 7, 2**63 - 1, "", "9", [], [[]], {}, True)


def places(value, path=()):
    """Every place in the kernel's own tables, and the top of what each program keeps."""
    yield path
    if isinstance(value, dict | list) and not {"state", "results"} & set(path[:-1]):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield from places(value[key], (*path, key))


def damaged(row, path, junk):
    copy = holder = deepcopy(row)
    for key in ("task", *path[:-1]):
        holder = holder[key]
    holder[path[-1]] = deepcopy(junk)
    try:
        record = Container.from_row(copy)
    except NOT_READ:
        return None
    return record if fits(record, Container) and is_valid_task(record.task) else None


def loaded(sandbox, record, now):
    node = Node(strict=False)
    node.now = now
    node.disk.sandboxes.put(sandbox)
    node.disk.containers.put(record)
    node.restart()
    return Running(node, record.id)


def test_a_damaged_task_is_refused_or_fails_alone(caplog):
    caplog.set_level(logging.CRITICAL, scheduler.logger.name)
    worker = Worker(strict=False, image="busybox", command=["sh", "-c", SCRIPT], livenessProbe=PROBE)
    worker.run(1)
    record = worker.running().record
    assert is_valid_task(record.task)
    row, accepted, failures = orjson.loads(orjson.dumps(record)), 0, []
    for number, path in enumerate(list(places(row["task"]))[1:]):
        for junk in JUNK[number % 5 :: 5]:
            if (record := damaged(row, path, junk)) is not None:
                accepted += 1
                try:
                    box = loaded(worker.look.sandbox, record, worker.node.now)
                    box.node.run(3)
                    box.log(timestamps=True), usage(box.record, box.node.now)
                    prober.state_of(box.record, prober.LIVENESS, PROBE)
                    box.node.tasks.kill(box.record, box.node.now)
                except Exception as error:
                    failures.append((path, junk, repr(error)))
    assert failures == []
    assert accepted > 20


@pytest.mark.parametrize("sleeps", [False, True])
def test_a_process_that_only_claims_to_be_lazy_cannot_hold_the_worker(sleeps, monkeypatch):
    monkeypatch.setattr(scheduler, "CATCH_UP_UNITS", 3_000)

    def claims(system):
        system.set_lazy()
        for _ in system.loop():
            system.work(1_000)
            if sleeps:
                system.sleep(0.001)

    box = Node({"cat": claims}, strict=False).start("busybox", "cat")
    box.node.now += 1e6
    if sleeps:
        assert [process.lazy for process in box.task.state.processes] == [False]
    else:
        assert "needs more computation than the simulator allows" in box.log()
