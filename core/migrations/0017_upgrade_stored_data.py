"""Converts objects, node records, journal events and checkpoints of earlier versions (see `core.simulator.engine.lifecycle.upgrade`)."""

import io
import json

from django.db import migrations

BATCH = 500


def convert(rows, column, upgrade):
    """Rewrite one column in batches, and return how many rows changed."""
    changed, last = 0, 0
    while batch := list(rows.filter(pk__gt=last).order_by("pk")[:BATCH]):
        last = batch[-1].pk
        for row in batch:
            value = upgrade(row)
            if value != getattr(row, column):
                setattr(row, column, value)
                row.save(update_fields=[column])
                changed += 1
    return changed


def upgrade_cluster(apps, cluster_id):
    from core.simulator.engine.history import clusterfile
    from core.simulator.engine.lifecycle import upgrade

    def rows(model):
        return apps.get_model("core", model).objects.filter(cluster_id=cluster_id)

    def upgrade_value(row):
        return upgrade.upgrade_object(row.key, row.value)

    def upgrade_packed(row):
        try:
            header, checkpoint = clusterfile.read(io.BytesIO(row.packed))
        except clusterfile.BadFile:
            return row.packed
        return clusterfile.write(upgrade.upgrade_checkpoint(checkpoint), header)

    changed = convert(rows("ClusterObject"), "value", upgrade_value)
    pods = {row.uid: json.loads(row.value) for row in rows("ClusterObject").filter(resource="pods")}
    changed += convert(rows("Container"), "data", lambda row: upgrade.upgrade_container(row.data, pods))
    changed += convert(rows("Sandbox"), "data", lambda row: upgrade.upgrade_sandbox(row.data, pods))
    if not changed:
        return  # the history can be large, and a cluster that is current has nothing older in it
    convert(rows("Revision").exclude(value=None), "value", upgrade_value)
    events = rows("JournalEntry").filter(kind__in=upgrade.EVENT_KINDS)
    convert(events, "data", lambda row: upgrade.upgrade_event(row.kind, row.actor, row.data))
    convert(rows("SavedCheckpoint"), "packed", upgrade_packed)


def upgrade_clusters(apps, schema_editor):
    for cluster_id in list(apps.get_model("core", "Cluster").objects.values_list("pk", flat=True)):
        upgrade_cluster(apps, cluster_id)


class Migration(migrations.Migration):
    dependencies = [("core", "0016_class")]

    operations = [migrations.RunPython(upgrade_clusters, migrations.RunPython.noop, elidable=True)]
