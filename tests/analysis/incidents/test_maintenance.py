"""Routine work on a cluster raises no false alarm, and its advice agrees with the diagram."""

import pytest

from core.analysis.incidents.active_faults import active_faults
from core.analysis.incidents.detection import detect, failing
from core.journal.events import EdgeCount, Outcome, PathCount, RequestCount, RequestsCounted
from core.simulator.faults import act
from core.web.dashboard.outlook import outlook_of
from tests.support.linux.programs.control_plane.static_pods import MANIFESTS, NODE, renew, run
from tests.support.linux.programs.node.shell import on_node
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

PROXY = "component/kube-proxy/worker-1"


@played_once
def kubeadm_world():
    world = World(profile="classroom", layout="kubeadm", members=1, workers=1)
    world.run(70)
    return world


def watch(world, seconds):
    """Return the subjects that have been progressing or failing, and those that have been failing."""
    seen, failed = set(), set()
    for _ in range(seconds * 5):
        view = view_of(world)
        seen |= {problem.subject for problem in detect(view)}
        failed |= {problem.subject for problem in failing(view)}
        world.run(0.2)
    return seen, failed


@pytest.mark.soak
def test_a_rollout_of_kube_proxy_is_only_progressing():
    world = kubeadm_world()
    run(world, "kubectl -n kube-system set image daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.38.0")
    seen, failed = watch(world, 10)
    assert (PROXY in seen, failed) == (True, set())


def test_a_rollout_of_kube_proxy_is_not_listed_as_a_fault():
    world = kubeadm_world()
    run(world, "kubectl -n kube-system set image daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.38.0")
    for _ in range(50):
        assert list(active_faults(view_of(world))) == []
        world.run(0.2)


@pytest.mark.parametrize(
    "command",
    [
        "set image daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-prox:v1.38.0",
        in_soak("""patch daemonset kube-proxy -p '{"spec": {"template": {"spec": {"nodeSelector": {"a": "b"}}}}}'"""),
        in_soak("delete daemonset kube-proxy"),
    ],
    ids=["bad image", "no node", "deleted"],
)
def test_a_kube_proxy_that_does_not_come_back_is_an_incident(command):
    world = kubeadm_world()
    run(world, f"kubectl -n kube-system {command}")
    _, failed = watch(world, 6)
    assert any(subject.startswith("component/kube-proxy/") for subject in failed)


def test_restarting_a_kubelet_is_only_progressing():
    world = kubeadm_world()
    act(world.cluster, "kill", "kubelet/worker-1", now=world.clock.now)
    world.run(1)
    act(world.cluster, "restart", "kubelet/worker-1", now=world.clock.now)
    world.run(0)
    assert watch(world, 4) == ({"node/worker-1"}, set())


@pytest.mark.soak
def test_a_changed_static_pod_needs_no_investigation_while_it_starts():
    world = kubeadm_world()
    on_node(world, NODE, f"sed -i 's/kube-scheduler:v.*/kube-scheduler:v1.38.0/' {MANIFESTS}/kube-scheduler.yaml")
    advice = set()
    for _ in range(50):
        if outlook := outlook_of(view_of(world)):
            advice.add(outlook.next.text)
        world.run(0.2)
    assert advice == {f"the kubelet on {NODE} is starting its static Pod"}


def test_an_expired_certificate_is_named_while_the_api_server_runs():
    world = kubeadm_world()
    renew(world, "apiserver", for_a_minute=True)
    world.run(70)
    view = view_of(world)
    outlook = outlook_of(view)
    assert view.parts["apiserver"].runs
    assert "is running, but its certificate has expired" in outlook.detail
    assert outlook.next.text.endswith("kubeadm certs check-expiration")


@pytest.mark.parametrize(("pod", "is_reported"), [("", False), ("default/web", True)], ids=["no rules", "wrong port"])
def test_the_first_calls_to_a_service_are_an_incident_only_if_they_reach_a_pod(pod, is_reported):
    world = World(members=1, workers=1)
    run(world, "kubectl run web --image=nginx:1.27")
    world.run(30)
    run(world, "kubectl expose pod web --port=80")
    start, service = world.now, "default/web"
    world.run(1)
    counts = (RequestCount(int(start), service, Outcome.REFUSED, 1.0, 20),)
    paths = (PathCount("default/client", service, pod, Outcome.REFUSED, 20),)
    edges = (EdgeCount("Pod/default/client", "", f"Service/{service}", 20, 20, 1.0),)
    world.host.notes.record(RequestsCounted(start, world.now, counts, paths, edges))
    world.run(1)
    view = view_of(world)
    assert [problem.subject for problem in detect(view)] == [f"service/{service}"]
    assert bool(failing(view)) == is_reported
