"""A disabled controller is an incident. A role is none, unless the user's work makes requests or Pods fail."""

import pytest

from core.analysis.incidents.active_faults import active_faults
from core.analysis.incidents.detection import failing
from core.analysis.incidents.fixes.client import can_have_fix, find_fix_inline
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.incidents.undo import can_undo
from core.analysis.why.chains import ask
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.users import USERS
from core.linux.network.objects import SLICES
from core.simulator.faults import NothingToDo
from tests.support.analysis.gaps import SERVICE, WEB, change, delete_pod
from tests.support.analysis.manual_roles import LAYOUTS, do, view_of, web_world
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import service
from tests.support.soak import in_soak, sweep

pytestmark = pytest.mark.django_db

DEPLOYMENT = "object/deployments.apps/default/web"


def stories(world):
    view = view_of(world)
    return [story_of(view, incident) for incident in incidents(view)]


def why(world, subject):
    chain = ask(view_of(world), subject)
    return " ".join(each.text for each in (*chain.clauses, *chain.next))


def with_users(layout="managed"):
    world = web_world(layout)
    world.patch(SERVICE[0], "default", "web", {"metadata": {"annotations": {USERS: "20"}}})
    world.run(10)
    return world


def web_slice(world):
    return next(each for each in world.all(SLICES, "default") if each["metadata"]["name"].startswith("web"))


def set_endpoints(world, endpoints):
    world.patch(SLICES, "default", web_slice(world)["metadata"]["name"], {"endpoints": endpoints})
    world.run(20)


@pytest.mark.parametrize(
    ("layout", "flag", "remedy"),
    [
        ("managed", "--controllers=*,-replicaset", "controller again"),
        in_soak(
            "kubeadm",
            "--controllers=*,bootstrapsigner,tokencleaner,-replicaset",
            "in the manifest of kube-controller-manager",
        ),
    ],
)
def test_a_disabled_controller_is_one_incident_with_its_gap(layout, flag, remedy):
    world = web_world(layout)
    do(world, "disable controller/replicaset")
    (idle,) = stories(world)
    assert idle.would_not_happen == "Pods keep running, but no ReplicaSet creates or deletes any."
    change(world, WEB, replicas=4)
    world.run(700)
    (story,) = stories(world)
    assert (story.title, story.cause) == (idle.title, "controller/replicaset was disabled by ann")
    assert story.steps[0].text.endswith(f"{flag}.")
    assert [each.text for each in story.undone] == ["Deployment web wants 4 Pods and has 2."]
    assert story.next[0].text.endswith(remedy)
    assert why(world, DEPLOYMENT).endswith(remedy)
    assert [each[1:3] for each in active_faults(view_of(world))] == [("enable", "controller/replicaset")]


def test_an_object_that_waits_for_a_disabled_controller_has_that_cause():
    world = web_world()
    do(world, "disable controller/namespace")
    world.create("namespaces", {"metadata": {"name": "old"}})
    world.api("delete", "namespaces", "", "old")
    world.run(200)
    (incident,) = incidents(view_of(world))
    assert [each.name for each in incident.problems] == ["controller/namespace", "Namespace old"]


@pytest.mark.soak
@pytest.mark.parametrize("members", [1, 3])
def test_the_restart_of_a_static_pod_is_no_problem(members):
    world = web_world("kubeadm", members, "realistic")
    for verb in ("take-over", "hand-back"):
        for role in ManualRole:
            do(world, f"{verb} {role.target}", wait=None)
            assert failing(view_of(world)) == []
        for _ in range(12):
            world.run(2.5)
            assert (failing(view_of(world)), list(active_faults(view_of(world)))) == ([], [])


def test_a_controller_manager_that_its_kubelet_cannot_start_is_a_problem():
    world = web_world("kubeadm")
    do(world, "kill runtime/control-plane-1")
    assert "when a kubelet next starts it" in do(world, "take-over controller/replicaset")
    assert "controller-manager" in [each.target for each in failing(view_of(world))]


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
@pytest.mark.parametrize(
    ("role", "subject", "advice"),
    [
        (ManualRole.SCHEDULER, DEPLOYMENT, "bind the Pod to a node"),
        (ManualRole.REPLICA_SET, DEPLOYMENT, "create or delete the Pods"),
        (ManualRole.ENDPOINT_SLICE, "service/default/new", "update the endpoints"),
    ],
)
def test_open_work_is_explained_but_is_no_incident(layout, role, subject, advice):
    world = web_world(layout)
    do(world, f"take-over {role.target}")
    change(world, WEB, replicas=0)
    world.run(10)
    for pod in world.all("pods", "default") if role is ManualRole.REPLICA_SET else ():
        world.api("delete", "pods", "default", pod["metadata"]["name"])
    change(world, WEB, replicas=2)
    world.create("services", service("new", {"app": "web"}))
    world.run(700)
    assert failing(view_of(world)) == []
    assert "you have taken over the " in why(world, subject)
    assert f"this waits for you: {advice}" in why(world, subject)


