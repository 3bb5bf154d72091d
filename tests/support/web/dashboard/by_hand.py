"""A cluster in which a user has taken over roles, and readers for the card's HTML."""

import re
from html import unescape

from django.test import Client

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.pods import node_of
from tests.support.analysis.manual_roles import do
from tests.support.kubernetes.controllers.stage import pod
from tests.support.wall_clock import stop_wall_clock
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

BASE = "/clusters/lab/"
BIND = "bind default/tea-0 worker-2"


def world_with(*roles: ManualRole, waiting: int = 0, **options: int) -> World:
    """Return the demo cluster `lab`, with these roles taken over and some Pods that have no node."""
    world = working_world("lab", has_users=False, **options)
    for role in roles:
        do(world, f"take-over {role.target}", wait=2)
    for number in range(waiting):
        world.create("pods", pod(f"tea-{number}", labels={"app": "tea"}))
    run(world, 1)
    return world


def run(world: World, seconds: float) -> None:
    """Let time pass for the components and for the pages."""
    world.run(seconds)
    world.cluster.anchor(stop_wall_clock().time, now=world.now)
    world.cluster.save(update_fields=["clock_base", "clock_anchor"])


def card(client: Client, role: str = "scheduler", **query: str) -> str:
    response = client.get(f"{BASE}part", {"name": f"by-hand/{role}", **query})
    assert response.status_code == 200
    return response.text


def values_of(attribute: str, html: str) -> list[str]:
    return [unescape(value) for value in re.findall(rf'\s{attribute}="([^"]*)"', html)]


def node_of_tea(world: World) -> str:
    return node_of(world.get("pods", "default", "tea-0"))
