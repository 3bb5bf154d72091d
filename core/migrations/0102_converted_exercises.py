"""Adds the tables for the hashes and the proofs of converted exercises."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """It changes no data."""

    dependencies = [
        ("core", "0101_one_kind_of_exam"),
    ]

    operations = [
        migrations.CreateModel(
            name="ExerciseProof",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("exercise", models.CharField(db_index=True, max_length=63)),
                ("files", models.CharField(help_text="a hash of the exercise's files", max_length=32)),
                (
                    "course",
                    models.ForeignKey(
                        help_text="whose images and kit it uses; null for an upload",
                        null=True,
                        on_delete=models.CASCADE,
                        related_name="+",
                        to="core.course",
                    ),
                ),
                (
                    "edition",
                    models.CharField(
                        blank=True, help_text="one that has the files; empty for an upload", max_length=48
                    ),
                ),
                ("upgraded", models.FloatField(help_text="wall-clock time of the upgrade")),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("waiting", "the proof has yet to run"),
                            ("failed", "the students who have worked since the upgrade have yet to get their points"),
                            ("done", "those students have their points"),
                        ],
                        default="waiting",
                        max_length=8,
                    ),
                ),
                (
                    "failures",
                    models.JSONField(
                        blank=True, default=list, help_text="the step, its title, the problem, and if it is waived"
                    ),
                ),
                (
                    "can_start",
                    models.BooleanField(default=True, help_text="whether the exercise's first cluster can be created"),
                ),
            ],
            options={
                "constraints": [models.UniqueConstraint(fields=("files", "course"), name="one_proof_for_each_class")]
            },
        ),
        migrations.CreateModel(
            name="FormerVersion",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("exercise", models.CharField(db_index=True, max_length=255)),
                ("files", models.CharField(help_text="a hash of the converted files", max_length=32)),
                ("digest", models.CharField(help_text="the `Lab.edition` of the converted files", max_length=12)),
                ("former_files", models.CharField(max_length=32, unique=True)),
                ("former_digest", models.CharField(max_length=12)),
            ],
        ),
    ]
