"""The `cluster-viz.dev/` annotations, on a node without a cluster."""

import pytest

from core.kubernetes.runtime.annotations import settings_of
from core.kubernetes.runtime.stats import MIB, usage
from tests.support.kubernetes.kubelet.containers import Worker
from tests.support.kubernetes.kubelet.probe_targets import IDLE, ok, serving

pytestmark = pytest.mark.quick

ONCE = {"spec": {"restartPolicy": "Never"}}


def annotated(**settings):
    return {"annotations": {f"cluster-viz.dev/{name.replace('_', '-')}": str(v) for name, v in settings.items()}}


def test_annotation_for_one_container_wins_and_bad_values_are_ignored():
    given = {"exit-after": "9", "c.exit-after": "5", "exit-code": "256", "memory-growth": "nan", "disk-growth": "x"}
    annotations = {f"cluster-viz.dev/{name}": value for name, value in given.items()}
    assert (settings_of(annotations, "c"), settings_of(annotations, "d")) == ({"exit-after": 5}, {"exit-after": 9})


@pytest.mark.parametrize(
    ("seconds", "settings", "ended"),
    [
        ("infinity", {"exit_after": 90, "exit_code": 3}, (90, 3)),
        ("5", {"exit_after": 90}, (90, 0)),
        ("bad", {"exit_after": 90}, (90, 0)),
        ("5", {"exit_code": 3}, (5, 3)),
        ("infinity", {"exit_after": 0}, (0, 0)),
        ("infinity", {"exit_code": 3}, None),
    ],
)
def test_exit_annotations_apply_to_any_process(seconds, settings, ended):
    worker = Worker(image="busybox", command=["sleep", seconds], **annotated(**settings), **ONCE)
    worker.run(100)
    assert worker.ended() == ended


def test_annotations_can_be_added_and_removed_later():
    worker = Worker(**IDLE, **annotated(exit_after=20), **ONCE)
    worker.run(10)
    worker.annotate()
    worker.run(50)
    assert worker.ended() is None
    worker.annotate(exit_after=0, exit_code=1)
    assert worker.ended() == (60, 1)


def test_container_whose_process_has_exited_ends_when_exit_after_is_removed():
    worker = Worker(image="busybox", command=["sleep", "bad"], **annotated(exit_after=90), **ONCE)
    worker.run(10)
    worker.annotate()
    assert worker.ended() == (10, 1)


def test_exit_code_does_not_hide_sigkill():
    worker = Worker(**IDLE, **annotated(exit_code=3))
    worker.delete(5)
    worker.run(6)
    assert worker.ended() == (5, 137)


def test_listeners_refuse_before_start_seconds_and_hang_after_unhealthy_after():
    probe = {"tcpSocket": {"port": 80}, "failureThreshold": 1}
    worker = serving(ok, readinessProbe=probe, **annotated(start_seconds=15, unhealthy_after=45))
    worker.run(55)
    assert worker.times("Unhealthy") == [0, 10, 51]
    assert [text.rpartition(": ")[2] for text in worker.messages("Unhealthy")[1:]] == [
        "connection refused",
        "i/o timeout",
    ]
    worker.annotate()
    worker.run(5)
    assert worker.container()["ready"]


def test_memory_growth_has_one_timer_which_follows_the_processes_and_the_limit():
    def main(system):
        system.use(memory_mib=10)
        system.sleep(10)
        system.use(memory_mib=40)
        system.sleep(None)

    worker = Worker(
        {"sleep": main}, **IDLE, **annotated(memory_growth=2), **ONCE, resources={"limits": {"memory": "100Mi"}}
    )
    worker.run(20)
    assert usage(worker.running().record, worker.node.now).memory_bytes == 80 * MIB
    assert worker.node.kernel.next_due() == worker.node.now + 10
    worker.pod["spec"]["containers"][0]["resources"] = {"limits": {"memory": "200Mi"}}
    worker.sync()
    worker.run(100)
    assert worker.ended() == (80, 137)
    assert worker.container()["state"]["terminated"]["reason"] == "OOMKilled"
