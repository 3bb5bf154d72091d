"""Adds the setting that turns off the preparation of lab steps in an assignment."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing assignments keep editions that do not opt in, so the default changes nothing for them."""

    dependencies = [
        ("core", "0071_user_commands"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="refuses_preparation",
            field=models.BooleanField(default=False, help_text="students cannot have a lab's steps done for them"),
        ),
    ]
