"""What the rules read of a recorded step, and what they return. Pure."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import Any

from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_ready
from core.lib.kube.resources import REGISTRY
from core.lib.kube.selectors import set_selector
from core.teaching.material.proposals.goal_fields import Goal, GoalField, fields_of

ListObjects = Callable[[str], list[Obj]]

DEPLOYMENTS = "deployments.apps"
READY_RESOURCES = (DEPLOYMENTS, "statefulsets.apps", "daemonsets.apps", "pods")
"""The resources that the goal `ready` can name."""


class Weight(IntEnum):
    """How much a field says about a solution.

    INCIDENTAL  an honest solution may differ
    CHOSEN      the author has chosen the value
    EFFECT      what the change has achieved, in whichever way
    """

    INCIDENTAL = 0
    CHOSEN = 1
    EFFECT = 2


@dataclass(frozen=True, slots=True)
class Candidate:
    """A field of the goal `source`, which nothing has tested yet."""

    field: GoalField
    source: Goal
    weight: Weight


@dataclass(frozen=True, slots=True)
class Change:
    """The author's writes to one object.

    old       the object when the step began, or None
    versions  the object after each write, or None after a deletion
    """

    resource: str
    old: Obj | None
    versions: tuple[Obj | None, ...]

    @property
    def new(self) -> Obj | None:
        """The object as the author has left it."""
        last = self.versions[-1]
        return None if last is None or is_deleting(last) else last

    @property
    def obj(self) -> Obj:
        """The newest version that exists."""
        return next(each for each in (*reversed(self.versions), self.old) if each is not None)

    @property
    def has_deletion(self) -> bool:
        """Whether the author has deleted the object, and perhaps created it again."""
        return any(each is None or is_deleting(each) for each in self.versions)


@dataclass(frozen=True, slots=True)
class RecordedStep:
    """A step from its start until the cluster has settled.

    before, after  list the objects of a resource, with their `kind`
    events         the journal events in between, as the CEL variable `journal` has them
    text           the text of the step, which can be empty
    files          the paths of the files that the script has written, below the home directory
    logs           returns the output of `kubectl logs` with some arguments
    mask           returns a text without its confidential values
    """

    changes: Sequence[Change]
    before: ListObjects
    after: ListObjects
    events: Sequence[Mapping[str, Any]] = ()
    script: str = ""
    text: str = ""
    files: Sequence[str] = ()
    logs: Callable[[str], str] = lambda arguments: ""
    mask: Callable[[str], str] = str

    def changes_of(self, *resources: str) -> list[Change]:
        """Return the changes to some resources."""
        return [change for change in self.changes if change.resource in resources]


def candidates(goal: Goal, weight: Weight) -> Iterator[Candidate]:
    """Yield each field of a goal."""
    return (Candidate(each, goal, weight) for each in fields_of(goal))


def reference_of(resource: str, name: str) -> str:
    """Return `KIND/NAME`, as a goal names an object. A custom resource needs its full name."""
    kind = REGISTRY[resource].kind.lower() if resource in REGISTRY else resource
    return f"{kind}/{name}"


def goal_about(goal_type: str, resource: str, obj: Obj, name: str = "", **fields: Any) -> Goal:
    """Return a goal about an object. `name` replaces the object's own."""
    key = key_of(obj)
    return {goal_type: reference_of(resource, name or key.name), **in_namespace(key.namespace), **fields}


def in_namespace(namespace: str) -> Goal:
    """Return the field `namespace`, unless the object is cluster-scoped."""
    return {"namespace": namespace} if namespace else {}


def find(objects: ListObjects, resource: str, obj: Obj) -> Obj | None:
    """Return another version of an object."""
    return next((each for each in objects(resource) if key_of(each) == key_of(obj)), None)


def selected_pods(objects: ListObjects, service: Obj) -> list[Obj]:
    """Return the ready Pods that a Service selects."""
    if not (selector := service["spec"].get("selector")):
        return []
    nearby = (pod for pod in objects("pods") if key_of(pod).namespace == key_of(service).namespace)
    return [pod for pod in nearby if set_selector(selector)(labels_of(pod)) and is_ready(pod) and not is_deleting(pod)]
