"""The kubelet starts the containers of a Pod in the order of its spec."""

import pytest

from tests.support.soak import sweep
from tests.support.world import World

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("profile", sweep(["instant", "classroom", "realistic"], checked=["classroom"]))
@pytest.mark.parametrize(("image", "args"), [("nginx:1.27", []), ("hashicorp/http-echo:1.0", ["-text=up"])])
def test_the_first_container_gets_a_port_that_all_of_them_want(profile, image, args):
    world = World(workers=1, profile=profile)
    containers = [{"name": name, "image": image, "args": args} for name in ("first", "another", "last")]
    for number in range(4):
        metadata = {"name": f"pod-{number}", "namespace": "default"}
        world.create("pods", {"metadata": metadata, "spec": {"containers": containers, "restartPolicy": "Never"}})
    world.run(30)
    statuses = [status for pod in world.all("pods", "default") for status in pod["status"]["containerStatuses"]]
    assert [status["name"] for status in statuses if "running" in status["state"]] == ["first"] * 4
