from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("core", "0094_one_worker_role")]

    operations = [migrations.RemoveField("cluster", "accepts_legacy_tokens")]
