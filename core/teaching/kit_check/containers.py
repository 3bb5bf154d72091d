"""Finds the ports and the command of each container in YAML, also in a fragment or a template. Pure."""

import re
from typing import NamedTuple

FIELDS = ("image", "ports", "command", "args")
PORT = re.compile(r"containerPort: *+(\d{1,5})\b")
FLOW_ITEM = re.compile(r""""((?:[^"\\]|\\.)*+)"?|'([^']*+)'?|([^\s,\[\]][^,\]]*+)""")
BLOCK_ITEM = re.compile(r"^ *+- ++(?:[|>][-+]?\n)?", re.MULTILINE)

Fields = dict[str, list[str]]
"""The lines of each value."""


class Container(NamedTuple):
    """`command` includes the arguments."""

    ports: tuple[int, ...] = ()
    command: tuple[str, ...] = ()


def containers_in(lines: list[str]) -> dict[int, Container]:
    """Return the containers in block style, by the index of the line with their image."""
    found: dict[int, Fields] = {}
    items: dict[int, Fields] = {}  # the latest list item in each column
    value: list[str] = []
    value_column = 0
    for index, line in enumerate(lines):
        content = line.lstrip(" \t-")
        column = len(line) - len(content)
        if not content or content.startswith("#"):
            continue
        if value and column > value_column:
            value.append(line)
            continue
        value = []
        if "-" in line[:column]:
            items[column] = {}
        key, _, rest = content.partition(":")
        if key in FIELDS and column in items:
            value, value_column = [rest], column
            items[column].setdefault(key, value)
            if items[column].get("image") is value:
                found[index] = items[column]
    return {index: _container(fields) for index, fields in found.items()}


def _container(fields: Fields) -> Container:
    ports, command, args = ("\n".join(fields.get(key, ())).strip() for key in FIELDS[1:])
    return Container(tuple(map(int, PORT.findall(ports))), (*_items(command), *_items(args)))


def _items(text: str) -> list[str]:
    if text.startswith("["):
        return ["".join(groups).strip() for groups in FLOW_ITEM.findall(text)]
    items = (item.strip() for item in BLOCK_ITEM.split(text)[1:])
    return [item[1:-1] if item.startswith(("'", '"')) else item for item in items]
