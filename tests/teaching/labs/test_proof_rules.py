"""A task must be unmet when it opens, and met after its solution. Each result of a proof stands at its step."""

import re
import shutil

import pytest

from core.teaching.authoring.solutions.proofs import prove
from core.teaching.exercise_format.loading.registry import CATALOGUE

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_goal_that_an_earlier_task_has_met_fails_the_proof(tmp_path):
    folder = shutil.copytree(CATALOGUE / "basics-services", tmp_path / "copy")
    (folder / "de.po").unlink()
    before, title, rest = (folder / "lesson.md").read_text().partition("title: Open a node port\n")
    goal = "wants:\n  - {say: It exists., that: \"objects.services.exists(s, s.metadata.name == 'docs')\"}\n"
    (folder / "lesson.md").write_text(before + title + re.sub(r"wants:\n( .*\n)+", goal, rest, count=1))
    problems = [note.text for note in prove(folder) if note.is_problem]
    assert len(problems) == 1
    assert "“Open a node port” is already met when it opens" in problems[0]
