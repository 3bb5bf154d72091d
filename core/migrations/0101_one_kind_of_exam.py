"""Drops the column that selected the rules of an exam."""

from django.db import migrations


class Migration(migrations.Migration):
    """PostgreSQL cannot alter a table in the transaction that has updated rows which refer to it."""

    dependencies = [
        ("core", "0100_exam_points"),
    ]

    operations = [
        migrations.RemoveField(model_name="exam", name="has_diagnosis"),
    ]
