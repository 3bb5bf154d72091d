"""Edits a drill or a hands-on task. Its parts are the fault, and then its steps in the order in which you write them."""

import textwrap
from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property
from typing import Any, Self

from core.lib.kube.objects import key_of
from core.lib.language import tr
from core.lib.releases import CURRENT_RELEASE
from core.teaching.drills.drill import TASK
from core.teaching.drills.guard_rails import WORKLOADS
from core.teaching.drills.script import SCRIPTS
from core.teaching.drills.steps import Cause, Debrief, Repair, Ticket
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.history_scripts.capture import Capture
from core.teaching.material import general_causes
from core.teaching.material.folders import drill_scripts
from core.teaching.material.folders.drill_scripts import Section, Setup, sections_of
from core.teaching.material.folders.folder import CannotEdit, Files, Part
from core.teaching.material.folders.lesson import LessonFolder, card_text, unused_name
from core.teaching.material.folders.step_blocks import StepBlock
from core.teaching.material.folders.text_files import terminated, typed_text
from core.teaching.parsing.text import displayed_text
from core.teaching.parsing.variants import VARIABLE

SETUP, SYMPTOM = "setup", "symptom"
TICKET, REPAIR, CAUSE, DEBRIEF = Ticket.kind, Repair.kind, Cause.kind, Debrief.kind
ABOUT_MAX = 140  # characters


