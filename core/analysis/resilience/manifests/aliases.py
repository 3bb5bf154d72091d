"""Reads YAML with aliases and merge keys, as kubectl does. All documents of an input share one limit on their expansion."""

from collections.abc import Iterable
from typing import Any

import yaml

from core.lib.apimachinery import plainyaml
from core.lib.kube.nesting import DEPTH_MAX, TOO_DEEP
from core.terminal.kubectl.cli.files import BYTES_MAX

VALUES_MAX = 300_000
MERGE = "\0merge"  # stands for the key `<<`; a valid document has no NUL
IMPLICIT_TAGS = tuple(f"tag:yaml.org,2002:{name}" for name in ("map", "seq", "int", "float", "bool", "null", "merge"))


class OverBudget(Exception):
    """The input has too many values, or too much text."""


class Budget:
    """What the documents of one input have used, including each repetition through an alias."""

    def __init__(self) -> None:
        self.values = 0
        self.characters = 0

    def charge(self, values: int, characters: int) -> None:
        """Raises OverBudget."""
        self.values += values
        self.characters += characters
        if self.values > VALUES_MAX or self.characters > BYTES_MAX:
            raise OverBudget


def load(text: str, budget: Budget) -> tuple[Any, list[str]]:
    """Return the value of a document, and a warning for each duplicate key. Raises YamlError, OverBudget."""
    try:
        events = _expanded(yaml.parse(text, Loader=plainyaml.LOADER), budget)
    except yaml.MarkedYAMLError as error:
        raise _error(error.problem_mark, str(error.problem)) from None
    except yaml.reader.ReaderError as error:
        line = text.encode()[: error.position].count(b"\n") + 1
        raise plainyaml.YamlError(f"yaml: line {line}: {error.reason}") from None
    value, warnings = plainyaml.build(events, DEPTH_MAX)
    return _merged(value), warnings


def _expanded(events: Iterable[Any], budget: Budget) -> list[Any]:
    """Replace each alias with the events of its anchor."""
    result: list[Any] = []
    anchors: dict[str | None, slice] = {}
    opened: list[tuple[str | None, int]] = []
    for event in events:
        if isinstance(event, yaml.AliasEvent):
            if event.anchor not in anchors:
                raise _error(event.start_mark, "unknown anchor referenced")
            repeated = result[anchors[event.anchor]]
            budget.charge(len(repeated), sum(len(getattr(each, "value", "")) for each in repeated))
            result += repeated
        elif isinstance(event, yaml.NodeEvent):
            budget.charge(1, len(getattr(event, "value", "")))
            opened.append((event.anchor, len(result)))
            result.append(_plain(event, len(result)))
        elif isinstance(event, yaml.CollectionEndEvent):
            result.append(event)
        elif isinstance(event, yaml.DocumentStartEvent) and result:
            raise _error(event.start_mark, "invalid document separator")
        if isinstance(event, yaml.ScalarEvent | yaml.CollectionEndEvent):
            anchor, start = opened.pop()
            anchors[anchor] = slice(start, len(result))
        if len(opened) > DEPTH_MAX:
            raise _error(event.start_mark, TOO_DEEP)
    return result


def _plain(event: Any, number: int) -> Any:
    event.anchor = None
    if event.tag in IMPLICIT_TAGS:
        event.tag = None
    if isinstance(event, yaml.ScalarEvent) and event.value == "<<" and not event.style:
        event.value = f"{MERGE}{number}"
    return event


def _merged(value: Any) -> Any:
    """Apply the merge keys. A mapping's own keys win, and then those of the earlier source."""
    if isinstance(value, list):
        return list(map(_merged, value))
    if not isinstance(value, dict):
        return value
    result = {name: _merged(each) for name, each in value.items()}
    for sources in [result.pop(name) for name in value if name.startswith(MERGE)]:
        for source in sources if isinstance(sources, list) else [sources]:
            if not isinstance(source, dict):
                raise plainyaml.YamlError("map merge requires map or sequence of maps as the value")
            for name, each in source.items():
                result.setdefault(name, each)
    return result


def _error(mark: Any, problem: str) -> plainyaml.YamlError:
    return plainyaml.YamlError(f"yaml: line {mark.line + 1 if mark else 1}: {problem}")
