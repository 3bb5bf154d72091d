"""metrics-server in a Pod, and the APIService that leads to it."""

from pathlib import Path

import pytest

from core.lib.kube.errors import NotFound
from core.lib.kube.resources import API_SERVICES
from core.linux.network.objects import POLICIES
from tests.support.analysis.why.asked import asked
from tests.support.linux.programs.addons.cluster import kubectl
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

NAME = "v1beta1.metrics.k8s.io"
MANIFEST = Path(__file__).with_name("metrics.yaml").read_bytes()


def run(world, verb, manifest=MANIFEST):
    result = run_kubectl(world, [*verb.split(), "-f", "-"], stdin=manifest)
    assert result.status == 0, result.output
    world.run(20)
    return result.output


@pytest.mark.parametrize("without", [(), ("metrics-server",)])
def test_metrics_discovery_and_namespace_deletion_depend_on_the_pod(without):
    world = World(members=1, workers=1, without=without)
    run(world, "apply")
    assert "worker-1" in kubectl(world, "top nodes")
    assert "default/metrics   True" in kubectl(world, f"get apiservice {NAME}")

    kubectl(world, "scale deploy/metrics --replicas=0")
    kubectl(world, "create namespace old")
    world.run(5)
    kubectl(world, "delete namespace old --wait=false")
    world.run(60)
    assert "False (MissingEndpoints)" in kubectl(world, "get apiservices")
    assert "Metrics API not available" in kubectl(world, "top nodes")
    assert "ServiceUnavailable" in kubectl(world, "get nodes.metrics.k8s.io")
    listed, _, error = kubectl(world, "api-resources").partition("error: ")
    assert ("apps/v1" in listed, "metrics.k8s.io" in listed) == (True, False)
    assert error.startswith("unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1")
    assert "reason: DiscoveryFailed" in kubectl(world, "get namespace old -o yaml")
    assert f"The APIService {NAME} is not available" in str(asked(moment_of(world), "object/namespaces/old"))

    run(world, "delete")
    assert "NotFound" in kubectl(world, "get namespace old")
    assert ("worker-1" in kubectl(world, "top nodes")) == (not without)


def test_the_kubelets_of_kubeadm_need_the_insecure_flag():
    world = World(members=1, workers=1, layout="kubeadm")
    run(world, "apply --server-side")
    assert "doesn't contain any IP SANs" in kubectl(world, "logs deploy/metrics")
    assert "worker-1" not in kubectl(world, "top nodes")
    run(world, "apply --server-side", MANIFEST.replace(b"=4443", b"=4443, --kubelet-insecure-tls"))
    assert "worker-1" in kubectl(world, "top nodes")


def test_each_obstacle_has_its_reason():
    world = World(members=1, workers=1)
    with pytest.raises(NotFound):
        world.api("get", API_SERVICES, name=NAME, user_agent="Helm/3.19.0")
    run(world, "create")
    world.patch(API_SERVICES, "", NAME, {"spec": {"insecureSkipTLSVerify": False}})
    world.run(1)
    assert "unknown authority" in str(world.get(API_SERVICES, "", NAME)["status"])
    world.patch(API_SERVICES, "", NAME, {"spec": {"insecureSkipTLSVerify": True}})
    world.create(POLICIES, {"metadata": {"namespace": "default", "name": "closed"}, "spec": {"podSelector": {}}})
    for service, reason in (
        ({}, "FailedDiscoveryCheck"),
        ({"port": 1}, "ServicePortError"),
        ({"name": "x"}, "ServiceNotFound"),
    ):
        world.patch(API_SERVICES, "", NAME, {"spec": {"service": service}})
        world.run(31)
        assert f"False ({reason})" in kubectl(world, f"get apiservice {NAME}")


def test_another_group_names_the_simulator_and_blocks_nothing():
    world = World(members=1, workers=1)
    assert "Warning: cluster-viz: " in run(world, "apply", MANIFEST.replace(b"metrics.k8s.io", b"example.com"))
    assert "message: 'cluster-viz: " in kubectl(world, "get apiservice v1beta1.example.com -o yaml")
    assert "default/metrics   True" in kubectl(world, "get apiservice v1beta1.example.com")
