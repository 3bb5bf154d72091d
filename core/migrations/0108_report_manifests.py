"""Lets a run of a resilience report keep its input. Earlier runs have none, so they cannot open as a cluster."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Adds one optional column."""

    dependencies = [
        ("core", "0107_one_kind_of_assignment"),
    ]

    operations = [
        migrations.AddField(
            model_name="resiliencerun",
            name="manifests",
            field=models.BinaryField(help_text="the uploaded objects without the values of Secrets", null=True),
        ),
    ]
