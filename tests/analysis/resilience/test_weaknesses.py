"""A sound design gets no avoidable finding. Without one of its safeguards, it gets the finding for that field."""

import subprocess

import pytest
import yaml

from core.analysis.resilience.results import Impact
from core.lib.kube.wellknown import HOSTNAME, ZONE
from tests.support.analysis.resilience.advice.examples import web
from tests.support.analysis.resilience.designs import (
    APART,
    CONTAINER,
    DESIGNS,
    DISK,
    POD,
    avoidable,
    changed,
    named,
    report_of,
    server,
    text_of,
)
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)

APP, STORE, BUDGET, SCALER = "Deployment", "StatefulSet", "PodDisruptionBudget", "HorizontalPodAutoscaler"
PROBE, HOOK, LIVENESS = (f"{CONTAINER}.{name}" for name in ("readinessProbe", "lifecycle.preStop", "livenessProbe"))
SPREADING, SELECTOR = f"{POD}.topologySpreadConstraints", f"{POD}.nodeSelector"
UNAVAILABLE, ANTI_AFFINITY = "spec.strategy.rollingUpdate.maxUnavailable", f"{POD}.affinity.podAntiAffinity.{APART}"
CHECKS_DATABASE = {"exec": {"command": ["nc", "-z", "-w", "1", "db", "5432"]}, "initialDelaySeconds": 60}
EMPTY_DIR = {"spec.volumeClaimTemplates": None, f"{POD}.volumes": [{"name": "data", "emptyDir": {}}]}

# The design, the changed object and fields, a fault, and the expected weakness and field.
WEAKENED = [
    ("stateless", APP, {"spec.replicas": 1}, "node", "one-replica", "spec.replicas"),
    ("stateless", APP, {PROBE: None}, "bad-release", "no-readiness-probe", PROBE),
    ("stateless", APP, {PROBE: {"exec": {"command": ["true"]}}}, "bad-release", "wrong-readiness-probe", PROBE),
    ("stateless", APP, {HOOK: None}, "rollout", "no-pre-stop", HOOK),
    ("stateless", APP, {"spec.strategy": {"type": "Recreate"}}, "rollout", "strategy", "spec.strategy.type"),
    ("stateless", APP, {SPREADING: None}, "node", "no-spreading", SPREADING),
    ("stateless", APP, {SELECTOR: {HOSTNAME: "big"}}, "node", "one-node", SELECTOR),
    ("stateless", APP, {SELECTOR: {ZONE: "east"}}, "zone", "one-zone", SELECTOR),
    ("stateless", BUDGET, None, "drain", "no-budget", ""),
    ("stateless", BUDGET, {"spec.maxUnavailable": 0}, "drain", "blocking-budget", "spec.maxUnavailable"),
    ("zonal", APP, {UNAVAILABLE: 0}, "rollout", "anti-affinity-blocks-rollout", ANTI_AFFINITY),
    ("zonal", APP, {UNAVAILABLE: "100%"}, "rollout", "strategy", UNAVAILABLE),
    ("autoscaled", SCALER, {"spec.minReplicas": 1}, "node", "one-replica", "spec.minReplicas"),
    ("database", STORE, {"spec.replicas": 1}, "drain", "one-replica", "spec.replicas"),
    ("database", APP, {LIVENESS: CHECKS_DATABASE}, "lost-dependency", "dependent-liveness-probe", LIVENESS),
    ("quorum", STORE, {"spec.replicas": 2}, "rollout", "too-few-members", "spec.replicas"),
    ("quorum", STORE, {SPREADING: None}, "node", "no-spreading", SPREADING),
    ("quorum", BUDGET, {"spec.maxUnavailable": 2}, "drain", "loose-budget", "spec.maxUnavailable"),
]
CHECKED = [case for case in WEAKENED if case[4] == "too-few-members"]
WITHOUT_PATCH = ("wrong-readiness-probe", "one-node", "one-zone", "dependent-liveness-probe", "too-few-members")


@pytest.mark.soak
@pytest.mark.parametrize("design", DESIGNS)
def test_a_sound_design_has_only_one_unavoidable_finding_for_each_workload(design):
    report = report_of(DESIGNS[design], advice=True)
    assert avoidable(report) == []
    assert len(report.findings) == sum(obj["kind"] in (APP, STORE) for obj in DESIGNS[design])
    assert [row.fault for row in report.extra_rows] == ["drain-all"]


@pytest.mark.parametrize("case", sweep(WEAKENED, checked=CHECKED), ids=lambda case: f"{case[0]}-{case[4]}")
def test_a_missing_safeguard_gives_the_finding_for_its_field(case):
    design, kind, values, fault, weakness, path = case
    (finding,) = avoidable(report_of(changed(DESIGNS[design], kind, values), fault, advice=True))
    assert (finding.weakness, finding.path) == (weakness, path)
    assert finding.subject.startswith(kind if values else APP)
    assert finding.is_worst_placement == (weakness == "no-spreading")
    assert ("does not delay its own shutdown" in finding.text) == (weakness == "no-pre-stop")
    assert ("volumes exist" in str(finding.advice)) == ((design, weakness) == ("quorum", "no-spreading"))
    has_patch = weakness not in WITHOUT_PATCH and design != "database"
    assert bool(finding.advice) == has_patch, finding.outcome
    assert finding.outcome.startswith("With " if has_patch else "No patch: ")


