import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0056_regraded_submissions")]

    operations = [
        migrations.CreateModel(
            name="StudentCommand",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("time", models.FloatField(help_text="wall-clock seconds")),
                ("text", models.TextField()),
                (
                    "cluster",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.cluster"),
                ),
            ],
            options={"ordering": ["pk"]},
        ),
    ]
