"""A cluster that is left running: the demo with its traffic, a CronJob and a Pod that keeps crashing."""

from django.apps import apps

from core.lib.kube.objects import Obj
from core.simulator.engine.creation.demo import demo_objects
from core.simulator.engine.history import checkpoints
from tests.support.world import World


def long_running_world(schedule: str = "*/5 * * * *", request_every: int = 5) -> World:
    """Each client waits `request_every` seconds between requests. Checkpoints are saved as in a worker."""
    world = World(profile="classroom")
    for resource, obj in demo_objects():
        if obj["metadata"]["name"] == "client":
            command = obj["spec"]["template"]["spec"]["containers"][0]["command"]
            assert "sleep 5;" in command[-1]
            command[-1] = command[-1].replace("sleep 5;", f"sleep {request_every};")
        world.create(resource, obj)
    job = {"template": {"spec": _pod_spec("date | tee /tmp/report", "Never")}}
    world.create("cronjobs.batch", _named("report", {"schedule": schedule, "jobTemplate": {"spec": job}}))
    world.create("pods", _named("crashing", _pod_spec("echo starting; sleep 2; exit 1", "Always")))
    checkpoints.follow(world.host.agenda, world.host.server.cache, world.host.now)
    return world


def row_counts() -> dict[str, int]:
    """Return the number of rows in each table that has any."""
    counts = {model.__name__: model._default_manager.count() for model in apps.get_app_config("core").get_models()}
    return {table: count for table, count in counts.items() if count}


def _named(name: str, spec: Obj) -> Obj:
    return {"metadata": {"name": name, "namespace": "default"}, "spec": spec}


def _pod_spec(script: str, restart_policy: str) -> Obj:
    container = {"name": "main", "image": "busybox:1.37", "command": ["sh", "-c", script]}
    return {"containers": [container], "restartPolicy": restart_policy}
