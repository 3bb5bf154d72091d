"""Converts running servers and the binding `system:node` (see `core.simulator.engine.lifecycle.upgrade_servers`).

Saved checkpoints stay as they are, and are converted when they are opened.
"""

from contextlib import suppress
from copy import deepcopy
from functools import cache

from django.db import migrations
from django.db.models import Q, TextField
from django.db.models.functions import Cast


def upgrade_bindings(apps, schema_editor):
    from core.simulator.engine.lifecycle.upgrade import MALFORMED
    from core.simulator.engine.lifecycle.upgrade_servers import NODE_BINDING_KEY, upgrade_node_binding

    for name in ("ClusterObject", "Revision"):
        rows = apps.get_model("core", name).objects
        bindings = rows.filter(key=NODE_BINDING_KEY, value__contains="system:nodes")
        for pk, value in list(bindings.values_list("pk", "value")):
            with suppress(*MALFORMED):
                rows.filter(pk=pk).update(value=upgrade_node_binding(value))


def upgrade_containers(apps, schema_editor):
    from core.simulator.engine.lifecycle.upgrade import MALFORMED
    from core.simulator.engine.lifecycle.upgrade_servers import SERVERS, upgrade_processes

    @cache
    def latest_time(cluster_id):
        journal = apps.get_model("core", "JournalEntry").objects.filter(cluster_id=cluster_id)
        newest = journal.order_by("-seq").values_list("time", flat=True).first()
        return max(apps.get_model("core", "Cluster").objects.get(pk=cluster_id).clock_base, newest or 0.0)

    rows = apps.get_model("core", "Container").objects
    has_server = Q(*(("text__contains", name) for name in SERVERS), _connector=Q.OR)
    has_checked_nginx = Q(text__contains='"strict":')
    candidates = rows.alias(text=Cast("data", TextField())).filter(has_server, ~has_checked_nginx)
    for pk in list(candidates.values_list("pk", flat=True)):
        cluster_id, stored = rows.values_list("cluster_id", "data").get(pk=pk)
        with suppress(*MALFORMED):
            upgrade_processes(record := deepcopy(stored), latest_time(cluster_id))
            if record != stored:
                rows.filter(pk=pk).update(data=record)


class Migration(migrations.Migration):
    dependencies = [("core", "0097_classes_of_forks")]

    operations = [
        migrations.RunPython(upgrade_bindings, migrations.RunPython.noop, elidable=True),
        migrations.RunPython(upgrade_containers, migrations.RunPython.noop, elidable=True),
    ]
