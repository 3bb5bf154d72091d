"""What a team and the staff can do in a team's cluster."""

import pytest

from tests.support.teaching.classroom.live import LiveRoom

pytestmark = [pytest.mark.django_db, pytest.mark.long]


@pytest.fixture
def room(settings):
    settings.IS_SHARED = True
    return LiveRoom()


def page(room, team, rest=""):
    return f"/clusters/{room.cluster(team).name}/{rest}"


def test_only_teammates_open_the_lab_page(room):
    statuses = {
        (number, team): browser.get(page(room, team, "lab/")).status_code
        for number, browser in room.students.items()
        for team in (0, 1, 2)
    }
    assert {key for key, status in statuses.items() if status == 200} == {(1, 1), (2, 1), (3, 2)}
    assert set(statuses.values()) == {200, 403}
    assert "Allow changes" in room.teacher.get(page(room, 1, "lab/")).text
    assert "Allow changes" not in room.teacher.get(page(room, 0, "lab/")).text
