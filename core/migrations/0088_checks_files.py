from django.db import migrations, models


def mark_game_days(apps, schema_editor):
    """Other runs get their value when they are next opened or checked."""
    runs = apps.get_model("core", "LabRun").objects.filter(cluster__student__classroom__kind="game-day")
    runs.update(checks_files=True)


class Migration(migrations.Migration):
    dependencies = [("core", "0087_kept_points")]

    operations = [
        migrations.AddField(
            model_name="labrun",
            name="checks_files",
            field=models.BooleanField(
                default=False,
                help_text="its grade can depend on files in containers or on nodes, so an instructor gets no shell",
            ),
        ),
        migrations.RunPython(mark_game_days, migrations.RunPython.noop),
    ]
