"""A cluster whose containers connect to each other."""

import pytest

from core.linux.kernel import outside
from core.simulator.faults import act
from tests.support.builders import make_pod, make_service
from tests.support.world import World, played_once

SERVE = r"""exec nc -lk -p 8080 -e sh -c 'read -r line; printf "HTTP/1.1 200 OK\r\n\r\n%s\n" "$HOSTNAME"'"""
ACCOUNT = "cd /var/run/secrets/kubernetes.io/serviceaccount; "


def pod(name, node, image, script, **spec):
    made = make_pod(name).on(node).label("app", name.partition("-")[0]).obj()
    container = {"name": "c", "image": image, "command": ["sh", "-c", script]}
    made["spec"] |= {"containers": [container | {"ports": spec.pop("ports", [])}], **spec}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": made["metadata"], "spec": made["spec"]}


@pytest.fixture
@played_once
def world():
    world = World(workers=3)
    world.run(10)
    web = make_service().selects(app="web").of_type("LoadBalancer").port(80, targetPort=8080, nodePort=30080)
    world.create("services", web.obj())
    world.create("services", make_service("empty").selects(app="none").port(80).obj())
    world.create("pods", pod("web-1", "worker-1", "busybox", SERVE, ports=[{"containerPort": 8080, "hostPort": 81}]))
    world.create("pods", pod("web-2", "worker-2", "busybox", SERVE))
    world.create("pods", pod("client", "worker-3", "nicolaka/netshoot", "sleep infinity"))
    world.run(10)
    return world


def do(world, verb, *targets):
    act(world.cluster, verb, *targets, now=world.clock.now)


def task_of(world, name):
    return next(each for each in world.host.tasks.kernel.tasks.values() if each.pod.name == f"default/{name}")


def sh(world, script, name="client"):
    """What a script prints, followed by its exit status if it fails."""
    world.run()
    kernel, task = world.host.tasks.kernel, task_of(world, name)
    kernel.enter(task.pod, world.now)
    command = outside.Command(kernel, task, ["sh", "-c", f"({script}) 2>&1 || echo exit $?"], stdin=False)
    world.run()
    for _ in range(60):
        if command.status is not None:
            break
        world.run(1)
    return command.stdout.read().strip()


def receivers(world, url="web"):
    return set(sh(world, f"curl -s -m 1 'http://{url}/?[1-12]' -w '%{{http_code}}\\n'").split()) - {"200", "exit", "28"}


def seconds(world, url):
    return float(sh(world, f"curl -s -o /dev/null -w '%{{time_total}}' {url}"))
