"""Parses a demo script. `core/teaching/catalog/demos/` has examples.

    # Leader election
    # A description for the card on the home page.

    > cluster --members 5 --workers 1
    | the initial objects, as a manifest

    > kill etcd-0
    # The caption that appears afterward. It can highlight a component: [[member/etcd-1]].

The first paragraph has the title and description, and the second describes the cluster. Every later paragraph is a scene:
its actions, and then one caption.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from hashlib import sha256
from itertools import groupby, pairwise, takewhile
from math import ceil
from pathlib import Path
from typing import Any

from core.lib.kube.cluster_options import OPTION_FLAGS, parse_options
from core.lib.language import decimal
from core.lib.releases import release_error
from core.simulator.engine.creation.clusters import BadCluster, check_shape
from core.simulator.engine.lifecycle.shape import check_options
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.demos.presentation import presentation_of
from core.teaching.exercise_format.loading.loader import read_objects
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.exercise_format.model.requirements import installation_advice
from core.teaching.parsing.fields import BadLab, text_of
from core.teaching.parsing.presentation import Presentation
from core.teaching.parsing.text import misfits
from core.teaching.parsing.translations import Translations
from core.teaching.scripts.actions import NAME, ScriptAction, filled, read_action, spoken
from core.teaching.scripts.scenario import Exchange, parse, with_marked_input, with_whole_output
from core.teaching.scripts.script import NO_COMMAND

SHAPE: dict[str, Any] = {"--members": 3, "--workers": 3, "--profile": "classroom", "--layout": "managed"}
SEED = 1
PAUSE_OPTION = "--pause-scenes"
RELEASE_OPTION = "--release"
OPTIONS = (*SHAPE, PAUSE_OPTION, RELEASE_OPTION, *OPTION_FLAGS.values())
EDITION_SALT = "0.5.0"  # stored editions depend on it
FIRST_SPEED = 5.0
WAITS = ("within", "run", "settle")
READS_CLUSTER = ("let", "open", "reconciliation")
LETTERS = 17.0  # that an audience reads in a second
PAUSE = 4.0  # seconds in which it thinks, or the presenter speaks
PREDICTION = 15.0  # seconds in which it answers a question
LIST_ITEM = re.compile(r"(?:[-*]|\d\.) ")
COLOR_CODE = re.compile(r"\x1b\[[\d;]*m")
BLANK_LINE = re.compile(r"^[ \t]+$(?!\n[^>#\n])", re.MULTILINE)  # unless more input or output follows
MISTYPED_COMMAND = re.compile(rf"\s*>\s*(?:{'|'.join(map(re.escape, (*DEMO_WORDS, 'kubectl')))}) ")

NO_HEAD = "a demo script must start with a title line and a description, both as # comments"
NO_CLUSTER = "the second paragraph must describe the cluster, as in `> cluster --members 3 --workers 2`"
NO_SHAPE = f"`cluster` accepts {', '.join(OPTIONS)}, each followed by a value (optional for --starvation)"
INVALID_PAUSE = f"{PAUSE_OPTION} must be yes or no"
NO_ACTS = "a demo script needs at least one scene"
NO_CAPTION = "a scene must end with a caption"
LATE = "the actions of a scene must come before its caption"
NAMELESS = "{name!r} is not defined; set it with `let` first"


def waits_for_clock(action: ScriptAction) -> bool:
    """Return whether an action may need cluster time to finish."""
    return action.turns or action.word in (*WAITS, "let")


@dataclass(frozen=True, slots=True)
class DemoScene:
    """What is done, one after the other, and what the audience reads then."""

    actions: tuple[ScriptAction, ...]
    caption: str
    line: int = 1  # of the caption

    def say(self, known: dict[str, Any], translations: Translations) -> str:
        """The caption for its reader, with what has a name by now."""
        numbers = {name: decimal(spoken(value)) for name, value in known.items() if isinstance(value, float)}
        return filled(translations.say(self.caption), known | numbers)

    @property
    def is_prediction(self) -> bool:
        """Whether the caption ends with a bold question for the audience."""
        return self.caption.endswith("?**")

    @property
    def needs_clock(self) -> bool:
        """Whether an action may have to wait for the cluster before the scene sets a speed of its own."""
        earlier = takewhile(lambda action: action.word != "speed", self.actions)
        return any(map(waits_for_clock, earlier))

    def opens(self, known: dict[str, Any]) -> str:
        """The panel that is to be open then."""
        found = self.arguments("open")
        return filled(found[-1], known) if found else ""

    def reconciliation(self, known: dict[str, Any]) -> str:
        """The loop and the object whose reconciliation the scene draws, or an empty string."""
        found = self.arguments("reconciliation")
        return filled(found[-1], known) if found else ""

    def arguments(self, word: str) -> list[str]:
        """The argument of each action named `word`."""
        return [action.argument for action in self.actions if action.word == word]


@dataclass(frozen=True)
class Script:
    """`about` is for who chooses one; `beginning` the cluster that it is shown on."""

    name: str
    title: str
    about: str
    beginning: Beginning
    acts: tuple[DemoScene, ...]
    translations: Translations = field(default_factory=Translations, compare=False)
    pauses_scenes: bool = True
    file: str = ""
    line: int = 1  # of the `cluster` command
    can_switch_pausing: bool = False
    source: str = field(default="", compare=False)

    @property
    def installation_advice(self) -> str:
        """What to install before the demo can start, or an empty string. Show it with `translate_noted`."""
        return installation_advice((), self.name, "demos")

    @cached_property
    def seconds(self) -> float:
        """The time that it takes to present the captions. Waiting for the cluster comes on top."""
        return sum(len(act.caption) / LETTERS + PAUSE + PREDICTION * act.is_prediction for act in self.acts)

    @property
    def minutes(self) -> int:
        """The duration on the demo's card, rounded up to allow for the waiting."""
        return ceil(self.seconds / 60)

    @cached_property
    def edition(self) -> str:
        """A hash of the commands. A run cannot continue after they have changed."""
        commands = [[(action.typed, action.given) for action in act.actions] for act in self.acts]
        return sha256(f"{EDITION_SALT}{commands}".encode()).hexdigest()[:16]

    def speed_before(self, scene: int) -> float:
        """Return the speed of the clock when a scene begins."""
        speeds = [speed for act in self.acts[:scene] for speed in act.arguments("speed")]
        return float(speeds[-1]) if speeds else FIRST_SPEED

    def ends_running(self, scene: int) -> bool:
        """Return whether a scene ends with `speed`, which keeps the clock running even if scenes pause."""
        words = [action.word for act in self.acts[: scene + 1] for action in act.actions]
        last = next((word for word in reversed(words) if word in ("speed", *WAITS)), "speed")
        return last == "speed" and self.speed_before(scene + 1) != 0

    def presentation(self, scene: int, known: dict[str, Any], touched: dict[int, Any] | None = None) -> Presentation:
        """Return how the page shows a scene. `touched` has the subjects of each scene's commands."""
        scenes = [act.arguments for act in self.acts[: scene + 1]]
        return presentation_of(scenes, known, touched or {})


