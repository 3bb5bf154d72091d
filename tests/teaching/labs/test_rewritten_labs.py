"""Work in a built-in lab outlasts an upgrade that rewrites the lab."""

import io
import shutil
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection

from core.models import ArchivedRun, Assignment, LabRun
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.exercise_format.loading import editions, registry
from core.teaching.exercise_format.loading.curriculum import APPENDED
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.grading import grade
from core.teaching.runs.progress import progress_of
from core.teaching.runs.result import lab_of
from core.web.common.access.visitor import Visitor
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned
from tests.support.teaching.labs.custom_lab import write_lab
from tests.support.upgrade.clusters import FIXTURES

pytestmark = pytest.mark.django_db(transaction=True)
migration = import_module("core.migrations.0073_practice_editions")
NAME = "why-three"


@pytest.fixture
def rewrite(tmp_path, monkeypatch):
    """Install the lab of 0.4.0, and return a function that replaces it."""
    folder = shutil.copytree(registry.pinned_folders(migration.EDITION)[NAME], tmp_path / "labs" / NAME)
    for other in registry.builtin_folders():
        if not other.name.endswith(NAME):
            (folder.parent / other.name).symlink_to(other)
    monkeypatch.setattr(registry, "CATALOGUE", folder.parent)

    def replace():
        shutil.rmtree(folder)
        write_lab(tmp_path, QUESTION + GOAL).rename(folder)

    return replace


def upgrade():
    LabRun.objects.update(edition="")
    ArchivedRun.objects.update(edition="")
    migration.pin_runs(apps, SimpleNamespace(connection=connection))


@pytest.mark.parametrize("is_earlier", [True, False], ids=["from-0.4.0", "current"])
def test_a_run_keeps_its_lesson_and_a_new_run_gets_the_new_one(client, rewrite, is_earlier):
    url, steps = client.post(f"/labs/{NAME}/").url, lab_named(NAME).steps
    client.post(f"{url}do/on")
    rewrite()
    if is_earlier:
        upgrade()
    assert client.get(url).context["step"].id == "One dies"
    assert lab_of(LabRun.objects.get()).steps == steps
    assert "Step 6 of 10" in client.get(f"/learn/steps/{NAME}/One is left/").text
    result = grade(io.BytesIO(client.get(f"{url}hand-in").content))
    assert (len(result.rows), result.notes) == (10, ())
    assert client.post(f"/labs/{NAME}/", follow=True).context["step"].id == "Name it"


@pytest.mark.parametrize("is_earlier", [True, False], ids=["from-0.4.0", "current"])
def test_a_lab_stays_completed_without_its_cluster(client, rewrite, monkeypatch, is_earlier):
    client.post(f"/labs/{NAME}/")
    LabRun.objects.update(steps={step.id: {"passed": 1.0} for step in lab_named(NAME).steps})
    ArchivedRun.archive(LabRun.objects.get().cluster_id, 1)
    LabRun.objects.all().delete()
    rewrite()
    if is_earlier:
        upgrade()
    monkeypatch.setattr(editions, "GRACE", -3600)
    pinning.delete_unused()
    item = progress_of(Visitor()).item("lab", NAME)
    assert (item.is_passed, item.first_try) == (True, (2, 2, 0))


def test_the_upgrade_pins_only_built_in_labs():
    built_in = set(map(registry.lab_name, registry.builtin_folders()))
    assert migration.released_labs() == built_in - {"admin-node-autoscaling", *APPENDED}


def test_a_submission_of_the_first_release_keeps_its_grade(rewrite):
    rewrite()
    with (FIXTURES / "6d0b96d3-why-three-run.cvz").open("rb") as file:
        assert [row.passed for row in grade(file).rows] == [True] * 10


@pytest.mark.parametrize("has_started", [True, False])
def test_a_regrade_moves_to_a_rewritten_lab_only_before_anyone_starts(rewrite, has_started):
    work = Assigned(f"lab/{NAME}")
    edition = Assignment.objects.get().edition
    if has_started:
        work.open()
    rewrite()
    assert ("was rewritten" in work.teacher.get(f"{work.base}assignments/{work.number}/").text) == has_started
    work.configure("regrade")
    assert (Assignment.objects.get().edition == edition) == has_started
    assert len(work.browser.get(work.open()).context["lab"].steps) == (10 if has_started else 2)


def test_a_rewritten_lab_blocks_no_other_regrade(rewrite):
    work = Assigned(f"lab/{NAME}")
    work.open()
    started = Assignment.objects.get()
    other = assignments.add(started.course, "lab", NAME, assignments.Schedule())
    rewrite()
    work.number = other.pk
    work.configure("regrade")
    assert Assignment.objects.get(edition=started.edition) == started


@pytest.mark.soak
def test_an_unreadable_lab_does_not_count_as_rewritten(rewrite):
    Assigned(f"lab/{NAME}").open()
    folder = registry.current_folders([NAME])[NAME]
    (folder / "lab.yaml").write_text("[")
    assert pinning.regrade_refusal(Assignment.objects.get()) == ""
