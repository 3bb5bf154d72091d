"""Turns what an author has done since a mark into the script of a step."""

from typing import Any

from django.db.models import Max

from core.models import Cluster, UserCommand
from core.simulator.engine.clock import WallClock
from core.terminal.workstation import line_batches


def mark_of(cluster: Cluster) -> dict[str, Any]:
    """Return the present position in the cluster's history, as JSON: `revision`, `seq` and `time`, among others."""
    line_batches.store()
    row = Cluster.read(cluster.pk)
    command = UserCommand.objects.filter(cluster=cluster).aggregate(last=Max("pk", default=0))["last"]
    return {
        "cluster": row.pk,
        "revision": row.revision,
        "seq": row.journal_seq,
        "time": WallClock().now(row),
        "command": command,
    }
