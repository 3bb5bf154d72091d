"""What one step of an explanation depends on: fields of objects, the existence of objects, faults and files.

A change can be a cause only if it touched one of these inputs.
"""

import re
from collections.abc import Callable, Iterator
from enum import IntEnum
from typing import NamedTuple

from core.analysis.why.answer import Answer
from core.lib.kube.objects import Obj, key_of

ANY_NAMESPACE = "*"
NO_FIELD = "(?!)"
DATA = r"^(data|binaryData)\b"


class Weight(IntEnum):
    """How closely an input is tied to the symptom."""

    INDIRECT = 0  # it can have this effect, but usually does not
    USED = 1  # the failing operation uses it
    CITED = 2  # the explanation gives it as the reason
    LATENT = 3  # likewise, but it does harm only once another change sets it off


class Fields(NamedTuple):
    """The fields that match `pattern`, and the deletion, of the objects for which `applies` is true.

    direction     1 or -1 if only a larger or a smaller quantity can do harm
    is_obstacle   whether creating such an object can break what has worked, as a NetworkPolicy can
    is_faulty     whether its creation is the cause if the subject has never worked
    is_immediate  whether a change is ruled out once its rollout has completed without the symptom
    needs_value   whether only a field that had a value counts
    """

    resource: str
    namespace: str
    applies: Callable[[Obj], bool]
    pattern: str
    weight: Weight = Weight.USED
    direction: int = 0
    is_obstacle: bool = False
    is_faulty: bool = False
    is_immediate: bool = False
    needs_value: bool = False


class Faults(NamedTuple):
    """The faults of these `kinds` that have `target` at either end. Without kinds, all faults but load."""

    target: str
    kinds: tuple[str, ...] = ()
    weight: Weight = Weight.CITED


class Files(NamedTuple):
    """The files of a node whose paths start with one of `prefixes`. The component `reader` reads them when it starts.

    With a `flag`, only the edits of a line that has it count.
    """

    node: str
    prefixes: tuple[str, ...]
    reader: str = ""
    flag: str = ""


class Write(NamedTuple):
    """The one write, at `revision`, that an explanation names."""

    resource: str
    namespace: str
    revision: int


Input = Fields | Faults | Files | Write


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


def missing(resource: str, namespace: str, name: str) -> Iterator[Fields]:
    """Yield the deletion of an object, and that of its namespace."""
    yield Fields(resource, namespace, named(name), NO_FIELD, Weight.CITED)
    yield Fields("namespaces", "", named(namespace), NO_FIELD, Weight.CITED)
