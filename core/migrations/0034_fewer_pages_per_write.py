"""Drops the indexes on `cluster` alone, and AUTOINCREMENT, from the three tables that every write adds to."""

from django.db import migrations, models

from core.models.fields import RowIdField

RELATED_NAMES = {"revision": "revisions", "clusterobject": "objects_now", "journalentry": "journal"}


def changes(model):
    """SQLite copies the table to drop the index, and the copy has the new primary key. PostgreSQL's key does not change."""
    key = RowIdField(primary_key=True, serialize=False)
    cluster = models.ForeignKey("core.cluster", models.CASCADE, related_name=RELATED_NAMES[model], db_index=False)
    return [
        migrations.SeparateDatabaseAndState(state_operations=[migrations.AlterField(model, "id", key)]),
        migrations.AlterField(model, "cluster", cluster),
    ]


class Migration(migrations.Migration):
    """No row changes."""

    dependencies = [
        ("core", "0033_server_load"),
    ]

    operations = [operation for model in RELATED_NAMES for operation in changes(model)]
