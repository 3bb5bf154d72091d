"""`lab check` plays a solution and the set-ups, and reports an author's mistakes by file and line."""

import io
import shutil

import pytest
from django.core.management import CommandError, call_command

from core.teaching.authoring.solution_file import read_solution
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.exercise_format.loading.registry import CATALOGUE
from tests.support.teaching.labs.solved_lab import LESSON, SOLUTION, write_lab

pytestmark = pytest.mark.django_db(transaction=True)


def problems(folder):
    return "\n".join(note.text for note in prove(folder) if note.is_problem)


def test_a_correct_solution_has_no_problems(tmp_path):
    assert problems(write_lab(tmp_path)) == ""


@pytest.mark.parametrize(
    ("right", "wrong", "place", "reason"),
    [
        ("create configmap web", "craete configmap web", "solution.txt:2:", "craete"),
        ("> answer", "> anwser", "solution.txt:4:", "Did you mean `answer`?"),
        ("> answer", ">answer", "solution.txt:4:", "`>` and a space"),
        ("MODE=on", "MODE=off", "solution.txt:3:", "is false"),
        ("c.data.mode", "c.data.mood", "solution.txt:3:", "mood"),
        ("answer 1", "answer 2", "solution.txt:4:", "gives the answer 1"),
        ("> answer 1\n> next\n", "> run 1s\n", "lesson.md:12:", "does not pass the step “Count”"),
        ("create configmap other", "aply -f x", "lesson.md:14:", "aply"),
    ],
)
def test_a_mistake_is_reported_with_its_line(tmp_path, right, wrong, place, reason):
    found = problems(write_lab(tmp_path, SOLUTION.replace(right, wrong), LESSON.replace(right, wrong)))
    assert found.startswith(place)
    assert reason in found


def test_a_solution_can_be_saved_on_windows(tmp_path):
    plain = read_solution(write_lab(tmp_path))
    (tmp_path / "solution.txt").write_bytes(SOLUTION.replace("\n", " \r\n").encode("utf-8-sig"))
    assert read_solution(tmp_path) == plain


def test_a_set_up_is_run_without_a_solution(tmp_path):
    write_lab(tmp_path, "", LESSON.replace("create configmap other", "aply -f x"))
    out, remarks = io.StringIO(), io.StringIO()
    with pytest.raises(CommandError):
        call_command("lab", "check", str(tmp_path), stdout=out, stderr=remarks)
    assert "lesson.md:14: `kubectl aply -f x`" in out.getvalue()
    assert "not played" in remarks.getvalue()


def test_a_copy_of_a_built_in_lab_is_played(tmp_path):
    folder = shutil.copytree(CATALOGUE / "04-nobody-overwrites-me", tmp_path / "copy")
    out, progress = io.StringIO(), io.StringIO()
    call_command("lab", "check", str(folder), stdout=out, stderr=progress)
    assert out.getvalue().startswith("copy: OK")
    assert "playing step 8 of 8" in progress.getvalue()
