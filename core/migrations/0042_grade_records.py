"""Adds the scale of an assignment, the forks of a class, and more kinds of grade changes."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """`up` pins the scale of existing assignments."""

    dependencies = [
        ("core", "0041_staff"),
    ]

    operations = [
        migrations.AddField(
            model_name="archivedrun",
            name="ended",
            field=models.FloatField(default=0, help_text="wall-clock time at which its cluster was deleted"),
        ),
        migrations.AddField(
            model_name="classroom",
            name="manual_maximum",
            field=models.FloatField(default=0, help_text="the maximum points of an empty cluster"),
        ),
        migrations.AddField(
            model_name="classroom",
            name="scale",
            field=models.JSONField(
                blank=True, default=dict, help_text="step id → points of a built-in exercise, as it was assigned"
            ),
        ),
        migrations.AddField(
            model_name="course",
            name="forks",
            field=models.ManyToManyField(
                blank=True,
                help_text="of its students' clusters; only its staff opens them",
                related_name="forked_in",
                to="core.cluster",
            ),
        ),
        migrations.AddField(
            model_name="identityprovider",
            name="last_resync",
            field=models.FloatField(default=0, help_text="wall-clock time at which a round last read every gradebook"),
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
                    ("written", "Written answer"),
                    ("collect", "Work collected"),
                    ("maximum", "Maximum points"),
                    ("opens", "Opening date"),
                    ("due", "Due date"),
                    ("closes", "Closing date"),
                    ("debriefs", "Debrief date"),
                    ("answers", "Attempts per question"),
                ],
                max_length=10,
            ),
        ),
    ]
