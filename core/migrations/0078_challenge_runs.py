"""Adds the runs of challenges."""

import django.db.models.deletion
from django.db import migrations, models

from core.models.fields import JSONField


class Migration(migrations.Migration):
    """No existing row changes."""

    dependencies = [("core", "0077_command_results")]

    operations = [
        migrations.CreateModel(
            name="ChallengeRun",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("challenge", models.CharField(help_text="the challenge's name", max_length=63)),
                ("seed", models.PositiveIntegerField()),
                ("began", models.FloatField(help_text="virtual time of the start")),
                ("experiment", models.TextField(help_text="the chaos experiment, with its targets")),
                ("kubernetes", JSONField(default=dict, help_text="outcome → the copy's requests in each second")),
                (
                    "cluster",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="challenge_run", to="core.cluster"
                    ),
                ),
            ],
        ),
    ]
