"""How long a client waits in the queue of an API server that the steady load of Pods has overloaded.

Every process reads that from the usage samples, as *Why?* does. Only the `kubeadm` layout has a capacity.
"""

from core.journal.events import UsageSampled
from core.journal.reading import newest
from core.kubernetes.apiserver.availability import serving_row
from core.lib.kube.controlplane import APISERVER, STATIC_PODS, node_of
from core.models import Cluster

WAIT_MIN = 0.1  # seconds; a shorter wait delays no client


def queue_wait(cluster: Cluster) -> float:
    """Return the virtual seconds that a request waits."""
    if not cluster.is_kubeadm or (row := serving_row(cluster)) is None:
        return 0.0
    node = node_of(row.target)
    pod = f"kube-system/{STATIC_PODS[APISERVER]}-{node}"
    rows = (each for entry in newest(cluster.pk, [UsageSampled], 1, node=node) for each in entry.event.pods)
    seconds = next((each.wait / 1000 for each in rows if each.pod == pod and each.arrivals), 0.0)
    return seconds if seconds >= WAIT_MIN else 0.0


def wall_seconds(cluster: Cluster, wait: float) -> float:
    """Return how long a client outside the cluster waits. A slow clock does not add to that, and a paused one ends it."""
    return 0.0 if cluster.stands else wait / max(cluster.speed, 1.0)
