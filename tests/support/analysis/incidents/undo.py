"""Undoes the cause of an incident through the dashboard's route."""

from typing import Any

from django.test import Client

from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World


def undo(world: World, cause: Any, route: str = "undo-cause") -> int:
    with in_virtual_time(world):
        url = f"/clusters/{world.cluster.name}/do/{route}"
        return Client(headers={"Host": "localhost"}).post(url, {"target": cause["id"]}).status_code
