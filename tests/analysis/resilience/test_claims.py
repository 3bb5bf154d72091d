"""A report claims only what its runs have shown."""

import pytest
from django.utils.html import escape

from core.analysis.resilience.cli.text import report_lines
from core.analysis.resilience.results import Report
from core.lib.language import speaking
from core.web.reports.document import html
from tests.support.analysis.resilience.designs import DISK, avoidable, named, report_of, server
from tests.support.analysis.resilience.objects import GRACEFUL, service, workload
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db(transaction=True)

RECREATE = {"type": "Recreate"}


def database(image="postgres:16", path="/var/lib/postgresql/data", mode="", container=GRACEFUL, **spec):
    """With an access mode, the volume is local to worker-1."""
    env = [{"name": "POSTGRES_PASSWORD", "value": "open-sesame"}, {"name": "PGPORT", "value": "8080"}]
    mounts = [{"name": "data", "mountPath": path, "subPath": "db"}]
    pod = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
    objects = [
        workload("db", container=container | {"image": image, "env": env, "volumeMounts": mounts}, pod=pod, **spec),
        service("db"),
    ]
    objects[1]["spec"]["ports"][0]["port"] = 5432
    if not mode:
        return [*objects, named("v1", "PersistentVolumeClaim", "data", **DISK)]
    rule = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-1"]}
    local = {
        "local": {"path": "/mnt"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}},
    }
    shared = {"storageClassName": "manual", "accessModes": [mode]}
    volume = named("v1", "PersistentVolume", "data", capacity={"storage": "1Gi"}, **local, **shared)
    return [*objects, volume, named("v1", "PersistentVolumeClaim", "data", **DISK | shared)]


@pytest.mark.parametrize(("image", "is_known"), [("postgres:16", True), in_soak("acme/postgres:1", False)])
def test_a_claim_beside_the_data_directory_gives_a_finding_or_an_assumption(image, is_known):
    report = report_of(database(image, "/data", strategy=RECREATE), "rollout")
    assert ("ephemeral-data" in [each.weakness for each in avoidable(report)]) == is_known
    assert ("assumes that Deployment db keeps its data in /data." in str(report.assumptions)) != is_known


@pytest.mark.parametrize(("mode", "container"), [("ReadWriteMany", GRACEFUL), in_soak("ReadWriteOnce", {})])
def test_two_servers_on_one_directory_are_not_judged(mode, container):
    report = report_of(database(mode=mode, container=container), "rollout")
    assert (report.rows[0].verdict, report.findings) == ("not-judged", ())
    assert "Recreate" in report.rows[0].reason
    assert report.rows[0].reason in [each.text for each in report.assumptions]


@pytest.mark.soak
def test_recreate_is_a_cost_of_a_single_store():
    report = report_of(database(strategy=RECREATE), "rollout", "bad-release")
    assert [(each.weakness, each.impact) for each in report.findings] == [("stops-first", "unavoidable")]
    assert report.rows[0].unjudged == ()
    assert "keeps its data in" not in str(report.assumptions)


@pytest.mark.soak
def test_the_worst_zone_runs_without_the_node_fault():
    report = report_of([workload("web", replicas=3), service("web")], "zone", rate=5)
    assert [(each.weakness, each.faults) for each in avoidable(report)] == [("no-spreading", ("worst-zone",))]


@pytest.mark.soak
def test_an_image_to_describe_is_named_without_the_registry_of_stand_ins():
    report = report_of([workload("web", container={"image": "backend:latest"}), service("web")], "spike")
    assert report.rows[0].images == ("backend:latest",)
    assert "needs no manual step" in str(report.assumptions)


@pytest.mark.soak
def test_a_lasting_failure_states_its_cause_and_does_not_blame_the_replicas():
    report = report_of(database(mode="ReadWriteOnce"), "drain", rate=5)
    (finding,) = Report.from_json(report.to_json()).findings
    assert (finding.impact, finding.path) == ("no-recovery", "")
    assert "volume" in finding.cause["en"].lower()
    assert finding.cause["en"] in " ".join(map(str.strip, report_lines(report, None, has_timelines=False)))
    assert finding.cause["de"] != finding.cause["en"]
    with speaking("de"):
        assert escape(finding.cause["de"]) in html(report)


@pytest.mark.soak
def test_a_rollout_that_a_quota_blocks_blames_neither_a_pod_nor_the_claim():
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}, "stringData": {"key": "quota"}}
    report = report_of(
        [*database(), named("v1", "ResourceQuota", "tight", hard={"pods": "1"}), secret], "rollout", rate=5
    )
    (finding,) = report.findings
    assert (report.rows[0].blockers, finding.path) == (("Deployment db",), "")
    assert "tight" in finding.cause["en"]
    assert " quota" not in finding.cause["en"]


@pytest.mark.soak
def test_a_blocked_drain_does_not_cite_the_budget_of_another_workload():
    objects = []
    for name in ("api", "web"):
        budget = named(
            "policy/v1", "PodDisruptionBudget", name, selector={"matchLabels": {"app": name}}, minAvailable=1
        )
        objects += [workload(name), service(name), budget]
    api, web = report_of(objects, "drain", rate=5, nodes=1).findings
    assert "web" not in api.cause["en"]
    assert "api" not in web.cause["en"]


@pytest.mark.soak
def test_an_ended_failure_does_not_cite_the_incident_of_another_workload():
    chaos = named(
        "chaos-mesh.org/v1alpha1",
        "PodChaos",
        "all",
        action="pod-kill",
        mode="all",
        selector={"namespaces": ["default"]},
    )
    findings = report_of([*server("api"), *server("web"), chaos], "podchaos/all", rate=5).findings
    causes = {each.workload: str(each.cause) for each in findings}
    assert "web" not in causes["Deployment/default/api"]
    assert "api" not in causes["Deployment/default/web"]
