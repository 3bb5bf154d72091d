"""Helpers for the tests of add-ons."""

from tests.support.linux.network.connections import pod
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World

ECHO = r"""exec nc -lk -p 80 -e sh -c 'head=$(sed "/^.$/q"); status=200
case $head in "GET /check"*Token:*) ;; "GET /check"*) status=401 ;; esac
printf "HTTP/1.1 $status OK\r\nX-User: ada\r\n\r\n%s\n%s\n" "$HOSTNAME" "$head"'"""


def kubectl(world, line):
    return run_kubectl(world, line.split()).output


def with_backends(**options):
    """`main` and `next` respond with their name and the request. `/check` needs the header `Token`."""
    world = World(members=1, workers=1, **options)
    for name in ("main", "next"):
        world.create("pods", pod(name, "worker-1", "busybox", ECHO))
        kubectl(world, f"expose pod {name} --port 80")
    world.create("pods", pod("client", "worker-1", "nicolaka/netshoot", "sleep infinity"))
    world.run(10)
    return world
