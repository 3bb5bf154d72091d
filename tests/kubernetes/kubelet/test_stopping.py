"""Hooks, stop signals and grace periods, on a node without a cluster."""

import pytest

from core.linux.kernel.errors import Signal
from core.linux.kernel.state import CATCH
from tests.support.kubernetes.kubelet.containers import Worker
from tests.support.kubernetes.kubelet.probe_targets import IDLE, ok, serving

pytestmark = pytest.mark.quick

PAUSE = "registry.k8s.io/pause:3.10"


def hooks(**handlers):
    return {"lifecycle": {name: {"exec": {"command": h}} if isinstance(h, list) else h for name, h in handlers.items()}}


def catching(seconds=0):
    """A program that exits with the number of the first signal, some seconds after it."""

    def main(system):
        for signal in (Signal.TERM, Signal.USR1):
            system.signal(signal, CATCH)
        system.sleep(None, interruptible=True)
        system.sleep(seconds)
        return system.take_signals()[0]

    return {"sleep": main}


def test_pid_1_without_a_handler_is_killed_at_the_end_of_the_grace_period():
    worker = Worker(**IDLE)
    worker.delete()
    worker.node.restart()
    worker.node.run(31)  # without the kubelet
    assert worker.ended() == (30, 137)


def test_process_that_is_not_pid_1_ends_on_sigterm():
    worker = Worker(**IDLE, spec={"shareProcessNamespace": True})
    worker.delete()
    assert worker.ended() == (0, 143)


@pytest.mark.parametrize(("lifecycle", "code"), [({}, 15), ({"stopSignal": "SIGUSR1"}, 10)])
def test_stop_signal(lifecycle, code):
    worker = Worker(catching(4), **IDLE, lifecycle=lifecycle)
    worker.delete()
    worker.run(10)
    assert worker.ended() == (4, code)


@pytest.mark.parametrize(("grace", "end"), [(5, 15), (25, 30), (0, 10)])
def test_later_deletion_can_only_bring_sigkill_forward(grace, end):
    worker = Worker(**IDLE)
    worker.delete()
    worker.run(10)
    worker.delete(grace)
    worker.run(60)
    assert worker.ended() == (end, 137)
    assert worker.times("Killing") == [0]


@pytest.mark.parametrize(
    ("hook", "takes", "ended"),
    [
        ({"sleep": {"seconds": 5}}, 0, (5, 15)),
        (["sleep", "3"], 0, (3, 15)),
        (["sleep", "7"], 99, (30, 137)),
        (["sleep", "infinity"], 99, (32, 137)),
        ({"sleep": {"seconds": 29}}, 99, (31, 137)),
        ({"sleep": {"seconds": 99}}, 1, (31, 15)),
    ],
)
def test_pre_stop_hook_delays_the_signal_within_the_grace_period(hook, takes, ended):
    worker = Worker({"cat": catching(takes)["sleep"]}, image="busybox", command=["cat"], **hooks(preStop=hook))
    worker.delete()
    worker.run(60)
    assert worker.ended() == ended
    assert bool(worker.messages("FailedPreStopHook")) is (hook == ["sleep", "infinity"])


def test_failed_pre_stop_hook_is_reported_and_the_container_is_stopped():
    worker = Worker(catching(), **IDLE, **hooks(preStop=["cat", "/absent"]))
    worker.delete()
    assert worker.messages("FailedPreStopHook") == ["PreStopHook failed"]
    assert worker.ended() == (0, 15)


def test_http_hooks_reach_the_server_and_fall_back_from_tls():
    get = {"port": 80, "path": "/start", "scheme": "HTTPS"}
    worker = serving(ok, **hooks(postStart={"httpGet": get}, preStop={"httpGet": {"port": 80, "path": "/stop"}}))
    assert worker.container()["ready"]
    worker.delete()
    lines = worker.running().log().splitlines()
    assert [line.split()[0] for line in lines] == ["/start", "/stop"]
    assert "kube-lifecycle/1.37" in lines[0]


