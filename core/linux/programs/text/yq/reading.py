"""Reads YAML documents, with the spelling and the comments of each value, so that yq can write them back."""

import re
from dataclasses import dataclass, field
from typing import Any

import yaml

from core.lib.apimachinery.plainyaml import LOADER
from core.linux.programs.text.jq.values import TooMuchWork, Unsupported, Values

DEPTH_MAX = 100
ITEMS_PER_EVENT = 64
CONSTANTS = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL")),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("false", "False", "FALSE"), False),
}
INTEGER = re.compile(r"[-+]?[0-9]{1,19}")
PREFIXED = re.compile(r"0x[0-9a-fA-F]{1,16}|0o[0-7]{1,21}")
FLOAT = re.compile(r"[-+]?(\.[0-9]++|[0-9]{1,300}+(\.[0-9]*+)?)([eE][-+]?[0-9]{1,2})?")


@dataclass(slots=True, eq=False)
class Source:
    """A value as it was written. `style` is a scalar's quotation mark or block indicator, or `flow`.

    `above`, `beside` and `below` are comments. `keys` and `children` are by key or index.
    """

    value: Any = None
    text: str | None = None
    style: str = ""
    above: list[str] = field(default_factory=list)
    beside: str = ""
    below: list[str] = field(default_factory=list)
    keys: dict[str, Source] = field(default_factory=dict)
    children: dict[Any, Source] = field(default_factory=dict)


def resolve(text: str) -> Any:
    """Return the value of a scalar without quotation marks, by YAML 1.2."""
    if INTEGER.fullmatch(text):
        return int(text)
    if PREFIXED.fullmatch(text):
        return int(text, 0)
    return float(text) if FLOAT.fullmatch(text) else CONSTANTS.get(text, text)


class Reader:
    """Reads one text. `collections` gets the Source of each mapping and sequence, by the identity of its value."""

    def __init__(self, values: Values, text: str, collections: dict[int, Source]) -> None:
        self._values, self._collections = values, collections
        self._text = text.removeprefix("\ufeff").replace("\r\n", "\n")
        self._events = yaml.parse(self._text, LOADER)
        self._previous: Source | None = None
        self._position = 0

    def documents(self) -> list[Source]:
        """Raises ValueError, TooMuchWork or Unsupported."""
        found: list[Source] = []
        try:
            for event in self._events:
                if isinstance(event, yaml.NodeEvent):
                    found.append(self._node(event, 0))
                elif isinstance(event, yaml.DocumentEndEvent):
                    found[-1].below = self._comments_before(event)
        except yaml.MarkedYAMLError as error:
            line = error.problem_mark.line + 1 if error.problem_mark else 1
            raise ValueError(f"yaml: line {line}: {error.problem}") from None
        except yaml.YAMLError:
            raise ValueError("yaml: control characters are not allowed") from None
        return found

    def _node(self, event: Any, depth: int) -> Source:
        self._values.step(ITEMS_PER_EVENT)
        if depth > DEPTH_MAX:
            raise TooMuchWork
        if event.anchor or event.tag:
            raise Unsupported("a YAML anchor or tag")
        if isinstance(event, yaml.ScalarEvent):
            value = event.value if event.style else resolve(event.value)
            self._previous = Source(value, event.value, event.style or "", self._comments_before(event))
            return self._previous
        is_mapping = isinstance(event, yaml.MappingStartEvent)
        source = Source(style="flow" if event.flow_style else "")
        if event.flow_style:
            source.above = self._comments_before(event)
        while not isinstance(inner := next(self._events), yaml.CollectionEndEvent):
            child = self._node(inner, depth + 1)
            if not is_mapping:
                source.children[len(source.children)] = child
            elif child.text is None:
                raise Unsupported("a key that is not a scalar")
            else:
                source.keys[child.text] = child
                source.children[child.text] = self._node(next(self._events), depth + 1)
        entries = {key: child.value for key, child in source.children.items()}
        source.value = entries if is_mapping else list(entries.values())
        self._collections[id(source.value)] = source
        if event.flow_style:
            self._previous = source
        return source

    def _comments_before(self, event: Any) -> list[str]:
        """Return the comment lines since the previous value, which gets the comment on its own line."""
        lines = self._text[self._position : event.start_mark.index].split("\n")
        comments = ["".join(line.partition("#")[1:]) for line in lines]
        if self._previous is not None and self._text[self._position - 1] != "\n":
            self._previous.beside = comments.pop(0)
        self._previous, self._position = None, event.end_mark.index
        return list(filter(None, comments))
