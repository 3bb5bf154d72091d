"""The table of faults, on designs whose outcome follows from how Kubernetes works."""

import json
from dataclasses import replace

import pytest

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import deploy
from core.analysis.resilience.faults.fault import Fault, experiment
from core.analysis.resilience.injection import replay
from core.analysis.resilience.measuring import run
from core.analysis.resilience.measuring.application import Doubt, Target
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.results import DEFAULT_NODES, Figures, Objective, Options, Report, Row, Verdict
from core.analysis.resilience.table import WORKERS_MAX, Table
from core.analysis.resilience.verdicts import row_of
from tests.support.analysis.resilience.objects import GRACEFUL, PROBE, WEB, manifests, service, workload
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db(transaction=True)


def report_of(objects, faults, nodes=DEFAULT_NODES, **descriptions):
    *_, report = analyze(
        manifests(objects, **descriptions), Options(nodes=nodes, faults=tuple(faults.split()), advice=False)
    )
    return report


@pytest.mark.soak
def test_one_replica_of_an_unknown_image():
    report = report_of([workload("web", container={}), service("web")], "")
    found = {row.fault: row for row in report.rows}
    assert [row.verdict for row in report.rows] == ["failed"] * 6 + ["not-judged"] * 3 + ["survived"]
    node = found["node"]
    assert 340 <= node.figures.outage_s <= node.figures.recovery_s <= 365
    assert node.figures.failed == pytest.approx(50 * node.figures.outage_s, rel=0.01)
    assert node.experiment.seconds == node.figures.recovery_s + run.QUIET
    assert node.target.removeprefix("node/") in node.incident.explanation[0]
    assert not any(actor in str(row.incident) for row in report.rows for actor in ("-admin", "Resilience report"))
    assert [entry.at_s // 20 for entry in node.incident.timeline if "NotReady" in entry.text] == [2]
    assert node.workloads == ("Deployment/default/web",)
    assert found["bad-release"].figures.is_ongoing
    assert [row.fault for row in Objective(max_outage_s=1000).missed(report) if row.is_judged] == ["bad-release"]
    assert found["spike"].images == ("acme/web:1",)
    assert Report.from_json(json.loads(json.dumps(report.to_json()))) == report


@pytest.mark.soak
def test_three_graceful_replicas_fail_only_until_a_dead_pod_is_noticed():
    drain, node, crash, rollout, bad_release = report_of(WEB, "drain node crash rollout bad-release").rows
    assert crash.figures.failed == pytest.approx(1.35 * 50 / 3, abs=3)  # 1 s for the kubelet, and 0.35 s for kube-proxy
    assert {drain.verdict, rollout.verdict, bad_release.verdict} == {Verdict.SURVIVED}
    assert 40 <= node.figures.outage_s <= 55
    assert node.figures.outage_share == pytest.approx(1 / 3, abs=0.02)
    assert len(node.targets) == 1


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fault", "objects"),
    [
        ("drain", [workload("db", container={}), service("db")]),
        ("drain", [workload("db", container={})]),
        ("rollout", [workload("db", container={}, strategy={"type": "Recreate"})]),
        ("rollout", [workload("db", "StatefulSet", serviceName="db"), service("db", clusterIP="None")]),
        ("rollout", [workload("db", "DaemonSet")]),
    ],
    ids=["service", "worker", "recreate", "headless", "daemonset"],
)
def test_a_sound_frontend_does_not_hide_the_outage_of_another_workload(fault, objects):
    report = report_of([*WEB, *objects], fault)
    (row,) = report.rows
    assert (row.verdict, row.services["default/web"].failed) == (Verdict.FAILED, 0)
    assert row.workloads == (f"{objects[0]['kind']}/default/db",)
    assert Objective(max_failed=0).missed(report) == [row]


def test_a_race_between_a_pre_stop_hook_and_the_start_of_an_unknown_image_is_not_judged():
    lingering = workload("worker", container={"lifecycle": {"preStop": {"sleep": {"seconds": 20}}}})
    (row,) = report_of([lingering], "drain").rows
    assert (row.verdict, row.images) == (Verdict.NOT_JUDGED, ("acme/worker:1",))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("own_probe", "sidecar_port", "verdict"),
    [
        (None, 9100, Verdict.NOT_JUDGED),
        ({"exec": {"command": ["sh", "-c", "echo ok"]}}, 9100, Verdict.NOT_JUDGED),
        (None, 8080, Verdict.SURVIVED),
    ],
    ids=["other-port", "always-passes", "same-port"],
)
def test_only_a_probe_of_the_server_makes_up_for_its_unknown_start_time(own_probe, sidecar_port, verdict):
    web = workload("web", container=GRACEFUL | {"readinessProbe": own_probe})
    sidecar = {"name": "metrics", "image": "acme/metrics:1", "ports": [{"containerPort": 9100}]}
    sidecar["readinessProbe"] = {"tcpSocket": {"port": sidecar_port}}
    web["spec"]["template"]["spec"]["containers"].insert(0, sidecar)
    (row,) = report_of([web, service("web")], "rollout").rows
    assert row.verdict == verdict


