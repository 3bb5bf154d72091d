from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("core", "0093_merged_roles")]

    operations = [
        migrations.RemoveField("cluster", "nodes_until"),
        migrations.RenameField("cluster", "control_plane_until", "worker_until"),
        migrations.AlterField(
            "cluster",
            "worker_until",
            models.FloatField(
                blank=True,
                null=True,
                help_text="virtual seconds at which the clock waits for the worker; null: no limit",
            ),
        ),
        migrations.RemoveConstraint("rolestate", "one_state_per_role"),
        migrations.SeparateDatabaseAndState(  # a default lets the removals be reversed
            state_operations=[
                migrations.AlterField(model, "role", models.CharField(default="control-plane", max_length=32))
                for model in ("failure", "rolestate")
            ]
        ),
        migrations.RemoveField("failure", "role"),
        migrations.RemoveField("rolestate", "role"),
        migrations.AlterField("rolestate", "cluster", models.OneToOneField("core.cluster", on_delete=models.CASCADE)),
        migrations.AlterField(
            "rolestate",
            "owner",
            models.CharField(blank=True, max_length=64, help_text="HOST:PID:START of the worker that runs the cluster"),
        ),
        migrations.AlterField(
            "rolestate",
            "claimed_at",
            models.FloatField(default=0, help_text="wall-clock time at which the owner claimed the cluster"),
        ),
        migrations.AlterField(
            "rolestate",
            "seen_revision",
            models.BigIntegerField(default=0, help_text="revision up to which the worker has acted"),
        ),
    ]
