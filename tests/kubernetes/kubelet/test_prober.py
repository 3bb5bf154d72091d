"""Probes that connect and execute, on a node without a cluster."""

import orjson
import pytest

from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.pod.rules.probes import checks_of
from core.linux.programs.http import Response
from core.linux.programs.kubelet.checks import FAILURE, SUCCESS, Checked
from core.linux.programs.kubelet.prober import HISTORY_MAX, with_result
from tests.support.kubernetes.kubelet.containers import Worker
from tests.support.kubernetes.kubelet.probe_targets import IDLE, ok, serving
from tests.support.linux.kernel.node import START

ADDRESS = "10.244.1.2"


def moved(location):
    return lambda system, request: Response(302, [("Location", location)] * (request.path != "/end") or [], "moved")


@pytest.mark.parametrize(
    ("results", "expected"),
    [
        ("s", [None]),
        ("sss", [None, True, True]),
        ("ssffsfff", [None, True, True, True, True, True, True, False]),
        ("fffsfss", [None, None, False, False, False, False, True]),
    ],
)
def test_result_turns_at_the_thresholds(results, expected):
    report, found = {"success": None, "streak": 0, "history": [], "message": ""}, []
    for at, each in enumerate(results):
        report = with_result(report, {"successes": 2, "failures": 3}, at, Checked(SUCCESS if each == "s" else FAILURE))
        found.append(report["success"])
    assert found == expected


def test_checks_follow_the_period_and_skip_the_initial_delay():
    worker = Worker(**IDLE, readinessProbe={"tcpSocket": {"port": 80}, "initialDelaySeconds": 7, "periodSeconds": 5})
    worker.run(21)
    assert worker.times("Unhealthy") == [10, 15, 20]
    assert worker.messages("Unhealthy")[0] == (
        f"Readiness probe failed: dial tcp {ADDRESS}:80: connect: connection refused"
    )
    worker.run(500)
    assert len(worker.running().record.task.reports["readiness"]["history"]) == HISTORY_MAX


def test_http_probe_comes_from_the_node_with_its_path_and_headers():
    headers = [
        {"name": "Host", "value": "shop.example"},
        {"name": "Accept", "value": ""},
        {"name": "X-A", "value": "é"},
    ]
    probe = {"httpGet": {"port": "web", "path": "ready?x=1", "httpHeaders": headers}}
    worker = serving(ok, readinessProbe=probe, ports=[{"name": "web", "containerPort": 80}])
    assert worker.container()["ready"]
    sent = {"Host": "shop.example", "X-A": "é", "User-Agent": "kube-probe/1.37", "Connection": "close"}
    assert worker.running().log() == f"/ready?x=1 {sent} 172.18.0.2\n"


def slow(system, request):
    system.sleep(5)
    return Response()


def costly(system, request):
    system.compute(1.5)
    return Response()


TIMED_OUT = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"


@pytest.mark.parametrize(
    ("respond", "action", "message"),
    [
        (lambda *_: Response(404), {}, "failed: HTTP probe failed with statuscode: 404"),
        (lambda *_: "", {}, f'failed: Get "http://{ADDRESS}:80/": EOF'),
        (lambda *_: "-ERR\r\n", {}, "HTTP/1.x transport connection broken: malformed HTTP response"),
        (slow, {}, TIMED_OUT),
        (costly, {}, TIMED_OUT),
        (moved("/"), {}, 'failed: Get "/": stopped after 10 redirects'),
        (moved("http://[/"), {}, "invalid URL"),
        (ok, {"scheme": "HTTPS"}, f'Get "https://{ADDRESS}:80/": http: server gave HTTP response to HTTPS client'),
        (ok, {"host": "127.0.0.1"}, "dial tcp 127.0.0.1:80: connect: connection refused"),
        (ok, {"host": "web"}, "dial tcp: lookup web: no such host"),
        (ok, {"host": "10.244.9.9"}, TIMED_OUT),
        (ok, {"port": "http"}, 'errored and resulted in unknown state: strconv.Atoi: parsing "http": invalid syntax'),
    ],
)
def test_http_probe_fails_with_the_kubelets_message(respond, action, message):
    worker = serving(respond, readinessProbe={"httpGet": {"port": 80, "path": "/", **action}})
    worker.run(2)
    assert not worker.container()["ready"]
    assert worker.messages("Unhealthy")[0].endswith(message)


