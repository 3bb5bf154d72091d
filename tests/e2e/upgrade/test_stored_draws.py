"""An exam that a release drew for a class keeps its tasks. `record_term.py` describes the class."""

import json

import pytest

from core.models import Assignment, Exam
from core.teaching.exams import class_draws
from tests.support.upgrade.clusters import FIXTURES
from tests.support.wall_clock import stop_wall_clock

pytestmark = pytest.mark.parametrize("release", ["209844bf", "7cd8a73a"])


@pytest.fixture
def exam(database, release):
    """The class's exam, before anyone has started it."""
    stop_wall_clock().time = json.loads((FIXTURES / f"{release}-term.json").read_text())["grades"][0]["time"]
    Exam.objects.update(student=None)
    return Assignment.objects.get(kind="exam")


def test_the_draw_stays_until_the_taught_topics_change(exam):
    assert "deployments" in exam.drawn_subjects
    drawn = exam.drawn_tasks
    class_draws.refresh(exam)
    assert Assignment.objects.get(pk=exam.pk).drawn_tasks == drawn != []

    Assignment.objects.filter(week__number=2).update(opens=4e9, due=5e9)
    class_draws.refresh(exam)
    assert exam.drawn_topics == ["deployments", "pods"]
    assert exam.drawn_tasks != drawn
