"""An incident names a change only if a step of its explanation cites what it changed."""

import pytest

from core.analysis.incidents.grouping import incidents
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import client, service, workload
from tests.support.analysis.incidents.readers import agreed_incidents, causes, why
from tests.support.analysis.why.outlook import get, inject
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

PROBED = (
    "image: busybox:1.36, command: [sh, -c, 'touch /tmp/ready; sleep 9999'], env: [{name: DB_TYPE, value: mysql}], "
    "readinessProbe: {exec: {command: [cat, /tmp/ready]}, periodSeconds: 3}"
)
STRAY = "run stray --image=busybox --labels=app=web -- sleep 9999"


def cluster(*steps, workers=1) -> World:
    return play(World(members=1, workers=workers), *steps)


@pytest.mark.parametrize(
    "change",
    ["delete service mysql", in_soak("delete service value"), in_soak("set image deploy/web main=busybox:1.37")],
)
def test_a_change_that_the_failure_does_not_depend_on_is_not_its_cause(change):
    unused = (f"create service externalname {name} --external-name=db.example" for name in ("mysql", "value"))
    world = cluster(*unused, workload(container=PROBED), 40, change, 45, "exec deploy/web -- rm /tmp/ready", 80)
    assert causes(world) == [None]


def test_a_selector_that_matches_too_much_is_not_blamed_on_the_client():
    world = cluster(workload(), STRAY, service(), 40, client("web"), *[3] * 15)
    assert causes(world) in (["create Service web"], ["create Pod stray"])  # the step cites both
    assert "never worked" not in get(world).json()["pane"]


def test_a_pod_that_joins_a_working_service_is_the_cause():
    world = cluster(workload(), service(), 20)
    inject(world, "load service/default/web 5")
    assert causes(play(world, 30, STRAY, 45)) == ["create Pod stray"]


def test_a_service_without_a_successful_request_has_never_worked():
    world = cluster(workload(), service(ports="{port: 80, targetPort: 81}"), 20, client("web"), 30)
    assert causes(world) == ["create Service web"]
    assert "never worked" in get(world).json()["pane"]


def test_a_wrong_service_name_is_not_blamed_on_the_client():
    database = workload("db", kind="StatefulSet", spec="serviceName: other")
    world = cluster("create service clusterip db --clusterip=None --tcp=80", database, 20, client("db-0.db"), 60)
    assert causes(world) == ["create StatefulSet db"]


@pytest.mark.soak
def test_busy_neighbors_are_the_cause_together_and_the_steady_load_is_not():
    world = cluster(workload(container="image: registry.k8s.io/hpa-example"), service(), 20)
    inject(world, "load service/default/web 8")
    jobs = [f"create job batch-{number} --image=polinux/stress -- stress --cpu 2" for number in range(12)]
    [incident] = incidents(view_of(play(world, 60, *jobs, 40)))
    assert [each.kind for each in (incident.cause, *incident.cause.related)] == ["Job"] * 12
    assert "noisy neighbors batch-" in why(world)


@pytest.mark.parametrize(("replicas", "cause"), [(6, "fault Node worker-3"), in_soak(3, "update Deployment web")])
def test_a_lost_node_is_the_cause_only_of_the_pods_that_it_displaced(replicas, cause):
    web = workload(container="resources: {requests: {cpu: 1500m}}", spec=f"replicas: {replicas}")
    inject(world := cluster(web, 30, workers=3), "terminate node/worker-3")
    play(world, 180, "scale deploy web --replicas=6", 70)
    assert causes(world) == [cause]
    assert "has lost the node worker-3" in why(world)


def test_no_step_repeats_the_title():
    world = cluster(workload(container="image: nginx:1.277"), service(), 30, "delete pod -l app=web", 30)
    [incident] = agreed_incidents(world)
    assert incident["story"]["steps"]
    inject(world, "fill etcd")
    for story in (each["story"] for each in agreed_incidents(play(world, 5))):
        assert f"{story['title']}." not in [step["text"] for step in story["steps"]]


def test_a_named_target_port_depends_on_the_container_port():
    right, wrong = (workload(container=f"ports: [{{name: http, containerPort: {port}}}]") for port in (80, 81))
    world = cluster(right, service(ports="{port: 80, targetPort: http}"), 30, wrong, 45)
    assert causes(world) == ["update Deployment web"]


def test_an_edit_of_an_unused_variable_is_not_named_beside_a_bad_image():
    web = workload(container="envFrom: [{configMapRef: {name: look}}]")
    world = cluster("create configmap look --from-literal=COLOR=red", web, 40)
    play(world, """patch cm look -p '{"data":{"COLOR":"blue"}}'""", 30, "set image deploy/web main=postgres:16", 70)
    [incident] = incidents(view_of(world))
    assert (incident.cause.kind, incident.cause.related) == ("Deployment", ())


@pytest.mark.soak
def test_a_lower_maximum_of_an_autoscaler_is_the_cause_of_an_overload():
    web = workload(container="image: registry.k8s.io/hpa-example, resources: {limits: {cpu: 500m}}")
    world = cluster(web, service(), "autoscale deploy web --min=3 --max=3", 60)
    inject(world, "load service/default/web 7")
    play(world, 200, """patch hpa web -p '{"spec":{"minReplicas":1,"maxReplicas":1}}'""", 70)
    assert causes(world) == ["update HorizontalPodAutoscaler web"]
