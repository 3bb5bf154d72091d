from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0085_attempted_values")]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="assigned",
            field=models.FloatField(default=0, help_text="wall-clock seconds; 0 if an earlier release has added it"),
        ),
        migrations.AddField(
            model_name="enrollment",
            name="unapproved_since",
            field=models.FloatField(
                help_text="wall-clock time at which the person added this entry; null once someone vouches for it",
                null=True,
            ),
        ),
    ]
