"""The clusters of the scenes, each in the middle of a failure."""

from copy import deepcopy

from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.instance.paths import STATIC
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.node_pools import GROUP, NODE_POOLS
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import ZONE
from core.models import LabRun
from core.simulator.engine.creation import demo
from core.simulator.engine.lifecycle.status import etcd_status
from core.simulator.faults import act
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.runs.lab_run import LabSession
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import change, shop
from tests.support.world import World, played_once

GAME_DAY = STATIC.parent / "core/teaching/catalog/game_days/1-losing-a-node"
LONGEST_NAME = "-".join(["a-very-long-name"] * 15)[:253]


def deploy(world: World, name: str, replicas: int, cpu: str = "100m") -> None:
    """Create a Deployment of nginx and its Service."""
    labels = {"app": name}
    container = {"name": "nginx", "image": "nginx:1.27", "resources": {"requests": {"cpu": cpu}}}
    deployment = demo.deployment()
    deployment["metadata"] |= {"name": name, "labels": labels}
    deployment["spec"] = {
        "replicas": replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
    }
    world.create("deployments.apps", deployment)
    expose(world, name, name)


def expose(world: World, name: str, app: str) -> None:
    service = demo.service()
    service["metadata"] = {"name": name, "namespace": "default"}
    service["spec"]["selector"] = {"app": app}
    world.create("services", service)


def after(world: World, seconds: float, *faults: str) -> World:
    """Inject the faults, and run the cluster for `seconds`."""
    for fault in faults:
        act(world.cluster, *fault.split(), now=world.clock.now)
    world.run(seconds)
    return world


@played_once
def two_tiers() -> World:
    """Users request `web`, which calls `api`."""
    world = World()
    for obj in read_lab(GAME_DAY).beginning.objects:
        obj["metadata"]["namespace"] = "default"
        if obj["kind"] == "Deployment":
            obj["spec"]["replicas"] = 4
        world.create(row_of(obj, ()).name, obj)
    world.run(10)
    return after(world, 3, "load service/default/web 40")


@played_once
def kubeadm() -> World:
    world = World(layout="kubeadm")
    for name in ("frontend", "cart", "checkout", "payments"):
        deploy(world, name, 3)
    return after(world, 15)


def lost_quorum() -> World:
    return after(two_tiers(), 20, "kill etcd-0", "kill etcd-1")


def lost_node() -> World:
    return after(two_tiers(), 20, "kill node/worker-2")


def partition() -> World:
    return after(two_tiers(), 60, "partition node/worker-3 apiserver")


def stopped_components() -> World:
    world = after(two_tiers(), 1, "kill scheduler", "kill kubelet/worker-1")
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 7}})
    return after(world, 8)


@played_once
def demo_cluster() -> World:
    world = World()
    for resource, obj in demo.demo_objects():
        if resource != "namespaces":
            obj["metadata"].setdefault("namespace", "default")
        world.create(resource, obj)
    return after(world, 20)


def delete_pod(world: World, app: str, node: str) -> None:
    """Delete one Pod of an application on a node."""
    pods = [pod for pod in world.all("pods") if pod["metadata"].get("labels", {}).get("app") == app]
    name = next(pod["metadata"]["name"] for pod in pods if pod["spec"].get("nodeName") == node)
    world.api("delete", "pods", "default", name)


def stopped_controllers() -> World:
    """Without a controller manager, `web` is scaled to 7 and loses a Pod."""
    world = after(demo_cluster(), 1, "kill controller-manager")
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 7}})
    delete_pod(world, "web", "worker-1")
    return after(world, 15)


def stopped_node_components() -> World:
    """One node keeps a rule for a deleted Pod, and another cannot start its new Pods."""
    world = after(demo_cluster(), 1, "kill kube-proxy/worker-1", "kill runtime/worker-2")
    delete_pod(world, "web", "worker-1")
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 7}})
    return after(world, 15)


def bad_rollout() -> World:
    world = two_tiers()
    spec = deepcopy(world.get("deployments.apps", "default", "api")["spec"])
    spec["template"]["spec"]["containers"][0] |= {"image": "busybox:1.37", "command": ["false"]}
    world.patch("deployments.apps", "default", "api", {"spec": spec})
    return after(world, 20)


