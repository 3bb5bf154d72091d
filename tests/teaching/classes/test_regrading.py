"""A regrade judges frozen work by the corrected exercise. Nothing else changes a stored grade."""

import shutil

import pytest

from core.models import AssignmentWork, FrozenSubmission, GradeChange
from core.simulator.jobs.protocol import JobFailed
from core.teaching.classes.student_work import runs
from core.teaching.classes.submissions import closing
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending
from core.teaching.exercise_format.loading import registry
from core.teaching.scripts import checks
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder, in_hours
from tests.support.teaching.classroom.submissions import Killed, check, failing, hand_in, one_task, review, work_on
from tests.support.teaching.labs.custom_lab import home, write_lab
from tests.support.teaching.labs.drills.tasks import NAME, PARTIAL

__all__ = ["folder", "home", "one_task"]

pytestmark = pytest.mark.django_db(transaction=True)

PASSED, FAILED = Verdict(met=(True,) * 3), Verdict("now", (), (False,) * 3, 0, 4)
ORDER = "---\nkind: order\ntitle: Sort\nask: Which?\norder: {a: A, b: B}\nbefore: [a < b]\npoints: 5\n---\n"


@pytest.fixture
def upgrade(monkeypatch, tmp_path_factory):
    """Return a function that changes the built-in task, so that it gives the answer `alpha` this verdict or error."""
    original, read = next(registry.DRILLS.glob(f"*{NAME}")), registry._read
    copy = shutil.copytree(original, tmp_path_factory.mktemp("drills") / original.name)
    monkeypatch.setattr(checks, "submit", lambda _, run, **options: run())

    def read_copy(path, written, *seed):
        return read(copy, registry._written(copy), *seed) if path == original else read(path, written, *seed)

    def change(verdict):
        def judge(state, expectations, *_):
            if isinstance(verdict, Exception):
                raise verdict
            return verdict if "alpha" in str(expectations.files) else FAILED

        with (copy / "lesson.md").open("a") as lesson:
            lesson.write("\nCorrected.\n")
        monkeypatch.setattr(registry, "_read", read_copy)
        monkeypatch.setattr(jobs, "judge", judge)

    return change


def points_after_jobs(work):
    closing.freeze_due()
    ending.end_due_exams()
    return work.exported()[0]


def regrade(work):
    for _ in range(2):
        work.configure("regrade", note="Wrong goal")
    return points_after_jobs(work)


def checked_task(word="alpha", **policy):
    work = Assigned(f"drill/{NAME}", **policy)
    work.open()
    work_on(word)
    check(work)
    return work


def test_a_built_in_exam_task_is_checked_again_only_on_request(upgrade):
    work = Assigned("exam/cka")
    page = work.open()
    work_on("alpha")
    work.browser.post(f"{page}end")
    upgrade(PASSED)
    assert points_after_jobs(work) == "1.5"
    assert regrade(work) == "2"
    history = GradeChange.objects.filter(action="regrade").order_by("pk")
    assert list(history.values_list("note", "detail")) == [("Wrong goal", ""), ("Wrong goal", "1.5/2 → 2/2")]


@pytest.mark.parametrize(("first", "is_archived"), [(PARTIAL, False), (FAILED, True)])
def test_an_assigned_task_is_checked_again_only_on_request(upgrade, first, is_archived):
    upgrade(first)
    work = checked_task(attempts=2)
    hand_in(work)
    work_on("omega")
    if is_archived:
        runs.end_attempt(AssignmentWork.objects.get(), 1)
        work.open()
    before, handed_in = str(first.earned), AssignmentWork.objects.get().submissions[0]["time"]
    for verdict, points in ((PASSED, "4"), (Verdict("now", (), (True, False, False), 1, 4), "1")):
        upgrade(verdict)
        assert points_after_jobs(work) == before
        assert regrade(work) == points
        assert f"{points} of 4" in review(work).text
        assert GradeChange.objects.get(detail=f"{before}/4 → {points}/4").note == "Wrong goal"
        before = points
    work.configure("collect")
    assert [(each["time"], each["points"]) for each in AssignmentWork.objects.get().submissions] == [(handed_in, 1)]


def test_a_regrade_survives_a_failed_check_and_a_crash(upgrade):
    work = checked_task()
    hand_in(work)
    upgrade(JobFailed("no memory"))
    assert (regrade(work), AssignmentWork.objects.get().needs_review) == ("3", True)
    work.configure("collect")
    assert AssignmentWork.objects.get().needs_review
    upgrade(PASSED)
    work.configure("regrade")
    with failing("INSERT", Killed, "core_gradechange"), pytest.raises(Killed):
        closing.freeze_due()
    assert work.exported()[0] == "3"
    assert (points_after_jobs(work), AssignmentWork.objects.get().needs_review) == ("4", False)
    work.configure("collect")
    assert not AssignmentWork.objects.get().needs_review


@pytest.mark.parametrize("after", ["debrief", "hand-in", "closing"])
def test_work_from_after_the_end_earns_nothing(upgrade, after):
    work = checked_task("omega")
    if after == "debrief":
        work.do("debrief")
    elif after == "hand-in":
        hand_in(work)
    work_on("alpha")
    if after == "debrief":
        check(work)
        hand_in(work)
    work.configure(closes=in_hours(-1))
    closing.freeze_due()
    if after != "closing":
        FrozenSubmission.objects.update(copied=0)
    upgrade(PASSED)
    assert regrade(work) == "0"


def test_a_check_from_an_earlier_release_keeps_its_points(upgrade):
    work = checked_task()
    FrozenSubmission.objects.all().delete()
    hand_in(work)
    upgrade(FAILED)
    assert regrade(work) == "3"


@pytest.mark.parametrize(
    ("wrong", "corrected", "answer"),
    [(QUESTION, QUESTION.replace("etcd", "raft"), ["raft"]), (ORDER, ORDER.replace("a < b", "b < a"), ["b", "a"])],
    ids=["write", "order"],
)
def test_an_answer_is_judged_by_the_corrected_lab(home, wrong, corrected, answer):
    write_lab(home, wrong + GOAL)
    work = Assigned()
    work.open()
    work.do("answer", *answer)
    hand_in(work)
    for lesson, before, after in ((corrected, "0", "5"), (wrong, "5", "0")):
        write_lab(home, lesson + GOAL)
        assert points_after_jobs(work) == before
        assert regrade(work) == after
        verdict = FrozenSubmission.objects.get().verdicts[0]
        assert (verdict["met"], verdict["points"]) == (after == "5", int(after))


def test_an_answer_with_a_removed_item_does_not_break_the_pages(home):
    write_lab(home, ORDER + GOAL)
    work = Assigned()
    page = work.open()
    work.do("answer", "a", "b")
    write_lab(home, ORDER.replace("b: B", "c: C").replace("a < b", "a < c") + GOAL)
    regrade(work)
    assert work.browser.get(page).status_code == work.browser.get("/me/").status_code == review(work).status_code == 200
