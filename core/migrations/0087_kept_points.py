from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0086_new_names")]

    operations = [
        migrations.AddField(
            model_name="examtask",
            name="kept_points",
            field=models.FloatField(default=0, help_text="the best points from before the exam was reopened"),
        ),
        migrations.AddField(
            model_name="examtask",
            name="kept_submission",
            field=models.BigIntegerField(help_text="ID of the frozen submission that earned those", null=True),
        ),
    ]
