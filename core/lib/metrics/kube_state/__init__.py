"""The `kube_*` series of kube-state-metrics, computed from the cluster's objects.

`pods.py`, `workloads.py` and `cluster.py` are tables with one row for each metric. `table.py` evaluates a row.

Start with: `table.py`.
"""

from collections.abc import Callable, Iterable

from core.lib.kube.objects import Obj
from core.lib.metrics.exposition import Family
from core.lib.metrics.kube_state import cluster, pods, workloads
from core.lib.metrics.kube_state.table import families_of

TABLES = (*cluster.TABLES, *pods.TABLES, *workloads.TABLES)


def families(list_all: Callable[[str], list[Obj]], offset: int) -> Iterable[Family]:
    """Return all series. `list_all` lists a resource, and `offset` converts its timestamps to client time."""
    return [family for table in TABLES for family in families_of(table, list_all(table.resource), offset)]
