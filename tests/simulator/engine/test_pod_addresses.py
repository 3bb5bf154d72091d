"""A cluster with its own Pod range uses it everywhere, runs out of addresses, explains that, and recovers."""

from contextlib import closing
from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import unready
from core.analysis.why.subjects import subject_at
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.objects import is_true
from core.linux.network.possible_peers import address_ranges
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import inject
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

TWO_RANGES_OF_FIVE = ClusterOptions(pod_cidr="10.8.0.0/28", node_cidr_mask_size=29)


def run(world: World, line: str) -> str:
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        result = shell.run(line)
    assert result.status == 0, result.output
    return result.output


def with_web(workers: int, layout: str = "managed") -> World:
    world = World(members=1, workers=workers, layout=layout, options=TWO_RANGES_OF_FIVE)
    run(
        world,
        "sleep 20; kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port=80",
    )
    run(world, "kubectl run client --image=busybox:1.36 -- sleep infinity; sleep 60")
    return world


@pytest.mark.parametrize(("layout", "workers"), [("managed", 2), in_soak("kubeadm", 1)])
def test_nodes_pods_and_rules_use_the_range(layout: str, workers: int) -> None:
    world = with_web(workers, layout)
    assert {node["spec"]["podCIDR"] for node in world.all("nodes")} == {"10.8.0.0/29", "10.8.0.8/29"}
    for host in (
        "web",
        *(pod["status"]["podIP"] for pod in world.all("pods", "default") if "app" in pod["metadata"]["labels"]),
    ):
        assert "nginx" in run(world, f"kubectl exec client -- wget -qO- {host}")
    assert "/29 dev eth0" in run(world, "kubectl exec client -- ip route")
    assert "! -s 10.8.0.0/28" in run(world, "ssh worker-1 sudo iptables-save")


@pytest.mark.soak
def test_kubeadm_keeps_the_range_and_reports_an_edit_as_without_effect() -> None:
    world, manifest = with_web(1, "kubeadm"), "/etc/kubernetes/manifests/kube-controller-manager.yaml"
    assert "10.244" not in run(world, "kubectl get cm,pods -n kube-system -o yaml")
    run(
        world, "kubectl get cm -n kube-system kubeadm-config -o jsonpath={.data.*} | ssh control-plane-1 'cat > /tmp/c'"
    )
    run(world, "ssh control-plane-1 sudo kubeadm init phase control-plane controller-manager --config /tmp/c; sleep 40")
    flags = run(world, f"ssh control-plane-1 sudo cat {manifest}")
    assert flags.count("--cluster-cidr=10.8.0.0/28") == flags.count("--node-cidr-mask-size=29") == 1
    logs = (
        "kubectl logs -n kube-system kube-controller-manager-control-plane-1; kubectl logs -n kube-system ds/kube-proxy"
    )
    assert "cidr" not in run(world, logs).lower()
    run(world, f"ssh control-plane-1 sudo sed -i s,10.8.0.0/28,10.244.0.0/16, {manifest}; sleep 60")
    assert "--cluster-cidr" in run(world, logs)


@pytest.mark.soak
def test_a_pod_waits_until_an_address_is_free() -> None:
    world = with_web(1)
    run(world, "kubectl scale deploy web --replicas=5; sleep 90")
    [name] = (pod["metadata"]["name"] for pod in world.all("pods") if not is_true(pod, "Ready"))
    assert "ContainerCreating" in run(world, f"kubectl get pod {name}")
    assert "no IP addresses available in range set: 10.8.0.9-10.8.0.14" in run(world, f"kubectl describe pod {name}")
    assert "5 of the 5 IP addresses of worker-1" in why(world, f"pod/default/{name}")
    assert causes(world) == ["update Deployment web"]
    during = world.now
    run(world, """kubectl run host --image=nginx:1.27 --overrides='{"spec":{"hostNetwork":true}}'""")
    run(world, "kubectl delete pod client; sleep 15")
    assert all(is_true(pod, "Ready") for pod in world.all("pods"))
    assert causes(world) == []
    past = ClusterView.at(view_of(world).cluster, during)
    assert "5 of the 5 IP addresses" in str(unready.why(past, subject_at(past, f"pod/default/{name}")))


def test_a_node_waits_until_a_range_is_free() -> None:
    world = with_web(2)
    inject(world, "add node/worker-3")
    assert "NotReady" in run(world, "sleep 90; kubectl get node worker-3")
    assert "CIDRNotAvailable" in run(world, "kubectl describe node worker-3")
    assert "all 2 ranges of size /29 in 10.8.0.0/28" in why(world, "node/worker-3")
    assert causes(world) == ["fault Node worker-3"]
    inject(world, "terminate node/worker-1")
    world.run(120)
    node = world.get("nodes", "", "worker-3")
    assert (node["spec"]["podCIDR"], is_true(node, "Ready")) == ("10.8.0.8/29", True)


def test_policy_analysis_knows_the_range() -> None:
    assert [str(each) for each in address_ranges([], "10.8.0.0/28") if each.is_for_pods] == ["10.8.0.0-10.8.0.15"]


@pytest.mark.soak
def test_a_waiting_pod_is_explained_by_the_new_node_without_a_range() -> None:
    world = World(members=1, workers=2, options=replace(TWO_RANGES_OF_FIVE, autoscale=(2, 3)))
    run(
        world,
        "kubectl create deploy web --image=nginx:1.27 --replicas=0; kubectl set resources deploy web --requests=cpu=3",
    )
    run(world, "kubectl scale deploy web --replicas=3; sleep 200")
    [name] = (pod["metadata"]["name"] for pod in world.all("pods") if not is_true(pod, "Ready"))
    assert "worker-3 has no Pod CIDR" in why(world, f"pod/default/{name}")
    assert causes(world) == ["update Deployment web"]
