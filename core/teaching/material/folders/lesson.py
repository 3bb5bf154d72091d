"""Edits `lab.yaml` and `lesson.md`, which labs and drills have in common."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import accumulate, count
from typing import Any, ClassVar, Self

from core.lib.language import tr
from core.teaching.exercise_format.loading.loader import CARD, LESSON, SHAPE, STEPS_MAX
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.yaml_text import as_yaml
from core.teaching.material.folders.folder import CannotEdit, ExerciseFolder, Part, reordered
from core.teaching.material.folders.step_blocks import MARK_LINE, StepBlock, spaced_like, split_steps
from core.teaching.material.folders.text_files import lines_of
from core.teaching.material.folders.yaml_fields import values_of, with_value
from core.teaching.material.folders.yaml_writing import block_yaml
from core.teaching.parsing.sections import card_lines
from core.teaching.parsing.translations import Text


class LessonFolder(ExerciseFolder):
    """A subclass adds its scripts with `_script_of` and `with_script`, and its new steps with `_new_step`."""

    TRANSLATED_FIELDS: ClassVar[frozenset[str]] = frozenset(
        {"title", "about", "concepts", "outcomes", "belief"}
        | {"hints", "result", "if_skipped", "ask", "choices", "misled", "order", "say"}
    )

    @cached_property
    def card(self) -> dict[str, Any]:
        """The fields of `lab.yaml`, without the manifest."""
        return values_of(self._split_card()[1])

    @cached_property
    def blocks(self) -> list[StepBlock]:
        """The text of each step."""
        return split_steps(self.file_text(LESSON))[1]

    @cached_property
    def keys(self) -> list[str]:
        """The key of each step. If two steps have the same, the second gets a number."""
        keys: list[str] = []
        for block in self.blocks:
            keys.append(unused_name(self._key_of(block), keys))
        return keys

    @cached_property
    def parts(self) -> list[Part]:
        """The steps. Their fields include `kind`."""
        return [
            Part(key, block.kind, block.fields, block.text, self._script_of(index))
            for index, (key, block) in enumerate(zip(self.keys, self.blocks, strict=True))
        ]

    def key_at(self, file: str, line: int) -> str | None:
        """Return the key of the step at a line of `lesson.md`."""
        if file.lower() != LESSON:
            return None
        lengths = (len(lines_of(str(block))) for block in self.blocks)
        return key_at_line(self.keys, accumulate(lengths, initial=self._preamble().count("\n") + 1), line)

    def with_card_field(self, name: str, value: Any) -> Self:
        """Set a field of `lab.yaml`. None removes it."""
        before, fields, after = self._split_card()
        return self.with_file_text(CARD, before + with_value(fields, name, value) + after)

    def with_field(self, key: str, name: str, value: Any) -> Self:
        """Set a field of a step. None removes it."""
        index = self.index_of(key)
        return self._with_block(index, self.blocks[index].with_field(name, value))

    def with_text(self, key: str, text: str) -> Self:
        """Set the Markdown of a step."""
        index = self.index_of(key)
        return self._with_block(index, self.blocks[index].with_text(text))

    def with_new_part(self, part_kind: str, after: str | None = None) -> tuple[Self, str]:
        """Add a step after the step `after`, or at the end."""
        if self._preamble().strip():
            raise CannotEdit(tr("The editor cannot find the steps in lesson.md. Download the folder and correct it."))
        if len(self.blocks) >= STEPS_MAX:
            raise CannotEdit(tr("A lab can have at most {count} steps.", count=STEPS_MAX))
        index = len(self.blocks) if after is None else self.index_of(after) + 1
        folder = self._arranged([*self.blocks[:index], self._new_step(part_kind), *self.blocks[index:]])
        return folder, folder.keys[index]

    def without(self, key: str) -> Self:
        """Remove a step, unless it is the only one."""
        index = self.index_of(key)
        if len(self.blocks) == 1:
            raise CannotEdit(tr("An exercise needs at least one step. Add another one first."))
        return self._arranged([*self.blocks[:index], *self.blocks[index + 1 :]])

    def moved(self, key: str, offset: int) -> Self:
        """Move a step by `offset` places."""
        return self._arranged(reordered(self.blocks, self.index_of(key), offset))

    def _key_of(self, block: StepBlock) -> str:
        """Return what the loader uses as the step's id."""
        fields = block.fields
        return str(fields.get("id", fields.get("title")) or block.kind or "step")

    def _script_of(self, index: int) -> str:
        """Return the commands of the step at this place."""
        return ""

    def _new_step(self, part_kind: str) -> StepBlock:
        """Return a step to add. Raises CannotEdit."""
        raise CannotEdit(tr("You cannot add this kind of step."))

    def _arranged(self, blocks: Sequence[StepBlock]) -> Self:
        """Write the steps after one was added, removed or moved."""
        return self._with_blocks(spaced_like(blocks, self.blocks))

    def _with_block(self, index: int, block: StepBlock) -> Self:
        if block == self.blocks[index]:
            return self
        return self._with_blocks([*self.blocks[:index], block, *self.blocks[index + 1 :]])

    def _with_blocks(self, blocks: Sequence[StepBlock]) -> Self:
        folder = self.with_file_text(LESSON, self._preamble() + "".join(map(str, blocks)))
        if len(folder.blocks) != len(blocks):  # the loader cannot recognize a step without a valid kind
            raise CannotEdit(tr("This change would join two steps. Check the field kind of each step."))
        return folder

    def _preamble(self) -> str:
        return split_steps(self.file_text(LESSON))[0]

    def _split_card(self) -> tuple[str, str, str]:
        lines = lines_of(self.file_text(CARD))
        start, end = card_lines([line.removesuffix("\n") for line in lines])
        return "".join(lines[:start]), "".join(lines[start:end]), "".join(lines[end:])

    def _translatable(self, fields: Mapping[str, Any]) -> Iterator[Text]:
        for name, value in fields.items():
            entries = value if isinstance(value, list) else [value]
            if name in self.TRANSLATED_FIELDS:
                texts = value.values() if isinstance(value, dict) else entries
                yield from (Text(name, text) for text in texts if isinstance(text, str))
            elif isinstance(value, list):
                yield from (text for each in entries if isinstance(each, dict) for text in self._translatable(each))


def card_text(fields: Mapping[str, Any], start: Capture) -> str:
    """Return a new `lab.yaml` with these fields, and with the shape and the objects of a cluster."""
    shape = {"members": start.members, "workers": start.workers, "profile": start.profile, **start.options}
    if start.layout != SHAPE["layout"]:
        shape["cluster_layout"] = start.layout
    return MARK_LINE.join([block_yaml({**fields, **shape}), *map(as_yaml, start.objects)])


def unused_name(name: str, used: Sequence[str], separator: str = "-") -> str:
    """Return the name, or the name with the lowest number from 2 that makes it unique."""
    numbered = (name if number == 1 else f"{name}{separator}{number}" for number in count(1))
    return next(each for each in numbered if each not in used)


def key_at_line(keys: Sequence[str], first_lines: Iterator[int], line: int) -> str | None:
    """Return the key of the last part that begins at `line` or before it."""
    earlier = [key for key, first in zip(keys, first_lines, strict=False) if first <= line]
    return earlier[-1] if earlier else None
