"""Names the group that a Pod belongs to, as `Kind/namespace/name`, so that recorded figures outlive the Pod."""

from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects_labels
from core.linux.network.objects import Objects, by_namespace

REFRESH = 10.0  # virtual seconds after which a Pod's group is looked up again
NAMES_MAX = 20_000


class PodGroups:
    """Finds what stands for a Pod on the traffic map: a Service that selects it, or else its workload."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._known: dict[str, tuple[float, list[str]]] = {}
        self._called: set[str] = set()

    def note_call(self, service: str) -> None:
        """Prefer this Service to others that select the same Pods but get no requests."""
        if len(self._called) < NAMES_MAX:
            self._called.add(f"Service/{service}")

    def group_of(self, pod: str, now: float) -> str:
        """Return the group of the Pod `namespace/name`. A deleted Pod keeps its last one."""
        expires, groups = self._known.get(pod) or (now, [f"Pod/{pod}"])
        if now >= expires:
            if len(self._known) >= NAMES_MAX:
                self._known.clear()
            groups = self._look_up(pod) or groups
            self._known[pod] = now + REFRESH, groups
        return next((group for group in groups if group in self._called), groups[0])

    def _look_up(self, key: str) -> list[str]:
        namespace, _, name = key.partition("/")
        if (pod := self._objects.get("pods", namespace, name)) is None:
            return []
        labels = labels_of(pod)
        services = [
            f"Service/{key_of(service)}"
            for service in self._objects.find("services", by_namespace, namespace)
            if selects_labels(service, labels)
        ]
        return services or [workload_of(pod)]
