"""What the loader does differently for each kind of exercise."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import ClassVar

from core.lib.kube.objects import Obj
from core.teaching.exercise_format import steps
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.kinds import LAB, kinds, part_of
from core.teaching.parsing.fields import BadLab, Fields
from core.teaching.parsing.translations import Text

ReadObjects = Callable[[str, int], tuple[Obj, ...]]
"""Parses a manifest that starts at a line of `lab.yaml`."""


class Format:
    """The files of a lab. The loader creates one for each folder that it reads.

    steps         the kinds of step that the kind adds; a lab with one of them is of this kind
    texts         class → its fields that are translatable texts, or contain some
    files         the files that the loader reads, besides `lab.yaml`, `lesson.md` and translations
    catalog       the folder of the built-in exercises
    marker        the field of `lab.yaml` that selects this format; without it, the kind's steps are not allowed
    has_variants  whether the seed changes what is read; an invalid step then rejects the whole exercise
    """

    steps: ClassVar[tuple[type[Step], ...]] = ()
    texts: ClassVar[Mapping[type, tuple[str, ...]]] = {}
    files: ClassVar[tuple[str, ...]] = ()
    catalog: ClassVar[Path | None] = None
    marker: ClassVar[str] = ""
    has_variants: ClassVar[bool] = False

    def __init__(self, folder: Path, card: Fields | None, seed: int) -> None:
        """Take the kind's own fields from `card`. Raises BadLab."""

    def lesson(self, place: str, text: str) -> str:
        """Return the text to parse for the lesson. Raises BadLab."""
        return text

    def translation(self, text: str) -> str:
        """Return the text to use for a message of a translation file."""
        return text

    def objects(self, place: str, manifest: str, line: int, read: ReadObjects) -> tuple[Obj, ...]:
        """Return the initial objects. Raises BadLab."""
        return read(manifest, line)

    def step_classes(self) -> Mapping[str, type[Step]]:
        """Return the classes that replace those of `steps.KINDS` in this lesson."""
        return {}

    def check_steps(self, place: str, found: Sequence[Step]) -> None:
        """Raise BadLab if the kind does not allow this sequence of steps."""

    def check_references(self, place: str, lab: Lab) -> list[BadLab]:
        """Return the errors in what the steps say about the manifests. The lab has no other errors."""
        return []

    def complete(self, lab: Lab) -> Lab:
        """Return the lab with what the kind adds to it."""
        return lab

    @classmethod
    def source_texts(cls, lab: Lab, lesson: str, texts_with: Callable[[str], list[Text]]) -> list[Text]:
        """Return the texts that a translator sees. `texts_with` returns those of the lab with a given lesson."""
        return texts_with(lesson)

    @classmethod
    def sort_key(cls, lab: Lab) -> int:
        """Return the lab's position in the kind's catalog. Labs with the same key keep the order of their folders."""
        return 0


@cache
def formats() -> dict[str, type[Format]]:
    """Return the format of each kind, and register their steps in `steps.KINDS`."""
    found = {name: part_of(name, "format", Format) for name in kinds()}
    steps.KINDS.update({step.kind: step for each in found.values() for step in each.steps})
    return found


def catalog_folder(kind: str) -> Path:
    """Return the folder of a kind's built-in exercises. The kind's format must have a `catalog`."""
    folder = formats()[kind].catalog
    assert folder is not None, f"the kind {kind!r} has no catalog"
    return folder


def kind_of(found: Sequence[Step]) -> str:
    """Return the kind of exercise that has one of these steps as its own."""
    owners = (name for name, each in formats().items() if any(isinstance(step, each.steps) for step in found))
    return next(owners, LAB.name)
