"""Writes the files of a drill. Pure. Typed text is escaped, so it never becomes markup, a field, a step or a variable."""

import re
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.lib.releases import CURRENT_RELEASE
from core.teaching.drills.script import SCRIPTS
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.yaml_text import SECOND_BRACE, as_yaml

ABOUT_MAX = 140  # characters
MARKUP = re.compile(r"[\\`*_\[\]<>&|~#{!]|^[-+=]|(?<=^\d)[.)]|(?<=\d)[.)](?= |$)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """What the instructor has entered. `command` and `output` show the symptom; each repair is a list of commands."""

    title: str
    domain: str
    difficulty: str
    ticket: str
    hints: list[str]
    object: str
    cause: str
    others: list[str]
    command: str
    output: str
    wants: list[dict[str, str]]
    allow: list[str]
    repairs: list[list[str]]
    debrief: str
    prevention: str


def as_markdown(text: str) -> str:
    """Return Markdown that displays the text, with its paragraphs and line breaks."""
    lines = "\n".join(MARKUP.sub(r"\\\g<0>", line.strip()) for line in text.splitlines())
    return "\n\n".join(paragraph.replace("\n", "\\\n") for paragraph in re.split(r"\n{2,}", lines.strip()))


def drill_files(found: Capture, draft: Draft) -> dict[str, str]:
    """Return the content of each file, by name."""
    scripts = "\n".join(text for _, text in script_sections(found, draft))
    return {CARD: _card(found, draft), LESSON: _lesson(draft), SCRIPTS: scripts}


def _card(found: Capture, draft: Draft) -> str:
    about = SECOND_BRACE.sub(" {", textwrap.shorten(draft.ticket, ABOUT_MAX, placeholder=" …"))
    card: dict[str, Any] = {
        "title": draft.title,
        "about": about,
        "domain": draft.domain,
        "difficulty": draft.difficulty,
    }
    card |= {"members": found.members, "workers": found.workers, "profile": found.profile, **found.options}
    if found.layout != "managed":
        card["cluster_layout"] = found.layout
    if len(draft.repairs) == 1:
        card["single_repair"] = True
    card["release"] = CURRENT_RELEASE
    return "---\n".join(map(as_yaml, (card, *found.objects)))


def _lesson(draft: Draft) -> str:
    cause, others = as_markdown(draft.cause), list(map(as_markdown, draft.others))
    path = [{"run": draft.command, "shows": draft.output, "say": cause}]
    steps: list[tuple[dict[str, Any], str]] = [
        ({"kind": "ticket", "hints": list(map(as_markdown, draft.hints))}, draft.ticket),
        ({"kind": "cause", "object": draft.object, "cause": cause, "others": others}, ""),
        ({"kind": "repair", "wants": draft.wants, "allow": draft.allow}, ""),
        ({"kind": "debrief", "path": path, "prevention": as_markdown(draft.prevention)}, draft.debrief),
    ]
    return "\n".join(f"---\n{as_yaml(fields)}---\n{as_markdown(text)}".rstrip() + "\n" for fields, text in steps)


def script_sections(found: Capture, draft: Draft) -> Iterator[tuple[str, str]]:
    """Yield the form field that each section of `scripts.txt` comes from, and the section's text."""
    yield "", _section("setup", found.setup)
    yield "output", f"{_section('symptom', [draft.command])}  {draft.output}\n"  # indented, it is never a command
    for field, name, commands in zip(("repair", "second_repair"), ("first", "second"), draft.repairs, strict=False):
        yield field, _section(f"repair: {name}", commands)


def _section(heading: str, commands: list[str]) -> str:
    return f"== {heading}\n" + "".join(f"> {command}\n" for command in commands)