@pytest.mark.soak
@pytest.mark.parametrize(
    ("container", "verdict", "reason"),
    [({}, Verdict.NOT_JUDGED, "readiness"), (PROBE, Verdict.NOT_JUDGED, "preStop"), (GRACEFUL, Verdict.SURVIVED, "")],
)
def test_a_service_does_not_survive_merely_because_it_gets_no_requests(container, verdict, reason):
    objects = [workload("web", container=container, replicas=2), service("web", clusterIP="None")]
    report = report_of(objects, "drain rollout")
    assert [(row.verdict, reason in row.reason) for row in report.rows] == [(verdict, True)] * 2


@pytest.mark.soak
def test_a_pre_stop_hook_without_a_readiness_probe_is_not_enough():
    web = workload("web", container={"lifecycle": GRACEFUL["lifecycle"]}, replicas=3)
    assert [row.verdict for row in report_of([web, service("web")], "drain rollout").rows] == [Verdict.NOT_JUDGED] * 2


@pytest.mark.soak
def test_a_read_write_once_volume_ties_a_pod_to_its_node():
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec}
    web = workload("web", pod={"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]})
    drain, rollout = report_of([web, service("web"), claim], "drain rollout").rows
    assert (drain.figures.is_ongoing, rollout.verdict) == (False, Verdict.BLOCKED)
    drain, rollout = report_of([web, service("web"), claim], "drain rollout", nodes=3).rows
    assert drain.figures.is_ongoing
    assert "The PersistentVolume pvc-" in " ".join(drain.incident.explanation)
    assert (rollout.verdict, "ReadWriteOnce" in rollout.reason) == (Verdict.NOT_JUDGED, True)


@pytest.mark.soak
def test_a_blocked_drain_names_the_budget():
    spec = {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "web"}}}
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "all"}, "spec": spec}
    (row,) = report_of([*WEB, budget], "drain").rows
    assert (row.verdict, row.blockers, row.figures.failed) == (Verdict.BLOCKED, ("PodDisruptionBudget all",), 0)


@pytest.mark.soak
def test_a_bare_pod_blocks_a_drain_and_has_no_rollout():
    pod = workload("web")["spec"]["template"] | {"apiVersion": "v1", "kind": "Pod"}
    pod["metadata"]["name"] = "web"
    drain, rollout = report_of([pod, service("web")], "drain rollout").rows
    assert (drain.blockers, drain.figures.is_ongoing, rollout.verdict) == (("Pod web",), True, Verdict.NOT_JUDGED)


@pytest.mark.soak
def test_a_rollout_without_room_for_its_new_pod_is_blocked():
    container = GRACEFUL | {"ports": [{"containerPort": 8080, "hostPort": 8080}]}
    (row,) = report_of([workload("web", container=container, replicas=3), service("web")], "rollout", nodes=3).rows
    assert row.verdict == Verdict.BLOCKED


@pytest.mark.soak
def test_a_run_waits_for_a_slow_rollout_or_is_not_judged(monkeypatch):
    objects = [workload("web", minReadySeconds=330), service("web")]
    (row,) = report_of(objects, "rollout").rows
    assert row.verdict == Verdict.SURVIVED
    assert row.figures.recovery_s > 330
    monkeypatch.setattr(run, "SECONDS_MAX", 30)
    assert report_of(objects, "rollout").rows[0].verdict == Verdict.NOT_JUDGED


@pytest.mark.soak
@pytest.mark.parametrize(("optional", "verdict"), [("true", Verdict.SURVIVED), ("false", Verdict.FAILED)])
def test_described_calls_decide_whether_a_dependency_matters(optional, verdict):
    calls = f'calls = [{{ url = "http://db/", timeout = "200ms", optional = {optional} }}]'
    report = report_of([*WEB, workload("db"), service("db")], "slow-dependency lost-dependency", web=calls, db="")
    assert [(row.target, row.verdict) for row in report.rows] == [("service/default/db", verdict)] * 2


@pytest.mark.soak
def test_a_spike_overloads_a_described_image_at_its_cpu_limit():
    limited = workload("web", container={"resources": {"limits": {"cpu": "500m"}}})
    assert report_of([limited, service("web")], "spike", web='cpu = "5ms"').rows[0].verdict == Verdict.FAILED


