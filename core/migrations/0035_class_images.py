"""Adds a class's image descriptions, and its option to refuse unknown images."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing classes have no descriptions, and allow every image."""

    dependencies = [
        ("core", "0034_fewer_pages_per_write"),
    ]

    operations = [
        migrations.AddField(
            model_name="course",
            name="has_known_images_only",
            field=models.BooleanField(default=False, help_text="its labs cannot pull unknown images"),
        ),
        migrations.AddField(
            model_name="course",
            name="images",
            field=models.JSONField(
                blank=True, default=dict, help_text="last part of an image's name → its description"
            ),
        ),
    ]
