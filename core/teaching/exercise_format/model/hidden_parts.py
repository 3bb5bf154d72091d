"""The components that a lab's `fog` field hides from the student.

`core/simulator/engine/lifecycle/hidden_components.py` removes their state from the dashboard. The cluster itself hides
nothing, so kubectl shows the same symptoms that an operator would see.
"""

from collections.abc import Collection, Iterable

from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions
from core.lib.language import noted
from core.models import Cluster, Component
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.lifecycle.shape import control_plane_rows, worker_rows

WHY = noted("hidden until you pass “{title}”")
WHY_HIDDEN = noted("hidden until you diagnose the fault")


def parts_of(
    workers: int, members: int = 1, layout: str = "managed", options: ClusterOptions = NO_OPTIONS
) -> frozenset[str]:
    """Return the fault targets of a new cluster, without the etcd members."""
    cluster = Cluster(layout=layout, option_fields=options.as_fields(), clock_base=0.0)
    return frozenset(row.target for row in (*control_plane_rows(cluster, members), *worker_rows(cluster, workers)))


def first_parts(start: Beginning) -> frozenset[str]:
    """Return the same for the cluster of an exercise, whose node pools can name the workers."""
    cluster = Cluster(layout=start.layout, option_fields=start.options.as_fields(), clock_base=0.0)
    on_workers = {row.target for name in start.worker_names() for row in Component.on_node(cluster, name, 0.0)}
    return parts_of(0, start.members, start.layout, start.options) | on_workers


def covered(names: Iterable[str], there: Collection[str]) -> list[str]:
    """Return the components in `there` that `names` names. `kubelet` matches the kubelet of every node."""
    wanted = set(names)
    return [part for part in there if wanted & {part, part.partition("/")[0]}]
