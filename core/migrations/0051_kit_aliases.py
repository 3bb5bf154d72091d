"""Stores the aliases of a kit."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('core', '0050_campus_hand_ins'),
    ]

    operations = [
        migrations.AddField(
            model_name='storedkit',
            name='aliases',
            field=models.TextField(blank=True, default='', help_text='the aliases that its clusters get, as JSON'),
        ),
    ]
