from django.db import migrations, models


def mark_used_extensions(apps, schema_editor):
    """Work that was handed in after its extension was granted stays handed in."""
    for work in apps.get_model("core", "AssignmentWork").objects.exclude(extension=None):
        granted = work.changes.filter(action="extend").order_by("pk").values_list("time", flat=True).last() or 0
        if any(each["time"] >= granted for each in work.submissions):
            work.used_extension = work.extension
            work.save(update_fields=["used_extension"])


class Migration(migrations.Migration):
    dependencies = [("core", "0083_course_used")]

    operations = [
        migrations.AddField(
            model_name="assignmentwork",
            name="used_extension",
            field=models.FloatField(help_text="the value of `extension` at the last hand-in", null=True),
        ),
        migrations.RunPython(mark_used_extensions, migrations.RunPython.noop),
    ]
