"""Deleting or stopping whatever fails is no repair, and neither is an undo that breaks something else."""

import json

import pytest

from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.fixes.verification import Outcome, Result
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.undo import try_undo
from core.lib.chaos_mesh.kinds import RESOURCES
from core.lib.instance.paths import STATIC
from core.lib.kube.objects import owner_reference
from core.models import JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import NothingToDo
from core.web.dashboard.incident_reports import undoable_incident
from tests.support.analysis.incidents.undo import undo
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.lib.chaos_mesh.objects import delay
from tests.support.linux.kernel.load.shop import shop
from tests.support.soak import in_soak
from tests.support.traffic import failures
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

BAD = "--image=nginx:nope-x"
WEB = "object/deployments.apps/default/web"


def run(world: World, *commands: str) -> World:
    for command in commands:
        kubectl(world, command)
        world.run(20)
    return world


def create_workload(world: World, kind: str, fields=None, **pod_spec) -> None:
    containers = [{"name": "app", "image": "nginx:nope-x"}]
    template = {"metadata": {"labels": {"app": "app"}}, "spec": {"containers": containers, **pod_spec}}
    spec = {"selector": {"matchLabels": {"app": "app"}}, "template": template, **(fields or {})}
    metadata = {"name": "app", "namespace": "default"}
    world.create(f"{kind.lower()}s.apps", {"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": spec})
    world.run(20)


def last_write(world: World, resource: str, namespace: str = "default"):
    return ChangeLog(view_of(world)).writes(resource, namespace)[0]


def result_of(world: World, change, *subjects: str) -> Result:
    state = checkpoint.take(world.cluster, without=frozenset({JournalEntry}), past=0, now=world.now)
    return try_undo(state, change, subjects)


def assert_refused(world: World, effect: str) -> None:
    [incident] = incidents(view_of(world))
    pane = get(world).json()["pane"]
    assert "undo-cause" not in pane
    with pytest.raises(NothingToDo, match=f"would only {effect}"):
        undoable_incident(view_of(world), incident.cause.id)
    assert [undo(world, {"id": incident.cause.id}, route) for route in ("test-cause", "undo-cause")] == [409, 409]
    assert incidents(view_of(world)) == [incident]


@pytest.mark.parametrize(
    ("command", "kind"),
    [
        (f"create deployment app {BAD}", "Deployment"),
        in_soak(f"create job app {BAD}", "Job"),
        in_soak(f"create cronjob app {BAD} --schedule='* * * * *'", "CronJob"),
        in_soak(f"run app {BAD}", "Pod"),
        ("create service clusterip app --tcp=80", "Service"),
        in_soak("create ingress app --rule=/=missing:80", "Ingress"),
    ],
)
def test_a_failing_object_is_not_deleted(command, kind):
    world = run(web_cluster(), command)
    world.run(60)
    assert_refused(world, f"delete {kind} app")


@pytest.mark.parametrize("kind", ["StatefulSet", in_soak("DaemonSet"), in_soak("ReplicaSet")])
def test_a_failing_workload_is_not_deleted(kind):
    create_workload(world := web_cluster(), kind)
    assert_refused(world, f"delete {kind} app")


def test_a_deployment_that_serves_with_too_few_pods_is_not_deleted():
    containers = [{"name": "app", "image": "nginx:1.27", "resources": {"requests": {"cpu": "3"}}}]
    create_workload(world := web_cluster(), "Deployment", {"replicas": 4}, containers=containers)
    run(world, "expose deployment app --port=80")
    inject(world, "load service/default/app 5")
    assert_refused(world, "delete Deployment app")


def test_the_backend_of_a_failing_ingress_is_kept():
    world = run(web_cluster(), "create ingress app --rule=/=app:81", "expose deployment web --name=app --port=80")
    result = result_of(world, last_write(world, "services"), "object/ingresses.networking.k8s.io/default/app")
    assert result.outcome == Outcome.STOPS_WORKLOAD


