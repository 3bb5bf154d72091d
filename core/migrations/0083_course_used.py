"""Reading a class's grades, and restoring it, count as use."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Add `Course.used`."""

    dependencies = [("core", "0082_former_names")]

    operations = [
        migrations.AddField(
            model_name="course",
            name="used",
            field=models.FloatField(
                default=0, help_text="approximate wall-clock time of the last read of grades, or restore"
            ),
        ),
    ]
