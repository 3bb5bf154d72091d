"""What teachers and students read after an action."""

import pytest

from tests.support.teaching.classroom.assignments import GOAL, Assigned, folder, in_hours
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db


def test_a_double_click_is_confirmed_once():
    work, due = Assigned(due=in_hours(1)), in_hours(2)
    work.teacher.get(work.page)
    work.teacher.post(work.page, {"action": "extend", "due": due})
    for _ in range(2):
        assert work.change("extend", due=due).count("Your changes are saved.") == 1


@pytest.mark.parametrize("expression", ["the_answer == 1", "{'the_answer': 1, 'the_' + 'answer': 2}.size() == 1"])
def test_only_the_staff_see_the_details_of_an_authoring_error(home, expression):
    write_lab(home, GOAL.replace("parts.scheduler == 'stopped'", expression))
    work = Assigned()
    url = work.open()
    for page in (work.browser.get(url).text, work.browser.get(f"{url}step").text, work.do("hint")):
        assert "This step contains an error" in page
        assert "the_answer" not in page
        assert "lesson.md" not in page
    assert "Details for the author: lesson.md" in work.teacher.get(f"{url}step").text
