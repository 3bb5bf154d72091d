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


def test_a_correct_first_answer_stays_correct_after_start_over(home):
    write_lab(home, ORDER)
    work = Assigned()
    work.open()
    work.do("answer", *"ab")
    work.do("over")
    work.do("answer", *"ab")
    (row,) = rows_of(work, "results.csv")
    assert (row["tries"], row["right"], row["first_right"]) == ("2", "True", "True")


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
