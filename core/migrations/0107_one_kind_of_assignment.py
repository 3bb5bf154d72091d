from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0106_total_changes"),
    ]

    operations = [
        migrations.RemoveField(
            model_name="assignment",
            name="has_earlier_exam_rules",
        ),
        migrations.RemoveField(
            model_name="assignment",
            name="release",
        ),
        migrations.AlterField(
            model_name="assignment",
            name="drawn_subjects",
            field=models.JSONField(blank=True, help_text="like `drawn_topics`; null before the draw", null=True),
        ),
        migrations.AlterField(
            model_name="assignment",
            name="is_open_book",
            field=models.BooleanField(default=False, help_text="an exam leaves other work open"),
        ),
    ]
