"""A stored exercise that fails its proof shows its teacher the step, and costs its students no points."""

import io
import re
import shutil

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from core.models import Assignment, AssignmentWork, Course, Exam, ExamTask, ExerciseProof, GradeChange, LabRun
from core.teaching.authoring.uploads import zipped
from core.teaching.classes.class_settings import courses
from core.teaching.classes.waivers import job
from core.teaching.classes.waivers.class_content import NEEDS_KIT, ClassContent
from core.teaching.classes.waivers.drill_proofs import prove_game_day, prove_variant
from core.teaching.classes.waivers.failures import Outcome, unproven
from core.teaching.classes.waivers.lab_proof import prove_lab
from core.teaching.exams import ending
from core.teaching.exercise_format.loading.registry import (
    GAME_DAYS,
    current_folders,
    lab_named,
    list_exercises,
    pinned_folders,
    uploads_folder,
)
from core.teaching.runs.grading import grade
from core.teaching.scripts import checks
from core.terminal.kits.storage import store
from tests.support.soak import in_soak
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned
from tests.support.teaching.classroom.shared_results import use_data_folder
from tests.support.teaching.labs.custom_lab import CARD
from tests.support.terminal.kits.course import COURSE, kit_of
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.stored_exercises import upgrade, write_upload

pytestmark = pytest.mark.django_db(transaction=True)

NEVER = "---\nkind: act\ntitle: Never\npoints: 3\nwants: [{that: 'false', say: It happens.}]\n---\n"
LESSON = NEVER + GOAL.replace("points:", "after: Never\npoints:") + QUESTION
SOLUTION = "> begin\n> next\n> kill scheduler\n> next\n> answer etcd\n"
STEP_NOTICE = "This step no longer works after an upgrade, so you get its points and can go on."
DRILL_NOTICE = "This exercise no longer works after an upgrade, so you get its points."
WEBHOOK_DRILL = FIXTURES / "aea12f78-webhook-drill"
OWN_SELECTOR = """---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  selector: {matchLabels: {app: once}}
  template:
    metadata: {labels: {app: once}}
    spec: {restartPolicy: Never, containers: [{name: once, image: busybox}]}
"""


@pytest.fixture(autouse=True)
def data(settings, tmp_path):
    use_data_folder(settings, tmp_path)


def upload_lab(lesson=LESSON, solution=SOLUTION, card=CARD):
    return write_upload({"lab.yaml": card, "lesson.md": lesson} | ({"solution.txt": solution} if solution else {}))


def upload_drill(old="", new="", source=WEBHOOK_DRILL):
    folder = shutil.copytree(source, uploads_folder() / "own" / "mine")
    scripts = (folder / "scripts.txt").read_text()
    assert old in scripts
    (folder / "scripts.txt").write_text(scripts.replace(old, new))
    return folder


def prove_all():
    for _ in range(ExerciseProof.objects.count()):
        job.prove_next()


def teachers_page(work):
    return " ".join(work.teacher.get(f"{work.base}assignments/{work.number}/").text.split())


def summary(outcome):
    return [(each.step, each.problem.partition(": ")[0], each.is_waived) for each in outcome.failures]


def test_the_teacher_sees_the_step_and_a_student_gets_its_points():
    upload_lab()
    work = Assigned()
    upgrade()
    assert "still being checked after the upgrade: mine" in teachers_page(work)
    prove_all()
    for page in (teachers_page(work), work.teacher.get(reverse("material")).text):
        assert "the solution of mine fails in the step “Never”" in page
        assert "solution.txt:2:" in page
    url = work.open()
    assert STEP_NOTICE in work.browser.get(url).text
    assert STEP_NOTICE in work.do("over")
    assert STEP_NOTICE not in work.do("on")
    assert work.exported()[:2] == ("3", "10")
    graded = grade(io.BytesIO(work.browser.get(f"{url}hand-in").content))
    assert [row.points for row in graded.rows] == [3, 0, 0]


@pytest.mark.parametrize(("has_worked", "is_closed"), [(True, False), (False, False), (False, True)])
def test_earlier_work_gets_the_points_only_if_it_continues_after_the_upgrade(has_worked, is_closed):
    upload_lab()
    work = Assigned()
    url = work.open()
    Assignment.objects.update(closes=1 if is_closed else None)
    upgrade()
    if has_worked:
        work.do("on")
    prove_all()
    assert AssignmentWork.objects.get().points == (3 if has_worked else 0)
    assert [each.detail for each in GradeChange.objects.exclude(student=None)] == ["0/10 → 3/10"] * has_worked
    work.browser.get(url)
    assert AssignmentWork.objects.get().points == (0 if is_closed else 3)
    assert [each.detail for each in GradeChange.objects.exclude(student=None)] == ["0/10 → 3/10"] * (not is_closed)


