"""Adds the drafts of *Your material*, and what a recording needs to know of a command."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds one table and three columns."""

    dependencies = [
        ("core", "0108_report_manifests"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="usercommand",
            name="is_mistake",
            field=models.BooleanField(default=False, help_text="whether its output reported a typo"),
        ),
        migrations.AddField(
            model_name="usercommand",
            name="start_revision",
            field=models.BigIntegerField(blank=True, help_text="the cluster's revision when it started", null=True),
        ),
        migrations.AddField(
            model_name="usercommand",
            name="end_revision",
            field=models.BigIntegerField(blank=True, help_text="the cluster's revision when it ended", null=True),
        ),
        migrations.CreateModel(
            name="ExerciseDraft",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "kind",
                    models.CharField(choices=[("lab", "Lab"), ("drill", "Drill"), ("demo", "Demo")], max_length=8),
                ),
                (
                    "name",
                    models.CharField(
                        help_text="the exercise's name; it can change until it is published", max_length=63
                    ),
                ),
                ("archive", models.BinaryField(help_text="a zip file with the exercise's files")),
                ("version", models.PositiveBigIntegerField(default=1, help_text="counts the changes of the files")),
                ("changed", models.FloatField(default=0, help_text="wall-clock time of the last change of the files")),
                (
                    "upload",
                    models.CharField(blank=True, help_text="the upload that has the published exercise", max_length=80),
                ),
                (
                    "published_digest",
                    models.CharField(
                        blank=True, help_text="a hash of the published files on which the draft is based", max_length=64
                    ),
                ),
                (
                    "supplied_files",
                    models.JSONField(
                        default=dict, help_text="path → hash of each file that a replay put into the home"
                    ),
                ),
                (
                    "editor_state",
                    models.JSONField(default=dict, help_text="what the editor keeps that is no part of the exercise"),
                ),
                ("proof", models.JSONField(default=dict, help_text="the result of the last proof")),
                (
                    "cluster",
                    models.OneToOneField(
                        help_text="the author works in it",
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="draft",
                        to="core.cluster",
                    ),
                ),
                (
                    "owner",
                    models.ForeignKey(
                        help_text="null on a private server without a login",
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                (
                    "trial_cluster",
                    models.OneToOneField(
                        help_text="the author tries the draft in it as a student",
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="tried_draft",
                        to="core.cluster",
                    ),
                ),
            ],
        ),
    ]
