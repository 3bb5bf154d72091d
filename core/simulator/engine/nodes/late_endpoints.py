"""The EndpointSlices as the ingress controller's proxy knows them.

ingress-nginx passes endpoints to its workers once a second, so it can send requests to a Pod that has already stopped.
The recent changes are only in memory. After a restart, the proxy has the current endpoints, as the real one does.
"""

from collections import deque
from collections.abc import Callable, Sequence

from core.kubernetes.client import Agenda, Informers, Reconciler
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Key, Obj, key_of
from core.linux.network.objects import SLICES, Index, Objects

WORKER_LATENCY = 0.02  # wall seconds, at least, from a Pod's status to its EndpointSlice


class LateEndpoints:
    """Implements `Objects`. `now` returns the time of the connection that is being opened."""

    def __init__(self, informers: Informers, objects: Objects, now: Callable[[], float]) -> None:
        self.informers, self.objects, self.now = informers, objects, now
        self._unknown: deque[tuple[float, Key, Obj | None]] = deque()  # until when a slice keeps its earlier state
        self._learned = 0

    def follow(
        self, agenda: Agenda[Reconciler], clock: Callable[[], float], seconds: float, speed: Callable[[], float]
    ) -> None:
        """From now on, learn of each change so many seconds late. On a fast clock, the workers' own latency is that late."""

        def hold_back(event: WatchEvent) -> None:
            if self.informers(INGRESSES).objects:
                before = event.object if event.type == "DELETED" else event.old
                until = clock() + max(seconds - WORKER_LATENCY * speed(), 0.0)
                self._unknown.append((until, event.key, before))
                agenda.at(until, self._learn)

        if seconds:
            self.informers(INGRESSES)
            self.informers(SLICES).add_event_handler(hold_back)
            self._unknown.clear()

    def version(self) -> int:
        """Return how many changes the proxy has learned of."""
        self._learn()
        return self._learned

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return one object as it is now."""
        return self.objects.get(resource, namespace, name)

    def find(self, resource: str, index: Index, value: str) -> Sequence[Obj]:
        """Return the objects for which `index` gives `value`."""
        self._learn()
        current = self.objects.find(resource, index, value)
        if resource != SLICES or not self._unknown:
            return current
        known = {key_of(each): each for each in current} | {key: old for _, key, old in reversed(self._unknown)}
        return [each for each in known.values() if each is not None and value in index(each)]

    def _learn(self) -> None:
        while self._unknown and self._unknown[0][0] <= self.now() + 1e-6:  # the kernel rounds to microseconds
            self._unknown.popleft()
            self._learned += 1
