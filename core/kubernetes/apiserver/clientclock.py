"""The boundary between cluster time and client time, for the API over HTTPS and for the dashboard's kubectl.

`core.lib.apimachinery.clienttime` converts objects. This module applies it to requests and responses, and remembers the
offsets with which objects were recently served. A patch often repeats timestamps that its client has read: `kubectl
taint` sends all taints of a node. Unlike an update, it has no creationTimestamp from which the offset of that read
follows.

This memory may be lost. Such a timestamp then counts as one that the client wrote, and a JSON patch `test` of it fails.
"""

import re
from collections.abc import Hashable
from functools import partial
from typing import Any, NamedTuple

import orjson

from core.kubernetes.apiserver.podlists import PodListEncoder
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.apimachinery.clienttime import BodyConverter, all_to_client_time, to_client_time
from core.lib.apimachinery.conversion import from_stored, stored_row
from core.lib.apimachinery.timefields import time_fields
from core.lib.kube.errors import is_status
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.resources import Resource

REMEMBERED = 2048  # reads
SAME_COMMAND = 5.0  # wall seconds within which a write counts as part of the same command as the read before it
TIME_OF_DAY = re.compile(rb"T[0-9]{2}:[0-9]{2}:[0-9]{2}")


class Recent[Value]:
    """A map that keeps between `REMEMBERED` and twice that many of its newest entries. Threads share it without a lock."""

    def __init__(self) -> None:
        self._new: dict[Hashable, Value] = {}
        self._old: dict[Hashable, Value] = {}

    def put(self, key: Hashable, value: Value) -> None:
        """Add or replace an entry."""
        if len(self._new) >= REMEMBERED:
            self._old, self._new = self._new, {}
        self._new[key] = value

    def get(self, key: Hashable) -> Value | None:
        """Return None for a key that is unknown or forgotten."""
        return self._new.get(key, self._old.get(key))


class ClockReading(NamedTuple):
    """The cluster's time in seconds since the Unix epoch, and the seconds that clients' clocks are ahead of it."""

    cluster_time: float
    offset: int

    @property
    def client_time(self) -> float:
        """The same instant on a client's clock."""
        return self.cluster_time + self.offset

    def not_before(self, cluster_time: float) -> ClockReading:
        """Correct a reading from an outdated row of the cluster, given a time that the cluster is known to have reached."""
        if cluster_time <= self.cluster_time:
            return self
        return ClockReading(cluster_time, self.offset - round(cluster_time - self.cluster_time))


class ClientClock:
    """Converts the timestamps in requests and responses between the cluster's virtual time and the clients' time."""

    def __init__(self, cache: WatchCache) -> None:
        self.cache = cache
        self._pods = PodListEncoder()
        self._served: Recent[float] = (
            Recent()
        )  # (resource, namespace, name, offset) → cluster time of the last response
        self._last_get: Recent[tuple[str | None, ClockReading]] = Recent()  # object → its resourceVersion, and when

    def convert_request(self, request: Request, offset: int) -> None:
        """Replace the body of a request with one in cluster time. A malformed body is left for the pipeline to refuse."""
        request.clock_offset = offset
        row, body = self.cache.registry.find(request.resource, request.version), request.body
        is_json_patch = request.patch_type is PatchType.JSON
        if row is None or not isinstance(body, list if is_json_patch else dict) or not _may_have_timestamps(body):
            return
        fields = time_fields(row.api_version, row.kind)
        converter = BodyConverter(fields, self._current(row, request), offset, partial(self._was_served, request))
        request.body = converter.convert_json_patch(body) if isinstance(body, list) else converter.convert(body)
        request.client_times = converter.client_times

    def convert_response(self, request: Request, answer: Obj, now: ClockReading) -> Obj:
        """Return an object, a list or the object of a watch event in client time. A Status is returned as it is."""
        if is_status(answer):
            return answer
        if request.verb in ("list", "deletecollection"):
            self._served.put((request.resource, request.namespace, "", now.offset), now.cluster_time)
            return answer | {"items": all_to_client_time(answer["items"], now.offset)}
        key, version = (request.resource, request.namespace, request.name), answer["metadata"].get("resourceVersion")
        if request.verb == "get":
            self._last_get.put(key, (version, now))
        elif request.verb in ("update", "patch") and (last := self._last_get.get(key)):
            # `kubectl diff` and `kubectl patch` compare the response to a dry run or a no-op with what they just read.
            read_version, then = last
            if read_version == version and now.client_time - then.client_time < SAME_COMMAND:
                now = then
        self._served.put((*key, now.offset), now.cluster_time)
        return to_client_time(answer, now.offset)

    def convert_pod_list(self, request: Request, answer: Obj, now: ClockReading) -> Obj:
        """Return a PodList in client time, with items that are already encoded as compact JSON."""
        self._served.put((request.resource, request.namespace, "", now.offset), now.cluster_time)
        return answer | {"items": self._pods.items(answer["items"], now.offset)}

    def _current(self, row: Resource, request: Request) -> Obj | None:
        if not request.name:
            return None
        self.cache.catch_up()
        found = self.cache.get(stored_row(row).name, request.namespace, request.name)
        return found and from_stored(row, found)

    def _was_served(self, request: Request, since: float, offset: float) -> bool:
        """Return whether the object, alone or in a list, was served with `offset` since the cluster time `since`."""
        scopes = ((request.namespace, request.name), (request.namespace, ""), ("", ""))
        times = (self._served.get((request.resource, *scope, offset)) for scope in scopes)
        return any(time is not None and time >= since for time in times)


def _may_have_timestamps(body: Any) -> bool:
    """Return False for most bodies, which then need no conversion, and for one that is not valid JSON."""
    try:
        return TIME_OF_DAY.search(orjson.dumps(body)) is not None
    except orjson.JSONEncodeError:
        return False
