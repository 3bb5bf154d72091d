"""Stores the moves and detours of a demo's presenter."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing runs have neither."""

    dependencies = [
        ("core", "0069_course_totals"),
    ]

    operations = [
        migrations.AddField(
            model_name="demorun",
            name="is_off_script",
            field=models.BooleanField(default=False, help_text="the presenter has interrupted the current scene"),
        ),
        migrations.AddField(
            model_name="demorun",
            name="left_at",
            field=models.PositiveSmallIntegerField(
                help_text="the first scene with changes by the presenter", null=True
            ),
        ),
        migrations.AddField(
            model_name="demorun",
            name="pauses",
            field=models.BooleanField(
                help_text="whether scenes pause the clock, if the presenter has chosen", null=True
            ),
        ),
        migrations.AddField(
            model_name="demorun",
            name="request",
            field=models.CharField(blank=True, help_text="the presenter's move, until it has been made", max_length=16),
        ),
    ]
