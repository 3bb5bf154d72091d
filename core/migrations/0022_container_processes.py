"""Gives the stored containers their processes (see `core.simulator.engine.lifecycle.upgrade_nodes`).

Saved checkpoints stay as they are, and are converted when they are opened.
"""

import json

from django.db import migrations
from django.db.models import Max

BATCH = 200


def upgrade_cluster(apps, cluster):
    from core.simulator.engine.lifecycle import upgrade_nodes
    from core.simulator.engine.lifecycle.checkpoint import Table

    def rows(name):
        return apps.get_model("core", name).objects.filter(cluster_id=cluster.pk)

    def table(model):
        found = list(rows(model.__name__).order_by("pk").values())
        found = [row | {"data": json.dumps(row["data"])} if "data" in row else row for row in found]
        return Table(tuple(found[0]) if found else (), tuple(tuple(row.values()) for row in found))

    parts = {model: table(model) for model in upgrade_nodes.READ}
    if not upgrade_nodes.has_old_rows(parts):
        return
    # The latest time that the cluster is known to have reached. The nodes run their processes from there.
    now = max(cluster.clock_base, rows("JournalEntry").aggregate(latest=Max("time"))["latest"] or 0.0)
    for model, new in upgrade_nodes.converted(parts, now).items():
        stored = rows(model.__name__)
        stored.delete()
        made = (stored.model(**row | {"cluster_id": cluster.pk, "data": json.loads(row["data"])}) for row in new)
        stored.bulk_create(made, batch_size=BATCH)


def upgrade_clusters(apps, schema_editor):
    for cluster in list(apps.get_model("core", "Cluster").objects.all()):
        upgrade_cluster(apps, cluster)


class Migration(migrations.Migration):
    dependencies = [("core", "0021_log_chunks")]

    operations = [migrations.RunPython(upgrade_clusters, migrations.RunPython.noop, elidable=True)]
