"""Adds the time at which a demo stops a cluster's clock."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing clusters have no stop."""

    dependencies = [("core", "0075_link_maximum_grade")]

    operations = [
        migrations.AddField(
            "cluster",
            "clock_stop",
            models.FloatField(
                blank=True, help_text="virtual seconds that the clock cannot pass; null: no stop", null=True
            ),
        ),
        migrations.AddField(
            "cluster",
            "pauses_at_stop",
            models.BooleanField(default=False, help_text="whether the worker pauses the clock at clock_stop"),
        ),
    ]
