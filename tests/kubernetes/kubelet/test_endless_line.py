"""`tail /dev/zero`, with which courses exhaust a container's memory on demand."""

import pytest

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_the_container_is_oom_killed_once():
    world = World(workers=1)
    script = "while read word; do tail /dev/zero; done"
    container = {"name": "app", "image": "busybox", "command": ["sh", "-c", script], "stdin": True}
    container["resources"] = {"limits": {"memory": "64Mi"}}
    metadata = {"name": "app", "namespace": "default"}
    world.create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}})
    on_workstation(world, "sleep 20; echo mem | timeout 10 kubectl attach -i app; sleep 60")
    (status,) = world.api("get", "pods", "default", "app")["status"]["containerStatuses"]
    assert (status["lastState"]["terminated"]["reason"], status["restartCount"]) == ("OOMKilled", 1)
    assert status["ready"]
