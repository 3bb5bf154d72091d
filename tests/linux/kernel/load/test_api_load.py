"""The steady load of Pods gets the API server's true responses, and can overload it."""

import asyncio
import re

import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.models import Cluster
from tests.support.analysis.incidents.readers import causes
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import threads
from tests.support.linux.kernel.load.api_flood import API, FLOOD, GRANT, TOKEN, flooded, run
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

__all__ = ["threads"]

pytestmark = pytest.mark.django_db(transaction=True)


def hey(world, arguments):
    return run(
        world, f"kubectl run hey --image=williamyeh/hey --restart=Never -- {arguments}; sleep 20; kubectl logs hey"
    )


def seconds_of(world, line):
    before = world.clock.time
    assert on_workstation(world, line).status == 0
    return world.clock.time - before


@played_once
def managed() -> World:
    world = World(members=1, workers=1)
    run(world, f"sleep 1; {GRANT}")
    return world


@pytest.mark.soak
@pytest.mark.parametrize(
    ("arguments", "status"),
    [
        (f"{API}/version", 200),
        (f"{API}/api/v1/pods", 403),
        (f"{TOKEN} {API}/api/v1/namespaces/default/pods/absent", 404),
        ("http://kubernetes.default.svc:443/", 400),
    ],
)
def test_a_long_test_gets_the_true_status(arguments, status):
    assert f"[{status}]\t200 responses" in hey(managed(), f"-n 200 -c 2 {arguments}")


def test_the_metrics_count_each_request():
    world = managed()
    hey(world, f"-n 5000 {TOKEN} {API}/api/v1/limitranges")
    assert sum(n for series, n in world.host.server.counts.own.items() if series[1] == "limitranges") == 5000


def test_writes_are_not_stored_and_an_event_says_so():
    world = managed()
    run(world, "kubectl create configmap kept")
    assert "[200]" in hey(world, f"-n 200 -m DELETE {TOKEN} {API}/api/v1/namespaces/default/configmaps/kept")
    assert world.get("configmaps", "default", "kept")
    assert "does not store them" in run(world, "kubectl describe pod hey")


def test_the_managed_layout_says_that_its_api_server_has_no_limit():
    world = managed()
    assert "in the managed layout it has unlimited capacity" in run(world, f"{FLOOD}; kubectl get events")
    assert seconds_of(world, "kubectl get nodes") < 0.1


@pytest.mark.soak
def test_lists_slow_kubectl_pods_and_controllers_until_they_stop():
    world = flooded()
    assert re.search(r"kube-apiserver\S+ +3\d{3}m +4\d\dMi", run(world, "kubectl top pods -n kube-system"))
    assert "Client.Timeout exceeded" in run(world, "kubectl get nodes --request-timeout=1s")
    assert "timed out" in run(world, f"kubectl exec shell -- curl -ksS -m 1 {API}/version")
    assert 1 < seconds_of(world, "kubectl scale deployment web --replicas=2") < 10
    world.run(3)
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 1
    world.run(60)
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 2
    run(world, "kubectl scale deployment agent --replicas=0; sleep 100")
    assert seconds_of(world, "kubectl get nodes") < 0.1
    assert causes(world) == []


@pytest.mark.soak
def test_a_full_queue_responds_with_429_and_the_control_plane_stays_up():
    world = flooded()
    assert "[429]" in hey(world, f"-z 10s -c 10000 {TOKEN} https://10.96.0.1/api/v1/pods; sleep 30")
    run(world, "kubectl scale deployment agent --replicas=10; sleep 150")
    assert set(re.findall(r"(\d/1) +(\w+) +(\d+)", run(world, "kubectl get pods -n kube-system"))) == {
        ("1/1", "Running", "0")
    }
    assert causes(world) == ["create Deployment agent"]


def https_client(world, threads):
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=False, speed=2)
    application = KubernetesApplication(lambda _: world.host.server, world.clock.wall, readers=threads, writers=threads)
    token = issue_token(world.cluster, "admin", ["system:masters"], world.clock.wall())
    return Client(application, f"/clusters/{world.cluster.name}", token)


def test_a_write_that_waits_at_shutdown_gets_its_response(threads, monkeypatch):
    async def cancelled(seconds):
        raise asyncio.CancelledError

    client = https_client(flooded(), threads)
    monkeypatch.setattr(asyncio, "sleep", cancelled)
    assert client.delete("/api/v1/namespaces/default/pods/shell").code == 200


def test_a_request_over_https_waits_in_the_event_loop(threads, monkeypatch):
    world, waits = flooded(), []
    client = https_client(world, threads)

    async def sleep(seconds):
        waits.append((seconds, client.application.inflight.total()))

    monkeypatch.setattr(asyncio, "sleep", sleep)
    assert [client.get(path).code for path in ("/livez", "/api/v1/nodes")] == [200, 200]
    assert waits == [(pytest.approx(world.host.network.api_wait(world.now) / 2, rel=0.1), 0)]
