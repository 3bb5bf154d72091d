"""Keeps the lessons of existing practice runs, because 0.5.0 rewrites the built-in labs."""

import re
import tarfile
from typing import Any

from django.db import migrations, models

from core.teaching.catalog import RELEASED_ARCHIVE

EDITION = "4cfee4b9"  # 0.4.0, whose labs have the step ids of all earlier releases


def released_labs() -> set[str]:
    """Return the names of the labs in `EDITION`. Drills and game days have no `solution.txt`."""
    with tarfile.open(RELEASED_ARCHIVE) as archive:
        return set(re.findall(rf"(?m)^{EDITION}/(?:\d+-)?([^/\n]+)/solution\.txt$", "\n".join(archive.getnames())))


def pin_runs(apps: Any, schema_editor: Any) -> None:
    """An assigned run has its edition already. Once archived, it follows its assignment."""
    database = schema_editor.connection.alias
    live = apps.get_model("core", "LabRun").objects.using(database).filter(edition="")
    archived = apps.get_model("core", "ArchivedRun").objects.using(database).filter(student=None)
    for runs in (live, archived):
        if runs.exists():
            runs.filter(lab__in=released_labs()).update(edition=EDITION)


class Migration(migrations.Migration):
    """It changes no grade."""

    dependencies = [
        ("core", "0072_assignment_preparation"),
    ]

    operations = [
        migrations.AddField(
            model_name="archivedrun",
            name="edition",
            field=models.CharField(blank=True, default="", help_text="that of a run outside a class", max_length=48),
        ),
        migrations.RunPython(pin_runs, migrations.RunPython.noop),
    ]
