"""Builds the OCI runtime configuration of a container."""

from typing import Any

from core.lib.kube.objects import Obj
from core.models import Cluster
from core.web.dashboard.inspect.container import facts
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World


def config(container: Obj | None = None, *, image: str = "nginx:1.27", **spec: Any) -> Obj:
    """Of a running container `c` with these fields, in a pod whose spec has these."""
    container = {"name": "c", "image": image, **(container or {})}
    spec["volumes"] = [{"name": mount["name"], "emptyDir": {}} for mount in container.get("volumeMounts", ())]
    Cluster.objects.all().delete()  # a test may compare two
    world = World("demo", members=1, workers=1)
    world.create(
        "pods", {"metadata": {"name": "web", "namespace": "default"}, "spec": {"containers": [container], **spec}}
    )
    world.run(20)
    found = facts.read(moment_of(world), "default", "web", "c").inside
    assert found
    return found.config
