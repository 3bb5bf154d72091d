"""Adds the choice of whether an exam leaves a student's other work open."""

from django.apps.registry import Apps
from django.db import migrations, models


def mark_earlier_exams(apps: Apps, schema_editor: object) -> None:
    """Record that the instructors of the existing exams have not chosen."""
    apps.get_model("core", "Assignment").objects.filter(kind="exam").update(is_open_book=None)


class Migration(migrations.Migration):
    """Existing exams leave other work open."""

    dependencies = [("core", "0058_model_names")]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="is_open_book",
            field=models.BooleanField(
                default=False,
                help_text="an exam leaves other work open; null for an earlier exam, which does too",
                null=True,
            ),
        ),
        migrations.RunPython(mark_earlier_exams, migrations.RunPython.noop),
    ]