def lost_zone() -> World:
    """Six nodes in three zones, with 30 Pods."""
    world = World(workers=6)
    for index, zone in enumerate("aabbcc"):
        world.patch("nodes", "", f"worker-{index + 1}", {"metadata": {"labels": {ZONE: f"zone-{zone}"}}})
    for name in ("front", "cart", "orders", "catalog", "search"):
        deploy(world, name, 6)
    world.run(10)
    return after(world, 15, "load service/default/front 60", "kill node/worker-3", "kill node/worker-4")


def overload() -> World:
    return after(shop(), 12, "load service/default/storefront 300")


def election() -> World:
    world = two_tiers()
    return after(world, 4, f"kill {etcd_status(world.cluster)['leader']}")


def autoscaled_overload() -> World:
    world = shop()
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "storefront"}
    spec = {"scaleTargetRef": target, "maxReplicas": 3}
    metadata = {"name": "storefront", "namespace": "default"}
    world.create(
        AUTOSCALERS,
        {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": metadata, "spec": spec},
    )
    world.run(15)
    return after(world, 30, "load service/default/storefront 900")


def failing_pods() -> World:
    """On worker-1, one Pod crashes and one fails its readiness probe."""
    world = two_tiers()
    probe = {"httpGet": {"path": "/missing", "port": 80}, "periodSeconds": 3}
    containers: list[Obj] = [
        {"name": "crashing", "image": "busybox:1.37", "command": ["false"]},
        {"name": "unready", "image": "nginx:1.27", "readinessProbe": probe},
    ]
    for container in containers:
        pod = make_pod(container["name"])
        pod.spec.update(containers=[container], nodeName="worker-1")
        world.create("pods", pod.obj())
    return after(world, 20)


def slow_release() -> World:
    change(world := shop(), "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    return after(world, 40)


def kubeadm_lost_worker() -> World:
    return after(kubeadm(), 60, "kill node/worker-1")


def kubeadm_lost_control_plane_node() -> World:
    return after(kubeadm(), 25, "kill node/control-plane-2")


def game_day() -> World:
    return with_game_day(lost_node())


def with_game_day(world: World) -> World:
    lab = read_lab(GAME_DAY)
    LabSession(LabRun.objects.create(cluster=world.cluster, lab=lab.name), lab)
    return world


def many_objects() -> World:
    """Among many healthy Pods and Services, one Pod with the longest name fails, and one fits on no node."""
    world = World()
    deploy(world, "web", 60, cpu="10m")
    for number in range(30):
        expose(world, f"tenant-{number}", "web")
    deploy(world, "warehouse", 1, cpu="64")
    pod = make_pod(LONGEST_NAME)
    pod.spec["containers"] = [{"name": "job", "image": "busybox:1.37", "command": ["false"]}]
    world.create("pods", pod.obj())
    return after(world, 20)


def failing_pools() -> World:
    """The pool `worker` starts a machine for a pending Pod, and the machine of the pool `batch` cannot join."""
    world = World(workers=2, options=ClusterOptions(autoscale=(1, 5)))
    template = {"startupSeconds": 5, "taints": [{"key": "batch", "effect": "NoSchedule"}]}
    spec = {"replicas": 1, "maxSize": 2, "template": template}
    world.create(
        NODE_POOLS, {"apiVersion": f"{GROUP}/v1", "kind": "NodePool", "metadata": {"name": "batch"}, "spec": spec}
    )
    deploy(world, "web", 5, cpu="1500m")
    return after(world, 40, "fail-join nodepool/batch")


def exhausted_addresses() -> World:
    """Two nodes have used their five addresses, and no range is left for the third."""
    world = World(workers=2, options=ClusterOptions(pod_cidr="10.244.0.0/28", node_cidr_mask_size=29))
    deploy(world, "web", 11)
    return after(after(world, 10), 30, "add node/worker-3")


def starved_node() -> World:
    world = World(options=ClusterOptions(starvation=True))
    deploy(world, "web", 3)
    leak = make_pod("leak").image("nginx:1.27").obj()
    leak["metadata"]["annotations"] = {"cluster-viz.dev/memory-growth": "200"}
    leak["spec"]["nodeName"] = "worker-1"
    world.create("pods", leak)
    return after(world, 150)
