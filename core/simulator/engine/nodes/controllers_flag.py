"""Reads and edits the flag `--controllers` in a manifest that a user may have changed.

An edit keeps the flag's other items. It also keeps the file's comments and layout, unless the flag
is spread over several lines.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from core.lib.kubeadm import documents
from core.linux.programs.control_plane.controller_manager import NAME, SPELLINGS, disabled_controllers
from core.simulator.faults.controller_names import NAMES, flag_item

FLAG = "--controllers"
PROGRAM_LINE = re.compile(rf"^([ \t]*- +)[\"']?\S*{NAME}[\"']?[ \t]*$", re.MULTILINE)


def disables(manifest: str, loop: str) -> bool:
    """Return whether a manifest turns a control loop off."""
    try:
        return _is_disabled(_items(_words(_container(documents.load(manifest)))), loop)
    except ValueError:
        return False


def with_controller(manifest: str, loop: str, *, is_enabled: bool) -> str:
    """Return the manifest with a loop turned on or off. Raises ValueError if it is unusable."""
    pod = documents.load(manifest)
    container = _container(pod)
    old = _items(_words(container))
    if _is_disabled(old, loop) != is_enabled:
        return manifest
    items = [item for item in old if SPELLINGS.get(item.removeprefix("-")) != NAMES[loop]]
    if not is_enabled:
        items.append(f"-{flag_item(loop)}")
    elif _is_disabled(items, loop):
        items.append(flag_item(loop))
    flag = f"{FLAG}={','.join(items)}"
    for edited in _line_edits(manifest, _words(container), flag):
        with suppress(ValueError):
            if _items(_words(_container(documents.load(edited)))) == items:
                return edited
    for field in ("command", "args"):
        if field in container:
            container[field] = _split(container[field] or [])[0]
    container["args" if container.get("args") else "command"].append(flag)
    return documents.dump(pod)


def _container(pod: dict[str, Any]) -> dict[str, Any]:
    """Return the container that runs the program directly. Raises ValueError."""
    with suppress(LookupError, TypeError, AttributeError):
        for container in pod["spec"]["containers"]:
            words = _words(container)
            is_valid = container.get("command") and all(isinstance(each, str) for each in words)
            if is_valid and words[0].endswith(NAME):
                found: dict[str, Any] = container
                return found
    raise ValueError(f"no container runs {NAME}")


def _words(container: dict[str, Any]) -> list[str]:
    return [*(container.get("command") or ()), *(container.get("args") or ())]


def _split(words: list[str]) -> tuple[list[str], list[str]]:
    """Return the other words, and the flag's values. A value can stand in the next word."""
    others, values, rest = [], [], iter(words)
    for word in rest:
        if word == FLAG:
            values.append(next(rest, ""))
        elif word.startswith(f"{FLAG}="):
            values.append(word.partition("=")[2])
        else:
            others.append(word)
    return others, values


def _items(words: list[str]) -> list[str]:
    values = _split(words)[1] or ["*"]
    return [item.strip() for value in values for item in value.split(",") if item.strip()]


def _is_disabled(items: list[str], loop: str) -> bool:
    """An item that the program does not know says nothing about this loop."""
    known = [item for item in items if item == "*" or item.removeprefix("-") in SPELLINGS]
    return NAMES[loop] in disabled_controllers(known)


def _line_edits(manifest: str, words: list[str], flag: str) -> Iterator[str]:
    """Yield the manifests in which only one line differs. The caller checks what each one means."""
    given = [word for word in words if word.startswith(FLAG)]
    if not given:
        yield PROGRAM_LINE.sub(lambda line: f"{line[0]}\n{line[1]}{flag}", manifest, count=1)
    elif len(given) == 1 and given != [FLAG]:
        for found in re.finditer(re.escape(given[0]), manifest):
            yield manifest[: found.start()] + flag + manifest[found.end() :]
