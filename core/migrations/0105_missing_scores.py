"""Requests the upgrade step that scores the runs of a release that stored no scores."""

from typing import Any

from django.db import migrations


def request_step(apps: Any, schema_editor: Any) -> None:
    """Only a run that still has its cluster can be scored."""
    alias = schema_editor.connection.alias
    works = apps.get_model("core", "AssignmentWork").objects.using(alias)
    if works.filter(maximum=None).exclude(cluster=None).exists():
        apps.get_model("core", "UpgradeStep").objects.using(alias).get_or_create(name="missing_scores")


class Migration(migrations.Migration):
    """Scoring needs the exercises and today's code, which a migration cannot use."""

    dependencies = [
        ("core", "0104_no_leniencies"),
    ]

    operations = [
        migrations.RunPython(request_step, migrations.RunPython.noop),
    ]
