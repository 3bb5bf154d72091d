"""Splits `lesson.md` into the text of each step, and joins it again without loss."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any, Self

from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.steps import KINDS
from core.teaching.material.folders.text_files import lines_of, terminated, typed_text, with_content
from core.teaching.material.folders.yaml_fields import values_of, with_value
from core.teaching.material.folders.yaml_writing import block_yaml
from core.teaching.parsing.problems import BadLab
from core.teaching.parsing.sections import KIND, MARK, StepLines, split_lesson

MARK_LINE = f"{MARK}\n"
RULE = re.compile(rf"(?m)^( *)({MARK}[^\S\n]*)$")


@dataclass(frozen=True, slots=True)
class StepBlock:
    """A step as its file has it: `head` is the YAML between the two `---` lines, and `body` follows them."""

    opening: str
    head: str
    closing: str
    body: str

    @classmethod
    def new(cls, fields: dict[str, Any], text: str = "") -> Self:
        """Return a step with these fields."""
        return cls(MARK_LINE, block_yaml(fields), MARK_LINE, "").with_text(text)

    def __str__(self) -> str:
        return self.opening + self.head + self.closing + self.body

    @property
    def fields(self) -> dict[str, Any]:
        """The fields, or none if their YAML is invalid."""
        return values_of(self.head)

    @property
    def kind(self) -> str:
        """The kind of step, which is also known if another field is invalid."""
        found = next(filter(None, map(KIND.match, self.head.split("\n"))), None)
        return found[1] if found else str(self.fields.get("kind", ""))

    @property
    def text(self) -> str:
        """The Markdown as the author typed it."""
        text = self.body.strip("\n")
        return RULE.sub(lambda rule: rule[1][1:] + rule[2], text) if _needs_indented_rules(text) else text

    def with_field(self, name: str, value: Any) -> Self:
        """Set a field. None removes it. Raises CannotEdit."""
        return replace(self, head=with_value(self.head, name, value))

    def with_text(self, text: str) -> Self:
        """A `---` line that would open a step gets a space before it, which Markdown ignores."""
        if self.text in (text, typed_text(text)):
            return self
        text = typed_text(text)
        if _needs_indented_rules(text) or _opens_step(text):
            text = RULE.sub(r" \g<0>", text)
        return replace(self, closing=terminated(self.closing), body=with_content(self.body, text))


def split_steps(lesson: str) -> tuple[str, list[StepBlock]]:
    """Return the text before the first step, and the steps. If the steps cannot be told apart, there are none."""
    lines = lines_of(lesson)
    try:
        found = _step_lines(lesson)
    except BadLab:
        return lesson, []
    blocks = [
        StepBlock(lines[opened], "".join(lines[opened + 1 : closed]), lines[closed], "".join(lines[closed + 1 : end]))
        for opened, closed, end in found
    ]
    return "".join(lines[: found[0].opened]), blocks


def spaced_like(blocks: Sequence[StepBlock], before: Sequence[StepBlock]) -> list[StepBlock]:
    """Exchange the empty lines after the last step, if another step has become the last."""
    if not before or not blocks or blocks[-1] is before[-1]:
        return [each if _is_among(each, before) or each is blocks[-1] else _ending(each, "\n") for each in blocks]
    inner = [
        each if _is_among(each, before[:-1]) else _ending(each, "\n")  # it was the last, or is new
        for each in blocks[:-1]
    ]
    return [*inner, _ending(blocks[-1], "")]


def _is_among(block: StepBlock, blocks: Sequence[StepBlock]) -> bool:
    return any(block is each for each in blocks)


def _ending(block: StepBlock, empty_lines: str) -> StepBlock:
    body = terminated(block.body.rstrip("\n")) + empty_lines
    return replace(block, closing=terminated(block.closing), body=body)


def _step_lines(lesson: str) -> list[StepLines]:
    formats()  # registers their steps
    return split_lesson(LESSON, lesson.removesuffix("\n").split("\n"), KINDS)


def _needs_indented_rules(text: str) -> bool:
    """The result is the same before and after the indentation, so that reading can undo it."""
    return _opens_step(RULE.sub(r"\2", text))


def _opens_step(text: str) -> bool:
    if MARK not in text:
        return False
    try:
        return len(_step_lines(f"{MARK_LINE}{MARK_LINE}{text}\n")) > 1
    except BadLab:
        return True
