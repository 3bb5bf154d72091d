"""Defines what a role's module returns for an action, and the look-ups that all roles share."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from core.analysis.by_hand.model import Action, Gauge, Outlook
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Key, Obj
from core.lib.kube.pods import node_of
from core.lib.kube.requests import Request
from core.lib.kube.unreadable import ControlFlow


class Consequence(NamedTuple):
    """What follows from an action, in one or two translated sentences."""

    outlook: Outlook
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The requests of an action, with the fields of its `Preview` and its message when `done`."""

    requests: Sequence[Request]
    change: str
    consequence: Consequence
    done: str
    gauges: tuple[Gauge, ...] = ()
    shortage: str = ""


Planner = Callable[[ClusterView, Action], Plan]


class ObjectMissing(ControlFlow):
    """An action names an object that the view lacks. `request` asks the API server for it."""

    def __init__(self, request: Request) -> None:
        super().__init__(request.name)
        self.request = request


def fine(text: str) -> Consequence:
    """Return the consequence of a good decision."""
    return Consequence(Outlook.FINE, text)


def harmful(text: str) -> Consequence:
    """Return the consequence of a bad decision that the API server accepts."""
    return Consequence(Outlook.HARMFUL, text)


def refused(text: str) -> Consequence:
    """Return the consequence of a request that the API server refuses."""
    return Consequence(Outlook.REFUSED, text)


def find(view: ClusterView, resource: str, key: str) -> Obj:
    """Return the object `NAMESPACE/NAME`, or the cluster-scoped `NAME`. Raises ObjectMissing."""
    namespace, _, name = key.rpartition("/")
    obj = view.objects.get(resource, namespace, name)
    if obj is None:
        raise ObjectMissing(Request("get", resource, namespace, name))
    return obj


def pods_on(view: ClusterView, name: str) -> list[Obj]:
    """Return the Pods that are bound to a node."""
    return [pod for pod in view.objects.all("pods") if node_of(pod) == name]


def short_name(key: Key | str) -> str:
    """Return an object's name, with its namespace unless that is `default`."""
    return str(key).removeprefix("default/")
