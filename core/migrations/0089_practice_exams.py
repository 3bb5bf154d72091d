from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0088_checks_files")]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="is_practice",
            field=models.BooleanField(
                default=False,
                help_text="an exam has public tasks and no weight from an instructor, so it does not count",
            ),
        ),
    ]
