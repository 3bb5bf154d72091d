"""The JSON of the Pods that were listed last, for clients that poll.

The watch cache makes a new object for each version of a Pod and never changes one. So the text of a Pod is current while
the list holds the same object and the offset of the clients' clock is the same.
"""

from collections.abc import Sequence
from operator import is_
from typing import NamedTuple

import orjson

from core.lib.apimachinery.clienttime import all_to_client_time
from core.lib.kube.objects import Obj
from core.lib.kube.packing import packed

BYTES_MAX = 8 * 1024 * 1024  # of JSON that is kept for one cluster: about 2,500 Pods


class Listed(NamedTuple):
    """Stored Pods, the JSON of each as a list item with this offset, and the length of each."""

    offset: int
    pods: Sequence[Obj] = ()
    items: Sequence[orjson.Fragment] = ()
    sizes: Sequence[int] = ()


class PodListEncoder:
    """Encodes the items of one cluster's PodLists. Threads share it without a lock."""

    def __init__(self) -> None:
        self._last = Listed(0)

    def items(self, pods: Sequence[Obj], offset: int) -> Sequence[orjson.Fragment]:
        """Return the items of a list of stored Pods, in client time and ready for `orjson.dumps`."""
        listed = self._last
        if listed.offset != offset:
            listed = Listed(offset)
        if len(pods) != len(listed.pods) or not all(map(is_, pods, listed.pods, strict=False)):
            listed = _updated(listed, pods)
            self._last = listed if sum(listed.sizes) <= BYTES_MAX else Listed(offset)
        return listed.items


def _updated(last: Listed, pods: Sequence[Obj]) -> Listed:
    known = dict(zip(map(id, last.pods), zip(last.items, last.sizes, strict=True), strict=True))
    changed = [pod for pod in pods if id(pod) not in known]
    for pod, served in zip(changed, all_to_client_time(changed, last.offset), strict=True):
        item = served.copy()
        del item["kind"], item["apiVersion"]  # a list states them once
        text = packed(item)
        known[id(pod)] = orjson.Fragment(text), len(text)
    encoded = [known[id(pod)] for pod in pods]
    return Listed(last.offset, list(pods), [item for item, _ in encoded], [size for _, size in encoded])
