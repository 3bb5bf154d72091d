"""Keeps the progress of demos whose scenes have changed."""

from typing import Any

from django.db import migrations, models

LAST_SCENES = {
    "autoscaling": 9,
    "election": 9,
    "minority-log": 4,
    "node": 9,
    "packet": 10,
    "prevote": 4,
    "quorum": 12,
    "retry-storm": 7,
    "rollout": 8,
    "split-vote": 5,
}


def mark_runs(apps: Any, schema_editor: Any) -> None:
    """Mark the runs of the earlier scripts, and whether they had reached their last scene."""
    database = schema_editor.connection.alias
    for name, last in LAST_SCENES.items():
        for demo in apps.get_model("core", "DemoRun").objects.using(database).filter(script=name):
            demo.edition = "earlier"
            is_completed = demo.act == last or str(last) in demo.acts
            demo.acts["completed" if is_completed else "unfinished"] = {}
            demo.save()
        for run in apps.get_model("core", "ArchivedRun").objects.using(database).filter(lab=f"demo/{name}"):
            run.steps["completed" if str(last) in run.steps else "unfinished"] = {}
            run.save()


class Migration(migrations.Migration):
    """The runs of other scripts continue."""

    dependencies = [
        ("core", "0067_report_diagrams"),
    ]

    operations = [
        migrations.AddField(
            model_name="demorun",
            name="edition",
            field=models.CharField(blank=True, help_text="a hash of the script's commands, if known", max_length=16),
        ),
        migrations.AddField(
            model_name="demorun",
            name="claimed",
            field=models.FloatField(default=0, help_text="wall-clock time at which it last became busy"),
        ),
        migrations.RunPython(mark_runs, migrations.RunPython.noop),
    ]
