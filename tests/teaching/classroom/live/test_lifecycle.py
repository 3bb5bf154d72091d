"""A live drill from its preparation to its end."""

import pytest

from core.models import ClusterObject
from tests.support.teaching.classroom.live import LiveRoom

pytestmark = pytest.mark.django_db(transaction=True)


def objects_in(cluster):
    return sorted(ClusterObject.objects.filter(cluster=cluster).values_list("key", "value"))


def test_all_teams_start_from_one_state():
    room = LiveRoom(students=3, team_size=2)
    doing_nothing, first, second = (room.cluster(number) for number in range(3))
    assert objects_in(first)
    assert objects_in(first) == objects_in(second) == objects_in(doing_nothing)
    assert not first.paused


def test_a_latecomer_joins_the_smallest_team():
    room = LiveRoom(students=3, team_size=2)
    room.join(4)
    assert room.enrollment(4).memberships.get().team.number == 2
