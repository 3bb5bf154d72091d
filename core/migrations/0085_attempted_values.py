"""Adds the record of the values that users have tried to write to a Secret."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """The record starts empty."""

    dependencies = [
        ("core", "0084_used_extension"),
    ]

    operations = [
        migrations.CreateModel(
            name="AttemptedValue",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("cluster", models.ForeignKey("core.cluster", models.CASCADE, related_name="+")),
                ("digest", models.CharField(help_text="of the key and the value", max_length=64)),
                ("key", models.BinaryField(help_text="under which the value was given")),
                ("value", models.BinaryField()),
            ],
            options={
                "constraints": [
                    models.UniqueConstraint(fields=("cluster", "digest"), name="one_row_per_attempted_value")
                ],
            },
        ),
    ]
