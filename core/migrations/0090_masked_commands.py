"""Masks the passwords in the commands that earlier releases have logged, and in their copies in submissions."""

from typing import Any

from django.db import migrations

from core.lib.confidential.commands import masked_log


def mask_logs(apps: Any, schema_editor: Any) -> None:
    """Read one log at a time."""

    def rows_of(model: str) -> Any:
        return apps.get_model("core", model).objects.using(schema_editor.connection.alias)

    tables = (
        (rows_of("StudentCommand"), "cluster"),
        (rows_of("WatchedCommand"), "cluster"),
        (rows_of("DrillEvent").filter(kind="command"), "run"),
    )
    for table, column in tables:
        for log in set(table.values_list(column, flat=True)):
            texts = dict(table.filter(**{column: log}).values_list("pk", "text"))
            for pk, masked in zip(texts, masked_log(list(texts.values())), strict=True):
                if masked != texts[pk]:
                    table.filter(pk=pk).update(text=masked)


def mask_submissions(apps: Any, schema_editor: Any) -> None:
    """Each language has its own copy of the commands."""
    submissions = apps.get_model("core", "FrozenSubmission").objects.using(schema_editor.connection.alias)
    for pk in list(submissions.values_list("pk", flat=True)):
        timelines = submissions.values_list("timelines", flat=True).get(pk=pk)
        masked = {language: _masked_timeline(entries) for language, entries in timelines.items()}
        if masked != timelines:
            submissions.filter(pk=pk).update(timelines=masked)


def _masked_timeline(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    texts = iter(masked_log([entry["text"] for entry in entries if entry["kind"] == "command"]))
    return [entry | {"text": next(texts)} if entry["kind"] == "command" else entry for entry in entries]


class Migration(migrations.Migration):
    """It changes no grade, because no check reads the text of a logged command."""

    dependencies = [
        ("core", "0089_practice_exams"),
    ]

    operations = [
        migrations.RunPython(mask_logs, migrations.RunPython.noop),
        migrations.RunPython(mask_submissions, migrations.RunPython.noop),
    ]
