"""The report of an ended incident, and the changes that a fix can restore, come from the cluster's history alone."""

import pytest

from core.analysis.incidents.ended import ended_incidents, likely_times
from core.analysis.incidents.grouping import candidate_changes, incidents
from core.web.dashboard.views.text import ENDED_SECONDS
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def recently_ended(view, current):
    return ended_incidents(view, likely_times(view, view.now - ENDED_SECONDS), current)


def run(world: World, *commands: str, seconds: int = 40) -> None:
    for command in commands:
        kubectl(world, command)
    world.run(seconds)


@pytest.mark.parametrize("fault", ["--image=nginx:1.277", in_soak("--image=nginx:1.27 -- sh -c 'sleep 15; exit 1'")])
def test_an_ended_incident_is_reported_once_under_its_identity(fault):
    world = World(members=1)
    run(world, f"create deploy web {fault}", seconds=400)
    [incident] = incidents(view_of(world))
    assert recently_ended(view_of(world), [incident]) == []
    run(world, "delete deploy web", "create deploy web --image=nginx:1.27")
    assert [each.incident.id for each in recently_ended(view_of(world), [])] == [incident.id]
    world.run(ENDED_SECONDS)
    assert recently_ended(view_of(world), []) == []


def test_a_deletion_and_a_creation_are_one_candidate():
    world = World(members=1)
    run(world, "create deploy web --image=nginx:1.27", "create cm site", "create cm other")
    run(world, "delete cm site")
    run(world, "delete deploy web", "create deploy web --image=nginx:1.277")
    [incident] = incidents(view_of(world))
    recreation, deletion = candidate_changes(view_of(world), incident)
    assert list(recreation.fields.values()) == [("nginx:1.27", "nginx:1.277")]
    assert (deletion.action, deletion.name) == ("delete", "site")
