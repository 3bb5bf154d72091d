"""An assignment of a built-in exercise keeps its edition, and its page shows what a regrade would change."""

import shutil
from datetime import UTC, datetime
from importlib import import_module
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from django.apps import apps
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from core.models import Assignment, AssignmentWork, Cluster, Course, Edition, FrozenSubmission, LabRun
from core.teaching.catalog import ARCHIVED
from core.teaching.classes.assigned_exams import exam_settings
from core.teaching.classes.assigning import pinning
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Check
from core.teaching.exams import plans
from core.teaching.exercise_format.loading import editions, registry
from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.steps import Broken
from core.teaching.runs.result import lab_of
from core.teaching.scripts.virtual_cluster import VirtualCluster, state_of
from tests.support.soak import in_soak
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)
migration = import_module("core.migrations.0063_editions")
PROBES, OTHER = "add-health-probes", "publish-a-web-server"


def upgrade(release, **stored):
    """Migrate the assignment as `release` stored it. The releases after the first arrived at hours 10, 20 and 30."""
    Assignment.objects.update(**{"edition": "", **stored})
    recorder = MigrationRecorder(connection)
    recorder.ensure_schema()
    for name, hour in zip(migration.FIRST_MIGRATIONS, (10, 20, 30), strict=True):
        recorder.migration_qs.update_or_create(app="core", name=name, defaults={"applied": at_hour(hour)})
    with patch.object(Assignment, "release", release, create=True):  # a later migration drops that column
        migration.pin_released_editions(apps, SimpleNamespace(connection=connection))
    return Assignment.objects.get()


def at_hour(hour):
    return datetime.fromtimestamp(3600 * hour, UTC)


def page_of(work):
    return work.teacher.get(f"{work.base}assignments/{work.number}/")


@pytest.fixture
def probes_lesson(tmp_path_factory, monkeypatch):
    """The lesson of a task in a catalog of two built-in tasks, which a test can change."""
    catalog = tmp_path_factory.mktemp("drills")
    for each in registry.current_folders([PROBES, OTHER]).values():
        shutil.copytree(each, catalog / each.name)
    monkeypatch.setattr(registry, "DRILLS", catalog)
    monkeypatch.setattr(formats()["drill"], "catalog", catalog)
    return next(catalog.glob(f"*{PROBES}")) / "lesson.md"


@pytest.mark.parametrize("activity", ["lab/basics-pods", f"drill/{PROBES}", "game-day/losing-a-node"])
def test_an_unchanged_copy_is_not_parsed_again(activity):
    work = Assigned(activity)
    assert lab_named(name := activity.split("/")[1], edition=Edition.objects.get().name) is lab_named(name)
    assert page_of(work).context["preview"] is None


@pytest.mark.parametrize("tasks", [[], [PROBES]], ids=["drawn", "chosen"])
def test_an_exam_keeps_its_tasks_on_every_host_until_a_regrade(probes_lesson, tasks):
    work = Assigned("exam/ckad-short")

    def configure(minutes):
        exam_settings.configure(Assignment.objects.get(), tasks, minutes, registry.drill_catalog().labs)

    def ticket():
        return lab_named(PROBES, 7, Assignment.objects.get().edition).steps[0].text

    configure(30)
    probes_lesson.write_text(probes_lesson.read_text().replace("Add probes", "Add `<b>`"))
    shutil.copytree(probes_lesson.parent, registry.DRILLS / "999-service-unreachable")
    shutil.rmtree(editions.editions_folder())
    configure(40)
    assert "Add probes" in ticket()
    assert tasks or {each.name for each in plans.candidates((), Assignment.objects.get())} == {PROBES, OTHER}
    assert "Add `&lt;b&gt;`" in page_of(work).text
    work.configure("regrade")
    assert "Add `<b>`" in ticket()


