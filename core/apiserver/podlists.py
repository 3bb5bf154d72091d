"""The JSON of the Pods that were listed last, for clients that poll.

The watch cache makes a new object for each version of a Pod and never changes one. So the text of a Pod is current while
the list holds the same object and the offset of the clients' clock is the same.
"""

from collections.abc import Sequence

import orjson

from core.apimachinery.clienttime import all_to_client_time
from core.kube.objects import Obj
from core.kube.packing import packed

BYTES_MAX = 256 * 1024  # of JSON that is kept for one cluster: about a hundred Pods

Encoded = tuple[Obj, orjson.Fragment, int]
"""A stored Pod, its JSON as a list item in client time, and the length of that."""


class PodListEncoder:
    """Encodes the items of one cluster's PodLists. Threads share it without a lock."""

    def __init__(self) -> None:
        self._last: tuple[int, dict[int, Encoded]] = (0, {})  # the offset, and the Pods by `id`

    def items(self, pods: Sequence[Obj], offset: int) -> list[orjson.Fragment]:
        """Return the items of a list of stored Pods, in client time and ready for `orjson.dumps`."""
        last_offset, last = self._last
        known = dict(last) if last_offset == offset else {}
        changed = [pod for pod in pods if id(pod) not in known]
        for pod, served in zip(changed, all_to_client_time(changed, offset), strict=True):
            item = served.copy()
            del item["kind"], item["apiVersion"]  # a list states them once
            text = packed(item)
            known[id(pod)] = (pod, orjson.Fragment(text), len(text))
        encoded = [known[id(pod)] for pod in pods]
        is_small = sum(size for _, _, size in encoded) <= BYTES_MAX
        self._last = (offset, dict(zip(map(id, pods), encoded, strict=True)) if is_small else {})
        return [fragment for _, fragment, _ in encoded]
