"""Clusters that are created without an add-on."""

import random

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.apiserver.http import discovery
from core.lib.kube.addons import ADDONS
from core.lib.kube.errors import NotFound
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESS_CLASSES, INGRESSES
from core.linux.kernel.errors import Errno
from core.simulator.engine.creation.clusters import BadCluster
from core.web.common.errors import BadRequest
from core.web.dashboard.actions import create_cluster
from core.web.dashboard.inspect.controller.panel import controllers
from tests.support.analysis.why.asked import asked
from tests.support.kubernetes.cloud.claims import start_pod
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.volumes import CLAIMS, make_claim
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def kubectl(world, line):
    return run_kubectl(world, line.split()).output


@pytest.mark.parametrize("addon", ADDONS)
def test_only_the_named_addon_is_missing(addon):
    world = World(members=1, workers=1, without=(addon,))
    kubectl(world, "create service loadbalancer web --tcp=80")
    kubectl(world, "create ingress web --rule=web.example/=web:80")
    world.run(30)

    def has_address(resource):
        return bool(world.get(resource, "default", "web")["status"]["loadBalancer"])

    present = {
        "metrics-server": [
            "worker-1" in kubectl(world, "top nodes"),
            "metrics.k8s.io" in kubectl(world, "api-versions"),
            b"metrics.k8s.io" in discovery.aggregated(False, world.cluster.missing_addons)[0],
        ],
        "cloud": [has_address("services"), "providerID" in world.get("nodes", "", "worker-1")["spec"]],
        "ingress": [
            has_address(INGRESSES),
            bool(world.all(INGRESS_CLASSES)),
            world.host.network.route_from_outside(CONTROLLER_ADDRESS, 80, random.Random(0)).error != Errno.ETIMEDOUT,
        ],
    }
    assert {name: set(signs) for name, signs in present.items()} == {name: {name != addon} for name in ADDONS}


def test_a_cluster_without_addons_runs_pods_with_volumes_and_explains_what_is_missing():
    world = World(members=1, workers=1, without=ADDONS)
    world.create(CLAIMS, make_claim())
    assert start_pod(world, "touch /data/file && ls /data") == "file\n"
    assert "172.18.0.2" in kubectl(world, "get nodes -o wide")
    assert kubectl(world, "top pods") == "error: Metrics API not available\n"
    with pytest.raises(NotFound):
        world.api("list", "pods.metrics.k8s.io")

    kubectl(world, "run web --image=nginx")
    kubectl(world, "expose pod web --port=80 --type=LoadBalancer")
    world.run(5)
    view = ClusterView.of(world.cluster)
    assert "This cluster has no cloud provider" in str(asked(view, "service/default/web"))
    panel = controllers(view, "cloud-controller-manager")
    assert [loop.name for loop, *_ in panel.rows["loops"]] == ["hostpath-provisioner"]
    assert "This simulated process runs only the add-on controllers" in panel.why.text


def test_the_form_checks_the_addons():
    body = {"name": "bare", "members": 1, "workers": 0, "profile": "instant"}
    with pytest.raises(BadCluster, match="unknown add-on 'dns'; choose from: metrics-server, cloud, ingress"):
        create_cluster(body | {"without": ["dns"]})
    with pytest.raises(BadRequest, match="must be a list of strings"):
        create_cluster(body | {"without": "cloud"})
    assert create_cluster(body | {"without": ["ingress", "cloud", "cloud"]}).missing_addons == ("cloud", "ingress")