def read_script(path: Path) -> Script:
    """Parse a file. Raises BadLab."""
    return parse_script(path, normalized(text_of(path)))


def paragraphs_of(text: str) -> list[list[Exchange]]:
    """Split a script at its empty lines, except for those of a command's input or output."""
    exchanges = parse(with_marked_input(text))
    blank = [not each.command and each.expected == [""] for each in exchanges]
    return [
        [each for each, _ in found]
        for is_blank, found in groupby(zip(exchanges, blank, strict=True), key=lambda pair: pair[1])
        if not is_blank
    ]


def parse_script(path: Path, text: str) -> Script:
    """Parse the text of a file. Raises BadLab."""
    paragraphs = paragraphs_of(text)
    if not paragraphs or any(each.command for each in paragraphs[0]) or len(paragraphs[0]) < 2:
        raise BadLab(path.name, 1, NO_HEAD)
    head, *rest = paragraphs
    if not rest or len(rest[0]) != 1 or not rest[0][0].command.startswith("cluster "):
        raise BadLab(path.name, rest[0][0].line if rest else 1, NO_CLUSTER)
    (header,), *acts = rest
    if not acts:
        raise BadLab(path.name, header.line, NO_ACTS)
    title, about = caption(head[:1]), caption(head[1:])
    options = _options(path.name, header)
    beginning = _beginning(path.name, header, options)
    acts = list(map(with_whole_output, acts))
    script = Script(
        path.stem,
        title,
        about,
        beginning,
        tuple(_act(path.name, number, each) for number, each in enumerate(acts, 1)),
        pauses_scenes=options.get(PAUSE_OPTION) != "no",
        file=path.name,
        line=header.line,
        can_switch_pausing=PAUSE_OPTION not in options,
        source=text,
    )
    _check_names(path.name, script, acts)
    return replace(script, acts=tuple(_with_settling(script)))