@pytest.mark.soak
def test_ending_a_chaos_experiment_is_a_repair():
    (world := web_cluster()).apply(STATIC / "addons/chaos-mesh.yaml")
    world.run(20)
    world.create(RESOURCES["NetworkChaos"], delay())
    world.run(10)
    incident = incidents(view_of(world))[0]
    assert result_of(world, incident.cause, *(each.subject for each in incident.problems)).outcome == Outcome.ENDS
    assert undo(world, {"id": incident.cause.id}) == 204


def test_a_failing_workload_is_not_scaled_to_zero():
    world = run(
        web_cluster(),
        "create deployment app --image=nginx:1.27 --replicas=0",
        "set resources deployment app --requests=cpu=3",
        "scale deployment app --replicas=4",
    )
    assert_refused(world, "stop Deployment app")


@pytest.mark.parametrize(
    ("resource", "namespace"), [in_soak("pods", "team"), in_soak("configmaps", "team"), ("namespaces", "")]
)
def test_the_pod_of_a_failing_service_is_kept_with_its_owner_and_namespace(resource, namespace):
    world = run(web_cluster(), "create namespace team", "create configmap owner -n team")
    owner = owner_reference(view_of(world).find("configmaps", "team", "owner"))
    overrides = json.dumps({"metadata": {"ownerReferences": [owner]}})
    run(world, f"run app -n team {BAD} --overrides='{overrides}'", "expose pod app -n team --port=80")
    result = result_of(world, last_write(world, resource, namespace), "service/team/app")
    assert result.outcome == Outcome.STOPS_WORKLOAD


def test_an_undo_that_leaves_a_daemonset_without_nodes_is_not_confirmed():
    create_workload(world := web_cluster(), "DaemonSet", nodeSelector={"disk": "ssd"})
    run(world, "label node worker-1 disk=ssd")
    result = result_of(world, last_write(world, "nodes", ""), "object/daemonsets.apps/default/app")
    assert (result.outcome, result.message) == (Outcome.STOPS_WORKLOAD, "DaemonSet default/app")


def test_an_undo_that_breaks_another_service_is_not_confirmed():
    world = run(
        web_cluster(),
        "run app --image=nginx:1.27 --port=80 --expose",
        "label pod app run=other --overwrite",
        "expose pod app --name=other",
    )
    result = result_of(world, last_write(world, "pods"), "service/default/app")
    assert (result.outcome, result.message) == (Outcome.ADDS_PROBLEM, "Service default/other")


@pytest.mark.soak
def test_deleting_a_harmful_quota_is_a_repair_despite_other_problems():
    world = run(web_cluster(), f"run app {BAD}", "create quota small --hard=pods=1", "delete pods -l app=web")
    assert "do/find-fix" in get(world).json()["pane"]
    kubectl(world, "create service clusterip later --tcp=80")
    assert result_of(world, last_write(world, "resourcequotas"), WEB).outcome == Outcome.ENDS


@pytest.mark.soak
def test_a_related_creation_of_the_failing_workload_is_not_undone():
    world = run(web_cluster(), "create quota small --hard=pods=1", "create deployment app --image=nginx:1.27")
    change = last_write(world, "resourcequotas").together_with([last_write(world, "deployments.apps")])
    assert result_of(world, change, "object/deployments.apps/default/app").outcome == Outcome.ENDS


@pytest.mark.soak
@pytest.mark.parametrize("failure", [failures.no_endpoints, failures.deleted_service, failures.blocked])
def test_an_undo_is_not_blamed_while_the_traffic_recovers(failure):
    failure(world := shop())
    [incident] = incidents(view_of(world))
    assert undo(world, {"id": incident.cause.id}) == 204
    causes = set()
    for seconds in (0, 0.1, 0.4, 0.5, 1, 2, 2, 2, 2, 2, 2):  # a total outage ends with the first success
        world.run(seconds)
        causes.update(each.cause.id for each in incidents(view_of(world)) if each.cause)
        assert "undo-cause" not in get(world).text
    assert causes == {incident.cause.id}
