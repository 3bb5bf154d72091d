"""Adds course kits, and the references to them from classes and home directories."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing classes and files have no kit."""

    dependencies = [
        ("core", "0035_class_images"),
    ]

    operations = [
        migrations.CreateModel(
            name="StoredKit",
            fields=[
                (
                    "digest",
                    models.CharField(
                        help_text="SHA-256 of the uncompressed content",
                        max_length=64,
                        primary_key=True,
                        serialize=False,
                    ),
                ),
                ("name", models.CharField(max_length=100)),
                ("created", models.FloatField(help_text="wall-clock seconds")),
                ("used", models.FloatField(help_text="wall-clock time at which it was last uploaded or replaced")),
                ("images", models.JSONField(default=dict, help_text="the descriptions that its clusters get")),
                ("content", models.BinaryField()),
            ],
        ),
        migrations.AddField(
            model_name="course",
            name="kit",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="core.storedkit",
            ),
        ),
        migrations.AddField(
            model_name="homefile",
            name="kit",
            field=models.ForeignKey(
                help_text="if set, the content is a path in this kit",
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="core.storedkit",
            ),
        ),
    ]