def test_sidecars_are_stopped_last_and_in_reverse_order():
    sidecars = [{"name": name, "restartPolicy": "Always", **IDLE} for name in ("first", "second")]
    worker = Worker(catching(3), **IDLE, inits=sidecars)
    worker.delete()
    worker.run(30)
    assert [worker.ended(name) for name in ("c", "second", "first")] == [(3, 15), (6, 15), (9, 15)]
    assert worker.times("Killing") == [0, 0, 0]


def test_sidecar_gets_two_seconds_after_the_grace_period():
    worker = Worker(**IDLE, inits=[{"name": "side", "restartPolicy": "Always", **IDLE}])
    worker.delete(10)
    worker.run(30)
    assert (worker.ended(), worker.ended("side")) == ((10, 137), (12, 137))


def test_post_start_hook_holds_back_the_status_and_the_next_container():
    first = {"name": "c", **IDLE, **hooks(postStart={"sleep": {"seconds": 5}})}
    worker = Worker(spec={"containers": [first, {"name": "next", **IDLE}]})
    worker.run(4)
    assert worker.status["phase"] == "Pending"
    assert worker.container()["state"] == {"waiting": {"reason": "ContainerCreating"}}
    worker.run(1)
    assert worker.times("Started") == [0, 5]
    assert worker.container()["ready"]


def test_failed_post_start_hook_kills_the_container():
    worker = Worker(catching(1), **IDLE, **hooks(postStart=["cat", "/absent"]))
    worker.run(2)
    assert worker.messages("FailedPostStartHook")[0] == "PostStartHook failed"
    assert worker.messages("Killing")[0] == "FailedPostStartHook"
    waiting = worker.container()["state"]["waiting"]
    assert waiting["reason"] == "PostStartHookError"
    assert waiting["message"].startswith(
        'Exec lifecycle hook ([cat /absent]) for Container "c" in Pod "web_default(uid-1)" failed - error: '
        "command 'cat /absent' exited with 1: cat: can't open"
    )


@pytest.mark.parametrize(("code", "lines"), [(0, 0), (3, 80)])
def test_termination_message_falls_back_to_the_end_of_the_log(code, lines):
    def main(system):
        system.write("".join(f"{number}\n" for number in range(210)))
        return code

    more = {"terminationMessagePolicy": "FallbackToLogsOnError", "spec": {"restartPolicy": "Never"}}
    message = Worker({"sleep": main}, **IDLE, **more).container()["state"]["terminated"].get("message", "")
    assert message.split() == [str(number) for number in range(210 - lines, 210)]


def test_missing_program_is_a_start_error():
    worker = Worker(image="busybox", command=["notexist"], spec={"restartPolicy": "Never"})
    assert [reason for _, reason, _ in worker.events][-2:] == ["Created", "Failed"]
    ended = worker.container()["state"]["terminated"]
    assert (ended["exitCode"], ended["reason"]) == (128, "StartError")
    assert ended["message"].endswith('exec: "notexist": executable file not found in $PATH: unknown')


def test_notice_of_a_container_that_exits_at_once_becomes_one_event():
    worker = Worker({"sleep": lambda system: system.not_simulated("magic")}, **IDLE, spec={"restartPolicy": "Never"})
    worker.run(5)
    assert worker.messages("NotSimulated") == ["magic is not simulated"]
    assert worker.ended() == (0, 125)


def test_ephemeral_container_joins_its_targets_processes_and_ends_with_them():
    worker = Worker(image=PAUSE)
    worker.pod["spec"]["ephemeralContainers"] = [
        {"name": "debug", **IDLE, "targetContainerName": "c"},
        {"name": "apart", **IDLE},
    ]
    worker.sync()
    debug, apart = worker.running("debug").task, worker.running("apart").task
    assert sorted(pid for task in debug.neighbors() for pid in task.processes) == [1, 2]
    assert (apart.neighbors(), apart.state.init) == ([apart], 1)
    worker.node.tasks.kill(worker.running().record, worker.node.now)
    assert (worker.ended("debug"), worker.ended("apart")) == ((0, 137), None)