def test_redirect_is_followed_only_to_the_same_host():
    probe = {"httpGet": {"port": 80, "path": "/"}}
    local = serving(
        lambda _, request: Response(500) if request.path == "/end" else moved("/end")(_, request), readinessProbe=probe
    )
    assert local.messages("Unhealthy") == ["Readiness probe failed: HTTP probe failed with statuscode: 500"]
    other = serving(moved("http://login.example/"), readinessProbe=probe)
    assert other.container()["ready"]
    assert other.messages("ProbeWarning") == [
        "Readiness probe warning: Probe terminated redirects, Response body: moved"
    ]


def test_exec_probe_is_killed_after_its_timeout():
    worker = Worker(**IDLE, readinessProbe={"exec": {"command": ["sleep", "9"]}, "timeoutSeconds": 2})
    worker.run(3)
    assert worker.events[-1] == (
        2,
        "Unhealthy",
        'Readiness probe failed: command timed out: "sleep 9" timed out after 2s',
    )
    assert [each.argv for each in worker.running().task.state.processes if not each.hidden] == [["sleep", "infinity"]]


def test_exec_probe_with_endless_output_times_out():
    worker = Worker(
        **IDLE, strict=False, readinessProbe={"exec": {"command": ["cat", "/dev/zero"]}, "periodSeconds": 600}
    )
    worker.run(300)
    assert "timed out after 1s" in worker.messages("Unhealthy")[0]


def test_probe_that_cannot_run_neither_passes_nor_kills():
    probe = {"exec": {"command": ["healthcheck"]}, "failureThreshold": 1}
    worker = Worker(**IDLE, livenessProbe=probe, readinessProbe=probe)
    worker.run(60)
    assert not worker.container()["ready"]
    assert not worker.messages("Killing")
    assert worker.messages("Unhealthy")[0].startswith("Liveness probe errored and resulted in unknown state: rpc error")
    assert worker.messages("Unhealthy")[0].endswith('exec: "healthcheck": executable file not found in $PATH')


def test_lazy_exec_probe_notices_a_deleted_file_at_the_next_period():
    worker = Worker(**IDLE, readinessProbe={"exec": {"command": ["cat", "/tmp/ok"]}, "failureThreshold": 1})
    worker.running().write("/tmp/ok", "")
    worker.run(1003)
    assert worker.container()["ready"]
    assert worker.node.kernel.next_due() is None
    worker.running().exec("rm", "/tmp/ok")
    worker.run(8)
    assert worker.times("Unhealthy") == [0, 1010]
    checks = checks_of(worker.look, worker.look.container("c"), 4)["readiness"]
    assert [(check.at - START, check.has_succeeded) for check in checks] == [
        (980, True),
        (990, True),
        (1000, True),
        (1010, False),
    ]


def test_lazy_http_probe_has_no_timer_and_still_shows_in_the_log():
    worker = serving(ok, strict=False, livenessProbe={"httpGet": {"port": 80}})
    worker.node.tasks.flush()
    worker.run(86_400 * 30)
    assert worker.node.kernel.next_due() is None
    assert not worker.node.tasks.is_dirty
    lines = worker.running().log(tail=2, timestamps=True).splitlines()
    assert [line[:19] for line in lines] == ["2026-01-30T23:59:50", "2026-01-31T00:00:00"]


def test_state_does_not_depend_on_when_the_pod_was_entered():
    def state_after(*steps):
        probe = {"httpGet": {"port": 80}, "periodSeconds": 3}
        worker = serving(ok, strict=False, livenessProbe=probe, readinessProbe={"tcpSocket": {"port": 80}})
        for seconds in steps:
            worker.run(seconds)
            state = worker.node.tasks.running(worker.running().record, worker.node.now, keep_lines=20).state
        return orjson.dumps([state.processes, state.sessions, state.reports, state.log.total, state.changes])

    assert state_after(1000) == state_after(1, 7, 292, 3, 697)


def test_adopted_container_stays_ready_and_is_probed():
    worker = Worker(**IDLE)
    spec = worker.pod["spec"]["containers"][0]
    spec |= {name: {"tcpSocket": {"port": 80}} for name in ("startupProbe", "readinessProbe")}
    spec["lifecycle"] = {"postStart": {"exec": {"command": ["touch", "/tmp/hooked"]}}}
    container = worker.node.tasks, worker.running().record, spec
    prober.start_hook(*container, prober.POST_START, worker.node.now, wait=False)
    for kind in (prober.STARTUP, prober.READINESS):
        prober.start_prober(*container, kind, worker.node.now, True)
    worker.run(19)
    assert worker.container()["ready"]
    assert worker.running().exec("cat", "/tmp/hooked").status == 0
    worker.run(1)
    assert (worker.container()["started"], worker.container()["ready"]) == (True, False)
