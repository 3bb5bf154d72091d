"""Runs a real control loop on fixed objects, and records its writes instead of sending them.

Every request succeeds, so admission and validation play no part. The loop's informers receive its
own updates and merge patches, so two ReplicaSets never adopt the same Pod. They receive no
creations or deletions. Each key is reconciled once, and no time passes.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from core.journal.events import Compared
from core.journal.events.base import JournalEvent
from core.kubernetes.client import DONE, Agenda, Context, Informers, LoopId, Reconciler, Result
from core.kubernetes.client.informer import SyntheticEvent
from core.lib.apimachinery.patches import merge
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.requests import PatchType, Request
from core.simulator.engine.analysis.watches import detached_context
from core.simulator.engine.analysis.whatif import FixedTransport, Listed


@dataclass(frozen=True, slots=True)
class Reconciliation:
    """What a loop would do about one object.

    subject   the object, before the writes
    writes    the requests in the order of sending, without Events
    counts    what the loop has compared
    events    what it would record in the journal
    """

    subject: Obj
    writes: tuple[Request, ...]
    result: Result
    counts: tuple[Compared, ...]
    events: tuple[JournalEvent, ...]


class DryRun[Loop: Reconciler]:
    """A started `loop`, whose keys name objects of `resource`."""

    def __init__(self, loop_class: type[Loop], resource: str, objects: Listed, now: float) -> None:
        self._resource = resource
        self._informers = Informers(FixedTransport(objects))
        self._events: list[JournalEvent] = []
        loop_id = LoopId(loop_class.name, "", loop_class.name)
        context = detached_context(Context, loop_id, Agenda(now), self._informers, seed="")
        recording = replace(context, record=self._events.append, is_watched=lambda: True)
        self.loop = loop_class(recording)
        self.loop.start()
        self.loop.open()

    def reconciliations(self) -> Iterator[Reconciliation]:
        """Reconcile the keys in the order of the loop's queue. Skip an unreadable object."""
        while (item := self.loop.queue.get()) is not None:
            key, _ = item  # without `done`, the queue never returns this key again
            subject = self._informers(self._resource).by_key(key)
            if subject is None:
                continue
            try:
                reconciliation = self._reconcile(key, subject)
            except Exception as error:
                unreadable.report(error, subject)
            else:
                yield reconciliation

    def _reconcile(self, key: str, subject: Obj) -> Reconciliation:
        self._events.clear()
        coroutine = self.loop.reconcile(key)
        writes: list[Request] = []
        changed: dict[tuple[str, Key], Obj] = {}
        try:
            call = coroutine.send(None)
            while True:
                writes += call.requests
                call = coroutine.send([self._respond(each, changed) for each in call.requests])
        except StopIteration as stop:
            result = stop.value or DONE
        for (resource, _), obj in changed.items():
            self._deliver(resource, obj)
        counts = self.loop.found.pop(key, ())
        return Reconciliation(subject, tuple(writes), result, counts, tuple(self._events))

    def _respond(self, request: Request, changed: dict[tuple[str, Key], Obj]) -> Obj:
        """Return the object after the request. Add it to `changed` if the request changes it."""
        if request.verb == "create":
            return {**request.body, "metadata": {"name": "", **request.body["metadata"]}}
        key = Key(request.namespace, request.name)
        stored = self._informers(request.resource).objects[key]
        obj = changed.get((request.resource, key), stored)
        if request.verb == "update":
            obj = changed[request.resource, key] = obj | request.body
        elif request.patch_type is PatchType.MERGE:
            obj = changed[request.resource, key] = merge.apply(obj, request.body)
        return obj

    def _deliver(self, resource: str, obj: Obj) -> None:
        informer, key = self._informers(resource), key_of(obj)
        informer.deliver(SyntheticEvent("MODIFIED", resource, key, obj, informer.objects[key]))
