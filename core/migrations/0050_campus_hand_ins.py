"""Scores get their hand-in times, and campus accounts record why they are connected."""

from typing import Any

from django.db import migrations, models


def update_rows(apps: Any, schema_editor: Any) -> None:
    """Mark the scores as undated, let the next round date the unsent ones, and clear unfilled student IDs."""
    alias = schema_editor.connection.alias
    apps.get_model("core", "IdentityProvider").objects.using(alias).update(last_resync=0)
    apps.get_model("core", "OutgoingScore").objects.using(alias).update(accepted_hand_in=0)
    launched = apps.get_model("core", "Enrollment").objects.using(alias).filter(identities__provider__kind="lti")
    launched.filter(student_id__regex=r"^\$[A-Za-z]+\.").update(student_id="")


class Migration(migrations.Migration):

    dependencies = [
        ('core', '0049_frozen_submissions'),
    ]

    operations = [
        migrations.AddField(
            model_name='identity',
            name='basis',
            field=models.CharField(choices=[('proof', 'Proof'), ('claim', 'Claim'), ('new', 'New')], default='proof', max_length=5),
        ),
        migrations.AddField(
            model_name='identity',
            name='is_stale',
            field=models.BooleanField(default=False, help_text='unused since the client ID changed, which can change subjects'),
        ),
        migrations.AddField(
            model_name='outgoingscore',
            name='accepted_hand_in',
            field=models.FloatField(help_text='the `handed_in` that the platform has; 0 if it chose the date', null=True),
        ),
        migrations.AddField(
            model_name='outgoingscore',
            name='handed_in',
            field=models.FloatField(help_text='wall-clock time of the hand-in, if there is one to report', null=True),
        ),
        migrations.RunPython(update_rows, migrations.RunPython.noop),
    ]
