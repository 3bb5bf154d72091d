"""Gives every class today's grading rules. A class that had other rules sends no scores until the step has compared them."""

from typing import Any

from django.db import migrations, models


def request_step(apps: Any, schema_editor: Any) -> None:
    """The renamed column still marks the classes that had the earlier rules."""
    alias = schema_editor.connection.alias
    if apps.get_model("core", "Course").objects.using(alias).filter(has_unconfirmed_totals=True).exists():
        apps.get_model("core", "UpgradeStep").objects.using(alias).get_or_create(name="course_totals")


class Migration(migrations.Migration):
    """`core.teaching.upgrade.course_totals` compares the rules."""

    dependencies = [
        ("core", "0105_missing_scores"),
    ]

    operations = [
        migrations.RenameField(model_name="course", old_name="has_earlier_grading", new_name="has_unconfirmed_totals"),
        migrations.AlterField(
            model_name="course",
            name="has_unconfirmed_totals",
            field=models.BooleanField(
                default=False, help_text="an upgrade has changed its grades, so no score goes to a platform"
            ),
        ),
        migrations.CreateModel(
            name="TotalChange",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("time", models.FloatField(help_text="wall-clock seconds")),
                ("before", models.JSONField(help_text="the fields of `week_grades.Total`")),
                ("after", models.JSONField(help_text="like `before`")),
                (
                    "grades",
                    models.JSONField(
                        default=list, help_text="week number or title, and both percentages, of each changed grade"
                    ),
                ),
                ("causes", models.JSONField(default=list, help_text="values of `Cause`")),
                ("enrollment", models.OneToOneField("core.enrollment", models.CASCADE, related_name="total_change")),
            ],
        ),
        migrations.RunPython(request_step, migrations.RunPython.noop),
    ]
