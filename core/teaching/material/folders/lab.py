"""Edits a lab. Its solution, its set-up and the references to its steps follow each edit of the steps."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from itertools import accumulate
from typing import Any, Self
from unicodedata import normalize

from core.lib.language import tr
from core.lib.releases import CURRENT_RELEASE
from core.teaching.authoring.solution_file import SOLUTION
from core.teaching.exercise_format.answer_types import key_of
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.folder import CannotEdit, Files, reordered
from core.teaching.material.folders.lesson import LessonFolder, card_text, key_at_line, unused_name
from core.teaching.material.folders.solution import Section, Solution, new_solution, read_sections, without_output
from core.teaching.material.folders.step_blocks import StepBlock
from core.teaching.material.folders.text_files import terminated
from core.teaching.material.folders.yaml_fields import is_same

MINUTES = 15  # of a new lab
ANSWER = re.compile(r"(?m)^> answer(?: (.*))?$")
PRINTED_BY = {"hints": ("hint",), "wants": ("judge",)} | dict.fromkeys(("choices", "misled"), ("answer", "judge"))
"""A field of a step → the commands of its solution whose output quotes the field."""
IN_FACTS = ("name", "choices", "answer", "truth", "number")
"""The fields of a prediction that the command `facts` quotes."""


class LabFolder(LessonFolder):
    """A lab or a game day. The script of a step is its share of `solution.txt`."""

    kind = "lab"

    @classmethod
    def new_files(cls, name: str, title: str, start: Capture) -> Files:
        """Return a lab with one explanation, which has the set-up of the `start`."""
        card = {"title": title, "about": "", "minutes": MINUTES, "concepts": [], "release": CURRENT_RELEASE}
        if not start.objects:  # only a lab with manifests opens on its application by itself
            card["level"] = "application"
        fields = {"kind": "explain", "id": "introduction", "title": tr("Introduction")}
        if start.setup:
            fields["setup"] = "".join(f"> {command}\n" for command in start.setup)
        folder = cls({CARD: card_text(card, start).encode(), LESSON: str(StepBlock.new(fields)).encode()})
        return dict(folder._with_solution(new_solution()).files)

    def key_at(self, file: str, line: int) -> str | None:
        """Return the key of the step at a line of `lesson.md` or `solution.txt`. A `next` belongs to the step it ends."""
        if file.lower() != SOLUTION:
            return super().key_at(file, line)
        sections = self._solution.sections
        lengths = ((each.entry + each.body).count("\n") for each in sections.values())
        starts = list(accumulate(lengths, initial=self._solution.preamble.count("\n") + 1))
        written = {
            key: start + bool(index and sections[key].entry)
            for index, (key, start) in enumerate(zip(sections, starts, strict=False))
            if not index or sections[key].entry
        }
        return key_at_line(list(written), iter(written.values()), line)

    def with_field(self, key: str, name: str, value: Any) -> Self:
        """Set a field of a step. Before its title changes, the step gets the id that keeps its progress."""
        index = self.index_of(key)
        block = self.blocks[index]
        if is_same(block.fields.get(name), value):
            return self
        if name == "title" and "id" not in block.fields:
            block = block.with_field("id", key)
        folder = self._with_block(index, block.with_field(name, value))
        renamed = dict(zip(self.keys, folder.keys, strict=True))
        solution = self._solution_after_edit(key, name, folder.blocks[index])
        solution = replace(solution, sections={renamed[old]: each for old, each in solution.sections.items()})
        return folder._with_references(self, renamed)._with_changed_solution(self, solution)

    def with_script(self, key: str, script: str) -> Self:
        """Set the commands that solve a step. The first ones create `solution.txt`."""
        block = self.blocks[self.index_of(key)]
        solution = self._solution if self._solution.sections else self._first_solution()
        section = solution.sections.get(key, Section())
        changed = section.with_script(script)
        if changed == section:
            return self
        return self._with_solution(solution.with_section(key, _with_answer(changed, block)))

    def moved(self, key: str, offset: int) -> Self:
        """Move a step. One with a set-up cannot become the first, because moving it back would leave the set-up."""
        first = reordered(self.keys, self.index_of(key), offset)[0]
        if first != self.keys[0] and self.part(first).fields.get("setup"):
            title = self._titles[first]
            raise CannotEdit(tr("The step “{title}” has its own set-up, so it cannot be the first.", title=title))
        return super().moved(key, offset)

    @cached_property
    def _solution(self) -> Solution:
        return read_sections(self.file_text(SOLUTION), self._titles, self._find)

    @cached_property
    def _titles(self) -> dict[str, str]:
        return {key: str(block.fields.get("title", "")) for key, block in zip(self.keys, self.blocks, strict=True)}

    def _find(self, name: object) -> str | None:
        """Return the key of the step with this id, or else with this title, as `find_step` does."""
        named = [*((key, key) for key in self.keys), *((title, key) for key, title in self._titles.items())]
        return next((key for each, key in named if normalize("NFC", each) == normalize("NFC", str(name))), None)

    def _script_of(self, index: int) -> str:
        return self._solution.sections.get(self.keys[index], Section()).script

    def _new_step(self, part_kind: str) -> StepBlock:
        templates: dict[str, tuple[str, str, dict[str, Any]]] = {
            "act": ("task", tr("New task"), {"wants": []}),
            "predict": ("prediction", tr("New prediction"), {"ask": "", "choices": {"a": "", "b": ""}, "answer": "a"}),
            "explain": ("explanation", tr("New explanation"), {}),
        }
        if part_kind not in templates:
            return super()._new_step(part_kind)
        name, title, fields = templates[part_kind]
        titles = list(self._titles.values())
        key = unused_name(name, [*self.keys, *titles])
        return StepBlock.new({"kind": part_kind, "id": key, "title": unused_name(title, titles, " "), **fields})

    def _arranged(self, blocks: Sequence[StepBlock]) -> Self:
        folder = super()._arranged(blocks)
        if folder is self:
            return self
        old_keys = {id(block): key for key, block in zip(self.keys, self.blocks, strict=True)}
        placed = list(zip(folder.keys, blocks, strict=True))
        renamed = {old_keys[id(block)]: key for key, block in placed if id(block) in old_keys}
        solution = self._solution
        sections = {renamed[key]: each for key, each in solution.sections.items() if key in renamed}
        if sections:
            new = {key: _with_answer(Section(), block) for key, block in placed if id(block) not in old_keys}
            sections |= {key: section for key, section in new.items() if section.body}
        solution = replace(solution, sections=sections)
        if _predictions(blocks) != _predictions(self.blocks):
            solution = _without_facts(solution)
        folder = folder._with_references(self, renamed)._with_start(
            self, renamed.get(self.keys[0]) if self.keys else None
        )
        return folder._with_solution(solution) if self._solution.sections else folder

    def _with_start(self, before: Self, old_first: str | None) -> Self:
        """The set-up of the first step creates the lab's start, so it goes to the step that is first now."""
        fields = before.blocks[0].fields if before.blocks else {}
        if not fields.get("setup") or old_first == self.keys[0]:
            return self
        blocks = list(self.blocks)
        if old_first is not None:
            index = self.keys.index(old_first)
            blocks[index] = blocks[index].with_field("setup", None).with_field("hide_setup", None)
        setup = terminated(str(fields["setup"])) + str(blocks[0].fields.get("setup", ""))
        blocks[0] = blocks[0].with_field("setup", setup)
        if fields.get("hide_setup"):
            blocks[0] = blocks[0].with_field("hide_setup", True)
        return self._with_blocks(blocks)

    def _with_references(self, before: Self, renamed: dict[str, str]) -> Self:
        """Keep each reference on its step, and remove it with its step. `renamed` has the new key of each old one."""

        def updated(name: Any) -> Any:
            target = before._find(name)
            is_still_right = target is None or (target in renamed and self._find(name) == renamed[target])
            return name if is_still_right else renamed.get(str(target))

        folder = self
        for old_key, key in renamed.items():
            index = self.keys.index(key)
            name = self.blocks[index].fields.get("after")
            if name is not None and name == before.part(old_key).fields.get("after"):
                folder = folder._with_block(index, folder.blocks[index].with_field("after", updated(name)))
                if before._is_after_prerequisite(old_key) and not folder._is_after_prerequisite(key):
                    message = tr("The step “{title}” builds on an earlier step, and must stay after it.")
                    raise CannotEdit(message.format(title=self._titles[key]))
        entries = self.card.get("misconceptions")
        if not isinstance(entries, list) or not all(isinstance(each, dict) and "step" in each for each in entries):
            return folder
        entries = [each | {"step": step} for each in entries if (step := updated(each["step"])) is not None]
        is_emptied = not entries and self.card["misconceptions"]
        return folder.with_card_field("misconceptions", None if is_emptied else entries)

    def _is_after_prerequisite(self, key: str) -> bool:
        index = self.keys.index(key)
        name = self.blocks[index].fields.get("after")
        return name is None or self._find(name) in self.keys[:index]

    def _solution_after_edit(self, key: str, name: str, block: StepBlock) -> Solution:
        """Return the solution without the expected output that the edit of a field has outdated."""
        solution = self._solution
        if not solution.sections:
            return solution
        section = solution.sections.get(key, Section())
        changed = replace(section, body=without_output(section.body, PRINTED_BY.get(name, ())))
        if name in ("answer", "choices"):
            changed = _with_answer(changed, block, outdated=self.part(key).fields.get("answer"))
        if changed != section:
            solution = solution.with_section(key, changed)
        return _without_facts(solution) if block.kind == "predict" and name in IN_FACTS else solution

    def _first_solution(self) -> Solution:
        sections = {key: _with_answer(Section(), block) for key, block in zip(self.keys, self.blocks, strict=True)}
        return replace(new_solution(), sections=sections)

    def _with_changed_solution(self, before: Self, solution: Solution) -> Self:
        is_unchanged = solution == before._solution and self._titles == before._titles
        return self if is_unchanged or not solution.sections else self._with_solution(solution)

    def _with_solution(self, solution: Solution) -> Self:
        return self.with_file_text(SOLUTION, solution.text(self._titles, self._find))


def _with_answer(section: Section, block: StepBlock, outdated: Any = None) -> Section:
    """Make the solution of a prediction give its `answer`, unless it gives another choice on purpose."""
    fields = block.fields
    if block.kind != "predict" or "answer" not in fields or section.is_skipped:
        return section
    line = f"> answer {' '.join(key_of(fields['answer']).split())}"
    given = ANSWER.search(section.body)
    if given is None:
        return replace(section, body=f"{terminated(section.body)}{line}\n")
    choices = fields.get("choices")
    others = set(map(key_of, choices if isinstance(choices, dict) else ())) - {key_of(outdated)}
    if given[1] in others:
        return section
    return replace(section, body=section.body[: given.start()] + line + section.body[given.end() :])


def _predictions(blocks: Sequence[StepBlock]) -> list[str]:
    return [block.head for block in blocks if block.kind == "predict"]


def _without_facts(solution: Solution) -> Solution:
    sections = {
        key: replace(each, body=without_output(each.body, ["facts"])) for key, each in solution.sections.items()
    }
    return replace(solution, sections=sections, ending=without_output(solution.ending, ["facts"]))
