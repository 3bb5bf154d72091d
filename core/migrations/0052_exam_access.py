"""Adds held debriefs, the required campus login and the browsers of an exam."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """Existing exams keep their rules."""

    dependencies = [
        ('core', '0051_kit_aliases'),
    ]

    operations = [
        migrations.AddField(
            model_name='classroom',
            name='holds_debriefs',
            field=models.BooleanField(default=False, help_text='without a date, its debriefs stay closed'),
        ),
        migrations.AddField(
            model_name='classroom',
            name='requires_campus_login',
            field=models.BooleanField(default=False, help_text='a word does not open this exam'),
        ),
        migrations.AddField(
            model_name='exam',
            name='browsers',
            field=models.JSONField(blank=True, default=dict, help_text='digest of a session → wall-clock time at which it opened the running exam'),
        ),
        migrations.AlterField(
            model_name='classroom',
            name='debriefs_open',
            field=models.FloatField(help_text='wall-clock seconds; if null, `holds_debriefs` decides', null=True),
        ),
        migrations.AlterField(
            model_name='gradechange',
            name='action',
            field=models.CharField(choices=[('override', 'Manual grade'), ('excuse', 'Excused'), ('include', 'No longer excused'), ('regrade', 'Regraded'), ('time', 'Extra minutes'), ('attempt', 'Allowed attempts'), ('extend', 'Extension'), ('review', 'Review of task'), ('task', 'Points of task'), ('drop', 'Task dropped'), ('restore', 'Task counted again'), ('reopen', 'Exam reopened'), ('written', 'Written answer'), ('collect', 'Work collected'), ('maximum', 'Maximum points'), ('opens', 'Opening date'), ('due', 'Due date'), ('closes', 'Closing date'), ('debriefs', 'Debrief date'), ('campus', 'Campus login required'), ('any-login', 'Campus login no longer required'), ('answers', 'Attempts per question')], max_length=10),
        ),
    ]
