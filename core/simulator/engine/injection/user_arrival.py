"""Decides when the users of a new Service or Ingress start to send requests.

A fixed delay is not enough: on a fast clock, Pods take more virtual time to become endpoints.
The extra wait is only in memory. A restart ends it, so users who have arrived never leave again.
"""

from collections.abc import Callable, Iterable
from math import floor

from core.kubernetes.client import Informers
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.services import routed_endpoints
from core.lib.kube.times import parse_timestamp
from core.linux.network.objects import SLICES

DELAY_MIN, DELAY_MAX = 15.0, 60.0  # seconds from the object's creation
PROXY_DELAY = 3.0  # seconds for kube-proxy and the ingress controller to learn of the last endpoint


class UserArrival:
    """`waiting` has the expected time of each arrival that is still to come, by the object's UID."""

    def __init__(self, informers: Informers, now: Callable[[], float]) -> None:
        self.informers = informers
        self.now = now
        self.waiting: dict[str, float] = {}

    def update(self, objects: Iterable[Obj]) -> None:
        """Recompute `waiting` for all objects with users. Call this every second while it is not empty."""
        times = {obj["metadata"]["uid"]: self._time_of(obj) for obj in objects}
        self.waiting = {uid: time for uid, time in times.items() if time > self.now()}

    def _time_of(self, obj: Obj) -> float:
        created = parse_timestamp(obj["metadata"]["creationTimestamp"])
        time = self.waiting.get(obj["metadata"]["uid"])
        if time is None:
            return created + DELAY_MIN
        if self._is_starting(key_of(obj).namespace):
            time = max(time, floor(self.now()) + PROXY_DELAY)
        return min(time, created + DELAY_MAX)

    def _is_starting(self, namespace: str) -> bool:
        slices = (each for each in self.informers(SLICES) if key_of(each).namespace == namespace)
        return not all(map(_is_ready, slices))


def _is_ready(endpoint_slice: Obj) -> bool:
    endpoints = routed_endpoints(endpoint_slice)
    return bool(endpoints) and all((each.get("conditions") or {}).get("ready", True) for each in endpoints)
