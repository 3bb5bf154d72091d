"""Stores when a student has earned each point."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0061_campus_weeks"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignmentwork",
            name="point_history",
            field=models.JSONField(blank=True, default=list, help_text="of homework: the time and total of each rise"),
        ),
        migrations.AddField(
            model_name="experimentrun",
            name="requested",
            field=models.FloatField(default=0, help_text="wall-clock time of the start; 0 if it is unknown"),
        ),
    ]
