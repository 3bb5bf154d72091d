"""One exit is no loop, and a mistake that can never heal is an incident at once."""

import pytest
import yaml

from core.analysis.incidents.detection import failing
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.asked import asked
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

PATIENT = "failureThreshold: 30, periodSeconds: 10"
SLOW_READINESS = "readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 5}"


def add_pod(world, name, container="", pod=""):
    containers = [{"name": name, "image": "nginx:1.27"} | yaml.safe_load(f"{{{container}}}")]
    spec = {"containers": containers} | yaml.safe_load(f"{{{pod}}}")
    world.create("pods", {"metadata": {"name": name, "namespace": "default", "labels": {"app": name}}, "spec": spec})


def failing_names(world):
    return {problem.subject.rpartition("/")[2] for problem in failing(view_of(world))}


def restarts(world):
    return world.get("pods", "default", "web")["status"]["containerStatuses"][0]["restartCount"]


def with_web(container=""):
    world = World("demo", members=1, workers=1)
    add_pod(world, "web", container)
    world.run(70)
    return world


@pytest.mark.parametrize("container", ["", SLOW_READINESS])
def test_one_stop_is_no_incident(container):
    world = with_web(container)
    on_workstation(world, "kubectl exec web -- nginx -s stop")
    for _ in range(40):
        text, verdict = asked(view_of(world), "pod/default/web")
        assert failing_names(world) == set()
        assert verdict != "fails"
        assert "default command" not in text
        world.run(0.25)
    assert restarts(world) == 1
    assert "sent SIGTERM to its main process" in text


def test_repeated_stops_are_not_blamed_on_the_command():
    world = with_web()
    on_workstation(world, "kubectl exec web -- nginx -s quit; sleep 5; kubectl exec web -- nginx -s quit; sleep 3")
    text = why(world)
    assert "sent SIGQUIT to its main process" in text
    assert "default command" not in text


def test_a_signal_that_the_main_process_ignored_is_not_blamed():
    world = with_web("image: busybox, command: [sleep, '75']")
    on_workstation(world, "kubectl exec web -- kill 1; sleep 10")
    assert restarts(world) == 1
    assert "SIGTERM" not in asked(view_of(world), "pod/default/web")[0]


def test_one_crash_is_not_called_a_loop():
    world = World(members=1, workers=1)
    probe = "readinessProbe: {exec: {command: ['true']}, initialDelaySeconds: 10}"
    add_pod(world, "web", f"image: busybox, command: [sh, -c, 'sleep 30; exit 1'], {probe}")
    world.run(35)
    assert restarts(world) == 1
    assert why(world).startswith("Incident: Pod web: not ready")
    world.run(35)
    assert why(world).startswith("Incident: Pod web keeps restarting")


def test_a_mistake_that_cannot_heal_needs_no_waiting_period():
    world = World(members=1, workers=1)
    add_pod(world, "port", "startupProbe: {httpGet: {port: liveness-port}, " + PATIENT + "}")
    add_pod(world, "late", "readinessProbe: {tcpSocket: {port: http}, initialDelaySeconds: 300}")
    add_pod(world, "local", "startupProbe: {httpGet: {port: 80, host: localhost}, " + PATIENT + "}")
    add_pod(world, "service", "startupProbe: {httpGet: {port: 80, host: web}, " + PATIENT + "}")
    add_pod(world, "never", "image: 'shop:1', imagePullPolicy: Never")
    add_pod(world, "slow", "startupProbe: {httpGet: {port: 8080}, " + PATIENT + "}")
    add_pod(
        world,
        "mount",
        "startupProbe: {httpGet: {port: 80}, " + PATIENT + "}, volumeMounts: [{name: v, mountPath: /v}]",
        "volumes: [{name: v, configMap: {name: gone}}]",
    )
    world.run(20)
    hopeless = {"port", "late", "local", "service", "never"}
    assert failing_names(world) == hopeless
    view = view_of(world)
    assert "no port with the name liveness-port" in asked(view, "pod/default/port")[0]
    assert "no port with the name http" in asked(view, "pod/default/late")[0]
    assert "its host is the node" in asked(view, "pod/default/local")[0]
    assert "cannot resolve the names of Services" in asked(view, "pod/default/service")[0]
    world.run(50)
    assert failing_names(world) == hopeless | {"mount"}


def test_an_autoscaler_waits_only_for_what_can_still_come():
    world = World("demo", members=1, workers=1)
    on_workstation(world, "kubectl create deployment web --image=nginx:1.27; sleep 20")
    targets = {
        "group": {"kind": "Deployment", "name": "other"},
        "request": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        "early": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "later"},
    }
    for name, target in targets.items():
        spec = {"maxReplicas": 3, "scaleTargetRef": target}
        scaler = {"metadata": {"name": name, "namespace": "default"}, "spec": spec}
        world.create("horizontalpodautoscalers.autoscaling", scaler)
    world.run(20)
    assert failing_names(world) == {"group", "request"}
