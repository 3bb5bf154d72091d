"""Described servers behind Services, in a cluster in virtual time."""

from core.lib.kube.users import USERS
from tests.support.linux.kernel.load.shop import tasks_of

SERVER = "ports = [80]\n[[responses]]\n"


def create(world, resource, name, metadata=None, **fields):
    return world.create(resource, {"metadata": {"name": name, "namespace": "default", **(metadata or {})}, **fields})


def run_pods(world, name, description=SERVER, replicas=1, app=None, **spec):
    create(world, "configmaps", f"image.{name}", data={"image.toml": description})
    spec["containers"] = [{"name": "main", "image": f"acme.example/{name}:1"}]
    for number in range(replicas):
        create(world, "pods", f"{name}-{number}", {"labels": {"app": app or name}}, spec=spec)


def expose(world, name, users=None, **spec):
    metadata = {"annotations": {USERS: users} if users else {}}
    create(world, "services", name, metadata, spec={"selector": {"app": name}, "ports": [{"port": 80}], **spec})


def arrivals(world, name):
    return [round(task.state.load.arrivals) if task.state.load else 0 for task in tasks_of(world, name)]