@pytest.mark.parametrize(("change", "points", "maximum"), [(("5", "20"), 20, 22), (("etcd", "kubelet"), 0, 7)])
def test_a_regrade_gives_the_points_of_its_preview(home, change, points, maximum):
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    work.configure("collect")
    write_lab(home, GOAL)
    stale = page_of(work).context["preview"]
    write_lab(home, QUESTION.replace(*change) + GOAL)
    assert "changed again" in work.configure("regrade", edition=stale.edition)
    page = page_of(work)
    assert f"Ada: 5 → {points} " in " ".join(page.text.split())
    assert page.context["preview"].new_maximum == maximum
    assert work.exported()[:2] == ("5", "7")
    work.configure("regrade", edition=page.context["preview"].edition)
    assert work.exported()[:2] == (str(points), str(maximum))


def test_the_preview_counts_a_run_without_records_as_the_regrade_does(home):
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    LabRun.objects.update(steps={})
    write_lab(home, QUESTION.replace("5", "20") + GOAL)
    preview = page_of(work).context["preview"]
    work.configure("regrade", edition=preview.edition)
    assert [each.points for each in preview.grades] == [AssignmentWork.objects.get().points] == [0]


def test_an_edition_lasts_as_long_as_a_frozen_submission_reads_it(home, monkeypatch):
    work = Assigned()
    work.open()
    work.configure("collect")
    write_lab(home, GOAL)
    pinning.update(Assignment.objects.get())
    monkeypatch.setattr(editions, "GRACE", -3600)
    pinning.delete_unused()
    assert Edition.objects.count() == 2
    FrozenSubmission.objects.all().delete()
    pinning.delete_unused()
    assert Edition.objects.get().name == Assignment.objects.get().edition


@pytest.mark.parametrize(
    ("release", "opened", "started", "commit"),
    [
        ("0.1.0", 5, 5, "6d0b96d3"),
        in_soak("0.1.0", 15, 15, "aea12f78"),
        in_soak("0.2.0", 5, 25, "a43662dc"),
        ("0.1.0", 15, 35, "2f1a4656"),
        in_soak("", 5, 35, "2f1a4656"),
    ],
)
def test_an_upgrade_restores_the_edition(release, opened, started, commit):
    work = Assigned("lab/five-wanted")
    url = work.open()
    Course.objects.update(opened=at_hour(opened).timestamp())
    Cluster.objects.update(created_at=at_hour(started))
    assert upgrade(release).edition == LabRun.objects.get().edition == commit
    assert work.browser.get(url).status_code == 200


def test_an_upgraded_exam_keeps_its_upload_and_its_built_in_task(folder):
    Assigned()
    exam = upgrade("0.2.0", kind="exam", exam_tasks=["mine", PROBES], edition=Edition.objects.get().name)
    shutil.rmtree(folder)
    assert lab_named("mine", edition=exam.edition).steps[0].title == "Name it"
    assert "httpGet" not in lab_named(PROBES, edition=exam.edition).steps[0].text


def test_a_model_repair_of_the_assigned_release_still_passes():
    work = Assigned(f"drill/{PROBES}")
    upgrade("0.2.0")
    work.open()
    run = LabRun.objects.get()
    session = DrillSession(run, lab_of(run))
    assert "httpGet" not in session.drill.ticket.text
    (repair,) = (each for each in session.drill.scripts.repairs if "use a command" in each.name)
    with VirtualCluster.restore(state_of(run.cluster)) as copy:
        copy.play(repair)
        assert Check(copy, session.expectations()).run().problems == ()
    work.configure("collect")
    assert "depends on a new check" in page_of(work).text


@pytest.mark.parametrize(("commit", "count"), list(zip(ARCHIVED, (12, 97, 176, 196, 196, 205, 211), strict=True)))
def test_every_released_exercise_loads(commit, count):
    labs = [lab_named(name, edition=commit) for name in registry.pinned_folders(commit)]
    assert len(labs) == count
    assert [step.problem for lab in labs for step in lab.steps if isinstance(step, Broken)] == []
    assert [str(problem) for lab in labs for problem in lab.translations.problems] == []