@pytest.mark.parametrize(("extension", "points"), [(None, 0), (4e9, 3)])
def test_work_that_was_collected_and_due_before_the_upgrade_keeps_its_points(extension, points):
    upload_lab()
    work = Assigned()
    url = work.open()
    work.configure("collect")
    Assignment.objects.update(due=1e9)
    AssignmentWork.objects.update(extension=extension)
    upgrade()
    prove_all()
    work.browser.get(url)
    assert AssignmentWork.objects.get().points == points


def test_a_lab_whose_objects_are_refused_opens_and_gives_its_points():
    upload_lab(card=CARD + OWN_SELECTOR)
    work = Assigned()
    upgrade()
    prove_all()
    assert "the first cluster of mine cannot be created" in teachers_page(work)
    assert teachers_page(work).count("the API server rejected an object") == 1
    assert STEP_NOTICE in work.browser.get(work.open()).text
    work.do("on")
    work.do("on")
    assert work.exported() == ("10", "10", "handed in")


@pytest.mark.soak
def test_a_lab_without_a_solution_is_reported_and_one_that_passes_is_not():
    upload_lab(QUESTION, solution="")
    write_upload({"lab.yaml": CARD, "lesson.md": QUESTION, "solution.txt": "> answer etcd\n"}, folder="other")
    work = Assigned()
    upgrade()
    prove_all()
    assert "mine could not be checked after the upgrade, so try it yourself." in teachers_page(work)
    assert "It has no solution" in teachers_page(work)
    assert [(each.exercise, each.waived_steps) for each in ExerciseProof.objects.all()] == [("mine", set())] * 2


def test_a_corrected_upload_has_no_waiver():
    folder = upload_lab()
    upgrade()
    prove_all()
    (folder / "solution.txt").write_text("> begin\n")
    work = Assigned()
    assert "fails in the step" not in teachers_page(work)
    assert STEP_NOTICE not in work.browser.get(work.open()).text


def test_a_broken_upload_that_is_assigned_after_the_upgrade_is_waived():
    upload_lab(LESSON)
    upgrade()
    prove_all()
    work = Assigned()
    assert "still being checked after the upgrade: mine" in teachers_page(work)
    prove_all()
    assert ExerciseProof.objects.get(course=Course.objects.get()).waived_steps == {"Never"}


@pytest.mark.parametrize(("old", "new", "is_broken"), [in_soak("Which?", "Which one?", True), ("== 99", "< 99", False)])
def test_an_edited_lab_is_proven_again(old, new, is_broken):
    lesson = LESSON.replace("'false'", "'objects.pods.size() == 99'")
    upload_lab(lesson)
    work = Assigned()
    upgrade()
    prove_all()
    files = {"lab.yaml": CARD, "lesson.md": lesson.replace(old, new), "solution.txt": SOLUTION}
    archive = zipped({f"mine/{name}": text.encode() for name, text in files.items()})
    response = work.teacher.post(reverse("material"), {"labs": SimpleUploadedFile("own.zip", archive)})
    assert response.status_code == 302, response.context["problems"]
    work.configure("regrade")
    assert "still being checked after the upgrade: mine" in teachers_page(work)
    prove_all()
    for page in (teachers_page(work), work.teacher.get(reverse("material")).text):
        assert ("fails in the step “Never”" in page) == is_broken
    assert (STEP_NOTICE in work.browser.get(work.open()).text) == is_broken
    assert ("needs attention after the upgrade" in work.teacher.get(f"{work.base}assignments/").text) == is_broken


SLOW = NEVER.replace("'false'", "\"objects.pods.exists(p, p.status.phase == 'Succeeded')\"")
SLEEP = "> kubectl run once --image=busybox --restart=Never -- sleep 60\n> next\n"
BAD_SETUP = GOAL.replace("points:", "setup: |\n  > kubectl get pod missing\npoints:")


