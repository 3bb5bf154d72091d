"""Chooses what the diagram shows in a scene: what the script names, or else what the scene's commands touched."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from core.teaching.labs.parsing.presentation import Presentation
from core.teaching.labs.runner.actions import filled

if TYPE_CHECKING:
    from core.teaching.labs.demos.script import DemoScene, Script

FIRST_LEVEL = "application"
RELEASED_FIRST_LEVEL = "internals"
OBJECT_LEVELS = ("application", "objects")
OBJECTS = ("object/", "pod/", "container/", "service/", "claim/", "volume/", "registry/")


def presentation_of(
    script: "Script", scene: int, known: dict[str, Any], touched: Mapping[int, Sequence[str]]
) -> Presentation:
    """`touched` has the subjects of each scene's commands."""
    named = shown = Presentation(level=FIRST_LEVEL if script.is_current else RELEASED_FIRST_LEVEL)
    for number, act in enumerate(script.acts[: scene + 1]):
        named = _named(act, named, known)
        if script.is_current:
            shown = _with_defaults(act, named, shown, touched.get(number, ()))
        else:
            shown = named.with_default_focus("\n".join(f"kubectl {line}" for line in act.arguments("kubectl")))
    return shown


def _named(act: "DemoScene", before: Presentation, known: dict[str, Any]) -> Presentation:
    """A layout, a level and its open parts last until the next ones. Highlights last one scene."""

    def subjects(lines: list[str]) -> tuple[str, ...]:
        return tuple(filled(" ".join(lines), known).split())

    layouts, levels, parts = map(act.arguments, ("layout", "level", "parts"))
    return Presentation(
        layouts[-1] if layouts else before.layout,
        levels[-1] if levels else before.level,
        subjects(act.arguments("highlight")),
        subjects(parts[-1:]) if parts or levels else before.parts,
        subjects(act.arguments("focus")),
    )


def _with_defaults(act: "DemoScene", named: Presentation, before: Presentation, touched: Sequence[str]) -> Presentation:
    if named.focus or named.level == "traffic":  # the map also has to show what still works
        return named
    if named.level in OBJECT_LEVELS and not act.arguments("level"):
        if not touched:
            named = replace(named, level=before.level, parts=named.parts or before.parts)
            touched = before.focus
        elif not all(subject.startswith(OBJECTS) for subject in touched):
            is_etcd = any(subject.startswith(("etcd/", "member/")) for subject in touched)
            named = replace(named, level="components", parts=named.parts or (("etcd",) if is_etcd else ()))
    return replace(named, focus=tuple(dict.fromkeys([*named.highlight, *touched])))
