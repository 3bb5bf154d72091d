"""What one step of an explanation depends on: fields of objects, the existence of objects, faults and files.

A change can be a cause only if it touched one of these inputs.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from enum import IntEnum
from typing import NamedTuple

from core.analysis.incidents.changes import Action
from core.analysis.why.answer import Answer
from core.lib.kube.objects import Obj, key_of

ANY_ACTION = frozenset(Action)
NO_CREATION = ANY_ACTION - {Action.CREATE}
ANY_NODE = "node"  # as the target of `Faults`
ANY_NAMESPACE = "*"
NO_FIELD = "(?!)"


class Weight(IntEnum):
    """How closely an input is tied to the symptom."""

    INDIRECT = 0  # it can have this effect, but usually does not
    USED = 1  # the failing operation uses it
    CITED = 2  # the explanation gives it as the reason
    LATENT = 3  # likewise, but it does harm only once another change sets it off


class Fields(NamedTuple):
    """The fields that match `pattern`, and the existence, of the objects for which `applies` is true.

    direction     1 or -1 if only a larger or a smaller quantity can do harm
    is_obstacle   whether creating such an object can break what has worked, as a NetworkPolicy can
    is_immediate  whether a change is ruled out once its rollout has completed without the symptom
    """

    resource: str
    namespace: str
    applies: Callable[[Obj], bool]
    pattern: str
    weight: Weight = Weight.USED
    direction: int = 0
    is_obstacle: bool = False
    actions: frozenset[Action] = ANY_ACTION
    is_immediate: bool = False


class Faults(NamedTuple):
    """The faults of these `kinds` that have `target` at either end. Without kinds, all faults but load."""

    target: str
    kinds: tuple[str, ...] = ()
    weight: Weight = Weight.CITED


class Files(NamedTuple):
    """The files of a node whose paths start with one of `prefixes`. The component `reader` reads them when it starts."""

    node: str
    prefixes: tuple[str, ...]
    reader: str = ""


Input = Fields | Faults | Files


def fields(resource: str, obj: Obj, pattern: str, weight: Weight = Weight.USED, direction: int = 0) -> Fields:
    """Return an input for some fields of one object."""
    namespace, name = key_of(obj)
    return Fields(resource, namespace, named(name), pattern, weight, direction)


def named(*names: str) -> Callable[[Obj], bool]:
    """Return a test for objects with one of these names."""
    return lambda obj: obj["metadata"]["name"] in names


def messages_of(answer: Answer) -> str:
    """Return the untranslated messages that a step quotes from components and logs."""
    return " ".join(clause.message for clause in answer.clauses if clause.message)


def is_quoted(value: object, text: str) -> bool:
    """Return whether `text` has this value as a whole word."""
    return str(value) in text and bool(re.search(rf"(?<![\w-]){re.escape(str(value))}(?![\w-])", text))


def missing(resources: Iterable[str], namespace: str, text: str) -> Iterator[Fields]:
    """Yield the existence of the objects that a message names, such as the ServiceAccount that was not found."""
    for resource in resources:
        yield Fields(
            resource,
            namespace,
            lambda obj: is_quoted(key_of(obj).name, text),
            NO_FIELD,
            Weight.CITED,
            actions=NO_CREATION,
        )
