"""Stores the diagram of a resilience report."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing runs have no diagram."""

    dependencies = [
        ("core", "0066_waited_minutes"),
    ]

    operations = [
        migrations.AddField(
            model_name="resiliencerun",
            name="diagrams",
            field=models.JSONField(
                help_text="the document of the Application view with the findings, by language", null=True
            ),
        ),
    ]
