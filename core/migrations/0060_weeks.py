"""Adds weeks and weights."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0059_open_book_exams"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="weight",
            field=models.FloatField(help_text="applies outside a week; null for the default of its kind", null=True),
        ),
        # Existing classes keep their totals.
        migrations.AddField(
            model_name="course",
            name="is_weighted",
            field=models.BooleanField(default=False, help_text="it is graded by week; otherwise its total sums points"),
        ),
        migrations.AlterField(
            model_name="course",
            name="is_weighted",
            field=models.BooleanField(default=True, help_text="it is graded by week; otherwise its total sums points"),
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
                ],
                max_length=10,
            ),
        ),
        migrations.AlterField(
            model_name="gradechange",
            name="assignment",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.CASCADE, related_name="changes", to="core.assignment"
            ),
        ),
        migrations.CreateModel(
            name="Week",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveIntegerField(help_text="it never changes")),
                ("title", models.CharField(blank=True, help_text="replaces the titles of its topics", max_length=100)),
                ("opens", models.FloatField(help_text="as in an assignment", null=True)),
                ("due", models.FloatField(help_text="as in an assignment", null=True)),
                ("closes", models.FloatField(help_text="as in an assignment", null=True)),
                ("weight", models.FloatField(default=5, help_text="relative to the other weights of the class")),
                (
                    "course",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="weeks", to="core.course"
                    ),
                ),
            ],
        ),
        migrations.AddField(
            model_name="assignment",
            name="week",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="assignments",
                to="core.week",
            ),
        ),
        migrations.AddField(
            model_name="gradechange",
            name="week",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.CASCADE, related_name="changes", to="core.week"
            ),
        ),
        migrations.AddConstraint(
            model_name="week",
            constraint=models.UniqueConstraint(fields=("course", "number"), name="one_week_per_number"),
        ),
    ]
