"""Rewrites a demo script of a release before 0.5.0, so that it means the same in today's language. Pure.

The scenes and their captions stay, because translations and stored runs refer to them. The result still names its
release, or none, so an interrupted upgrade converts it again. Each rule must therefore keep the meaning of its own result.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from core.lib.glossary import find_term
from core.lib.releases import is_at_least
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.demos.presentation import OBJECT_LEVELS
from core.teaching.demos.script import LIST_ITEM, PAUSE_OPTION, RELEASE_OPTION, WAITS, normalized, parse_script
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.text import TERM
from core.teaching.scripts.actions import TURNS
from core.teaching.scripts.scenario import Exchange, parse
from core.teaching.upgrade.demo_commands import convert_command

FIRST_WITH_PAUSES, FIRST_WITH_TODAYS_LANGUAGE = "0.3.0", "0.5.0"
FIRST_SPEED, FIRST_LEVEL = "speed 1", "level internals"
NO_WAIT = "run 0s"  # any wait keeps a scene from settling
WAIT_BEFORE_PAUSE = "run 10s"
PLACE = Path("demo.txt")  # in error messages

# Without a release, a script paused only if it used one of these features of 0.3.0.
NEW_COMMAND = re.compile(
    r"(?:parts|level\s+(?:connections|permissions)|layout\s+ticket"
    r"|corrupt|duplicate|fail-pod|isolate|limit-bandwidth|randomize-dns|stress-cpu|stress-memory)\b"
)
NEW_VARIABLES = frozenset({"snapshots", "undrained"})
NEW_TERMS = frozenset({"CronJob", "Gateway", "HTTPRoute", "NetworkPolicy", "init container", "sidecar"})
NEW_MANIFEST = re.compile(r"apiVersion\W+chaos-mesh\.org/")
EXPRESSION = re.compile(r"(?:within\s+\S+|let\s+\w+ =)\s+(.+)")


@dataclass
class Paragraph:
    """Commands, and the lines of text that follow them."""

    commands: list[Exchange]
    remarks: list[str]

    @property
    def words(self) -> list[str]:
        """The name of each command, which is `$` for a shell line."""
        first_words = (each.command.partition(" ")[0] for each in self.commands)
        return [word if word in DEMO_WORDS else "$" for word in first_words]

    def arguments(self, word: str) -> list[str]:
        """Return the argument of each command named `word`."""
        parts = (each.command.partition(" ") for each in self.commands)
        return [rest.strip() for first, _, rest in parts if first == word]

    def insert(self, index: int, *lines: str) -> None:
        """Add commands that have no input."""
        self.commands[index:index] = [Exchange(0, line, [], []) for line in lines]

    def lines(self) -> Iterator[str]:
        """Yield the lines of the script."""
        for each in self.commands:
            yield f"> {each.command}"
            yield from (f"| {line}" if line else "|" for line in each.given)
            yield from each.expected
        yield from _caption_lines(self.remarks)


def convert_demo(text: str) -> str:
    """Return a script in today's language, or `text` itself if it needs no change. Raises ValueError."""
    if is_at_least(_release(text), FIRST_WITH_TODAYS_LANGUAGE):
        return text
    try:
        converted = _convert(normalized(text))
    except ValueError:  # a line of spaces could also stand inside a scene
        converted = _convert(text)
    return text if converted.splitlines() == text.splitlines() else converted


def _release(text: str) -> str:
    header = next((each.command for each in parse(normalized(text)) if each.command), "")
    return _option(header, RELEASE_OPTION)


def _option(header: str, name: str) -> str:
    values = re.findall(rf"\s{name}\s+(\S+)", header)
    return values[-1] if values else ""


def _convert(text: str) -> str:
    paragraphs = list(_paragraphs(text))
    if len(paragraphs) > 2 and paragraphs[1].commands:  # otherwise, the parser reports what is missing
        header, scenes = paragraphs[1].commands[0], paragraphs[2:]
        pauses = _pauses(header, scenes)
        if not pauses and not _option(header.command, PAUSE_OPTION):
            header.command = f"{header.command.rstrip()} {PAUSE_OPTION} no"
        _convert_commands(scenes)
        _keep_first_speed(scenes[0])
        _prevent_settling(scenes, pauses=pauses)
        _keep_levels(scenes)
    converted = "\n\n".join("\n".join(each.lines()) for each in paragraphs) + "\n"
    parse_script(PLACE, converted)
    return converted


