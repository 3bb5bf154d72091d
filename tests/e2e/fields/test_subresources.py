"""Each subresource of a Pod, a Service or a workload has an effect. A new one fails until it has a check here."""

import pytest

from core.lib.kube.requests import PatchType
from core.lib.kube.streams import Attach, PortForward
from tests.support.fields.table import KINDS, ROWS, object_of, variant
from tests.support.kubernetes.apiserver.http.fixtures import threads
from tests.support.simulator.engine.streams.api import PODS, api, live
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.simulator.engine.streams.requests import say, sh

__all__ = ["api", "live", "threads"]

STATUSES = {
    "Pod": {"message": "written"},
    "Service": {"loadBalancer": {"ingress": [{"hostname": "example.com"}]}},
    "CronJob": {"lastScheduleTime": "2025-01-01T00:00:00Z"},
    "Job": {"active": 7},
    "DaemonSet": {"numberMisscheduled": 7},
}


def create(world, kind, **case):
    world.api("create", ROWS[kind].name, "default", body=variant(object_of({"kind": kind, **case})))


def patch(world, kind, subresource, **body):
    more = {"subresource": subresource, "patch_type": PatchType.STRATEGIC}
    return world.api("patch", ROWS[kind].name, "default", "x", body, **more)


def running(world, label="x"):
    world.run(2)
    pods = (each for each in world.all("pods") if each["metadata"]["labels"]["app"] == label)
    return [each["status"] for each in pods if each["status"]["phase"] == "Running"]


def status(world, kind):
    create(world, kind, spec={"type": "LoadBalancer", "ports": [{"port": 80}]} if kind == "Service" else {})
    written = STATUSES.get(kind, {"replicas": 7})
    assert not written.items() <= patch(world, kind, "", status=written)["status"].items()
    assert written.items() <= patch(world, kind, "status", status=written)["status"].items()


def scale(world, kind):
    create(world, kind)
    patch(world, kind, "scale", spec={"replicas": 2})
    assert len(running(world)) == 2


def binding(world, kind):
    create(world, kind, pod={"schedulerName": "none"})
    assert not running(world)
    body = {"metadata": {"name": "x"}, "target": {"name": "worker-1"}}
    world.api("create", "pods", "default", "x", body, subresource="binding")
    assert running(world)


def eviction(world, kind):
    assert running(world, "web")
    world.api("create", "pods", "default", "web", {"metadata": {"name": "web"}}, subresource="eviction")
    assert not running(world, "web")


def ephemeral_containers(world, kind):
    create(world, kind)
    patch(world, kind, "ephemeralcontainers", spec={"ephemeralContainers": [{"name": "e", "image": "nginx:1.27"}]})
    assert "running" in running(world)[0]["ephemeralContainerStatuses"][0]["state"]


def resize(world, kind):
    create(world, kind, container={"resources": {"limits": {"cpu": "1"}}})
    world.run(2)
    patch(world, kind, "resize", spec={"containers": [{"name": "c", "resources": {"limits": {"cpu": "2"}}}]})
    world.run(2)
    assert say(world, world.host.streams.open(sh("cat /sys/fs/cgroup/cpu.max", "x"))) == b"200000 100000\n"


def execute(world, kind):
    assert say(world, world.host.streams.open(sh("hostname"))) == b"box\n"


def attach(world, kind):
    assert say(world, world.host.streams.open(Attach("default", "echo", stdin=True)), b"hello\n") == b"hello\n"


def port_forward(world, kind):
    uid = world.get("pods", "default", "web")["metadata"]["uid"]
    stream = world.host.streams.open(PortForward("default", "web", uid, "worker-1", 80))
    assert b"Welcome to nginx" in say(world, stream, b"GET / HTTP/1.0\r\n\r\n")


CHECKS = {
    "attach": attach,
    "binding": binding,
    "ephemeralcontainers": ephemeral_containers,
    "eviction": eviction,
    "exec": execute,
    "portforward": port_forward,
    "resize": resize,
    "scale": scale,
    "status": status,
}
READS = {
    ("Pod", "log"): (f"{PODS}/web/log", b"start worker process"),
    ("Pod", "proxy"): (f"{PODS}/web/proxy/", b"Welcome to nginx"),
    ("Service", "proxy"): ("/api/v1/namespaces/default/services/web:http/proxy/", b"Welcome to nginx"),
}
SUBRESOURCES = [(kind, name) for kind in KINDS for name in ROWS[kind].subresources]


@pytest.mark.parametrize(("kind", "name"), [each for each in SUBRESOURCES if each not in READS])
def test_a_subresource_has_its_effect(db, kind, name):
    CHECKS[name](with_pods(), kind)


def test_a_subresource_returns_what_the_container_wrote(api):
    for path, text in READS.values():
        assert text in api.get(path).body, path
