"""Requests the conversion of the stored exercises, unless the database is new."""

from typing import Any

from django.db import migrations
from django.db.models import Q


def request_steps(apps: Any, schema_editor: Any) -> None:
    """Uploads can exist without any row, so every database that an earlier release has used gets the steps."""

    def rows(model: str, app: str = "core") -> Any:
        return apps.get_model(app, model).objects.using(schema_editor.connection.alias)

    editions = list(rows("Edition").values_list("name", flat=True))
    has_assignments = rows("Assignment").exists()
    was_migrated = rows("ContentType", "contenttypes").exists()  # Django adds these rows after the last migration
    if not (was_migrated or editions or has_assignments):
        return
    rows("UpgradeStep").create(name="stored_exercises", data={"editions": editions})
    rows("UpgradeStep").create(name="exercise_proofs")
    unpinned = rows("Assignment").filter(Q(edition="", scale={}) | Q(kind="exam", release="0.1.0"))
    if assignments := list(unpinned.exclude(kind="cluster").values_list("pk", flat=True)):
        rows("UpgradeStep").create(name="pinned_exercises", data={"assignments": assignments})


class Migration(migrations.Migration):
    """It changes no grade."""

    dependencies = [
        ("contenttypes", "0002_remove_content_type_name"),
        ("core", "0102_converted_exercises"),
    ]

    operations = [
        migrations.RunPython(request_steps, migrations.RunPython.noop),
    ]