@pytest.mark.parametrize(
    ("lesson", "solution", "failures"),
    [
        (LESSON, SOLUTION, [("Never", "solution.txt:2", True)]),
        (GOAL, "> members\nother output\n> kill scheduler\n> next\n", [("Kill", "solution.txt:1", False)]),
        (SLOW + QUESTION, f"{SLEEP}> answer etcd\n", [("Never", "solution.txt:2", False)]),
        (QUESTION + NEVER, "> answer wrong\n> next\n", [("Name it", "solution.txt:1", False)]),
        (NEVER, "> members\n", [("Never", "lesson.md:3", True)]),
        (QUESTION + BAD_SETUP, "> answer etcd\n> next\n> kill scheduler\n", [("Kill", "lesson.md:12", True)]),
    ],
    ids=["impossible", "output", "slower", "answer", "last", "set-up"],
)
def test_only_an_impossible_step_is_waived(lesson, solution, failures):
    assert summary(prove_lab(upload_lab(lesson, solution))) == failures


@pytest.mark.soak
def test_a_waived_step_does_not_ask_for_its_failed_set_up():
    upload_lab(QUESTION + BAD_SETUP, "> answer etcd\n> next\n> kill scheduler\n")
    work = Assigned()
    upgrade()
    prove_all()
    assert "kubectl get pod missing" in teachers_page(work)
    assert "If you expect this failure" not in teachers_page(work)
    url = work.open()
    for page in (work.do("on"), work.browser.get(url).text):
        assert STEP_NOTICE in page
        assert "Undo your faults" not in page


@pytest.mark.parametrize(
    ("old", "new"), [("", ""), ("> run 10s", "> kubectl get pod missing")], ids=["leniency", "set-up"]
)
def test_a_drill_that_no_longer_works_gives_its_points(old, new):
    upload_drill(old, new)
    work = Assigned("drill/mine")
    upgrade()
    prove_all()
    assert "scripts.txt:" in teachers_page(work)
    page = work.browser.get(work.open()).text
    assert "no longer works after an upgrade" in page
    waived = {step for step, record in LabRun.objects.get().steps.items() if record["is_waived"]}
    assert waived == ({"cause", "repair"} if old else {"repair"})
    assert work.exported()[0] == ("2" if old else "1")
    assert ("The repair no longer works" in page) == (not old)
    assert "Submit diagnosis" in page
    assert "I cannot repair it" not in page
    offered = LabRun.objects.get().steps["cause"]["offered"]
    assert 'id="open-debrief"' in work.do("answer", offered[0], "0")
    assert work.exported()[2] == "handed in"


def test_a_drill_without_its_symptom_is_waived_as_a_whole():
    outcome = prove_variant(upload_drill("failed calling webhook\n> kubectl rollout", "other\n> kubectl rollout"), 1)
    assert summary(outcome) == [("cause", "scripts.txt:18", True), ("repair", "scripts.txt:18", True)]


def test_built_in_exercises_pass():
    assert prove_lab(current_folders(["basics-deployments"])["basics-deployments"]) == Outcome()
    assert prove_lab(pinned_folders("4cfee4b9")["why-three"]) == Outcome()
    assert prove_variant(current_folders(["service-unreachable"])["service-unreachable"], 1) == Outcome()
    assert prove_game_day(list_exercises(GAME_DAYS, "")[0]) == Outcome()


@pytest.mark.parametrize("when", ["before the upgrade", "before the proof", "after the proof"])
def test_an_exam_gives_the_points_of_a_task_that_cannot_be_set_up(when):
    upload_drill("> run 10s", "> kubectl get pod missing")
    work = Assigned("drill/mine")
    Assignment.objects.update(kind="exam", lab="cka-short", exam_tasks=["mine"])

    def sit():
        work.open()
        if run := LabRun.objects.first():
            assert DRILL_NOTICE in work.browser.get(reverse("lab", args=[run.cluster.name])).text
        ending.end(Exam.objects.get())
        checks.wait(run.pk if run else 0)

    events = [upgrade, prove_all]
    events.insert(["before the upgrade", "before the proof", "after the proof"].index(when), sit)
    for event in events:
        event()
    maximum = ExamTask.objects.get().maximum
    assert AssignmentWork.objects.get().points == (0 if when == "before the upgrade" else maximum)


def test_a_game_day_whose_objects_are_refused_opens_and_gives_its_points():
    folder = shutil.copytree(list_exercises(GAME_DAYS, "")[0], uploads_folder() / "own" / "mine")
    card = re.sub(r"(?m)^release:.*\n", "", (folder / "lab.yaml").read_text())
    (folder / "lab.yaml").write_text(card + OWN_SELECTOR)
    work = Assigned("game-day/mine")
    upgrade()
    prove_all()
    assert work.browser.get(work.open()).status_code == 200
    for _ in lab_named("mine").steps:
        work.do("on")
    points, maximum, _ = work.exported()
    assert points == maximum != "0"


