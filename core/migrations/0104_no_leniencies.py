from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("core", "0103_request_exercise_conversion")]

    operations = [migrations.RemoveField("cluster", "leniencies")]
