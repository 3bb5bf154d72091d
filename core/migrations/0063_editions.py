"""Stores editions in the database, and gives each assignment of a built-in exercise the edition of its release."""

import re
import tarfile
from bisect import bisect
from collections import defaultdict

from django.db import migrations, models
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Q

from core.teaching.catalog import RELEASED, RELEASED_ARCHIVE

FIRST_MIGRATIONS = ("0017_upgrade_stored_data", "0035_class_images", "0044_leniencies")  # of RELEASED[1:]
RELEASE_INDEXES = {"0.1.0": 1, "0.2.0": 2, "": 3}
UPGRADE_SECONDS = 60  # migrations within this time belong to one upgrade


def released_exercises():
    """Return the names of the built-in exercises by commit."""
    names = defaultdict(set)
    with tarfile.open(RELEASED_ARCHIVE) as archive:
        for commit, folder, *_ in (path.split("/") for path in archive.getnames()):
            names[commit].add(re.sub(r"^\d+-", "", folder))
    return names


def release_index(assignment, runs, upgrades):
    """Return the release of the assignment, or that of its last start or regrade: a cluster must match its ticket."""
    made = RELEASE_INDEXES[assignment.release]
    times = [time.timestamp() for time in runs.values_list("cluster__created_at", flat=True)]
    times += filter(None, assignment.students.values_list("exams__started", flat=True))
    times += assignment.changes.filter(action="regrade").values_list("time", flat=True)
    if made == 1 and assignment.kind == "exam" and not assignment.students.exclude(exams=None).exists():
        made = 3  # it has no tasks yet, so it keeps the draws and the maximum that later releases gave it
    if made == 1 and assignment.kind == "lab":
        if assignment.scale:  # it has the steps of the release that stored it
            times.append(upgrades[1] + UPGRADE_SECONDS)
        if assignment.course.opened < upgrades[0] and assignment == assignment.course.assignments.earliest("pk"):
            made = 0
    return max(made, bisect(upgrades, max(times, default=0)))


def with_release(edition, commit):
    """Return the name of an edition that also has the built-in exercises of a commit."""
    return commit if edition in ("", "empty") else f"{edition}+{commit}"


def pin_released_editions(apps, schema_editor):
    """Only the last release has frozen submissions, so its exercises have judged them all."""

    def rows(model):
        return apps.get_model("core", model).objects.using(schema_editor.connection.alias)

    assignments = list(rows("Assignment").filter(Q(edition="") | Q(kind="exam")).exclude(kind="cluster"))
    if not assignments:
        return
    recorded = MigrationRecorder(schema_editor.connection).migration_qs.filter(app="core")
    upgrades = [recorded.get(name=name).applied.timestamp() for name in FIRST_MIGRATIONS]
    exercises = released_exercises()
    for assignment in assignments:
        is_assigned = Q(cluster__student__classroom=assignment) | Q(cluster__other_students__classroom=assignment)
        runs = rows("LabRun").filter(is_assigned)
        names = exercises[RELEASED[-1]] & set(assignment.exam_tasks) if assignment.kind == "exam" else {assignment.lab}
        commits = [each for each in RELEASED[release_index(assignment, runs, upgrades) :] if names <= exercises[each]]
        if not commits:  # an added exercise, which the next start pins
            continue
        assignment.edition = with_release(assignment.edition, commits[0])
        assignment.save(update_fields=["edition"])
        runs.update(edition=assignment.edition)
        submissions = rows("FrozenSubmission").filter(student__classroom=assignment)
        for edition in set(submissions.values_list("edition", flat=True)):
            submissions.filter(edition=edition).update(edition=with_release(edition, RELEASED[-1]))


class Migration(migrations.Migration):
    """It changes no grade."""

    dependencies = [
        ("core", "0062_point_history"),
    ]

    operations = [
        migrations.CreateModel(
            name="Edition",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("name", models.CharField(help_text="a hash of the files", max_length=32, unique=True)),
                ("archive", models.BinaryField(help_text="a zip file with a folder for each exercise")),
                ("pinned", models.FloatField(help_text="wall-clock time at which an assignment last pinned it")),
            ],
        ),
        migrations.AlterField(
            model_name="assignment",
            name="edition",
            field=models.CharField(blank=True, default="", help_text="the pinned copy of its exercises", max_length=48),
        ),
        migrations.AlterField(
            model_name="assignment",
            name="scale",
            field=models.JSONField(
                blank=True, default=dict, help_text="step id → points, if an earlier release stored them"
            ),
        ),
        migrations.AlterField(
            model_name="frozensubmission",
            name="edition",
            field=models.CharField(blank=True, max_length=48),
        ),
        migrations.AlterField(
            model_name="labrun",
            name="edition",
            field=models.CharField(
                blank=True, default="", help_text="the pinned copy that the lab is read from", max_length=48
            ),
        ),
        migrations.RunPython(pin_released_editions, migrations.RunPython.noop),
    ]
