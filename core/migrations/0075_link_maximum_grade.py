"""Track the maximum grade that each link should have on its platform."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """An existing link gets its value in the next round, and is not marked as outdated."""

    dependencies = [
        ("core", "0074_cluster_options"),
    ]

    operations = [
        migrations.AddField(
            model_name="resourcelink",
            name="is_outdated",
            field=models.BooleanField(
                default=False,
                help_text="the maximum grade has changed, and the instructor has not sent the scores again",
            ),
        ),
        migrations.AddField(
            model_name="resourcelink",
            name="maximum_grade",
            field=models.FloatField(help_text="the value that the activity should have on the platform", null=True),
        ),
    ]
