"""Renames four models without changing a table. Their content types and permissions keep their IDs."""

from functools import partial

from django.db import migrations, models
from django.db.models.functions import Replace
from django.utils.text import camel_case_to_spaces

NAMES = {"Classroom": "Assignment", "Student": "AssignmentWork", "Programme": "ChaosExperiment", "Showing": "DemoRun"}


def rename_content_types(names, apps, schema_editor):
    """Grants and admin log entries refer to these rows, so they follow the new names."""
    for pair in names.items():
        old, new = map(str.lower, pair)
        labels = (models.Value(camel_case_to_spaces(name)) for name in pair)
        content_types = apps.get_model("contenttypes", "ContentType").objects.filter(app_label="core", model=old)
        permissions = apps.get_model("auth", "Permission").objects.filter(content_type__in=content_types)
        permissions.update(codename=Replace("codename", models.Value(old), models.Value(new)))
        permissions.update(name=Replace("name", *labels))
        content_types.update(model=new)


STATE_OPERATIONS = [
    migrations.CreateModel(
        name="OtherCluster",
        fields=[
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("student", models.ForeignKey("core.student", models.CASCADE, related_name="+")),
            ("cluster", models.ForeignKey("core.cluster", models.CASCADE, related_name="+")),
        ],
        options={"db_table": "core_student_other_clusters", "unique_together": {("student", "cluster")}},
    ),
    migrations.AlterField(
        model_name="student",
        name="other_clusters",
        field=models.ManyToManyField(
            "core.cluster",
            through="core.OtherCluster",
            blank=True,
            related_name="other_students",
            help_text="of a run that has several, such as an exam",
        ),
    ),
    *(migrations.AlterModelTable(old, f"core_{old.lower()}") for old in NAMES),
    *(migrations.RenameModel(old, new) for old, new in NAMES.items()),
    migrations.AlterModelOptions("AssignmentWork", {"verbose_name_plural": "assignment work records"}),
    migrations.AlterField(
        "AssignmentWork",
        "classroom",
        models.ForeignKey("core.assignment", models.CASCADE, related_name="students", verbose_name="assignment"),
    ),
]


class Migration(migrations.Migration):
    dependencies = [("auth", "0012_alter_user_first_name_max_length"), ("core", "0057_student_commands")]

    operations = [
        migrations.RunPython(
            partial(rename_content_types, NAMES),
            partial(rename_content_types, {new: old for old, new in NAMES.items()}),
        ),
        migrations.SeparateDatabaseAndState(state_operations=STATE_OPERATIONS),
    ]
