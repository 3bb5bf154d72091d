"""Adds the names of removed and renamed students, which a live drill's debrief masks."""

from django.db import migrations

from core.models.fields import JSONField


class Migration(migrations.Migration):
    """Existing live drills have none."""

    dependencies = [
        ("core", "0081_first_release"),
    ]

    operations = [
        migrations.AddField(
            model_name="livedrill",
            name="former_names",
            field=JSONField(
                blank=True,
                default=list,
                help_text="of removed and renamed students, which the debrief masks; empty once finished",
            ),
        ),
    ]
