"""Adds the table of built images."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """Creates ImageRecord."""

    dependencies = [
        ("core", "0037_audit_batch"),
    ]

    operations = [
        migrations.CreateModel(
            name="ImageRecord",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("layer", "Layer"),
                            ("cache", "Cache"),
                            ("local", "Local"),
                            ("pulled", "Pulled"),
                            ("pushed", "Pushed"),
                        ],
                        max_length=8,
                    ),
                ),
                ("name", models.CharField(max_length=512)),
                ("content", models.TextField()),
                ("cluster", models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, to="core.cluster")),
            ],
            options={
                "constraints": [
                    models.UniqueConstraint(fields=("cluster", "kind", "name"), name="one_image_record_per_name")
                ],
            },
        ),
    ]
