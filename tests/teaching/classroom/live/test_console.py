"""The instructor's pages of a live drill."""

import pytest

from tests.support.teaching.classroom.live import LiveRoom

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_console_leads_through_every_state():
    room = LiveRoom(is_started=False)
    assert room.teacher.get("/class/").status_code == room.teacher.get("/live-drills/new").status_code == 200
    for action, state in [("start", "running"), ("pause", "paused"), ("resume", "running"), ("end", "debrief")]:
        room.teacher.post(f"{room.base}live/do/{action}")
        assert room.teacher.get(room.base, follow=True).context["live"].state == state
    page = room.teacher.post(f"{room.base}live/do/finish", follow=True)
    assert "Earlier live drills" in page.text
