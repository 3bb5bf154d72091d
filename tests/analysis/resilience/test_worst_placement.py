"""The worst placement that the manifests allow, and the drain of all nodes."""

from collections import Counter

import pytest
import yaml

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import from_checkpoint
from core.analysis.resilience.baseline.worst_placement import preference_assumptions, worst_placement
from core.analysis.resilience.faults.drain_all import DRAIN_ALL
from core.analysis.resilience.injection import replay
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.run import measure
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.presentation import conditions
from core.analysis.resilience.results import Objective, Options
from core.analysis.resilience.verdicts import row_of
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.requests import Request
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.simulator.jobs.runner import state_of
from tests.support.analysis.resilience.inputs.samples import deployed, manifest, read, web
from tests.support.soak import in_soak
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SLOW = """readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 40}
        lifecycle: {preStop: {sleep: {seconds: 5}}}"""
TERM = f"{{topologyKey: {HOSTNAME}, labelSelector: {{matchLabels: {{app: web}}}}}}"
ANTI_AFFINITY = "affinity: {podAntiAffinity: {%sDuringSchedulingIgnoredDuringExecution: [%s]}}"
CLAIM = "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"


def spread(when, app="web"):
    rule = f"maxSkew: 1, topologyKey: {ZONE}, whenUnsatisfiable: {when}, labelSelector: {{matchLabels: {{app: {app}}}}}"
    return f"topologySpreadConstraints: [{{{rule}}}]"


def placement(runner):
    return Counter(node_of(pod) for pod in runner.all("pods", "default") if is_ready(pod))


@pytest.mark.parametrize(
    ("container", "pod", "target", "assumptions"),
    [
        ("", spread("ScheduleAnyway", app="other"), "node/worker-1", 0),
        in_soak("", spread("ScheduleAnyway"), None, 1),
        in_soak("", spread("DoNotSchedule"), None, 0),
        in_soak("", ANTI_AFFINITY % ("required", TERM), "zone/zone-a", 0),
        ("", ANTI_AFFINITY % ("preferred", f"{{weight: 1, podAffinityTerm: {TERM}}}"), "zone/zone-a", 1),
        in_soak("ports: [{containerPort: 80, hostPort: 8080}]", "", "zone/zone-a", 0),
    ],
)
def test_filters_and_preferences_limit_the_packing(container, pod, target, assumptions):
    baseline = deployed(web(container, pod, replicas=2), nodes=6)
    worst = worst_placement(baseline, Options())
    assert (worst and worst.packed_targets) == (target and (target,))
    assert len(list(preference_assumptions(baseline))) == assumptions


@pytest.mark.soak
@pytest.mark.parametrize("policy", ["OrderedReady", "Parallel"])
def test_zonal_volumes_follow_their_members(policy):
    fields = f"spec:\n  podManagementPolicy: {policy}\n  volumeClaimTemplates: [{CLAIM}]\n"
    text = web("volumeMounts: [{name: data, mountPath: /data}]", replicas=3)
    baseline = deployed(text.replace("Deployment", "StatefulSet").replace("spec:\n", fields, 1), nodes=6)
    with temporary_copy(worst_placement(baseline, Options()).checkpoint) as runner:
        assert placement(runner) == {"worker-1": 3}
        assert ["zone-a" in str(each["spec"]["nodeAffinity"]) for each in runner.all("persistentvolumes")] == [True] * 3


def test_a_live_cluster_is_packed_and_then_schedules_normally():
    world = World(workers=3)
    for resource, obj in zip(
        ("deployments.apps", "services"), yaml.safe_load_all(web(image="nginx", replicas=3)), strict=True
    ):
        world.api("create", resource, "default", body=obj)
    world.run(30)
    baseline = from_checkpoint(state_of(world.cluster, world.now), Options())
    worst = worst_placement(baseline, Options())
    assert worst.packed == ("Deployment/default/web",)
    assert not survey(worst.checkpoint, worst.workloads).unhealthy
    with temporary_copy(worst.checkpoint) as runner:
        assert placement(runner) == {"worker-1": 3}
        assert runner.all("deployments.apps", "default")[0]["spec"] == baseline.objects[0]["spec"]
        runner.execute(Request("delete", "pods", *key_of(runner.all("pods", "default")[0])))
        runner.run(10)
        assert len(placement(runner)) == 2


@pytest.mark.soak
@pytest.mark.parametrize(("available", "verdict"), [(0, "failed"), (1, "survived"), (2, "blocked")])
def test_only_a_budget_protects_slow_replicas_from_an_upgrade(available, verdict):
    spec = {"minAvailable": available, "selector": {"matchLabels": {"app": "web"}}}
    budget = manifest("PodDisruptionBudget", "web", "policy/v1", spec=spec) if available else ""
    baseline = deployed(web(SLOW, replicas=2) + budget, nodes=6)
    application = survey(baseline.checkpoint, baseline.workloads)
    (target,) = DRAIN_ALL.targets(application)
    with temporary_copy(baseline.checkpoint) as runner:
        row = row_of(DRAIN_ALL, application, [(target, measure(runner, application, target))])
        measured = placement(runner)
    assert row.verdict == verdict
    replayed = replay(baseline.checkpoint, row.experiment)
    assert placement(replayed) == measured
    cordoned = [key_of(node).name for node in replayed.all("nodes") if node["spec"].get("unschedulable")]
    assert len(cordoned) == (verdict == "blocked")
    assert row.reason == "".join(f"The drain of {node} is blocked by PodDisruptionBudget web." for node in cordoned)


@pytest.mark.soak
def test_a_placement_that_cannot_be_built_is_not_judged_and_misses_no_objective(monkeypatch):
    monkeypatch.setattr(f"{worst_placement.__module__}.SECONDS_MAX", 0)
    *_, report = analyze(read(web(SLOW, replicas=2)), Options(faults=("drain",), advice=False), workers=1)
    assert [row.verdict for row in report.extra_rows] == ["failed", "not-judged"]
    assert "Not judged: worst-drain." in conditions(report)
    assert Objective(max_failed=0).is_met(report)