def test_a_single_database_loses_its_data_and_does_not_hide_its_caller():
    objects = changed(DESIGNS["database"], STORE, EMPTY_DIR | {"spec.replicas": 1})
    report = report_of(changed(objects, APP, {"spec.replicas": 1}), "node", advice=True)
    assert [(each.workload, each.path, each.impact, bool(each.advice)) for each in report.findings] == [
        ("StatefulSet/default/db", f"{POD}.volumes[0].emptyDir", Impact.DATA_LOSS, False),
        ("StatefulSet/default/db", "spec.replicas", Impact.NO_RECOVERY, False),
        ("Deployment/default/web", "spec.replicas", Impact.OUTAGE, True),
    ]
    assert report.findings[1].cost == "When a node is lost, it stops and does not recover."
    assert report.rows[0].advice == (report.findings[2].advice,)
    assert report.extra_rows == ()


@pytest.mark.soak
@pytest.mark.parametrize("is_lucky", [False, True])
def test_a_claim_that_blocks_a_rollout_gets_the_recreate_strategy(is_lucky):
    values = {
        "spec.replicas": 1,
        f"{POD}.volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        f"{CONTAINER}.volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    objects = [*changed(server("web"), APP, values), named("v1", "PersistentVolumeClaim", "data", **DISK)]
    report = report_of(objects, "rollout", advice=True, nodes=3 if is_lucky else 6)
    if is_lucky:
        assert (report.rows[0].verdict, report.findings) == ("not-judged", ())
        assert "share a ReadWriteOnce volume" in str(report.assumptions)
    else:
        (finding,) = report.findings
        assert (finding.weakness, finding.advice.remedy) == ("claim-blocks-rollout", "recreate")
        assert finding.outcome.startswith("With the patch, it stops for")


@pytest.mark.soak
def test_a_bare_pod_is_a_finding_unless_it_is_idle():
    deployment, service = web()
    pod = named("v1", "Pod", "web", **deployment["spec"]["template"]["spec"])
    pod["metadata"]["labels"] = {"app": "web"}
    tools = named("v1", "Pod", "tools", containers=[{"name": "a", "image": "busybox", "command": ["sleep", "86400"]}])
    (finding,) = report_of([pod, service, tools], "drain").findings
    assert (finding.workload, finding.weakness) == ("Pod/default/web", "bare-pod")


@pytest.mark.soak
def test_a_sidecar_needs_a_probe_unless_it_only_exports_metrics():
    deployment, service, _ = server("web")
    service["spec"]["ports"][0]["name"] = "http"
    for name, port in (("metrics", 9100), ("admin", 9000)):
        sidecar = {"name": name, "image": f"registry.example.com/{name}:1", "ports": [{"containerPort": port}]}
        deployment["spec"]["template"]["spec"]["containers"].append(sidecar)
        service["spec"]["ports"].append({"name": name, "port": port})
    report = report_of([deployment, service], "bad-release")
    assert [each.text for each in report.findings] == ["The container admin of web has no readiness probe."]
    assert report.findings[0].cost.endswith("requests that need the container admin fail.")
    assert [name.rpartition("/")[2] for name in report.rows[0].targets] == ["main", "admin"]


@pytest.mark.soak
def test_a_failure_without_a_known_cause_blames_no_field():
    spec = {"action": "pod-kill", "mode": "all", "selector": {"labelSelectors": {"app": "web"}}}
    chaos = named("chaos-mesh.org/v1alpha1", "PodChaos", "all", **spec)
    (finding,) = report_of([*server("web"), chaos], "podchaos/all").findings
    assert (finding.weakness, finding.path, finding.impact) == ("unexplained", "", Impact.OUTAGE)
    assert "readiness probe" in finding.cause["en"]


@pytest.mark.soak
@pytest.mark.system
def test_the_patches_of_similar_workloads_in_one_file_apply_in_any_order(tmp_path):
    values = {"spec.replicas": 1, SPREADING: None, PROBE: None, f"{CONTAINER}.lifecycle": None}
    objects = [obj for name in "ab" for obj in changed(server(name), APP, values)[:2]]
    diffs = [each.advice.diff for each in report_of(objects, "drain", advice=True).findings]
    path, results = tmp_path / "app.yaml", []
    for ordered in (diffs, diffs[::-1]):
        path.write_text(text_of(objects))
        for diff in ordered:
            subprocess.run(["git", "apply", "-p0"], input=diff.encode(), cwd=tmp_path, check=True)
        results.append(list(yaml.safe_load_all(path.read_text())))
    assert results[0] == results[1]
    assert avoidable(report_of(results[0], "drain", "node")) == []
