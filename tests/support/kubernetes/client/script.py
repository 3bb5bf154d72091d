"""An API server that answers what a test wrote, and what it takes to speak with one by hand."""

from collections.abc import Callable, Coroutine, Sequence
from dataclasses import dataclass, field
from random import Random
from typing import Any

from core.kubernetes.client import Agenda, Informers
from core.kubernetes.client.calls import Call
from core.kubernetes.client.loopid import LoopId
from core.kubernetes.client.reconciler import Context
from core.lib.kube.errors import ApiError, Expired
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.requests import Request


@dataclass
class Happened:
    """A change as a watch delivers it."""

    type: str
    key: Key
    object: Obj
    old: Obj | None = None
    revision: int = 0
    resource: str = "pods"
    actor: str = ""
    cause: int = 0
    time: float = 0.0


@dataclass
class Script:
    """What is listed and what happened. Nobody writes through it."""

    listed: list[Obj] = field(default_factory=list)
    revision: int = 1
    events: list[Happened] = field(default_factory=list)
    compacted: bool = False

    def execute(self, requests: Sequence[Request]) -> list[Obj | ApiError]:
        raise AssertionError("informers only read")

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        return (self.listed if resource == "pods" else []), self.revision

    def events_since(self, revision: int) -> Sequence[Happened]:
        if self.compacted:
            raise Expired("too old resource version")
        return [event for event in self.events if event.revision > revision]

    def happens(self, kind: str, obj: Obj, old: Obj | None = None) -> None:
        """One more change, at the next revision."""
        self.revision += 1
        self.events.append(Happened(kind, key_of(obj), obj, old, self.revision))


def pod(name: str, node: str = "", revision: int = 1, **meta: Any) -> Obj:
    return {
        "metadata": {"name": name, "namespace": "default", "resourceVersion": str(revision), **meta},
        "spec": {"nodeName": node},
    }


def by_node(obj: Obj) -> list[str]:
    return [obj["spec"]["nodeName"]]


def answered(work: Coroutine[Call, Any, Any], answer: Callable[[Request], Obj | ApiError]) -> Any:
    """Run `work` to its end as a driver does: each request it awaits is answered by `answer`."""
    answers: Any = None
    while True:
        try:
            call = work.send(answers)
        except StopIteration as end:
            return end.value
        answers = [answer(request) for request in call.requests]


def context(script: Script, loop: LoopId, now: float = 0.0, seed: int = 1) -> Context:
    """What a loop is given when nobody watches and its Events go nowhere."""
    return Context(
        agenda=Agenda(now),
        informers=Informers(script),
        random=Random(seed),
        send=lambda request, failed: None,
        record=lambda happening: None,
        is_watched=lambda: False,
        id=loop,
        profile="local",
        starts=1,
        is_driven=False,
    )
