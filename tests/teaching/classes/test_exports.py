"""A column of an exported file has what its heading names."""

import csv
import io

import pytest

from core.models import LabRun
from tests.support.teaching.classroom.assignments import Assigned, folder
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)

ORDER = "---\nkind: order\ntitle: Sort\nask: Which?\norder: {a: One, b: Two}\nbefore: [a < b]\n---\n"
OBSERVE = "---\nkind: observe\ntitle: Count\nask: How many?\nnumber: {unit: Pods}\ntruth: objects.pods.size()\n---\n"
ANSWERS = {ORDER: {"right": "ab", "wrong": "ba"}, OBSERVE: {"right": "0", "wrong": "7"}}


def rows_of(work, file):
    return list(csv.DictReader(io.StringIO(work.teacher.get(work.base + file).text.lstrip("\ufeff"))))


def test_work_in_progress_has_points_but_no_time_of_a_hand_in():
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    (row,) = rows_of(work, "gradebook.csv?format=plain")
    assert (row["A: status"], row["A: points"], row["A: minutes late"]) == ("in progress", "5", "0")
    assert row["A: handed in"] == ""
    work.browser.post(f"/me/assignments/{work.number}/hand-in")
    (row,) = rows_of(work, "gradebook.csv?format=plain")
    assert row["A: handed in"].startswith("20")


@pytest.mark.parametrize(
    ("given", "right", "first_right"),
    [
        (["ab"], "True", "True"),
        (["ba"], "False", "False"),
        (["ba", "ab"], "True", "False"),
        (["ab", "ab"], "True", "True"),
        (["ab", "ba"], "", "True"),
    ],
)
def test_the_results_judge_the_first_and_the_last_answer(home, given, right, first_right):
    write_lab(home, ORDER)
    work = Assigned()
    work.open()
    for answer in given:
        work.do("answer", *answer)
    (row,) = rows_of(work, "results.csv")
    assert (row["tries"], row["right"], row["first_right"]) == (str(len(given)), right, first_right)


@pytest.mark.parametrize("lesson", [ORDER, OBSERVE], ids=["order", "observe"])
@pytest.mark.parametrize(
    ("moves", "right", "first_right"),
    [
        ("right over right", "True", "True"),
        ("right over wrong", "False", "True"),
        ("right over wrong over wrong", "False", "True"),
        ("right right over", "", "True"),
        ("wrong over", "", "False"),
        ("wrong right over right", "True", "False"),
    ],
)
def test_start_over_does_not_change_the_verdict_on_the_first_answer(home, lesson, moves, right, first_right):
    write_lab(home, lesson)
    work = Assigned()
    work.open()
    for move in moves.split():
        if move == "over":
            work.do("over")
        else:
            work.do("answer", *ANSWERS[lesson][move])
    (row,) = rows_of(work, "results.csv")
    assert (row["right"], row["first_right"]) == (right, first_right)
    assert row["first"]


def test_the_results_judge_both_guesses_of_a_changed_prediction():
    work = Assigned("lab/why-three")
    work.open()
    work.do("on")
    for guess in ("lost", "waits"):
        work.do("answer", guess)
    assert rows_of(work, "results.csv")[-1]["right"] == ""
    run = LabRun.objects.get()
    run.steps["One dies"]["truth"] = {"value": "waits", "at": 0}
    run.save()
    (row,) = (each for each in rows_of(work, "results.csv") if each["kind"] == "predict")
    assert (row["right"], row["first_right"]) == ("True", "False")
