from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0091_kept_values"),
    ]

    operations = [
        migrations.CreateModel(
            name="UpgradeStep",
            fields=[
                (
                    "name",
                    models.CharField(
                        help_text="a module of core.teaching.upgrade", max_length=64, primary_key=True, serialize=False
                    ),
                ),
                (
                    "data",
                    models.JSONField(
                        blank=True, default=dict, help_text="values of dropped columns, and what is already converted"
                    ),
                ),
            ],
        ),
    ]
