"""The runtime's verbs: what each writes down, and when what it began is done."""

from dataclasses import replace

import pytest

from core.kubernetes.runtime.cri import kill_pod
from core.kubernetes.runtime.records import Container, State
from tests.support.kubernetes.runtime.boxes import POD, Box, script_at

pytestmark = pytest.mark.quick


def end(container: Container) -> tuple[float | None, int | None, str]:
    """Seconds after the start of the box, exit code, reason."""
    return container.exits_at and round(container.exits_at - 100, 3), container.code, container.reason


def test_every_call_that_changes_something_is_told() -> None:
    box = Box()
    box.runtime.pull_image("nginx:1.27", box.now)
    box.runtime.pull_image("nginx:1.27", box.now)
    made = box.start()
    box.runtime.remove_container(box.runtime.stop_container(made, box.now, 30), box.now)
    box.runtime.stop_pod_sandbox(box.sandbox, box.now)
    (stopped,) = box.disk.sandboxes
    box.runtime.stop_pod_sandbox(stopped, box.now)
    box.runtime.remove_pod_sandbox(stopped)
    assert box.calls == [
        *("RunPodSandbox", "PullImage", "CreateContainer", "StartContainer", "StopContainer", "RemoveContainer"),
        *("StopPodSandbox", "RemovePodSandbox"),
    ], "joining a pull, or stopping what is stopped, is no news"
    assert not list(box.disk.containers)
    assert not list(box.disk.sandboxes)


@pytest.mark.parametrize(
    ("profile", "ready", "started"), [("instant", 0, 0), ("classroom", 0.4, 0.4), ("realistic", 0.8, 0.35)]
)
def test_what_takes_time_says_when_it_is_done(profile: str, ready: float, started: float) -> None:
    box = Box(profile)
    made = box.start()
    assert (round(box.sandbox.ready_at - 100, 3), round((made.started_at or 0) - 100, 3)) == (ready, started)
    assert box.sandbox.is_ready(100.0) is (ready == 0)
    assert made.state(100.0) is (State.CREATED if started else State.RUNNING)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        pytest.param("sleep 5", (5, 0, "Completed"), id="well"),
        pytest.param("sleep 5; exit 3", (5, 3, "Error"), id="with-an-error"),
        pytest.param("sleep infinity", (None, None, ""), id="never"),
    ],
)
def test_how_a_process_ends_by_itself_is_recorded(script: str, expected: tuple) -> None:
    assert end(script_at(200.0, script)) == expected


@pytest.mark.parametrize(
    ("settings", "later", "expected"),
    [
        pytest.param({"exit-after": 20.0}, 5, (20, 0, "Completed"), id="later"),
        pytest.param({"exit-after": 2.0, "exit-code": 7.0}, 5, (5, 7, "Error"), id="overdue-so-now"),
        pytest.param({}, 5, (None, None, ""), id="not-any-more"),
    ],
)
def test_a_running_process_can_be_told_anew_when_to_end(settings: dict, later: float, expected: tuple) -> None:
    box = Box()
    made = box.start(settings={"exit-after": 60.0})
    box.runtime.update_container(box.at(100 + later), replace(made.config, settings=settings), box.now)
    assert end(box.at(999.0)) == expected


@pytest.mark.parametrize(
    ("script", "grace", "expected"),
    [
        pytest.param("", 30, (10.6, 0, "Completed"), id="a-server-hears-sigterm"),
        pytest.param("", 0.5, (10.5, 137, "Error"), id="not-in-time"),
        pytest.param("", 0, (10, 137, "Error"), id="without-grace"),
        pytest.param("sleep 3600", 30, (40, 137, "Error"), id="a-shell-is-deaf"),
        pytest.param("sleep 12; exit 5", 30, (12.4, 5, "Error"), id="it-ends-by-itself-before"),
        pytest.param("trap 'exit 4' TERM; while true; do sleep 8; done", 30, (16.4, 4, "Error"), id="a-trap-waits"),
        pytest.param("trap 'exit 4' TERM; sleep 3600", 30, (40, 137, "Error"), id="a-trap-waits-too-long"),
    ],
)
def test_how_a_process_ends_that_is_told_to(script: str, grace: float, expected: tuple) -> None:
    """After ten seconds, of which 0.4 are its start; SIGTERM takes 0.6."""
    box = Box("classroom")
    made = box.script(script) if script else box.start()
    box.runtime.stop_container(box.at(110.0, made), 110.0, grace)
    assert end(box.at(999.0)) == expected


@pytest.mark.parametrize(("grace", "ends"), [(60, 40), (5, 20)])
def test_less_grace_brings_the_end_forward_and_more_changes_nothing(grace: float, ends: float) -> None:
    box = Box()
    box.runtime.stop_container(box.at(110.0, box.script("sleep 3600")), 110.0, 30)
    box.runtime.stop_container(box.at(115.0), 115.0, grace)
    assert end(box.at(999.0))[0] == ends


def test_a_process_that_was_never_started_has_ended_when_it_is_stopped() -> None:
    box = Box("classroom")
    stopped = box.runtime.stop_container(box.create(), 100.0, 0)
    assert stopped.state(100.0) is State.EXITED
    starting = box.runtime.stop_container(box.start(name="d"), 100.0, 0.1)
    assert starting.started_at == starting.exits_at, "nothing ends before it began"


@pytest.mark.parametrize(("grace", "message"), [(5, "soon\n"), (30, "late\n")])
def test_last_words_are_those_in_the_file_at_the_end(grace: float, message: str) -> None:
    box = Box()
    box.script("echo soon > /dev/termination-log; sleep 20; echo late > /dev/termination-log; sleep 3600")
    box.runtime.stop_container(box.at(110.0), 110.0, grace)
    assert box.at(999.0).message == message


def test_last_words_are_few() -> None:
    assert len(script_at(101.0, "seq 9999 > /dev/termination-log").message) == 4096


def test_a_killed_pod_s_running_containers_die() -> None:
    box = Box()
    box.script("sleep 1", name="over")
    box.start(name="up")
    box.at(105.0)
    assert kill_pod(box.runtime.tasks, box.disk, POD, "somebody else", 105.0) == []
    assert kill_pod(box.runtime.tasks, box.disk, POD, "uid", 105.0) == ["up"]
    assert [end(container) for container in box.disk.containers] == [(1, 0, "Completed"), (5, 137, "Error")]


def test_a_new_sandbox_takes_over_what_was_noted_on_the_old_one() -> None:
    box = Box()
    again = box.runtime.run_pod_sandbox("default/web", "uid", "10.244.1.3", 200.0, box.sandbox)
    assert (again.attempt, again.pulls, again.id != box.sandbox.id) == (1, box.sandbox.pulls, True)


def test_after_a_reboot_nobody_saw_how_processes_ended() -> None:
    box = Box()
    box.script("exit 3", name="over")
    box.start(name="up")
    box.disk.boot += 1
    box.runtime.recover(150.0)
    assert [end(container) for container in box.disk.containers] == [(0, 3, "Error"), (50, 255, "Unknown")]
    (sandbox,) = box.disk.sandboxes
    assert sandbox.stopped_at == 150.0
    box.disk.take_changes()
    box.runtime.recover(160.0)
    assert not box.disk.changed, "it died once"
