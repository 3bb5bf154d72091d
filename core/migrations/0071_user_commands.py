"""Adds the log of commands for Save as demo."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """The log starts empty."""

    dependencies = [
        ("core", "0070_demo_detours"),
    ]

    operations = [
        migrations.CreateModel(
            name="UserCommand",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("time", models.FloatField(help_text="virtual seconds")),
                ("seq", models.BigIntegerField(help_text="last journal entry before the command")),
                ("text", models.TextField()),
                ("directory", models.TextField(help_text="the working directory")),
                (
                    "files",
                    models.JSONField(
                        default=dict, help_text="the home files that it names: path → text, or null if it is not stored"
                    ),
                ),
                (
                    "cluster",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.cluster"),
                ),
                (
                    "home",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.home"),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
    ]
