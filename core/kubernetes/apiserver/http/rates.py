"""Limits the request rate of each cluster on a shared server with a token bucket (`Cluster.limits`).

API Priority and Fairness lets a request of a busy flow wait for its turn, and refuses it with 429 when the queue is full.
Here the refusal itself waits (`HELD`): a client that asks again at once is slowed down by that, and costs others nothing.
Simplified: there is one flow a cluster, and no levels of priority in it.
"""

import threading
from collections.abc import Callable
from time import monotonic

from core.lib.instance.usage import SharedBuckets
from core.models import Cluster

HELD = 1.0  # wall seconds between a request that is one too many and its refusal
RETRY_AFTER = 1  # seconds that the refusal tells the client to wait, as with a real server
TOO_MANY = "Too many requests, please try again later.\n"


class Rates:
    """The token buckets that limit each cluster's request rate. `now` is a clock in seconds."""

    def __init__(self, now: Callable[[], float] = monotonic, name: str = "api-requests") -> None:
        self._now = now
        self._lock = threading.Lock()
        self._buckets = SharedBuckets(name)

    def allow(self, cluster: Cluster, bucket: object = None) -> bool:
        """Take a token from a bucket, by default the cluster's, and return whether the request is within its limit."""
        if not cluster.guest:
            return True
        limits, now, bucket = cluster.limits, self._now(), bucket or cluster.pk
        with self._lock:
            full_at = self._buckets.full_at(bucket, now) + 1 / limits.requests
            is_allowed = round(full_at - now, 6) <= limits.burst / limits.requests
            if is_allowed:
                self._buckets.set_full_at(bucket, full_at)
        return is_allowed
