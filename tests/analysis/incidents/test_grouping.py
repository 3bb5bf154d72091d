"""Independent failures stay separate incidents, and many problems with one cause are one."""

import pytest

from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.grouping import incidents
from tests.support.analysis.incidents.readers import agreed_incidents, causes
from tests.support.analysis.why.outlook import inject, web_cluster
from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import change, shop
from tests.support.soak import in_soak, sweep
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    "faults",
    [
        in_soak("apiserver"),
        "controller-manager",
        in_soak("etcd-0 etcd-1"),
        in_soak("node/{node}"),
        in_soak("controller-manager apiserver"),
    ],
)
def test_a_later_fault_is_not_blamed_for_an_earlier_failure(faults):
    change(world := web_cluster(), "web", image="nginx:nope-x")
    world.run(30)
    [node] = (pod["spec"]["nodeName"] for pod in world.all("pods", "default") if pod["status"]["phase"] == "Pending")
    for target in faults.format(node=node).split():
        inject(world, f"kill {target}")
    world.run(60)
    assert [each for each in causes(world) if not each.startswith("fault")] == ["update Deployment web"]


def test_a_fault_that_blocks_the_repair_becomes_the_cause():
    change(world := web_cluster(), "web", image="nginx:nope-x")
    world.run(30)
    inject(world, "kill controller-manager")
    kubectl(world, "rollout undo deployment web")
    world.run(10)
    assert causes(world) == ["fault Component controller-manager"]


@pytest.mark.soak
def test_many_standalone_pods_are_one_incident_and_hide_no_other():
    world = web_cluster()
    kubectl(world, "create configmap settings")
    kubectl(world, "delete configmap settings")
    for number in range(120):
        pod = make_pod(f"pod-{number}")
        pod.container["envFrom"] = [{"configMapRef": {"name": "settings"}}]
        world.create("pods", pod.obj())
    kubectl(world, "set selector service web app=wbe")
    world.run(40)
    found = [(len(each.problems), each.cause and each.cause.name) for each in incidents(view_of(world))]
    assert found == [(1, "web"), (120, "settings")]


def test_the_last_etcd_member_still_responds():
    inject(world := web_cluster(), "kill etcd-0", "kill etcd-1")
    symptoms = {problem["name"]: problem["symptom"] for each in agreed_incidents(world) for problem in each["problems"]}
    assert (symptoms["etcd-1"], symptoms["etcd-2"]) == ("not responding", "no quorum")


def test_files_that_are_edited_in_the_same_second_have_different_ids():
    one, other = (Change(Action.FILE, "File", "", f"{node}:/etc/cni/a", "root", 5.0) for node in "ab")
    assert one.id != other.id


@pytest.mark.parametrize("second", ["kill etcd-1", in_soak("pause etcd-1"), in_soak("partition etcd-1 etcd-2")])
def test_a_lost_quorum_is_one_incident_that_names_both_faults(second):
    inject(world := web_cluster(), "kill etcd-0")
    world.run(30)
    inject(world, second)
    world.run(30)
    [incident] = agreed_incidents(world)
    assert [each["name"] for each in (incident["cause"], *incident["cause"]["related"])] == ["etcd-1", "etcd-0"]


@pytest.mark.soak
def test_one_command_for_three_nodes_is_one_incident():
    kubectl(world := shop(), "taint nodes --all repair=yes:NoExecute")
    world.run(60)
    [incident] = agreed_incidents(world)
    assert [each["kind"] for each in (incident["cause"], *incident["cause"]["related"])] == ["Node"] * 3


@pytest.mark.soak
def test_equal_changes_with_separate_effects_are_separate_incidents():
    world = shop()
    for name in ("cart", "orders"):
        world.patch("deployments.apps", "default", name, {"spec": {"template": {"spec": {"nodeSelector": {"a": "b"}}}}})
    world.run(30)
    assert causes(world) == ["update Deployment cart", "update Deployment orders"]


@pytest.mark.soak
def test_independent_failures_stay_separate_beyond_those_that_are_examined():
    world = web_cluster()
    for number in range(110):
        kubectl(world, f"create service clusterip empty-{number} --tcp=80")
    world.run(15)
    assert [each.cause_state for each in incidents(view_of(world))] == ["known"] * 100 + ["unexamined"] * 10


def lacking(what, name):
    """Return the spec of a Pod that needs `name`."""
    container = {"name": "app", "image": "nginx:1.27"} | {
        "Secret": {"envFrom": [{"secretRef": {"name": name}}]},
        "key": {"env": [{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "settings", "key": name}}}]},
        "ConfigMap": {"volumeMounts": [{"name": "data", "mountPath": "/data"}]},
    }.get(what, {})
    return {"containers": [container]} | {
        "ConfigMap": {"volumes": [{"name": "data", "configMap": {"name": name}}]},
        "claim": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]},
        "ServiceAccount": {"serviceAccountName": name},
        "PriorityClass": {"priorityClassName": name},
        "RuntimeClass": {"runtimeClassName": name},
    }.get(what, {})


@pytest.mark.parametrize(
    "what",
    sweep(
        ["Secret", "key", "ConfigMap", "claim", "ServiceAccount", "PriorityClass", "RuntimeClass"],
        checked=["Secret", "claim"],
    ),
)
def test_workloads_that_lack_the_same_thing_are_one_incident(what):
    world = World(members=1, workers=1)
    kubectl(world, "create configmap settings --from-literal=color=blue")
    for name, needed in {"a": "shared", "b": "shared", "c": "shared", "d": "other"}.items():
        template = {"metadata": {"labels": {"app": name}}, "spec": lacking(what, needed)}
        spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
        metadata = {"name": name, "namespace": "default"}
        world.create(
            "deployments.apps", {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec}
        )
    world.run(70)
    assert ["".join(problem.name[-1] for problem in each.problems) for each in incidents(view_of(world))] == [
        "abc",
        "d",
    ]


@pytest.mark.parametrize("names", [in_soak("ab"), "abc"])
def test_autoscalers_of_one_workload_are_one_incident_in_plain_words(names):
    world = web_cluster()
    kubectl(world, "set resources deployment web --requests=cpu=100m")
    for name in names:
        world.run(20)
        kubectl(world, f"autoscale deployment web --name={name} --max=5")
    world.run(100)
    [incident] = agreed_incidents(world)
    assert (len(incident["problems"]), incident["cause"]["name"]) == (len(names), names[-1])
    [step] = incident["story"]["steps"]
    assert "control the same Pods" in step["text"]
    assert "{a default}" not in str(incident["story"])
