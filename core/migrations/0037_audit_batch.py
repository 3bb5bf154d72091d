"""Adds the queue of audit events."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """The table starts empty."""

    dependencies = [
        ("core", "0036_kits"),
    ]

    operations = [
        migrations.CreateModel(
            name="AuditBatch",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("lines", models.TextField(help_text="one audit event on each line, as JSON")),
                (
                    "from_client",
                    models.BooleanField(help_text="has a request of a user or a Pod, so it is written without delay"),
                ),
                ("cluster", models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, to="core.cluster")),
            ],
            options={
                "verbose_name_plural": "audit batches",
            },
        ),
    ]
