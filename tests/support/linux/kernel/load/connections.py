"""Servers and clients that keep their connections open."""

from tests.support.linux.kernel.load.cluster import SERVER, arrivals, create, expose, run_pods
from tests.support.world import World, played_once

API = f'access_log = "served $path"\n{SERVER}cpu = "5ms"'


def add_pod(world, number, image="acme.example/api:1", node="worker-1"):
    container = {"name": "main", "image": image, "resources": {"limits": {"cpu": "1"}}}
    spec = {"nodeName": node, "containers": [container]}
    create(world, "pods", f"api-{number}", {"labels": {"app": "api"}}, spec=spec)


@played_once
def one_pod(settings="", image="acme.example/api:1"):
    world = World(workers=2, members=1)
    run_pods(world, "api", f"{settings}\n{API}", replicas=0)
    add_pod(world, 0, image, "worker-2")
    expose(world, "api")
    world.run(3)
    return world


def scale_up(world, image="acme.example/api:1"):
    add_pod(world, 1, image)
    add_pod(world, 2, image)
    world.run(5)


def start(world, description, name="client"):
    run_pods(world, name, description, nodeName="worker-1")
    world.run(3)


def script(command):
    return f"script = '''{command}; echo finished; sleep 9999'''"


def rates(world):
    return [sum(arrivals(world, f"api-{number}")) for number in range(3)]


def load(scheme="grpc", connections=1, rate=90):
    return f'load = [{{ url = "{scheme}://api/", rate = {rate}, connections = {connections} }}]'
