"""What teachers and students read after an action."""

import pytest

from tests.support.teaching.classroom.assignments import Assigned, folder, in_hours
from tests.support.teaching.labs.custom_lab import home

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db


def test_a_double_click_is_confirmed_once():
    work, due = Assigned(due=in_hours(1)), in_hours(2)
    work.teacher.get(work.page)
    work.teacher.post(work.page, {"action": "extend", "due": due})
    for _ in range(2):
        assert work.change("extend", due=due).count("Your changes are saved.") == 1
