"""Stores the token bucket of the waiting line, and when each student arrived."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """A student who is in line during the upgrade has no time of arrival until a later poll."""

    dependencies = [
        ("core", "0064_stored_lines"),
    ]

    operations = [
        migrations.AddField(
            model_name="serverload",
            name="allowance",
            field=models.FloatField(default=0, help_text="how many more students could be admitted at that time"),
        ),
        migrations.AddField(
            model_name="waitingstudent",
            name="arrived",
            field=models.FloatField(help_text="wall-clock start of the wait, which an absence resets", null=True),
        ),
        migrations.AlterField(
            model_name="serverload",
            name="admitted_at",
            field=models.FloatField(default=0, help_text="time at which the last student was admitted"),
        ),
        migrations.AlterField(
            model_name="serverload",
            name="page_wait",
            field=models.FloatField(default=0, help_text="the longest of its average waits, in seconds"),
        ),
    ]
