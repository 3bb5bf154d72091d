"""Adds the draw for a class, and marks the existing classes, which keep their grading rules."""

from typing import Any

from django.db import migrations, models


def mark_classes(apps: Any, schema_editor: Any) -> None:
    """Keep every total, and every score on a learning platform."""
    apps.get_model("core", "Course").objects.using(schema_editor.connection.alias).update(has_earlier_grading=True)


class Migration(migrations.Migration):
    """Existing exams keep their draw for each student."""

    dependencies = [
        ("core", "0068_demo_editions"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="draw",
            field=models.CharField(
                choices=[
                    ("taught", "Once for the class, from the weeks already taught"),
                    ("all", "Once for the class, from all topics"),
                    ("student", "For each student, from all topics"),
                ],
                default="student",
                max_length=8,
            ),
        ),
        migrations.AddField(
            model_name="assignment",
            name="drawn_tasks",
            field=models.JSONField(
                blank=True, default=list, help_text="name, domain and points of each task of the class"
            ),
        ),
        migrations.AddField(
            model_name="assignment",
            name="drawn_topics",
            field=models.JSONField(
                blank=True, default=list, help_text="the names of the topics that the class's draw used"
            ),
        ),
        migrations.AddField(
            model_name="course",
            name="has_earlier_grading",
            field=models.BooleanField(
                default=False, help_text="as in 0.4.0, work counts once it opens, a week sums points, and no 0 is sent"
            ),
        ),
        migrations.AlterField(
            model_name="gradechange",
            name="action",
            field=models.CharField(
                choices=[
                    ("override", "Manual grade"),
                    ("excuse", "Excused"),
                    ("include", "No longer excused"),
                    ("regrade", "Regraded"),
                    ("time", "Extra minutes"),
                    ("attempt", "Allowed attempts"),
                    ("extend", "Extension"),
                    ("review", "Review of task"),
                    ("task", "Points of task"),
                    ("drop", "Task dropped"),
                    ("restore", "Task counted again"),
                    ("reopen", "Exam reopened"),
                    ("written", "Written answer"),
                    ("collect", "Work collected"),
                    ("maximum", "Maximum points"),
                    ("opens", "Opening date"),
                    ("due", "Due date"),
                    ("closes", "Closing date"),
                    ("debriefs", "Debrief date"),
                    ("campus", "Campus login required"),
                    ("any-login", "Campus login no longer required"),
                    ("answers", "Attempts per question"),
                    ("weight", "Weight"),
                    ("add", "Exercise added"),
                    ("remove", "Exercise removed"),
                    ("open-book", "Open-book exam"),
                    ("closed", "Closed-book exam"),
                    ("by-week", "Grade by week"),
                    ("by-points", "Grade by points"),
                    ("rules", "Switched to the current grading rules"),
                    ("wait", "Waited for a busy server"),
                ],
                max_length=10,
            ),
        ),
        migrations.RunPython(mark_classes, migrations.RunPython.noop),
    ]