@pytest.mark.soak
def test_a_run_without_evidence_is_not_judged():
    baseline = deploy(manifests(WEB), Options())
    application = survey(baseline.checkpoint, baseline.workloads)
    harmless = Target("etcd", "", experiment("kill etcd-0"))
    cases = {
        "did not affect": (application, Target("", "", experiment("kill pod/default/absent"), stops_pods=True)),
        "could not be counted": (replace(application, rates={"default/other": 50}), harmless),
        "No requests": (application, replace(harmless, ignored="default/web")),
        "without a fault": (replace(application, unhealthy=("Service/default/db",)), harmless),
    }
    for reason, (described, target) in cases.items():
        with temporary_copy(baseline.checkpoint) as runner:
            row = row_of(Fault("", "", list), described, [(target, run.measure(runner, described, target))])
        assert row.verdict == Verdict.NOT_JUDGED
        assert reason in row.reason


def test_a_second_run_and_a_replay_give_the_same_failures():
    options = Options(faults=("drain",))
    baseline = deploy(manifests([workload("web", container={}), service("web")]), options)
    first, second = (
        row for _ in range(2) for row in Table(baseline, options, WORKERS_MAX).run() if isinstance(row, Row)
    )
    assert first == second
    runner = replay(baseline.checkpoint, first.experiment)
    counts = runner.counts(baseline.checkpoint.time, runner.now())
    assert sum(count.requests for count in counts if count.outcome != "success") == first.figures.failed > 0


@pytest.mark.soak
def test_the_crash_of_a_worker_counts_although_it_is_brief():
    (row,) = report_of([workload("worker", container={})], "crash").rows
    assert (row.verdict, row.figures.requests, row.figures.uncounted_s) == (Verdict.FAILED, 0, 2)
    assert "kubelet" not in row.incident.cause


def admission_policy(kind, resource, **spec):
    rule = {"apiGroups": ["*"], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": [resource]}
    common = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": "policy"}}
    binding = {"policyName": "policy"} | ({"validationActions": ["Deny"]} if "validations" in spec else {})
    return [
        common | {"kind": f"{kind}AdmissionPolicy", "spec": {"matchConstraints": {"resourceRules": [rule]}, **spec}},
        common | {"kind": f"{kind}AdmissionPolicyBinding", "spec": binding},
    ]


CLEAR = {"expression": '[JSONPatch{op: "add", path: "/metadata/annotations", value: {"cleared": "yes"}}]'}
CLEARING = admission_policy(
    "Mutating", "pods", reinvocationPolicy="Never", mutations=[{"patchType": "JSONPatch", "jsonPatch": CLEAR}]
)
WITHOUT_ROOM = workload("web", container={"ports": [{"containerPort": 8080, "hostPort": 8080}]}, replicas=3)


@pytest.mark.parametrize(
    "objects", [[WITHOUT_ROOM, service("web")], in_soak(WEB + CLEARING)], ids=["pending", "mutated"]
)
def test_a_bad_release_that_never_runs_is_not_judged(objects):
    (row,) = report_of(objects, "bad-release", nodes=3).rows
    assert (row.verdict, row.reason) == (Verdict.NOT_JUDGED, "No Pod of the defective release started.")


def test_a_short_outage_does_not_make_a_doubtful_run_meet_an_objective():
    baseline = deploy(manifests(WEB), Options())
    application = survey(baseline.checkpoint, baseline.workloads)
    brief = run.Measurement(figures=Figures(requests=500, failed=1, outage_s=1))
    cases = [
        (application, Target("", ""), brief, True),
        (application, Target("", "", doubt=Doubt("shared disk")), brief, False),
        (application, Target("", ""), replace(brief, flaw="cut short"), False),
        (replace(application, unhealthy=("Service/default/db",)), Target("", ""), brief, False),
    ]
    for described, target, measured, is_met in cases:
        row = row_of(Fault("", "", list), described, [(target, measured)])
        assert row.verdict == Verdict.FAILED
        assert Objective(max_outage_s=5).is_met(Report(Options(), rows=(row,))) == is_met


def test_assumptions_and_refused_faults_show_no_secret():
    token = "open-sesame"
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"key": token}}
    validation = {"expression": "!has(object.spec.template.metadata.annotations)", "message": f"use {token}"}
    probe = {"readinessProbe": {"httpGet": {"port": 8080, "path": f"/ready/{token}"}}}
    objects = [workload("web", container=probe), service("web"), secret]
    objects += admission_policy("Validating", "deployments", validations=[validation])
    report = report_of(
        objects, "rollout spike", web=f'cpu = "1ms"\nstatus = 500\n[[responses]]\npath = "/ready/{token}"\n'
    )
    assert "use [redacted]" in report.rows[0].reason
    assert "/ready/[redacted]" in str(report.assumptions)
    assert token not in json.dumps(report.to_json())


@pytest.mark.soak
def test_a_low_rate_does_not_hide_a_brief_outage():
    objects = [workload("web", container=PROBE, replicas=3), service("web")]
    *_, report = analyze(manifests(objects), Options(rate=1, faults=("drain",), advice=False))
    assert report.rows[0].verdict != Verdict.SURVIVED
