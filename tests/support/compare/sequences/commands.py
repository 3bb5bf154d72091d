"""Generates commands that create, change and delete a few objects with colliding names, with the mistakes of learners."""

import re
from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import yaml

from core.lib.kube.objects import Obj

COMMANDS = yaml.safe_load(Path(__file__).with_name("commands.yaml").read_text())
MANIFESTS = yaml.safe_load(Path(__file__).with_name("manifests.yaml").read_text())
CHOICE = re.compile(r"<([^<>]*)>")
WORKLOADS = ("deploy", "deploy", "sts", "ds")
MISTAKE_RATE = 0.25


class Step(NamedTuple):
    """The arguments of kubectl, and its standard input."""

    line: str
    stdin: str = ""


def generate(seed: int, length: int) -> Iterator[Step]:
    """Yield a sequence. It depends only on the seed, and not on the results of its commands."""
    random = Random(seed)
    kinds = [random.choice(WORKLOADS), *random.sample(list(MANIFESTS["kinds"]), 3), random.choice(("svc", "pod"))]
    created: set[tuple[str, str]] = set()
    for _ in range(length):
        kind = random.choice([kinds[0], *kinds])
        name = random.choice("aaab")
        group = "change" if (kind, name) in created or random.random() < 0.1 else "create"
        lines = [line for key, some in COMMANDS[group].items() if {"any", kind} & set(key.split()) for line in some]
        line = _choose(random, random.choice(lines)).replace("KIND", kind).replace("NAME", name)
        stdin = ""
        has_mistake = "-f -" in line and random.random() < MISTAKE_RATE
        if "-f -" in line:
            obj = _manifest(random, kind, name)
            if has_mistake:
                _add_mistake(random, obj)
            stdin = yaml.safe_dump(obj)
        if line.startswith(f"delete {kind} "):
            created.discard((kind, name))
        elif group == "create" and not has_mistake:
            created.add((kind, name))
        yield Step(line, stdin)


def _choose(random: Random, text: str) -> str:
    return CHOICE.sub(lambda found: random.choice(found[1].split("|")), text)


def _manifest(random: Random, kind: str, name: str) -> Obj:
    text = MANIFESTS["kinds"][kind].replace("TEMPLATE", MANIFESTS["template"])
    text = text.replace("RESTART", "restartPolicy: Never," if kind in ("job", "cj") else "")
    obj: Obj = yaml.safe_load(_choose(random, text).replace("NAME", name))
    obj["metadata"] = random.choice(({"name": name}, {"name": name, "labels": {"app": name}}))
    return obj


def _add_mistake(random: Random, obj: Obj) -> None:
    """Omit, misspell or unindent one field, or give it another type."""
    outer, parent, key = random.choice(list(_fields(obj, obj)))
    value = parent.pop(key)
    match random.choice(("omit", "misspell", "unindent", "type")), value:
        case "misspell", _:
            parent[key + key[-1]] = value
        case "unindent", _:
            outer.setdefault(key, value)
        case "type", dict():
            parent[key] = [value]
        case "type", list():
            parent[key] = value[0]
        case "type", _:
            parent[key] = 1 if isinstance(value, str) else str(value)


def _fields(outer: Obj, value: Any) -> Iterator[tuple[Obj, Obj, str]]:
    if isinstance(value, list):
        for item in value:
            yield from _fields(outer, item)
    elif isinstance(value, dict):
        for key, child in value.items():
            yield outer, value, key
            yield from _fields(value, child)