class DrillFolder(LessonFolder):
    """The script of `setup` is the fault, that of the ticket the symptom, and that of `repair` the first repair.

    If the drill has several causes, the script of each one's step is its `== cause`.
    """

    kind = "drill"

    TRANSLATED_FIELDS = LessonFolder.TRANSLATED_FIELDS | {"cause", "others", "prevention"}

    @classmethod
    def new_files(cls, name: str, title: str, start: Capture) -> Files:
        """Return a drill without a fault and a repair. It loads, so that its cluster can be opened."""
        card = {"title": title, "about": "", "domain": "troubleshooting", "difficulty": "medium"}
        variants = {"namespace": [_main_namespace(start)]}  # the default of its goals
        card_fields = card | {"single_repair": True, "variants": variants, "release": CURRENT_RELEASE}
        hints = [
            tr("Reproduce the problem first, and read the error."),
            tr("Check each object that the application depends on, with `kubectl get`, `describe` and `logs`."),
        ]
        steps: list[dict[str, Any]] = [
            {"kind": TICKET, "hints": hints},
            {"kind": CAUSE, "object": "", "cause": "", "others": first_wrong_causes()},
            {"kind": REPAIR, "wants": []},
            {"kind": DEBRIEF, "path": [], "prevention": ""},
        ]
        setup = Setup("", "".join(f"> {command}\n" for command in start.setup), "")
        return {
            CARD: card_text(card_fields, start).encode(),
            LESSON: "\n".join(str(StepBlock.new(fields)) for fields in steps).encode(),
            SCRIPTS: f"== {SETUP}\n{setup.body}".encode(),
        }

    @cached_property
    def parts(self) -> list[Part]:
        """The fault, the ticket, the repair, and then the other steps."""
        steps = [
            Part(key, block.kind, block.fields, block.text, self._script_of(index))
            for index, (key, block) in enumerate(zip(self.keys, self.blocks, strict=True))
        ]
        steps.sort(key=lambda step: step.kind not in (TICKET, REPAIR))
        return [Part(SETUP, SETUP, {}, script=self.setup.fault), *steps]

    @cached_property
    def sections(self) -> list[Section]:
        """The sections of `scripts.txt`."""
        return sections_of(self.file_text(SCRIPTS))

    @property
    def setup(self) -> Setup:
        """The parts of the section `setup`."""
        section = self._section(SETUP)
        return Setup.read(section.body if section else "")

    @property
    def repairs(self) -> list[Section]:
        """The repairs of all causes."""
        return [each for each in self.sections if each.kind == REPAIR]

    @property
    def is_task(self) -> bool:
        """Whether it has a specification in place of a fault."""
        return self.card.get("kind") == TASK

    @property
    def has_several_causes(self) -> bool:
        """Whether the seed selects the fault."""
        return any(each.kind == CAUSE for each in self.sections)

    def key_at(self, file: str, line: int) -> str | None:
        """Return the key of the part at a line of `lesson.md` or `scripts.txt`."""
        if file.lower() != SCRIPTS:
            return super().key_at(file, line)
        text = self.file_text(SCRIPTS)
        earlier = [each for each in self.sections if text.count("\n", 0, each.heading) < line]
        if not earlier:
            return None
        keys = {SETUP: SETUP, SYMPTOM: TICKET, CAUSE: f"{CAUSE} {earlier[-1].name}"}
        return keys.get(earlier[-1].kind, REPAIR)

    def with_field(self, key: str, name: str, value: Any) -> Self:
        """Set a field of a step. None removes it."""
        index = self._step_index(key)
        return self._with_block(index, self.blocks[index].with_field(name, value))

    def with_text(self, key: str, text: str) -> Self:
        """Set the Markdown of a step. The card's `about` follows the ticket, until the author writes another."""
        index = self._step_index(key)
        old = self.blocks[index]
        folder = self._with_block(index, old.with_text(text))
        follows_ticket = key == TICKET and self.card.get("about") == _summary(old.text)
        return folder.with_card_field("about", _summary(text)) if follows_ticket else folder

    def with_script(self, key: str, script: str) -> Self:
        """Set the commands of a part."""
        part = self.part(key)
        if script == part.script:
            return self
        if part.kind == SETUP:
            return self.with_setup(replace(self.setup, fault=terminated(typed_text(script))))
        if part.kind == TICKET:
            return self._with_section(self._section(SYMPTOM), SYMPTOM, script)
        if part.kind == REPAIR:
            return self.with_repair(0, script)
        section = self._section(CAUSE, str(part.fields.get("name")))
        if part.kind == CAUSE and section:
            return self._with_section(section, "", script)
        if script.strip():
            raise CannotEdit(tr("This part has no commands."))
        return self

    def with_setup(self, setup: Setup) -> Self:
        """Replace the section `setup`."""
        return self._with_section(self._section(SETUP), SETUP, setup.body)

    def without_fault(self) -> Self:
        """Return the drill with the set-up of its healthy cluster."""
        return self.with_setup(replace(self.setup, fault=""))

    def with_repair(self, index: int, script: str) -> Self:
        """Set the commands of a repair, or add one after the last. An empty script removes the repair."""
        section = self.repairs[index] if index < len(self.repairs) else None
        if section and not script.strip() and section.body.strip():
            folder = self.with_file_text(SCRIPTS, drill_scripts.without_section(self.file_text(SCRIPTS), section))
        else:
            name = unused_name(tr("solution"), [each.name for each in self.repairs], " ")
            folder = self._with_section(section, f"{REPAIR}: {name}", script)
        if len(folder.repairs) == len(self.repairs) or folder.has_several_causes:
            return folder
        return folder.with_card_field("single_repair", len(folder.repairs) < 2 or None)

    def with_new_part(self, part_kind: str, after: str | None = None) -> tuple[Self, str]:
        """Refuse, because the format fixes the steps."""
        raise _fixed_parts()

    def without(self, key: str) -> Self:
        """Refuse, because the format fixes the steps."""
        raise _fixed_parts()

    def moved(self, key: str, offset: int) -> Self:
        """Refuse, because the format fixes the steps."""
        raise _fixed_parts()

    def _key_of(self, block: StepBlock) -> str:
        name = block.fields.get("name")
        return f"{block.kind} {name}" if name else block.kind or "step"

    def _script_of(self, index: int) -> str:
        block = self.blocks[index]
        sections = {
            TICKET: self._section(SYMPTOM),
            REPAIR: next(iter(self.repairs), None),
            CAUSE: self._section(CAUSE, str(block.fields.get("name"))),
        }
        section = sections.get(block.kind)
        return terminated(section.body) if section else ""

    def _step_index(self, key: str) -> int:
        if self.part(key).key not in self.keys:
            raise CannotEdit(tr("This part has only commands."))
        return self.keys.index(key)

    def _section(self, kind: str, name: str = "") -> Section | None:
        return next((each for each in self.sections if (each.kind, each.name) == (kind, name)), None)

    def _with_section(self, section: Section | None, heading: str, script: str) -> Self:
        """Change a section, or else add it under `heading`."""
        text = self.file_text(SCRIPTS)
        if section and typed_text(script) == typed_text(section.body):
            return self
        try:
            if section:
                text = drill_scripts.with_body(text, section, typed_text(script))
            elif script.strip():
                text = drill_scripts.with_section(text, heading, typed_text(script))
        except ValueError:
            raise CannotEdit(tr("A line of a script cannot start with ==. Put a space before it.")) from None
        return self.with_file_text(SCRIPTS, text)


def first_wrong_causes() -> list[str]:
    """Return the wrong causes of a drill whose fault is not known yet."""
    return sentences_of(general_causes.wrong_causes(()))


def sentences_of(general: Iterable[general_causes.GeneralCause]) -> list[str]:
    """Return causes in the current language."""
    return [tr(each.sentence) for each in general]


def _main_namespace(start: Capture) -> str:
    workloads = (each for each in start.objects if each["kind"] in WORKLOADS)
    return next((key_of(each).namespace for each in workloads), "") or "default"


def _summary(ticket: str) -> str:
    """The card is the same for every seed, so it cannot have a variable."""
    return VARIABLE.sub("…", textwrap.shorten(displayed_text(ticket), ABOUT_MAX, placeholder=" …"))


def _fixed_parts() -> CannotEdit:
    return CannotEdit(tr("You cannot add, remove or move the parts of a drill."))
