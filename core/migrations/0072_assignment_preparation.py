"""Adds the setting that turns off the preparation of lab steps in an assignment, and its history entries."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing assignments keep editions that do not opt in, so the default changes nothing for them."""

    dependencies = [
        ("core", "0071_user_commands"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="refuses_preparation",
            field=models.BooleanField(default=False, help_text="students cannot have a lab's steps done for them"),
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
                    ("prepare", "Do it for me turned on"),
                    ("no-prepare", "Do it for me turned off"),
                ],
                max_length=10,
            ),
        ),
    ]
