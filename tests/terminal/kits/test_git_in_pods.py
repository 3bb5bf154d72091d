"""`git clone` in a Pod copies a repository of the kit."""

import pytest

from core.linux.network.objects import POLICIES
from tests.support.linux.network.connections import pod, sh
from tests.support.terminal.kits.course import COURSE, REMOTE, with_kit
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def world_with(client, files=COURSE):
    world = with_kit(World(workers=1), files)
    world.run(10)
    world.create("pods", client)
    world.run(30)
    return world


def web_server(**cloner):
    mount = {"volumeMounts": [{"name": "www", "mountPath": "/usr/share/nginx/html"}]}
    client = pod("client", "worker-1", "nginx", "nginx -g 'daemon off;'", volumes=[{"name": "www", "emptyDir": {}}])
    client["spec"]["containers"][0] |= mount
    client["spec"]["initContainers"] = [{"name": "git", "image": "alpine/git", **mount, **cloner}]
    return client


@pytest.mark.parametrize("command", [[], ["git"]])
def test_init_container_clones_a_page(command):
    client = web_server(command=command, args=["clone", "--depth", "1", "--", REMOTE, "/usr/share/nginx/html"])
    assert "the kit's page" in sh(world_with(client, COURSE | {"index.html": "the kit's page"}), "curl -s localhost")


@pytest.mark.soak
@pytest.mark.parametrize("args", [["clone", "--bare", "https://example.org/other"], ["config", "a.b", "c"]])
def test_stand_in_still_succeeds_with_anything_else(args):
    assert "403" in sh(world_with(web_server(args=args)), "curl -s localhost")


def test_installed_git():
    files = COURSE | {f"many/{number}": "x" for number in range(600)} | {"large": "x" * 900_000}
    world = world_with(pod("client", "worker-1", "alpine", "sleep infinity"), files)
    assert "ready" in sh(world, f"apk add git && git clone {REMOTE}.git && course/setup.sh")
    assert "600 900000 a b" in sh(world, "cd course; echo $(ls many | wc -l; wc -c < large; cat labs/*/notes)")
    assert "already exists" in sh(world, f"git clone {REMOTE}")
    assert "three.yaml" in sh(world, f"git clone -qb solved {REMOTE} a/b && ls a/b")
    assert "course kit" in sh(world, f"git clone -b other {REMOTE} c")
    assert "fatal: could not" in sh(world, f"git clone {REMOTE} /etc/passwd/c")
    assert "git pull is not simulated" in sh(world, "git pull")
    policy = {"podSelector": {}, "policyTypes": ["Egress"]}
    world.create(POLICIES, {"metadata": {"name": "none", "namespace": "default"}, "spec": policy})
    assert "Could not resolve host" in sh(world, f"git clone {REMOTE} d")
