from django.db import migrations, models

HAS_TEACHER_FAULTS = 'a teacher may have injected a fault; if not, judging need not search the journal for one'


class Migration(migrations.Migration):

    dependencies = [
        ('core', '0017_upgrade_stored_data'),
    ]

    operations = [
        migrations.AddField(
            model_name='student',
            name='browser',
            field=models.CharField(blank=True, help_text='digest that identifies the browser that joined last, for a repeated join', max_length=64),
        ),
        migrations.AddField(
            model_name='classroom',
            name='revealed',
            field=models.JSONField(blank=True, default=list, help_text='titles of the steps whose answer the class has seen, even if it is hidden again'),
        ),
        migrations.AddField(  # existing runs may hold such a fault
            model_name='labrun',
            name='has_teacher_faults',
            field=models.BooleanField(default=True, help_text=HAS_TEACHER_FAULTS),
        ),
        migrations.AlterField(
            model_name='labrun',
            name='has_teacher_faults',
            field=models.BooleanField(default=False, help_text=HAS_TEACHER_FAULTS),
        ),
    ]
