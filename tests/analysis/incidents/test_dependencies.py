"""A Pod that fails because of something that it needs is not blamed on its own last rollout."""

from contextlib import closing
from pathlib import Path

import pytest
import yaml

from core.lib.kubeadm.paths import KUBELET_CONFIG, manifest
from core.linux.network.objects import POLICIES
from core.terminal.kubectl.manifest.resources import row_of
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import get
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
CNI, MANIFEST = "/etc/cni/net.d/10-cluster-viz.conflist", manifest("kube-scheduler")


@played_once
def library() -> World:
    world = World(members=1, profile="classroom", layout="kubeadm")
    for obj in yaml.safe_load_all(Path(__file__).with_name("library.yaml").read_text()):
        world.create(row_of(obj).name, obj)
    world.run(50)
    kubectl(world, "set env -n backend deployment/indexer NOTE=1")
    kubectl(world, "set env -n library deployment/portal NOTE=1")
    world.run(25)
    return world


def library_after(command: str) -> World:
    world = library()
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        assert shell.run(command).status == 0
    world.run(80)
    return world


@pytest.mark.parametrize(
    ("command", "cause"),
    [
        in_soak("delete -n backend service books", "delete Service books"),
        in_soak("delete -n backend service cache", "delete Service cache"),
        in_soak("delete namespace backend --wait=false", "delete Namespace backend"),
        in_soak("scale -n backend statefulset cache --replicas=0", "update StatefulSet cache"),
        ("scale -n kube-system deployment coredns --replicas=0", "update Deployment coredns"),
        in_soak("delete -n kube-system service kube-dns", "delete Service kube-dns"),
        in_soak(
            "delete -n kube-system daemonset kube-proxy; sleep 10; kubectl rollout restart -n backend deployment/books",
            "delete DaemonSet kube-proxy",
        ),
        in_soak("delete -n library rolebinding reader", "delete RoleBinding reader"),
        in_soak("delete -n library serviceaccount watcher", "delete ServiceAccount watcher"),
        in_soak(
            "exec -n backend deployment/books -- sh -c 'echo > /etc/nginx/conf.d/default.conf; nginx -s reload'", None
        ),
        in_soak("exec -n backend deployment/indexer -- sh -c 'rm $(which redis-cli)'", None),
    ],
)
def test_a_change_to_a_dependency_is_one_incident(command, cause):
    assert causes(library_after(f"kubectl {command}")) == [cause]


@pytest.mark.soak
def test_a_policy_that_blocks_a_probe_is_named():
    spec = {"podSelector": {"matchLabels": {"app": "cache"}}}
    (world := library()).create(POLICIES, {"metadata": {"name": "lock", "namespace": "backend"}, "spec": spec})
    world.run(60)
    assert causes(world) == ["create NetworkPolicy lock"]


@pytest.mark.soak
def test_a_bad_release_is_not_blamed_on_a_dependency_that_fails_later():
    world = library_after("kubectl set env -n backend deployment/indexer PW=wrong")
    kubectl(world, "scale -n backend statefulset cache --replicas=0")
    world.run(15)
    assert sorted(map(str, causes(world))) == ["update Deployment indexer", "update StatefulSet cache"]
    assert '<details id="reasons-' in get(world).json()["pane"]
    assert '<details id="reasons-' not in get(world, "text/").text


@pytest.mark.soak
@pytest.mark.parametrize(
    ("node", "command", "cause"),
    [
        ("worker-1", "systemctl stop kubelet", "stop Component kubelet/worker-1"),
        ("worker-1", "systemctl stop containerd", "stop Component runtime/worker-1"),
        ("worker-1", f"rm {KUBELET_CONFIG}; sudo systemctl restart kubelet", f"remove File worker-1:{KUBELET_CONFIG}"),
        ("worker-1", f"rm {CNI}", f"remove File worker-1:{CNI}"),
        ("control-plane-1", f"mv {MANIFEST} /tmp", f"remove File control-plane-1:{MANIFEST}"),
    ],
)
def test_a_command_on_a_node_is_named(node, command, cause):
    assert causes(library_after(f"ssh {node} 'sudo {command}'")) == [cause]


def test_a_service_without_pods_names_the_workload_that_is_scaled_to_zero():
    kubectl(world := library(), "scale -n backend statefulset cache --replicas=0")
    world.run(15)
    assert "StatefulSet cache is scaled to 0 replicas" in why(world)
    assert "closest match" not in why(world)
