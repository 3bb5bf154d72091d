"""A disabled controller that has no kind of gap is still the cause of what fails without it."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.why.chains import ask
from core.lib.kube.controlplane import CONTROLLER_MANAGER as KIND
from core.lib.kube.holders import leader_of
from core.lib.kube.resources import LEASES
from tests.support.analysis.manual_roles import MANAGER, do, shell, view_of, web_world
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import deployment

pytestmark = pytest.mark.django_db


def deployment_in_new_namespace(world):
    world.create("namespaces", {"metadata": {"name": "new"}})
    world.run(2)
    web = deployment(replicas=1)
    web["metadata"]["namespace"] = "new"
    world.create("deployments.apps", web)
    return "object/deployments.apps/new/web"


def pod_with(world, **spec):
    pod = make_pod("lone").obj()
    pod["spec"] |= spec
    world.create("pods", pod)
    return "pod/default/lone"


def pod_with_ephemeral_volume(world):
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    volume = {"name": "data", "ephemeral": {"volumeClaimTemplate": {"spec": claim}}}
    return pod_with(world, volumes=[volume])


def new_node(world):
    do(world, "add node/worker-3", wait=0)
    return "node/worker-3"


@pytest.mark.parametrize(
    ("loop", "create", "lacking"),
    [
        ("serviceaccount", deployment_in_new_namespace, "the ServiceAccount default"),
        ("root-ca-certificate-publisher", deployment_in_new_namespace, "kube-root-ca.crt"),
        ("ephemeral-volume", pod_with_ephemeral_volume, "the PersistentVolumeClaim lone-data"),
        ("node-ipam", new_node, "no Pod CIDR"),
    ],
)
def test_what_a_controller_has_not_created_is_not_the_users_mistake(loop, create, lacking):
    world = web_world()
    do(world, f"disable controller/{loop}", wait=2)
    subject = create(world)
    world.run(140)
    chain = ask(view_of(world), subject)
    assert lacking in chain.clauses[-1].text
    assert f"the {loop} controller has been disabled" in chain.clauses[-1].text
    assert not any(clause.mismatch for clause in chain.clauses)
    assert chain.next[-1].text.endswith(f"enable the {loop} controller again")
    (incident,) = incidents(view_of(world))
    assert incident.cause.summary == f"controller/{loop} was disabled by ann"
    assert len(incident.problems) == 2


def test_a_service_account_that_no_controller_creates_is_the_users_mistake():
    world = web_world()
    do(world, "disable controller/serviceaccount", wait=2)
    web = deployment("other", replicas=1)
    web["spec"]["template"]["spec"]["serviceAccountName"] = "default-2"
    world.create("deployments.apps", web)
    world.run(10)
    chain = ask(view_of(world), "object/deployments.apps/default/other")
    assert "default-2" in chain.clauses[0].text
    assert not any("disabled" in clause.text for clause in chain.clauses)


def test_a_disabled_pod_garbage_collector_is_not_expected_to_delete_a_pod():
    world = web_world()
    subject = pod_with(world, nodeName="nowhere")
    assert "garbage collector deletes" in ask(view_of(world), subject).next[0].text
    do(world, "disable controller/podgc")
    assert ask(view_of(world), subject).next == ()


@pytest.mark.soak
def test_a_controller_manager_that_no_kubelet_restarts_has_not_crashed():
    world = web_world("kubeadm")
    do(world, "kill kubelet/control-plane-1")
    assert "the old process was killed" in do(world, "disable controller/job")
    view = view_of(world)
    assert "code 1." not in " ".join(each.text for each in ask(view, "controllers/").clauses)
    causes = {each.target: found.cause for found in incidents(view) for each in found.problems}
    assert causes["controller-manager"].summary == "kubelet/control-plane-1 was killed by ann"


def test_an_edit_of_the_flag_is_the_cause_of_what_fails_without_the_controller():
    world = web_world("kubeadm")
    shell(world, f"sed -i 's/tokencleaner/&,-serviceaccount/' {MANAGER}")
    world.run(25)
    deployment_in_new_namespace(world)
    world.run(140)
    (incident,) = incidents(view_of(world))
    assert incident.cause.summary == f"root edited {MANAGER} on control-plane-1"


@pytest.mark.soak
def test_a_fault_stays_the_cause_on_the_nodes_that_still_have_its_flag():
    world = web_world("kubeadm", 3)
    do(world, "disable controller/deployment")
    lease = world.get(LEASES, "kube-system", "kube-controller-manager")
    standby = 2 if leader_of(KIND, lease) == KIND else 1
    shell(world, f"sed -i 's/,-deployment//' {MANAGER}", standby)
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 3}})
    world.run(60)
    (incident,) = incidents(view_of(world))
    assert incident.cause.summary == "controller/deployment was disabled by ann"
