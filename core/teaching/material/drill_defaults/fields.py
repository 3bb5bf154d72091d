"""Writes what a trial has observed into a drill. Pure.

A field gets its default if it is empty, or still has its previous default. So the author's own text always stays.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from core.lib.kube.users import USERS
from core.lib.language import tr
from core.teaching.material import general_causes
from core.teaching.material.drill_defaults.addresses import Address
from core.teaching.material.drill_defaults.trial import Observations
from core.teaching.material.folders.drill import (
    CAUSE,
    DEBRIEF,
    REPAIR,
    TICKET,
    DrillFolder,
    first_wrong_causes,
    sentences_of,
)

Defaults = dict[str, Any]
"""Each value by the key of its part and the name of its field, as in `cause.object`."""

TEXT, SCRIPT = "text", "script"


def defaults_of(found: Observations, proposed: Sequence[dict[str, Any]] = ()) -> Defaults:
    """Return the defaults in the current language. The `proposed` goals count only if no effect shows the fault."""
    cause = tr(found.causes[0].sentence)
    tested = found.failing[:1]  # the most public: a goal for one behind it would show the way to the cause
    has_effect = bool(tested or found.unready)
    defaults: Defaults = {
        f"{REPAIR}.wants": [each.goal() for each in tested] if has_effect else list(map(without_clue, proposed)),
        f"{REPAIR}.allow": list(dict.fromkeys(found.allow)) or None,
        f"{CAUSE}.object": found.faulty,
        f"{CAUSE}.cause": cause,
        f"{CAUSE}.others": sentences_of(general_causes.wrong_causes(found.causes)),
        f"{DEBRIEF}.path": _path(found, cause),
        f"{DEBRIEF}.prevention": tr(found.causes[0].prevention),
        f"{DEBRIEF}.{TEXT}": tr("{cause} The fault was in {name}.", cause=cause, name=f"`{found.faulty}`"),
        f"{TICKET}.{SCRIPT}": "> {}\n{}\n".format(*found.symptom) if found.symptom else "",
    }
    if not found.faulty:
        defaults[f"{DEBRIEF}.{TEXT}"] = cause
    return defaults


def without_clue(goal: dict[str, Any]) -> dict[str, Any]:
    """Return a goal with a message that names nothing. A generated one would name the faulty object."""
    return goal if "say" in goal else goal | {"say": tr("A part of the application is not yet as it should be.")}


def with_defaults(folder: DrillFolder, defaults: Defaults, previous: Defaults) -> DrillFolder:
    """Return the drill with the defaults. The exceptions that a repair needs join those of the author."""
    previous = {f"{CAUSE}.others": first_wrong_causes()} | previous
    for place, value in defaults.items():
        key, name = place.split(".")
        part = folder.part(key)
        current = {TEXT: part.text, SCRIPT: part.script, **part.fields}.get(name)
        if not current or current == previous.get(place):
            folder = _with_value(folder, key, name, value)
        elif name == "allow" and isinstance(current, list):
            folder = folder.with_field(key, name, [*current, *(each for each in value or () if each not in current)])
    return folder


def has_users(folder: DrillFolder, address: Address) -> bool:
    """Return whether the manifests or the set-up send users to an address."""
    return address.has_users or address.group in _added_groups(folder).get(address.entry, ())


def with_users(folder: DrillFolder, address: Address, is_on: bool) -> DrillFolder:
    """Add users for an address, or remove them. The set-up adds them, so that no manifest changes."""
    if not address.entry or address.has_users:
        return folder
    declared = [each.strip() for each in address.declared.split(";") if each.strip()]
    groups = _added_groups(folder)
    others = [each for each in groups.get(address.entry, declared) if each != address.group]
    groups[address.entry] = [*others, address.group] if is_on else others
    if groups[address.entry] == declared:
        del groups[address.entry]
    lines = (f"> kubectl annotate {entry} --overwrite {_annotation(own)}\n" for entry, own in groups.items())
    return folder.with_setup(replace(folder.setup, users="".join(lines)))


def _annotation(groups: list[str]) -> str:
    return f"'{USERS}={'; '.join(groups)}'"


def _added_groups(folder: DrillFolder) -> dict[str, list[str]]:
    groups = {}
    for line in folder.setup.users.splitlines():
        entry, _, value = line.removeprefix("> kubectl annotate ").partition(f" --overwrite '{USERS}=")
        groups[entry] = value.removesuffix("'").split("; ")
    return groups


def _with_value(folder: DrillFolder, key: str, name: str, value: Any) -> DrillFolder:
    if name == TEXT:
        return folder.with_text(key, value)
    return folder.with_script(key, value) if name == SCRIPT else folder.with_field(key, name, value)


def _path(found: Observations, cause: str) -> list[Mapping[str, str]]:
    clues = ((found.symptom, tr("This shows the problem that the ticket reports.")), (found.evidence, cause))
    return [
        {"run": output.command.removesuffix(" || true"), "shows": output.shows, "say": say}
        for output, say in clues
        if output
    ]
