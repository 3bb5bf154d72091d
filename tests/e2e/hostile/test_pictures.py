"""Whatever a client may store, the picture stays alive: snapshot, batches, panels, text view, lists, home card, tables."""

from typing import Any

import pytest

from core.lib.kube.errors import ApiError
from core.simulator.engine.lifecycle import servers
from core.web.dashboard.feed import broadcast
from tests.support.hostile.generators import stored_objects
from tests.support.hostile.lives import ask, batches, create_all, delete_all, listening, place_of, start
from tests.support.hostile.pictures import panels, picture, position
from tests.support.hostile.samples import STORED, sample
from tests.support.hostile.unusual_objects import AMOUNTS, ODD
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def fresh_process() -> Any:
    """Servers and broadcasts are kept per process."""
    servers._servers.clear()
    broadcast.broadcasts.clear()
    yield
    servers._servers.clear()
    broadcast.broadcasts.clear()


def test_odd_objects_are_drawn_told_and_listed() -> None:
    world = start("odd")
    since = position(world)
    made = []
    with listening() as errors:
        for number, (resource, content, status) in enumerate(ODD.values()):
            row = STORED[resource]
            body = sample(resource, f"odd{number}") | content
            obj = ask(world, "create", resource, body["metadata"].get("namespace", ""), body=body)
            if isinstance(obj, ApiError):
                continue  # what is refused can harm nobody
            if status:
                ask(world, "update", *place_of(row, obj), obj | {"status": status}, subresource="status")
            made.append((resource, place_of(row, obj)))
        assert len(made) >= len(AMOUNTS)
        picture(world, since)
        world.run(30)
        picture(world, since)
        for resource, place in made:
            found = ask(world, "get", *place)
            if not isinstance(found, ApiError):
                panels(world, resource, found)
    assert errors == []


@pytest.mark.parametrize("resource", sweep(STORED, ["nodes", "pods", "services", "deployments.apps"]))
def test_any_object_is_drawn_told_and_listed(resource: str) -> None:
    world = start("any")
    with listening() as errors:
        for batch in batches(resource, stored_objects(resource, 12, ("", "status"))):
            since = position(world)
            places = create_all(world, resource, batch)
            world.run(3)
            picture(world, since)
            for place in places:
                found = ask(world, "get", *place)
                if not isinstance(found, ApiError):
                    panels(world, resource, found)
            delete_all(world, places, 3)
    assert errors == []
