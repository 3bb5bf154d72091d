"""Records the core/v1 Events that `kubectl get events` shows.

An Event that repeats within ten minutes increments `count` on the existing one. The spam filter allows a burst of 25
Events for each object. From the tenth different message with the same reason, the messages share one Event.

Upstream: client-go `tools/record`. Ours has no broadcaster: the engine adds each write to its next batch, and does not
make the component wait for it.
"""

import hashlib
from collections.abc import Callable
from typing import Any

from core.kubernetes.client.agenda import Agenda
from core.lib.kube.events import COMBINED
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request, User
from core.lib.kube.times import timestamp

Send = Callable[[Request, Callable[[], object]], object]
"""Adds a request to the next batch, with a function to call if it fails."""

SAME_FOR = 600.0  # seconds
BURST = 25  # events about one object that are written at once; client-go's spam filter
REFILL = 300.0  # seconds until the spam filter allows one more
REMEMBERED_MAX = 4096
SIMILAR_MAX = 10  # different messages; client-go's aggregator


class Recorder:
    """Records events of one component; `host` is the node it runs on, if any."""

    def __init__(self, component: str, user: User, agenda: Agenda[Any], send: Send, host: str = "") -> None:
        self.component = component
        self.user = user
        self.agenda = agenda
        self.send = send
        self.host = host
        self._seen: dict[tuple[Any, ...], tuple[str, int, float]] = {}  # → event name, count, last time
        self._full_at: dict[tuple[str, str], float] = {}  # object → when its token bucket is full again
        self._similar: dict[tuple[Any, ...], tuple[list[str], float]] = {}  # → recent messages, last time
        self._last_time, self._order = 0.0, 0
        self._forget_at = 0.0

    def normal(self, obj: Obj, reason: str, message: str, field_path: str = "") -> None:
        """Record a Normal Event about `obj`. `reason` is one word in CamelCase."""
        self._record("Normal", obj, reason, message, field_path)

    def warning(self, obj: Obj, reason: str, message: str, field_path: str = "") -> None:
        """Record a Warning Event about `obj`. `field_path` names a part of it, such as `spec.containers{web}`."""
        self._record("Warning", obj, reason, message, field_path)

    def _record(self, kind: str, obj: Obj, reason: str, message: str, field_path: str) -> None:
        meta, now = obj["metadata"], self.agenda.now
        if self._is_spam((obj["kind"], meta.get("uid", "")), now):
            return
        namespace = meta.get("namespace") or "default"
        same: tuple[Any, ...] = (meta.get("uid"), kind, reason, message, field_path)
        similar = (meta.get("uid"), meta["name"], kind, reason)
        if self._is_combined(similar, message, now):
            same, message = similar, COMBINED + message
        name, count, last = self._seen.get(same, ("", 0, 0.0))
        if count and now - last < SAME_FOR:
            self._seen[same] = (name, count + 1, now)
            patch = self.repetition(obj, count + 1, message)
            self.send(
                Request("patch", "events", namespace, name, body=patch, patch_type=PatchType.MERGE, user=self.user),
                lambda: self._seen.pop(same, None),  # it was never stored: the next time it is created
            )
            return
        name = self.name_of(meta["name"], same)
        self._seen[same] = (name, 1, now)
        if len(self._seen) > REMEMBERED_MAX:
            del self._seen[next(iter(self._seen))]
        reference = self.reference(obj)
        if field_path:
            reference["fieldPath"] = field_path
        event = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": namespace},
            "involvedObject": reference,
            "type": kind,
            "reason": reason,
            "message": message[:1024],
            "source": {"component": self.component} | ({"host": self.host} if self.host else {}),
            "reportingComponent": self.component,
            "reportingInstance": self.host,
            "firstTimestamp": timestamp(now),
            "lastTimestamp": timestamp(now),
            "eventTime": None,
            "count": 1,
        }
        create = Request("create", "events", namespace, body=event, user=self.user)
        self.send(create, lambda: self._seen.pop(same, None))

    def repetition(self, obj: Obj, count: int, message: str) -> Obj:
        """Return the patch for an Event about `obj` that has occurred again."""
        return {"count": count, "lastTimestamp": timestamp(self.agenda.now), "message": message[:1024]}

    def name_of(self, about: str, same: object) -> str:
        """Generate a unique name for a new Event about the object named `about`. `same` is its deduplication key.

        Upstream appends the time in nanoseconds. Many Events share one virtual time, so ours adds a counter, which
        keeps lists in order, and a reproducible digest, which keeps components apart.
        """
        now = self.agenda.now
        if now >= self._forget_at:  # each new Event gets a name, and only new Events add entries
            self._forget_at = now + SAME_FOR
            self.forget_expired(now)
        self._order = self._order + 1 if now == self._last_time else 0
        self._last_time = now
        digest = hashlib.sha256(f"{same}{self.component}{self.host}".encode()).hexdigest()[:6]
        return f"{about[:226]}.{time_in_name(now)}{self._order:03x}{digest}"

    def forget_expired(self, now: float) -> None:
        """Drop the expired entries of the caches that deduplicate, aggregate and rate-limit Events."""
        self._seen = {same: entry for same, entry in self._seen.items() if now - entry[2] < SAME_FOR}
        self._similar = {key: entry for key, entry in self._similar.items() if now - entry[1] < SAME_FOR}
        self._full_at = {subject: full_at for subject, full_at in self._full_at.items() if full_at > now}

    def reference(self, obj: Obj) -> Obj:
        """Return the ObjectReference to `obj`, for an Event's `involvedObject`."""
        meta = obj["metadata"]
        named = {name: meta[name] for name in ("name", "namespace", "uid", "resourceVersion") if meta.get(name)}
        return {"apiVersion": obj.get("apiVersion", "v1"), "kind": obj["kind"], **named}

    def _is_combined(self, key: tuple[Any, ...], message: str, now: float) -> bool:
        """Remember a message, and return whether its object has had too many different ones for the same reason."""
        messages, last = self._similar.get(key, ([], now))
        if now - last >= SAME_FOR:
            messages = []
        if message not in messages:
            messages.append(message)
        self._similar[key] = (messages[1 - SIMILAR_MAX :], now)
        if len(self._similar) > REMEMBERED_MAX:
            del self._similar[next(iter(self._similar))]
        return len(messages) == SIMILAR_MAX

    def _is_spam(self, subject: tuple[str, str], now: float) -> bool:
        """Take a token from an object's Event rate limit, and return True if there was none left.

        The token bucket is stored as the time at which it is full again. Each Event adds `REFILL` to that time.
        """
        full_at = max(self._full_at.get(subject, now), now) + REFILL
        if full_at - now > BURST * REFILL:
            return True
        self._full_at[subject] = full_at
        if len(self._full_at) > REMEMBERED_MAX:
            del self._full_at[next(iter(self._full_at))]
        return False


def time_in_name(now: float) -> str:
    """Return the part of an Event's name that stands for its time."""
    return f"{int(now * 1e6):x}"