SUCCEEDS = "> kubectl run once --restart=Never --image={} --command -- sh -c '{}'\n> run 20s\n> next\n"


def test_each_class_is_proven_with_its_own_images():
    upload_lab(SLOW + QUESTION, SUCCEEDS.format("example.com/shop:v1", 'test -n "$GREETING"') + "> answer etcd\n")
    work = Assigned()
    Course.objects.update(images={"shop": 'tags = ["v1"]\nports = [8080]\nenv = { GREETING = "Welcome" }\n'})
    other = courses.create("Other", "UTC", User.objects.get())
    copy = Assignment.objects.get()
    copy.pk, copy.course = None, other
    copy.save()
    upgrade()
    prove_all()
    assert {each.course: each.waived_steps for each in ExerciseProof.objects.all()} == {
        other: {"Never"},
        None: {"Never"},
    }
    assert "fails in the step" not in teachers_page(work)
    assert STEP_NOTICE not in work.browser.get(work.open()).text
    assert "without the images and the kit of a class" in work.teacher.get(reverse("material")).text


@pytest.mark.soak
def test_a_pod_downloads_from_the_kit_of_the_class():
    upload_lab(SLOW + QUESTION, SUCCEEDS.format("busybox", "wget -O- https://example.com/one.yaml") + "> answer etcd\n")
    Assigned()
    Course.objects.update(kit=store(kit_of(COURSE)))
    upgrade()
    prove_all()
    assert ExerciseProof.objects.get().course is None


DOWNLOAD = "> kubectl apply -f https://example.com/one.yaml\n"


@pytest.fixture
def with_kit():
    course = courses.create("Other", "UTC", None)
    Course.objects.update(kit=store(kit_of(COURSE)))
    course.refresh_from_db()
    return ClassContent.of(course)


def test_a_solution_that_needs_the_kit_waives_nothing(with_kit):
    assert prove_lab(upload_lab(NEVER, DOWNLOAD), with_kit) == unproven(NEEDS_KIT)
    without_kit = prove_lab(upload_lab(NEVER, DOWNLOAD.replace("example.com", "other.test")), with_kit)
    assert summary(without_kit) == [("Never", "solution.txt:1", True)]


def test_a_repair_that_needs_the_kit_waives_nothing(with_kit):
    scripts = upload_drill() / "scripts.txt"
    scripts.write_text(re.sub(r"(?m)^== *repair.*\n", rf"\g<0>{DOWNLOAD}", scripts.read_text()))
    assert prove_variant(scripts.parent, 1, with_kit) == unproven(NEEDS_KIT)


def test_a_design_that_needs_the_kit_waives_nothing(with_kit):
    folder = shutil.copytree(list_exercises(GAME_DAYS, "")[0], uploads_folder() / "own" / "mine")
    (folder / "designs.txt").write_text(f"== meets: from the kit\n{DOWNLOAD}")
    assert prove_game_day(folder, with_kit) == unproven(NEEDS_KIT)


def test_an_unreadable_run_blocks_no_proof():
    upload_lab()
    write_upload({"lab.yaml": CARD, "lesson.md": QUESTION}, folder="other")
    work = Assigned()
    work.open()
    upgrade()
    work.do("on")
    steps = LabRun.objects.get().steps
    steps["Never"]["gains"] = 5
    LabRun.objects.update(steps=steps)
    prove_all()
    assert set(ExerciseProof.objects.values_list("exercise", "state")) == {("mine", "done"), ("other", "done")}


@pytest.mark.parametrize(
    ("scale", "points"), [in_soak({}, "5"), ({"Never": 3, "Name it": 5}, "8")], ids=["own", "pinned"]
)
def test_a_step_that_no_longer_loads_costs_no_points(scale, points):
    upload_lab(NEVER.replace("'false'", "'('") + QUESTION, "> next\n> answer etcd\n")
    work = Assigned()
    Assignment.objects.update(scale=scale)
    upgrade()
    prove_all()
    page = teachers_page(work)
    assert "A step of mine cannot be loaded. Students skip it" in page
    assert "must still pass" not in page
    work.browser.get(work.open())
    work.do("on")
    work.do("answer", "etcd")
    assert work.exported() == (points, points, "handed in")