def test_a_role_does_not_hide_a_pod_that_fails_by_itself():
    world = web_world()
    do(world, "take-over controller/replicaset")
    change(world, WEB, replicas=4)
    name = world.all("pods", "default")[0]["metadata"]["name"]
    world.patch("pods", "default", name, {"spec": {"containers": broken_containers(world, name)}})
    world.run(120)
    (story,) = stories(world)
    assert "taken over" not in story.cause
    assert "nginx:none" in " ".join(each.text for each in story.steps)


def broken_containers(world, name):
    return [each | {"image": "nginx:none"} for each in world.get("pods", "default", name)["spec"]["containers"]]


def test_a_silent_node_waits_for_the_user_at_each_step():
    world = web_world()
    do(world, "take-over controller/node")
    do(world, "kill node/worker-1", wait=90)
    assert [each.cause for each in stories(world)] == ["node/worker-1 was killed by ann"]
    assert "this waits for you: update the node's condition" in why(world, "node/worker-1")
    status = {"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}
    node = world.get("nodes", "", "worker-1")
    world.api("update", "nodes", "", "worker-1", node | status, subresource="status")
    assert "Its taints are not being added" in why(world, "node/worker-1")
    taint = {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}
    world.patch("nodes", "", "worker-1", {"spec": {"taints": [taint]}})
    assert "kubernetes-admin marked it as not ready by hand" in why(world, "node/worker-1")


def test_a_rejected_pod_has_the_binding_as_its_cause():
    world = web_world()
    do(world, "take-over scheduler")
    pod = make_pod("big").obj()
    pod["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "100"}}
    world.create("pods", pod)
    binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "big"}, "target": {"name": "worker-1"}}
    world.api("create", "pods", "default", "big", binding, subresource="binding")
    world.run(60)
    (incident,) = incidents(view_of(world))
    assert incident.cause.summary == "kubernetes-admin bound Pod big to worker-1"
    assert not can_undo(incident.cause)
    assert "bound the Pod to worker-1 by hand" in why(world, "pod/default/big")


def test_an_endpoint_of_an_unready_pod_has_the_write_as_its_cause():
    world = with_users()
    do(world, "take-over controller/endpoint-slice")
    probe = {"tcpSocket": {"port": 80}}
    container = {"name": "idle", "image": "busybox:1.36", "command": ["sleep", "999"], "readinessProbe": probe}
    world.create("pods", {"metadata": {"name": "slow", "namespace": "default"}, "spec": {"containers": [container]}})
    world.run(5)
    address = world.get("pods", "default", "slow")["status"]["podIP"]
    endpoint = {"addresses": [address], "targetRef": {"kind": "Pod", "name": "slow", "namespace": "default"}}
    set_endpoints(world, [*web_slice(world)["endpoints"], endpoint])
    story = stories(world)[0]
    assert story.title.endswith("of the requests to web fail")
    assert story.cause.startswith("kubernetes-admin changed EndpointSlice web-")
    assert "added slow as a ready endpoint, although that Pod was not ready" in why(world, "service/default/web")


def test_a_removed_endpoint_has_the_write_as_its_cause():
    world = with_users()
    do(world, "take-over controller/endpoint-slice")
    set_endpoints(world, [])
    (story,) = stories(world)
    assert story.title == "All requests to web fail"
    assert story.cause.startswith("kubernetes-admin changed EndpointSlice web-")


@pytest.mark.parametrize("layout", sweep(LAYOUTS, checked=["managed"]))
def test_an_endpoint_that_became_stale_has_the_role_as_its_cause(layout):
    world = with_users(layout)
    do(world, "take-over controller/endpoint-slice")
    set_endpoints(world, web_slice(world)["endpoints"][::-1])  # a harmless write
    delete_pod(world, "web")
    world.run(40)
    (story,) = stories(world)
    assert story.cause == "controller/endpoint-slice was taken over by ann"
    assert story.next[0].text.startswith("this waits for you: update the endpoints")


def test_no_copy_searches_for_a_fix_while_a_role_is_taken():
    world = with_users()
    do(world, "take-over controller/endpoint-slice")
    set_endpoints(world, [])
    view = view_of(world)
    assert not can_have_fix(view, "service/default/web")
    with pytest.raises(NothingToDo, match="hand it back first"):
        find_fix_inline(view, incidents(view)[0])
