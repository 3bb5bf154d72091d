"""Adds the result of a user's command, for *Save as demo*."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """The status of an existing command is unknown."""

    dependencies = [("core", "0076_clock_stops")]

    operations = [
        migrations.AddField(
            "usercommand",
            "terminal",
            models.CharField(blank=True, default="", help_text="identifies the shell that read it", max_length=32),
        ),
        migrations.AddField(
            "usercommand",
            "status",
            models.SmallIntegerField(blank=True, help_text="the exit status; null if it is unknown", null=True),
        ),
        migrations.AddField(
            "usercommand",
            "has_error",
            models.BooleanField(default=False, help_text="whether it printed an error of kubectl"),
        ),
        migrations.AddField(
            "usercommand",
            "has_input",
            models.BooleanField(default=False, help_text="whether it read from the keyboard"),
        ),
        migrations.AddField(
            "usercommand",
            "container_lines",
            models.JSONField(blank=True, default=list, help_text="the commands typed in a container that it opened"),
        ),
    ]