def _with_settling(script: Script) -> Iterator[DemoScene]:
    """Add `settle` after a scene's last command and before the demo's first, unless the script waits there or pauses."""
    for number, scene in enumerate(script.acts):
        actions = list(scene.actions)
        commands = [index for index, action in enumerate(actions) if action.turns]
        gaps = [(commands[-1] + 1, len(actions))] if commands else []
        if number == 0:
            gaps.append((0, min(commands, default=len(actions))))
        for start, end in gaps:
            place = next((index for index in range(start, end) if actions[index].word in READS_CLUSTER), end)
            speeds = [float(action.argument) for action in actions[:place] if action.word == "speed"]
            is_running = speeds[-1] if speeds else script.speed_before(number)
            if is_running and not any(action.word in WAITS for action in actions[start:end]):
                actions.insert(place, read_action(Exchange(scene.line, "settle", [], [])))
        yield replace(scene, actions=tuple(actions))


def normalized(text: str) -> str:
    """Undo what copying from a web page or a terminal does to a script."""
    return BLANK_LINE.sub("", "\n".join(map(_normalized_line, text.splitlines())))


def _normalized_line(line: str) -> str:
    if line.startswith(("| ", "#")):
        return line
    return COLOR_CODE.sub("", line).replace("\xa0", " ")


def caption(remarks: list[Exchange]) -> str:
    """Return lines `# …` as one text. Each item of a list starts a line."""
    lines = [line.lstrip("#").strip() for each in remarks for line in each.expected]
    return "".join(("\n" if LIST_ITEM.match(line) else " ") + line for line in lines).strip()


def _options(place: str, header: Exchange) -> dict[str, str]:
    words = re.sub(r"--starvation(?=\s+--|\s*$)", "--starvation true", header.command).split()[1:]
    options = dict(zip(words[::2], words[1::2], strict=False))
    for option, value in pairwise(words):  # first, because a newer release can have other options
        if option == RELEASE_OPTION and (error := release_error(value)):
            raise BadLab(place, header.line, error)
    if len(words) % 2 or options.keys() - OPTIONS:
        raise BadLab(place, header.line, NO_SHAPE)
    if options.get(PAUSE_OPTION) not in (None, "yes", "no"):
        raise BadLab(place, header.line, INVALID_PAUSE)
    return options


def _beginning(place: str, header: Exchange, given: dict[str, str]) -> Beginning:
    try:
        options = parse_options({name: given.get(flag) for name, flag in OPTION_FLAGS.items()})
        shape: dict[str, Any] = {**SHAPE, "--workers": options.default_workers(), **given}
        size = int(shape["--members"]), int(shape["--workers"]), shape["--profile"]
        check_shape(*size, layout=shape["--layout"])
        check_options(options, *size[:2], shape["--layout"])
    except (BadCluster, ValueError) as error:
        raise BadLab(place, header.line, str(error)) from None
    manifest = "" if all(line.startswith("#") for line in header.given) else "\n".join(header.given)
    return Beginning(*size, read_objects(place, manifest, header.line + 1), shape["--layout"], options=options)


def _act(place: str, number: int, paragraph: list[Exchange]) -> DemoScene:
    actions = [_action(place, number, each) for each in paragraph if each.command]
    remarks = paragraph[len(actions) :]
    if any(each.command for each in remarks):
        raise scene_error(place, remarks[0].line, number, LATE)
    if not remarks:
        raise scene_error(place, paragraph[-1].line, number, NO_CAPTION)
    for each in paragraph:
        if any(map(MISTYPED_COMMAND.match, each.expected)):
            raise scene_error(place, each.line + 1, number, NO_COMMAND)
    for _, problem in misfits(caption(remarks)):
        raise scene_error(place, remarks[0].line, number, problem)
    return DemoScene(tuple(actions), caption(remarks), remarks[0].line)


def _action(place: str, number: int, exchange: Exchange) -> ScriptAction:
    try:
        if not exchange.command.partition(" ")[0].isprintable():
            raise ValueError(NO_COMMAND)
        return read_action(exchange, DEMO_WORDS)
    except ValueError as error:
        raise scene_error(place, exchange.line, number, str(error)) from None


def scene_error(place: str, line: int, number: int, problem: str) -> BadLab:
    """Return an error that also names the scene, counted from 1."""
    return BadLab(place, line, f"scene {number}: {problem}")


def _check_names(place: str, script: Script, acts: list[list[Exchange]]) -> None:
    """Raise BadLab if a caption or a subject uses a name that no `let` has set."""
    known: set[str] = set()
    for number, (act, paragraph) in enumerate(zip(script.acts, acts, strict=True), 1):
        known |= {action.typed.split()[1] for action in act.actions if action.word == "let"}
        subjects = [line for word in ("highlight", "focus", "parts", "browse") for line in act.arguments(word)]
        for name in NAME.findall(" ".join([act.caption, *subjects])):
            if name not in known:
                raise scene_error(place, paragraph[-1].line, number, NAMELESS.format(name=name))
