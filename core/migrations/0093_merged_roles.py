"""Merges what was stored for each of the worker roles `control-plane` and `nodes`. The next migration drops the columns."""

from django.db import migrations
from django.db.models import F, Max, Min
from django.db.models.functions import Least


def merge_states(apps, schema_editor):
    """Keep one row for each cluster, which is due as soon as either role was."""
    states = apps.get_model("core", "RoleState").objects
    merged = states.values("cluster_id").annotate(
        first_id=Min("pk"),
        last_epoch=Max("epoch"),
        due=Min("due_at"),
        seen=Min("seen_revision"),
        driven=Max("driven_at"),
    )
    for each in list(merged):
        rows = states.filter(cluster_id=each["cluster_id"])
        rows.exclude(pk=each["first_id"]).delete()
        rows.update(epoch=each["last_epoch"], due_at=each["due"], seen_revision=each["seen"], driven_at=each["driven"])


def merge_clock_limits(apps, schema_editor):
    """Keep the lower limit. A clock that lacks either one has no limit."""
    clusters = apps.get_model("core", "Cluster").objects
    clusters.filter(nodes_until=None).update(control_plane_until=None)
    clusters.exclude(control_plane_until=None).update(
        control_plane_until=Least(F("control_plane_until"), F("nodes_until"))
    )


def limit_running_clocks(apps, schema_editor):
    """Hold each running clock without a limit where the instance stopped, so that the downtime does not pass in it."""
    clusters = apps.get_model("core", "Cluster").objects
    stopped_at = apps.get_model("core", "RoleState").objects.aggregate(last=Max("driven_at", default=0.0))["last"]
    for cluster in list(clusters.filter(control_plane_until=None, paused=False, asleep=None)):
        time = cluster.clock_base + max(0.0, stopped_at - cluster.clock_anchor) * cluster.speed
        clusters.filter(pk=cluster.pk).update(control_plane_until=max(time, last_write(apps, cluster)))


def last_write(apps, cluster):
    """Return the virtual time of the newest revision or journal entry."""
    revisions = apps.get_model("core", "Revision").objects.filter(cluster=cluster).order_by("-index")
    entries = apps.get_model("core", "JournalEntry").objects.filter(cluster=cluster).order_by("-seq")
    return max(rows.values_list("time", flat=True).first() or 0.0 for rows in (revisions, entries))


def delete_failures_of_roles(apps, schema_editor):
    """These rows are only displayed, and a worker that still cannot run the cluster writes a new one."""
    apps.get_model("core", "Failure").objects.filter(loop="").delete()


class Migration(migrations.Migration):
    dependencies = [("core", "0092_upgrade_steps")]

    operations = [
        migrations.RunPython(convert, migrations.RunPython.noop)
        for convert in (merge_states, merge_clock_limits, limit_running_clocks, delete_failures_of_roles)
    ]
