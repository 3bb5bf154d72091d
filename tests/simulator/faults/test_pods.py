"""Stress, Pod failure and container kills, and the effect of Pod faults on steady load and incidents."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.kubernetes.runtime.processor import cpu_stat
from core.lib.kube.quantities import whole
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.faults import pods
from tests.support.builders import make_service
from tests.support.linux.kernel.interruptions import exported, forked, killed
from tests.support.linux.kernel.load.shop import failing, fault, shop, tasks_of, totals
from tests.support.linux.network.connections import pod
from tests.support.linux.network.pod_faults import OWNER, end, start
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

MIB = 1 << 20
SPEC = {
    "containers": [
        {"name": "app", "image": "nginx", "resources": {"limits": {"cpu": "200m", "memory": "128Mi"}}},
        {"name": "cache", "image": "redis"},
    ]
}


@pytest.fixture
@played_once
def world():
    world = World(members=1, workers=1)
    create(world)
    world.run(20)
    return world


def create(world):
    world.create("pods", {"metadata": {"namespace": "default", "name": "web"}, "spec": SPEC})


def statuses(world, field):
    return [each[field] for each in world.get("pods", "default", "web")["status"]["containerStatuses"]]


def memory(world):
    containers = world.get("pods.metrics.k8s.io", "default", "web")["containers"]
    return [whole(each["usage"]["memory"]) // MIB for each in containers]


def names(world, workload):
    return " ".join(task.pod.name.removeprefix("default/") for task in tasks_of(world, workload))


def causes(world):
    found = incidents(moment_of(world))
    return [each.cause and {(effect.kind, effect.peer) for effect in each.cause.effects} for each in found]


def test_a_limit_throttles_cpu_stress(world):
    start(world, "cpu-stress", "web", 1, containers=("app",))
    world.run(10)
    end(world)
    world.run(10)
    stats = {each.name: cpu_stat(each, world.now) for each in world.host.disks["worker-1"].containers}
    assert stats["app"]["usage_usec"] == pytest.approx(2e6, rel=0.1)
    assert stats["app"]["nr_throttled"] == pytest.approx(100, abs=2)
    assert stats["cache"]["usage_usec"] < 2e5


def test_an_autoscaler_follows_cpu_stress(world):
    metadata, labels = {"namespace": "default", "name": "api"}, {"app": "api"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": SPEC["containers"][:1]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    world.create("deployments.apps", {"metadata": metadata, "spec": spec})
    spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "api"}, "maxReplicas": 3}
    world.create("horizontalpodautoscalers.autoscaling", {"metadata": metadata, "spec": spec})
    world.run(20)
    start(world, "cpu-stress", names(world, "api"), 1)
    world.run(60)
    assert len(tasks_of(world, "api")) == 2


def test_memory_stress_above_the_limit_kills_the_container_once(world):
    start(world, "memory-stress", "web", 200 * MIB)
    world.run(0.5)
    assert causes(world) == [{("memory-stress", OWNER)}]
    world.run(20)
    killed(world, 0).run(40)
    assert statuses(world, "restartCount") == [1, 0]
    assert statuses(world, "lastState")[0]["terminated"]["reason"] == "OOMKilled"


@pytest.mark.parametrize("interrupt", [killed, forked, exported])
def test_stress_continues_in_a_copy_and_ends_there(world, interrupt):
    app, cache = memory(world)
    start(world, "memory-stress", "web", 50 * MIB, containers=("app",))
    world.run(2)
    world = interrupt(world, 0)
    world.run(20)
    assert memory(world) == [app + 50, cache]
    end(world)
    world = interrupt(world, 1)
    world.run(20)
    assert memory(world) == [app, cache]


@pytest.mark.parametrize("interrupt", [killed, exported])
def test_the_last_pod_failure_restores_the_images_once_the_api_is_back(world, interrupt):
    images = statuses(world, "image")
    start(world, "pod-failure", "web")
    start(world, "pod-failure", "web", owner="other")
    world.run(5)
    end(world, "other")
    world.run(10)
    assert statuses(world, "image") == ["registry.k8s.io/pause:3.10"] * 2
    fault(world, "kill", "apiserver")
    end(world)
    world = interrupt(world, 0)
    world.run(7)
    fault(world, "restart", "apiserver")
    world.run(40)
    assert (statuses(world, "image"), statuses(world, "ready")) == (images, [True, True])


def test_a_new_pod_with_the_same_name_has_no_fault(world):
    start(world, "pod-failure", "web")
    world.run(5)
    world.api("delete", "pods", "default", "web")
    world.run(35)
    assert not pods.owners(world.cluster.pk)
    create(world)
    world.run(10)
    assert "nginx" in statuses(world, "image")[0]


def test_only_the_named_containers_are_killed(world):
    pods.kill_containers(world.cluster, {"default/web": ["cache"]}, now=world.clock.now)
    world.run(15)
    assert statuses(world, "restartCount") == [0, 1]


def test_the_settings_in_a_cluster_file_are_checked(world):
    fault(world, "delay", "pod/default/web", "1s")
    for settings in ([1], {"peers": "a"}, {"jitter": "1"}, {"unknown": 1}, {"patterns": [1]}):
        world.cluster.faults.update(settings=settings)
        with pytest.raises(BadFile, match="the settings of a fault are invalid"):
            exported(world, 0)


@pytest.mark.parametrize(
    ("kind", "workload", "amount", "settings"),
    [
        in_soak("delay", "catalog", 2, {"direction": "egress", "jitter": 0.5}),
        in_soak("loss", "catalog", 0.5, {"direction": "egress"}),
        ("isolation", "catalog", 0, {"direction": "ingress"}),
        in_soak("isolation", "storefront", 0, {"direction": "egress", "peers": ("catalog.default",)}),
        in_soak("dns-errors", "storefront", 1, {"patterns": ("catalog.*",)}),
        in_soak("dns-random", "storefront", 1, {"patterns": ("catalog.*",)}),
        in_soak("cpu-stress", "storefront", 4, {}),
        in_soak("pod-failure", "catalog", 0, {}),
    ],
)
def test_steady_load_fails_and_the_incident_names_the_fault(kind, workload, amount, settings):
    world = shop()
    start(world, kind, names(world, workload), amount, **settings)
    world.run(40)
    assert failing(world) > 0.2
    assert causes(world) == [{(kind, OWNER)}]
    end(world)
    world.run(70)
    assert failing(world) == 0


def test_steady_load_takes_two_delays_longer():
    world = shop()
    before = totals(world, "catalog")[2]
    start(world, "delay", names(world, "catalog"), 0.02, direction="egress", jitter=0.01)
    world.run(15)
    requests, failed, latency = totals(world, "catalog")
    assert (requests, failed) == (2000, 0)
    assert latency - before == pytest.approx(40, abs=8)


def test_memory_stress_without_a_limit_exhausts_the_node(world):
    start(world, "memory-stress", "web", 1 << 40, containers=("cache",))
    world.run(20)
    assert statuses(world, "lastState")[1]["terminated"]["reason"] == "OOMKilled"


@pytest.mark.parametrize(("kind", "amount"), [in_soak("dns-random", 1), ("isolation", 0)])
def test_a_loop_in_a_container_loses_its_server_and_finds_it_again(world, kind, amount):
    def answered():
        world.run(20)
        requests, failed, _ = totals(world, "web", 5)
        return requests - failed

    world.patch("pods", "default", "web", {"metadata": {"labels": {"app": "web"}}})
    world.create("services", make_service("web").selects(app="web").port(80).obj())
    world.create("pods", pod("client", "worker-1", "busybox", "while sleep 0.01; do wget -qO /dev/null -T 1 web; done"))
    assert answered() > 100
    start(world, kind, "client", amount)
    assert answered() == 0
    end(world)
    assert answered() > 100
