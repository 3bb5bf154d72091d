"""Adds the chosen tasks of an exam and credit for each goal. Existing exams keep their point for the diagnosis."""

from django.db import migrations, models

HAS_DIAGNOSIS = "the rules of 0.1.0 apply: one point for each diagnosis, and one for each repair"


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0042_grade_records"),
    ]

    operations = [
        migrations.AddField(
            model_name="classroom",
            name="exam_tasks",
            field=models.JSONField(
                blank=True, default=list, help_text="the names of an exam's chosen tasks; empty for a draw"
            ),
        ),
        migrations.AddField(
            model_name="classroom",
            name="exam_minutes",
            field=models.PositiveSmallIntegerField(help_text="an exam's time limit; null for the default", null=True),
        ),
        migrations.AddField(
            model_name="exam",
            name="has_diagnosis",
            field=models.BooleanField(default=True, help_text=HAS_DIAGNOSIS),
        ),
        migrations.AlterField(
            model_name="exam",
            name="has_diagnosis",
            field=models.BooleanField(default=False, help_text=HAS_DIAGNOSIS),
        ),
        migrations.AddField(
            model_name="examtask",
            name="credit",
            field=models.FloatField(default=0, help_text="the share of its points that a partial result earns"),
        ),
        migrations.AddField(
            model_name="examtask",
            name="met",
            field=models.JSONField(blank=True, default=list, help_text="whether each goal is met"),
        ),
        migrations.AddField(
            model_name="examtask",
            name="early_check",
            field=models.JSONField(
                blank=True, default=dict, help_text="a verdict from before the end, and its input's digest"
            ),
        ),
        migrations.AddField(
            model_name="examtask",
            name="suspended",
            field=models.FloatField(
                default=0, help_text="wall-clock time of the suspension that was last checked early"
            ),
        ),
        migrations.AlterField(
            model_name="examtask",
            name="awarded",
            field=models.FloatField(help_text="the points from an instructor's review", null=True),
        ),
        migrations.AlterField(
            model_name="examtask",
            name="outcome",
            field=models.CharField(
                choices=[
                    ("open", "the exam is running"),
                    ("waiting", "the repair is waiting for its check"),
                    ("passed", "the repair has passed"),
                    ("partial", "some goals of the task are met"),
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
    ]
