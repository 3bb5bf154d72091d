"""Stores the points of the exams that asked for diagnoses, and requests the conversion of the others."""

from django.apps.registry import Apps
from django.db import migrations, models

DIAGNOSIS_POINTS = REPAIR_POINTS = 1


def store_points(apps: Apps, schema_editor: object) -> None:
    """A task with a result keeps its points. Any other keeps the point of a correct diagnosis."""
    tasks = apps.get_model("core", "ExamTask").objects.filter(exam__has_diagnosis=True).exclude(outcome="skipped")
    for task in tasks.select_related("run").defer("state"):
        if task.outcome == "open" and task.run:
            task.is_diagnosed = task.run.steps.get("cause", {}).get("passed") is not None
        points = DIAGNOSIS_POINTS * task.is_diagnosed
        if task.outcome in ("open", "waiting"):
            task.kept_points = max(task.kept_points, points)
        elif task.outcome == "broken":
            task.stored_points = task.maximum
        else:
            task.stored_points = points + REPAIR_POINTS * (task.outcome in ("passed", "unknown"))
        task.save(update_fields=["is_diagnosed", "kept_points", "stored_points"])


def keep_books_open(apps: Apps, schema_editor: object) -> None:
    """An exam that had no rule left other work open."""
    apps.get_model("core", "Assignment").objects.filter(is_open_book=None).update(is_open_book=True)


def request_conversion(apps: Apps, schema_editor: object) -> None:
    """The step needs the exercises."""
    exams = apps.get_model("core", "Assignment").objects.filter(kind="exam")
    open_tasks = apps.get_model("core", "ExamTask").objects.filter(outcome="open")
    data = {
        "equal_points": list(exams.filter(has_earlier_exam_rules=True).values_list("pk", flat=True)),
        "open_tasks": list(open_tasks.filter(exam__has_diagnosis=True).values_list("pk", flat=True)),
    }
    lacks_subjects = any(each.drawn_topics and each.drawn_subjects is None for each in exams)
    if any(data.values()) or lacks_subjects or open_tasks.filter(exam__home=None).exists():
        apps.get_model("core", "UpgradeStep").objects.create(name="exam_points", data=data)


class Migration(migrations.Migration):
    """No task loses a point."""

    dependencies = [
        ("core", "0099_home_kubeconfigs"),
    ]

    operations = [
        migrations.AddField(
            model_name="examtask",
            name="stored_points",
            field=models.FloatField(help_text="replaces the points of its outcome until the next check", null=True),
        ),
        migrations.AlterField(
            model_name="examtask",
            name="is_diagnosed",
            field=models.BooleanField(default=False, help_text="a correct diagnosis has earned one of its points"),
        ),
        migrations.RunPython(store_points, migrations.RunPython.noop),
        migrations.RunPython(keep_books_open, migrations.RunPython.noop),
        migrations.RunPython(request_conversion, migrations.RunPython.noop),
    ]
