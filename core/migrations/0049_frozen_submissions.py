"""Adds frozen submissions."""

import django.db.models.deletion
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.state import StateApps
from django.utils import timezone

MINUTE = 60


def skip_closed_work(apps: StateApps, editor: BaseDatabaseSchemaEditor) -> None:
    """Mark the work that has already closed, because its cluster may have changed since."""
    now = timezone.now().timestamp()
    for assignment in apps.get_model("core", "Classroom").objects.using(editor.connection.alias):
        ends = (assignment.closes and assignment.closes + MINUTE, assignment.course.closed)
        closing = min((end for end in ends if end is not None), default=now)
        if closing < now:
            assignment.students.update(frozen_closing=closing)
            extended = assignment.students.filter(extension__gt=closing - MINUTE, extension__lt=now - MINUTE)
            if assignment.due is not None or assignment.closes is not None:
                extended.update(frozen_closing=models.F("extension") + MINUTE)


class Migration(migrations.Migration):

    dependencies = [
        ('core', '0048_grade_corrections'),
    ]

    operations = [
        migrations.AddField(
            model_name="classroom",
            name="collecting_since",
            field=models.FloatField(help_text="wall-clock start of a collection that has not finished", null=True),
        ),
        migrations.AddField(
            model_name='student',
            name='frozen_closing',
            field=models.FloatField(help_text='the closing time for which the work was last frozen', null=True),
        ),
        migrations.CreateModel(
            name='FrozenSubmission',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('attempt', models.PositiveSmallIntegerField(default=1)),
                ('reason', models.CharField(choices=[('check', 'Check that earned points'), ('hand-in', 'Handed in'), ('collection', 'Work collected'), ('closing', 'Assignment closed'), ('exam', 'Exam ended'), ('regrade', 'Regraded'), ('deletion', 'Cluster deleted')], max_length=10)),
                ('time', models.FloatField(help_text='wall-clock seconds')),
                ('is_pending', models.BooleanField(db_index=True, default=False, help_text='an exam task lacks its verdict; other work lacks its cluster')),
                ('exercise', models.CharField(blank=True, help_text='empty for an empty cluster', max_length=63)),
                ('edition', models.CharField(blank=True, max_length=32)),
                ('seed', models.BigIntegerField(default=0)),
                ('source_id', models.BigIntegerField(help_text="ID of the student's cluster, which may have been deleted", null=True)),
                ('signing_key', models.TextField(blank=True, help_text='of that cluster, for a regrade; never exported')),
                ('has_teacher_faults', models.BooleanField(default=False)),
                ('points', models.FloatField(default=0, help_text='of the run; an exam task has its own')),
                ('copied', models.FloatField(help_text='wall-clock time at which the cluster was copied', null=True)),
                ('steps', models.JSONField(default=dict, help_text='the records of the lab run')),
                ('reports', models.JSONField(default=dict, help_text='language → the title, the text and the verdicts')),
                ('timelines', models.JSONField(default=dict, help_text='language → the commands and, in a drill, the API writes')),
                ('packed_files', models.BinaryField(default=b'', help_text='compressed JSON')),
                ('cluster', models.BinaryField(help_text='a cluster file; null if no copy could be made', null=True)),
                ('student', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='frozen_submissions', to='core.student')),
                ('task', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='frozen_submissions', to='core.examtask')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.RunPython(skip_closed_work, migrations.RunPython.noop),
    ]
