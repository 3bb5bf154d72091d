"""Probes as tutorials use them, through a whole cluster."""

import pytest

from core.kubernetes.client import LoopId
from core.kubernetes.runtime.logs import logs
from core.models import Container
from tests.support.kubernetes.kubelet.pods import container, events, make_pod, messages, ready, sh, status
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_readiness_waits_for_its_initial_delay() -> None:
    world = World(workers=1)
    world.create(
        "pods",
        make_pod(readinessProbe={"httpGet": {"path": "/", "port": 80}, "initialDelaySeconds": 5, "periodSeconds": 5}),
    )
    world.run(4)
    assert not ready(world)
    world.run(2)
    assert ready(world)


def test_probe_of_a_port_nobody_listens_on_fails() -> None:
    world = World(workers=1)
    world.create("pods", make_pod(readinessProbe={"httpGet": {"path": "/ok", "port": 8080}, "periodSeconds": 10}))
    world.run(35)
    assert not ready(world)
    expected = (
        'Readiness probe failed: Get "http://10.244.1.2:8080/ok": dial tcp 10.244.1.2:8080: connect: connection refused'
    )
    assert expected in messages(world)
    assert events(world).count("Unhealthy") == 4


def test_liveness_of_the_tutorial_restarts_after_its_file_is_gone() -> None:
    world = World(workers=1)
    script = "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600"
    probe = {"exec": {"command": ["cat", "/tmp/healthy"]}, "initialDelaySeconds": 5, "periodSeconds": 5}
    world.create("pods", make_pod(image="busybox", command=sh(script), livenessProbe=probe))
    world.run(44)  # the check at 30 s comes just before the file is removed
    assert "Killing" not in events(world)
    world.run(2)
    assert "Container c failed liveness probe, will be restarted" in messages(world)
    assert "Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory" in messages(world)
    world.run(31)  # sleep is deaf to SIGTERM: the grace period passes
    assert container(world)["restartCount"] == 1
    assert container(world)["lastState"]["terminated"]["exitCode"] == 137


def test_liveness_of_the_other_tutorial_answers_500_after_ten_seconds() -> None:
    world = World(workers=1)
    probe = {"httpGet": {"path": "/healthz", "port": 8080}, "initialDelaySeconds": 3, "periodSeconds": 3}
    image = "registry.k8s.io/e2e-test-images/agnhost:2.40"
    world.create("pods", make_pod(image=image, args=["liveness"], livenessProbe=probe))
    world.run(10)
    assert "Unhealthy" not in events(world)
    world.run(20)
    assert "Liveness probe failed: HTTP probe failed with statuscode: 500" in messages(world)
    assert container(world)["restartCount"] == 1


def test_startup_probe_holds_the_others_back() -> None:
    world = World(workers=1)
    probe = {"httpGet": {"port": 80}, "periodSeconds": 10}
    world.create(
        "pods",
        make_pod(
            annotations={"cluster-viz.dev/start-seconds": "25"},
            startupProbe=probe | {"failureThreshold": 30},
            livenessProbe=probe | {"failureThreshold": 1},
        ),
    )
    world.run(24)
    assert container(world)["started"] is False
    world.run(10)
    assert container(world)["started"] is True
    assert ready(world)
    assert container(world)["restartCount"] == 0


def test_process_that_stops_answering_is_taken_out_of_service() -> None:
    world = World(workers=1)
    probe = {"tcpSocket": {"port": 80}, "periodSeconds": 5}
    world.create("pods", make_pod(annotations={"cluster-viz.dev/unhealthy-after": "60"}, readinessProbe=probe))
    world.run(60)
    assert ready(world)
    world.run(17)
    assert not ready(world)
    assert container(world)["restartCount"] == 0
    ip = status(world)["podIP"]
    assert f"Readiness probe failed: dial tcp {ip}:80: i/o timeout" in messages(world)


def test_healthy_pod_wakes_nobody() -> None:
    world = World(workers=1)
    world.create("pods", make_pod(livenessProbe={"httpGet": {"port": 80}}, readinessProbe={"httpGet": {"port": 80}}))
    world.run(11)  # its kubelet has looked once at what it uses
    workers = world.host.units.loops[LoopId("kubelet", "worker-1", "pod-workers")]
    assert not workers.queue._delayed


def test_agnhost_answers_probes_only_on_the_ports_of_its_subcommand() -> None:
    world = World(workers=1)
    cases = {
        "web": (["test-webserver"], {"tcpSocket": {"port": 80}}),
        "web-other-port": (["test-webserver"], {"tcpSocket": {"port": 9999}}),
        "grpc": (["grpc-health-checking"], {"grpc": {"port": 5000}}),
        "grpc-other-port": (["grpc-health-checking"], {"grpc": {"port": 2333}}),
        "grpc-unhealthy": (["grpc-health-checking", "--delay-unhealthy-sec=5"], {"grpc": {"port": 5000}}),
        "liveness-tcp": (["liveness"], {"tcpSocket": {"port": 8080}}),
    }
    for name, (args, probe) in cases.items():
        image = "registry.k8s.io/e2e-test-images/agnhost:2.40"
        world.create("pods", make_pod(name, image=image, args=args, readinessProbe=probe | {"periodSeconds": 3}))
    world.run(30)
    assert [name for name in cases if container(world, name)["ready"]] == ["web", "grpc", "liveness-tcp"]
    assert 'Readiness probe failed: service unhealthy (responded with "NOT_SERVING")' in messages(
        world, "grpc-unhealthy"
    )


PROBED = {
    "startupProbe": {"tcpSocket": {"port": 80}},
    "livenessProbe": {"httpGet": {"port": 80}},
    "readinessProbe": {"exec": {"command": ["sh", "-c", "test -f /etc/passwd"]}},
}


def test_probed_pod_is_ready_after_one_status_write() -> None:
    world = World(workers=1)
    created = int(world.create("pods", make_pod(**PROBED))["metadata"]["resourceVersion"])
    world.run()
    assert ready(world)
    assert sum(change.resource == "pods" for change in world.host.server.cache.since(created)) == 1


def test_idle_probed_pod_has_no_timer_and_is_not_saved() -> None:
    world = World(workers=1)
    world.create("pods", make_pod(**PROBED))
    world.run(11)
    saved = list(Container.objects.values_list("data", flat=True))
    world.run(120)
    assert world.host.tasks.kernel.next_due() is None
    assert list(Container.objects.values_list("data", flat=True)) == saved
    disk = world.host.disks["worker-1"]
    (record,) = disk.containers
    assert logs(disk, record.id, world.now).count('"-" "kube-probe/1.37"') == 14
