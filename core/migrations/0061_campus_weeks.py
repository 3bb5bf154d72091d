"""Adds the link of a week, the hold on scores after a restore, and the cause of a failed score."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0060_weeks"),
    ]

    operations = [
        migrations.AddField(
            model_name="course",
            name="holds_scores",
            field=models.BooleanField(default=False, help_text="after a restore, no score goes to a platform"),
        ),
        migrations.AddField(
            model_name="outgoingscore",
            name="cause",
            field=models.CharField(blank=True, help_text="the kind of error, which selects its remedy", max_length=20),
        ),
        migrations.AddField(
            model_name="resourcelink",
            name="week",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.CASCADE, related_name="links", to="core.week"
            ),
        ),
        migrations.AlterField(
            model_name="resourcelink",
            name="assignment",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.CASCADE, related_name="links", to="core.assignment"
            ),
        ),
    ]
