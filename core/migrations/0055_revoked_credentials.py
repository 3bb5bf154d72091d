from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0054_cluster_instructors")]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name="credentials_revoked",
            field=models.FloatField(
                null=True, blank=True, help_text="wall-clock time; the API port refuses credentials from before it"
            ),
        ),
    ]