def _paragraphs(text: str) -> Iterator[Paragraph]:
    for is_blank, group in groupby(parse(text), key=lambda each: not each.command and each.expected == [""]):
        exchanges = list(group)
        commands = [each for each in exchanges if each.command]
        if commands != exchanges[: len(commands)]:
            raise ValueError(f"line {commands[-1].line}: the actions of a scene must come before its caption")
        if not is_blank:
            yield Paragraph(commands, [line for each in exchanges[len(commands) :] for line in each.expected])


def _caption_lines(remarks: list[str]) -> list[str]:
    """A caption was one line. Today, an item of a list starts another, and text without `#` is output."""
    lines: list[str] = []
    for number, remark in enumerate(remarks):
        text = remark.lstrip("#").strip()
        if number and LIST_ITEM.match(text) and lines[-1].strip("# "):
            lines[-1] = f"{lines[-1].rstrip()} {text}"
        else:
            lines.append(remark if remark.startswith("#") else f"# {text}".rstrip())
    return lines


def _pauses(header: Exchange, scenes: list[Paragraph]) -> bool:
    if choice := _option(header.command, PAUSE_OPTION):
        return choice == "yes"
    if release := _option(header.command, RELEASE_OPTION):
        return is_at_least(release, FIRST_WITH_PAUSES)
    commands = [header, *(each for scene in scenes for each in scene.commands)]
    return any(map(_is_new_command, commands)) or any(_has_new_term(scene.remarks) for scene in scenes)


def _is_new_command(exchange: Exchange) -> bool:
    if found := EXPRESSION.match(exchange.command):
        return bool(NEW_VARIABLES & Expression(found[1].strip()).names)
    return bool(NEW_COMMAND.match(exchange.command)) or any(map(NEW_MANIFEST.search, exchange.given))


def _has_new_term(remarks: list[str]) -> bool:
    caption = " ".join(line.lstrip("#").strip() for line in remarks)
    terms = (find_term(found[1].strip()) for found in TERM.finditer(caption))
    return any(term.name in NEW_TERMS for term in terms if term)


def _convert_commands(scenes: list[Paragraph]) -> None:
    earlier: list[str] = []
    for scene in scenes:
        for index, exchange in enumerate(scene.commands):
            scene.commands[index] = convert_command(exchange, earlier)
            earlier.append(exchange.command)


def _keep_first_speed(scene: Paragraph) -> None:
    commands = zip(scene.commands, scene.words, strict=True)
    timed = (word for each, word in commands if word in (*TURNS, *WAITS, "let", "speed") and each.command != NO_WAIT)
    if next(timed, "") != "speed":
        scene.insert(0, FIRST_SPEED)


def _prevent_settling(scenes: list[Paragraph], *, pauses: bool) -> None:
    """A scene did not wait for the cluster. If it paused, it did so ten seconds after a final command."""
    words = scenes[0].words
    before_first_command = words[: next((index for index, word in enumerate(words) if word in TURNS), None)]
    if set(before_first_command).isdisjoint(WAITS):
        scenes[0].insert(0, NO_WAIT)
    speed = 1.0
    for scene in scenes:
        if speeds := scene.arguments("speed"):
            speed = float(speeds[-1])
        ends = [index + 1 for index, word in enumerate(scene.words) if word in TURNS]
        later = scene.words[ends[-1] :] if ends else []
        if not ends or not set(later).isdisjoint(WAITS):
            continue
        if "speed" in later or (speed and not pauses):
            scene.insert(ends[-1], NO_WAIT)
        elif speed:
            scene.insert(len(scene.commands), WAIT_BEFORE_PAUSE)


def _keep_levels(scenes: list[Paragraph]) -> None:
    """Today, a scene without `level` or `focus` leaves a level of objects if its commands touch a component."""
    if not scenes[0].arguments("level"):
        scenes[0].insert(len(scenes[0].commands), FIRST_LEVEL)
    level, parts = "", list[str]()
    for scene in scenes:
        if levels := scene.arguments("level"):
            level, parts = levels[-1], []
        parts = scene.arguments("parts")[-1:] or parts
        if scene.arguments("reconciliation"):
            level, parts = "components", []
        if level in OBJECT_LEVELS and not (levels or scene.arguments("focus")):
            inherited = [] if scene.arguments("parts") else [f"parts {names}" for names in parts]
            scene.insert(len(scene.commands), f"level {level}", *inherited)
