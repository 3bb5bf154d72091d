"""Records which terminal lines a batch has stored."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds one field."""

    dependencies = [
        ("core", "0063_editions"),
    ]

    operations = [
        migrations.AddField(
            model_name="home",
            name="stored_lines",
            field=models.JSONField(
                default=dict, help_text="web process → number of its last line in the history and the log"
            ),
        ),
    ]
