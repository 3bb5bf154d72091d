"""Keeps the lessons of existing practice runs, because 0.5.0 rewrites the built-in labs, and adds reviews."""

import re
import tarfile
from typing import Any

from django.conf import settings
from django.db import migrations, models

from core.models.fields import JSONField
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
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="archivedrun",
            name="edition",
            field=models.CharField(blank=True, default="", help_text="that of a run outside a class", max_length=48),
        ),
        migrations.CreateModel(
            name="Review",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("owner", models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, null=True, related_name="+")),
                ("enrollment", models.ForeignKey("core.enrollment", models.CASCADE, null=True, related_name="reviews")),
                ("topic", models.CharField(help_text="the topic after which it was offered", max_length=63)),
                ("subjects", JSONField(default=list, help_text="the subjects or the lab step that it was about")),
            ],
        ),
        migrations.RunPython(pin_runs, migrations.RunPython.noop),
    ]
