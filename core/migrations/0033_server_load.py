"""Adds the load of the instance, and the line of students who wait for a cluster."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """The tables start empty."""

    dependencies = [
        ("core", "0032_webhook_calls"),
    ]

    operations = [
        migrations.CreateModel(
            name="ServerLoad",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "strained_since",
                    models.FloatField(default=0, help_text="time of the first strained sample of the latest episode"),
                ),
                ("strained_at", models.FloatField(default=0, help_text="time of its last strained sample")),
                ("running", models.PositiveIntegerField(default=0, help_text="running clusters in that sample")),
                (
                    "slow",
                    models.PositiveIntegerField(default=0, help_text="how many of them had a clock that lost time"),
                ),
                (
                    "page_wait",
                    models.FloatField(
                        default=0, help_text="seconds that page requests waited for a thread, on average"
                    ),
                ),
                (
                    "admitted_at",
                    models.FloatField(default=0, help_text="time at which the last waiting student's turn came"),
                ),
            ],
            options={
                "verbose_name_plural": "server load",
            },
        ),
        migrations.AddField(
            model_name="course",
            name="admits_all_until",
            field=models.FloatField(
                default=0,
                help_text="wall-clock time until which its students get a cluster even if the server is overloaded",
            ),
        ),
        migrations.CreateModel(
            name="WaitingStudent",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "polled",
                    models.FloatField(help_text="approximate wall-clock time of the waiting page's last request"),
                ),
                (
                    "student",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.student"
                    ),
                ),
            ],
        ),
    ]
