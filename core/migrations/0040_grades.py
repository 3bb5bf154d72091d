"""Adds the policies of assignments, the history of grades, and archived runs."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0039_campus"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="classroom",
            name="answer_attempts",
            field=models.PositiveSmallIntegerField(help_text="for each question; null for no limit", null=True),
        ),
        migrations.AddField(
            model_name="classroom",
            name="attempts",
            field=models.PositiveSmallIntegerField(default=1, help_text="the number of runs that a student can start"),
        ),
        migrations.AddField(
            model_name="classroom",
            name="closes",
            field=models.FloatField(
                help_text="wall-clock time at which the last minute for earning points starts", null=True
            ),
        ),
        migrations.AddField(
            model_name="classroom",
            name="debriefs_open",
            field=models.FloatField(help_text="wall-clock seconds; null if debriefs open at once", null=True),
        ),
        migrations.AddField(
            model_name="classroom",
            name="edition",
            field=models.CharField(
                blank=True, default="", help_text="the pinned copy of its added exercises", max_length=32
            ),
        ),
        migrations.AddField(
            model_name="classroom",
            name="extra_minutes",
            field=models.PositiveSmallIntegerField(default=0, help_text="added to every student's exam"),
        ),
        migrations.AddField(
            model_name="exam",
            name="attempt",
            field=models.PositiveSmallIntegerField(default=1, help_text="the student's attempt that this exam is"),
        ),
        migrations.AddField(
            model_name="exam",
            name="heartbeat",
            field=models.FloatField(help_text="wall-clock time at which the server last kept its timer", null=True),
        ),
        migrations.AddField(
            model_name="exam",
            name="is_paused",
            field=models.BooleanField(default=False, help_text="an instructor has paused the class"),
        ),
        migrations.AddField(
            model_name="exam",
            name="stopped_seconds",
            field=models.FloatField(default=0, help_text="downtime and pauses, which the deadline includes"),
        ),
        migrations.AddField(
            model_name="examtask",
            name="awarded",
            field=models.PositiveSmallIntegerField(help_text="the points from an instructor's review", null=True),
        ),
        migrations.AddField(
            model_name="labrun",
            name="edition",
            field=models.CharField(
                blank=True, default="", help_text="the pinned copy that the lab is read from", max_length=32
            ),
        ),
        migrations.AddField(
            model_name="student",
            name="attempt",
            field=models.PositiveSmallIntegerField(default=1, help_text="the number of the current attempt"),
        ),
        migrations.AddField(
            model_name="student",
            name="extra_minutes",
            field=models.PositiveSmallIntegerField(default=0, help_text="added to this student's exam"),
        ),
        migrations.AddField(
            model_name="student",
            name="granted_attempts",
            field=models.PositiveSmallIntegerField(default=0, help_text="replaces a lower limit of the assignment"),
        ),
        migrations.AddField(
            model_name="student",
            name="is_excused",
            field=models.BooleanField(default=False, help_text="the assignment does not count for this student"),
        ),
        migrations.AddField(
            model_name="student",
            name="needs_review",
            field=models.BooleanField(default=False, help_text="a check is undecided"),
        ),
        migrations.AddField(
            model_name="student",
            name="override",
            field=models.FloatField(help_text="points from an instructor, which replace the earned ones", null=True),
        ),
        migrations.AlterField(
            model_name="examtask",
            name="outcome",
            field=models.CharField(
                choices=[
                    ("open", "the exam is running"),
                    ("waiting", "the repair is waiting for its check"),
                    ("passed", "the repair has passed"),
                    ("failed", "the repair has failed"),
                    ("unknown", "the check could not be evaluated"),
                    ("skipped", "the task has no cluster"),
                    ("broken", "the drill could not be set up or read"),
                    ("overload", "the learner's own workload exhausted the check"),
                    ("review", "the set-up or the check failed, so an instructor decides"),
                ],
                db_index=True,
                default="open",
                max_length=8,
            ),
        ),
        migrations.CreateModel(
            name="ArchivedRun",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("lab", models.CharField(max_length=63)),
                ("steps", models.JSONField(default=dict)),
                (
                    "experiments",
                    models.JSONField(default=list, help_text="the number and the outcome of each run of a game day"),
                ),
                (
                    "owner",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                (
                    "student",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="archived_runs",
                        to="core.student",
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="GradeChange",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("time", models.FloatField(help_text="wall-clock seconds")),
                (
                    "author",
                    models.CharField(
                        blank=True, help_text="a user name; empty on a server without logins", max_length=200
                    ),
                ),
                (
                    "action",
                    models.CharField(
                        choices=[
                            ("override", "Manual grade"),
                            ("excuse", "Excused"),
                            ("include", "No longer excused"),
                            ("regrade", "Regraded"),
                            ("time", "Extra minutes"),
                            ("attempt", "Allowed attempts"),
                            ("extend", "Extension"),
                            ("review", "Review of task"),
                        ],
                        max_length=10,
                    ),
                ),
                ("detail", models.CharField(blank=True, help_text="the values before and after", max_length=100)),
                ("note", models.TextField(blank=True)),
                (
                    "assignment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="changes", to="core.classroom"
                    ),
                ),
                (
                    "student",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="changes",
                        to="core.student",
                    ),
                ),
            ],
        ),
    ]
