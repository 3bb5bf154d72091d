"""Adds live drills, requests for help, and the commands that staff can watch."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """No existing row changes."""

    dependencies = [
        ("core", "0078_challenge_runs"),
    ]

    operations = [
        migrations.AddField(
            model_name="assignment",
            name="faults",
            field=models.JSONField(
                blank=True, default=list, help_text="the faults that an instructor has chosen from the list"
            ),
        ),
        migrations.AddField(
            model_name="assignment",
            name="pauses",
            field=models.JSONField(
                blank=True, default=list, help_text="wall-clock start and end of the latest such pauses"
            ),
        ),
        migrations.AddField(
            model_name="assignmentwork",
            name="help_answered",
            field=models.FloatField(help_text="wall-clock time at which staff answered the last request", null=True),
        ),
        migrations.AddField(
            model_name="assignmentwork",
            name="help_requested",
            field=models.FloatField(help_text="wall-clock seconds; null without an open request", null=True),
        ),
        migrations.AddField(
            model_name="enrollment",
            name="followers",
            field=models.JSONField(
                blank=True,
                default=dict,
                help_text="cluster ID/login of a member of the staff → wall-clock time until which they follow",
            ),
        ),
        migrations.AddField(
            model_name="enrollment",
            name="watching_explained",
            field=models.FloatField(
                help_text="wall-clock time at which a page told the person who can read their commands", null=True
            ),
        ),
        migrations.AddField(
            model_name="ownpoll",
            name="translations",
            field=models.JSONField(blank=True, default=dict, help_text="by language, each text with its translation"),
        ),
        migrations.CreateModel(
            name="LiveDrill",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "kind",
                    models.CharField(
                        choices=[("drill", "Drill"), ("challenge", "Challenge")], default="drill", max_length=16
                    ),
                ),
                ("exercise", models.CharField(help_text="the name of the drill or the challenge", max_length=63)),
                (
                    "edition",
                    models.CharField(
                        blank=True, default="", help_text="the pinned copy of the exercise", max_length=48
                    ),
                ),
                ("seed", models.PositiveIntegerField(help_text="selects the one variant that all teams get")),
                ("team_size", models.PositiveSmallIntegerField(help_text="a latecomer can make a team larger")),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("waiting", "Waiting"),
                            ("starting", "Starting"),
                            ("running", "Running"),
                            ("paused", "Paused"),
                            ("debrief", "Debrief"),
                            ("finished", "Finished"),
                        ],
                        default="waiting",
                        max_length=16,
                    ),
                ),
                ("created", models.FloatField(help_text="wall-clock seconds")),
                (
                    "resumed",
                    models.FloatField(help_text="wall-clock time at which it last started or resumed", null=True),
                ),
                ("ended", models.FloatField(help_text="wall-clock time at which an instructor ended it", null=True)),
                (
                    "began",
                    models.FloatField(
                        help_text="virtual time of the start, which is the same in all clusters", null=True
                    ),
                ),
                ("seconds", models.FloatField(help_text="virtual seconds from the start to the end", null=True)),
                (
                    "faults",
                    models.JSONField(blank=True, default=list, help_text="the faults that an instructor has added"),
                ),
                (
                    "debrief",
                    models.JSONField(
                        blank=True, default=dict, help_text="the current step of the debrief, and what it shows"
                    ),
                ),
                (
                    "course",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="live_drills", to="core.course"
                    ),
                ),
                (
                    "poll",
                    models.ForeignKey(
                        blank=True,
                        help_text="asks for the diagnosis in the debrief",
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="core.ownpoll",
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Projection",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("requested", models.FloatField(help_text="wall-clock seconds")),
                (
                    "consent",
                    models.CharField(
                        choices=[
                            ("asked", "Asked"),
                            ("unnamed", "Unnamed"),
                            ("named", "Named"),
                            ("refused", "Refused"),
                        ],
                        default="asked",
                        max_length=8,
                    ),
                ),
                (
                    "level",
                    models.CharField(
                        blank=True, default="", help_text="the student's view of the diagram", max_length=16
                    ),
                ),
                (
                    "cluster",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.cluster"),
                ),
                (
                    "course",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.course"
                    ),
                ),
                (
                    "enrollment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="projections", to="core.enrollment"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Team",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveSmallIntegerField(help_text="from 1; team 0 is Doing nothing")),
                (
                    "series",
                    models.JSONField(
                        blank=True,
                        default=dict,
                        help_text="its requests and changes over time, as far as they are read",
                    ),
                ),
                ("result", models.JSONField(blank=True, default=dict, help_text="what the debrief shows of it")),
                (
                    "cluster",
                    models.OneToOneField(
                        null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="team", to="core.cluster"
                    ),
                ),
                (
                    "live_drill",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="teams", to="core.livedrill"
                    ),
                ),
            ],
            options={
                "ordering": ["live_drill", "number"],
            },
        ),
        migrations.CreateModel(
            name="TeamMember",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "help_requested",
                    models.FloatField(help_text="wall-clock seconds; null without an open request", null=True),
                ),
                (
                    "help_answered",
                    models.FloatField(help_text="wall-clock time at which staff answered the last request", null=True),
                ),
                (
                    "manual_roles",
                    models.JSONField(
                        blank=True, default=list, help_text="in a challenge, the roles that the student has"
                    ),
                ),
                (
                    "enrollment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="memberships", to="core.enrollment"
                    ),
                ),
                (
                    "live_drill",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="members", to="core.livedrill"
                    ),
                ),
                (
                    "team",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="members", to="core.team"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="TimedFault",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("key", models.CharField(help_text="the same in all clusters that got this fault", max_length=32)),
                ("verb", models.CharField(max_length=32)),
                ("target", models.CharField(max_length=320)),
                ("peer", models.CharField(blank=True, max_length=128)),
                ("starts", models.FloatField(help_text="virtual seconds")),
                (
                    "ends",
                    models.FloatField(
                        help_text="virtual seconds; null if it lasts until an instructor ends it", null=True
                    ),
                ),
                ("is_hidden", models.BooleanField(default=False)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("scheduled", "Scheduled"),
                            ("active", "Active"),
                            ("ended", "Ended"),
                            ("skipped", "Skipped"),
                        ],
                        default="scheduled",
                        max_length=16,
                    ),
                ),
                (
                    "undo",
                    models.JSONField(
                        blank=True, default=list, help_text="verb, target and argument of each action that ends it"
                    ),
                ),
                ("refusal", models.TextField(blank=True, help_text="why it was skipped")),
                (
                    "cluster",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="timed_faults", to="core.cluster"
                    ),
                ),
            ],
            options={
                "ordering": ["id"],
            },
        ),
        migrations.CreateModel(
            name="WatchedCommand",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("wall", models.FloatField(db_index=True, help_text="wall-clock time at which the shell read it")),
                ("time", models.FloatField(help_text="virtual seconds")),
                ("revision", models.BigIntegerField(default=0, help_text="orders it among the API writes")),
                ("text", models.TextField()),
                (
                    "key",
                    models.CharField(
                        default="", help_text="finds it for its further lines, status and output", max_length=32
                    ),
                ),
                (
                    "status",
                    models.SmallIntegerField(blank=True, help_text="the exit status; null if it is unknown", null=True),
                ),
                (
                    "cluster",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.cluster"),
                ),
                (
                    "enrollment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="watched_commands",
                        to="core.enrollment",
                    ),
                ),
            ],
            options={
                "ordering": ["wall", "pk"],
            },
        ),
        migrations.AddConstraint(
            model_name="livedrill",
            constraint=models.UniqueConstraint(
                condition=models.Q(("state", "finished"), _negated=True),
                fields=("course",),
                name="one_unfinished_live_drill",
            ),
        ),
        migrations.AddConstraint(
            model_name="team",
            constraint=models.UniqueConstraint(fields=("live_drill", "number"), name="one_team_per_number"),
        ),
        migrations.AddConstraint(
            model_name="teammember",
            constraint=models.UniqueConstraint(fields=("live_drill", "enrollment"), name="one_team_per_student"),
        ),
        migrations.AddIndex(
            model_name="watchedcommand",
            index=models.Index(fields=["cluster", "wall"], name="watched_commands_of_cluster"),
        ),
    ]
