"""Records the line of each field in a manifest, so that a field path in an API error maps to a line number."""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field

import yaml

from core.lib.apimachinery.plainyaml import LOADER

STEP = re.compile(r"\[([^\]]*)\]|([^.\[\]]+)")
KEYS = re.compile(r'([\w.-]+)=("[^"]*"|[^,"]+)')
SURROGATE_ESCAPE = re.compile(r"\\u[dD][89a-fA-F][0-9a-fA-F]{2}")


@dataclass(slots=True)
class Position:
    """A value in a manifest: its first line (from 1) and its children. A field starts at its key."""

    line: int
    text: str = ""
    fields: dict[str, Position] = field(default_factory=dict)
    items: list[Position] = field(default_factory=list)

    def line_of(self, path: str) -> int:
        """Of `spec.containers[0].image` or `.spec.containers[name="c"].image`; of what is not there, where it would
        be."""
        spot = self
        for inside, name in STEP.findall(path):
            below = spot.below(name or inside)
            if below is None:
                break
            spot = below
        return spot.line

    def below(self, step: str) -> Position | None:
        """One step further: a field's name, an item's number, or its keys. Go's decoder leaves the numbers out."""
        if not self.items:
            return self.fields.get(step.strip('"'))
        if step.isdecimal():
            return self.items[int(step)] if int(step) < len(self.items) else None
        if step.startswith("="):
            return next((item for item in self.items if item.text == step[1:].strip('"')), None)
        if keys := KEYS.findall(step):
            return next((item for item in self.items if item.has(keys)), None)
        return next((item.fields[step] for item in self.items if step in item.fields), None)

    def has(self, keys: list[tuple[str, str]]) -> bool:
        """Whether its fields have these values."""
        return all(name in self.fields and self.fields[name].text == value.strip('"') for name, value in keys)


def positions_of(text: str, before: int = 0) -> Position:
    """Of a text that was read already, so it is JSON, or YAML without aliases. `before`: lines that come before it."""
    top = Position(before + 1)
    opened: list[tuple[Position, bool]] = []  # collections that did not end yet, and whether each is a mapping
    waiting: list[Position | None] = []  # of each, the field whose value comes next
    for event in _events(text):
        if isinstance(event, yaml.CollectionEndEvent):
            opened.pop()
            waiting.pop()
        if not isinstance(event, yaml.NodeEvent):
            continue
        line = (event.start_mark.line if event.start_mark else 0) + 1 + before
        if opened and opened[-1][1] and waiting[-1] is None and isinstance(event, yaml.ScalarEvent):
            waiting[-1] = opened[-1][0].fields[event.value] = Position(line)
            continue
        spot = Position(line)
        if not opened:
            top.line = line
            spot = top
        elif field_of := waiting[-1]:
            spot, waiting[-1] = field_of, None
        else:
            opened[-1][0].items.append(spot)
        if isinstance(event, yaml.ScalarEvent):
            spot.text = event.value
        else:
            opened.append((spot, isinstance(event, yaml.MappingStartEvent)))
            waiting.append(None)
    return top


def _events(text: str) -> Iterator[yaml.Event]:
    """Yield the events of the first document, as far as the text is YAML.

    Not all JSON is: YAML has no escapes for surrogates, and limits a key to one line of 1024 characters.
    """
    with suppress(yaml.YAMLError, UnicodeError):
        for event in yaml.parse(SURROGATE_ESCAPE.sub(r"\\uFFFD", text), Loader=LOADER):
            if isinstance(event, yaml.DocumentEndEvent):
                return
            yield event
