from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0090_masked_commands"),
    ]

    operations = [
        migrations.AddField(
            model_name="frozensubmission",
            name="packed_values",
            field=models.BinaryField(
                default=b"", help_text="confidential values of the deleted cluster that it repeats"
            ),
        ),
    ]
