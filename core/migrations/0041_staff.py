"""Adds the staff of classes and uploads, lockouts and requests for deletion."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing classes stay open to every instructor."""

    dependencies = [
        ("core", "0040_grades"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="course",
            name="assistants",
            field=models.ManyToManyField(related_name="+", to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name="course",
            name="co_teachers",
            field=models.ManyToManyField(related_name="+", to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name="course",
            name="is_private",
            field=models.BooleanField(db_default=False, default=False, help_text="closed to other instructors"),
        ),
        migrations.AddField(
            model_name="enrollment",
            name="deletion_requested",
            field=models.FloatField(help_text="wall-clock time at which the person asked for it", null=True),
        ),
        migrations.AddField(
            model_name="enrollment",
            name="locked_out",
            field=models.FloatField(help_text="wall-clock time at which wrong words last reached a limit", null=True),
        ),
        migrations.CreateModel(
            name="Upload",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "is_private",
                    models.BooleanField(db_default=False, default=False, help_text="closed to other instructors"),
                ),
                ("name", models.CharField(help_text="its folder among the uploads", max_length=80, unique=True)),
                ("assistants", models.ManyToManyField(related_name="+", to=settings.AUTH_USER_MODEL)),
                ("co_teachers", models.ManyToManyField(related_name="+", to=settings.AUTH_USER_MODEL)),
                (
                    "teacher",
                    models.ForeignKey(
                        blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={
                "abstract": False,
            },
        ),
    ]
