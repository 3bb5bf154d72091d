"""How the members of a team divide the roles of a live challenge. These tests need no clusters."""

import pytest

from core.models import LiveDrill
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills import teams
from tests.support.teaching.classroom.live_challenge import ChallengeRoom
from tests.support.teaching.labs.challenge_games import ALL_ROLES

pytestmark = pytest.mark.django_db(transaction=True)


def started(students, team_size):
    room = ChallengeRoom(students=students, team_size=team_size, is_started=False)
    with courses.locked(room.course):
        teams.prepare_for_start(room.live)
    LiveDrill.objects.update(state=LiveDrill.State.RUNNING)
    return room


def given(roles):
    return sorted(role for own in roles.values() for role in own)


@pytest.mark.parametrize(("size", "counts"), [(1, [4]), (2, [2, 2]), (3, [2, 1, 1]), (4, [1, 1, 1, 1])])
def test_each_role_has_one_member(size, counts):
    roles = started(size, size).roles()
    assert given(roles) == sorted(ALL_ROLES)
    assert [len(own) for own in roles.values()] == counts


def test_members_share_roles_in_a_team_of_six():
    roles = started(6, 6).roles()
    assert [own[0] for own in roles.values()] == [*ALL_ROLES, *ALL_ROLES[:2]]
    assert len(given(roles)) == 6


def test_a_latecomer_gets_a_role_from_the_busiest_member_or_shares_one():
    room = started(3, 3)
    room.join(4)
    assert room.roles() == {1: ["replicaset"], 2: ["scheduler"], 3: ["endpoint-slice"], 4: ["node"]}
    room.join(5)
    room.join(6)
    teams.join(room.live, room.enrollment(5))
    assert given(room.roles()) == sorted([*ALL_ROLES, "replicaset", "scheduler"])


def test_the_roles_of_a_removed_student_go_to_the_others():
    room = started(3, 3)
    room.enrollment(1).delete()
    assert room.roles() == {2: ["replicaset", "scheduler"], 3: ["endpoint-slice", "node"]}


def test_a_moved_student_leaves_the_roles_behind():
    room = started(4, 2)
    first, second = room.live.teams.all()
    for _ in range(2):  # a double click
        teams.move(room.live.members.get(enrollment=room.enrollment(1)), second)
    assert room.roles(1) == {2: sorted(ALL_ROLES)}
    assert (given(room.roles(2)), len(room.roles(2)[1])) == (sorted(ALL_ROLES), 1)
    teams.move(room.live.members.get(enrollment=room.enrollment(2)), second)
    teams.move(room.live.members.get(enrollment=room.enrollment(4)), first)
    assert room.roles(1) == {4: sorted(ALL_ROLES)}
    assert given(room.roles(2)) == sorted(ALL_ROLES)
