from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("core", "0095_kits_in_utf8")]

    operations = [migrations.RemoveField("cluster", "accepts_legacy_tokens")]
