"""Stores the time that a student has waited in line."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing deadlines do not move."""

    dependencies = [
        ("core", "0065_admission"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignmentwork",
            name="waited_minutes",
            field=models.PositiveIntegerField(default=0, help_text="spent in line; added to both deadlines"),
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
                    ("wait", "Waited for a busy server"),
                ],
                max_length=10,
            ),
        ),
    ]
