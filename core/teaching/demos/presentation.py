"""Chooses what the diagram shows in a scene: what the script names, or else what the scene's commands touched."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from core.teaching.parsing.presentation import Presentation
from core.teaching.scripts.actions import filled

Arguments = Callable[[str], list[str]]
"""Returns the argument of each command of a scene that has this name."""

FIRST_LEVEL = "application"
OBJECT_LEVELS = ("application", "objects")
OBJECTS = ("object/", "pod/", "container/", "service/", "claim/", "volume/", "registry/")


def presentation_of(
    scenes: Sequence[Arguments], known: dict[str, Any], touched: Mapping[int, Sequence[str]]
) -> Presentation:
    """Return the view of the last scene. `touched` has the subjects of each scene's commands."""
    named = shown = Presentation(level=FIRST_LEVEL)
    for number, arguments in enumerate(scenes):
        named = _named(arguments, named, known)
        shown = _with_defaults(arguments, named, shown, touched.get(number, ()))
    return shown


def _named(arguments: Arguments, before: Presentation, known: dict[str, Any]) -> Presentation:
    """A layout, a level and its open parts last until the next ones. Highlights and a page last one scene."""

    def subjects(lines: list[str]) -> tuple[str, ...]:
        return tuple(filled(" ".join(lines), known).split())

    layouts, levels, parts = map(arguments, ("layout", "level", "parts"))
    if arguments("reconciliation"):  # no other view draws it
        levels, parts = ["components"], []
    return Presentation(
        layouts[-1] if layouts else before.layout,
        levels[-1] if levels else before.level,
        subjects(arguments("highlight")),
        subjects(parts[-1:]) if parts or levels else before.parts,
        subjects(arguments("focus")),
        browse="".join(subjects(arguments("browse")[-1:])),
    )


def _with_defaults(
    arguments: Arguments, named: Presentation, before: Presentation, touched: Sequence[str]
) -> Presentation:
    if named.focus or named.level == "traffic":  # the map also has to show what still works
        return named
    if named.level in OBJECT_LEVELS and not arguments("level"):
        if not touched:
            named = replace(named, level=before.level, parts=named.parts or before.parts)
            touched = before.focus
        elif not all(subject.startswith(OBJECTS) for subject in touched):
            is_etcd = any(subject.startswith(("etcd/", "member/")) for subject in touched)
            named = replace(named, level="components", parts=named.parts or (("etcd",) if is_etcd else ()))
    return replace(named, focus=tuple(dict.fromkeys([*named.highlight, *touched])))
