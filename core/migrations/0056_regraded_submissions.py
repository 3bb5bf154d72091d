import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0055_revoked_credentials")]

    operations = [
        migrations.AddField(
            model_name="archivedrun",
            name="source_id",
            field=models.BigIntegerField(null=True, help_text="ID of the deleted cluster"),
        ),
        migrations.AddField(
            model_name="frozensubmission",
            name="exercise_digest",
            field=models.CharField(max_length=12, blank=True, help_text="of the files that decide its verdicts"),
        ),
        migrations.AddField(
            model_name="frozensubmission",
            name="regrade",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="+", to="core.gradechange"
            ),
        ),
        migrations.AddField(
            model_name="frozensubmission",
            name="awaits_regrade",
            field=models.BooleanField(default=False, db_index=True, help_text="the check for `regrade` is queued"),
        ),
    ]
