"""Parses a chaos experiment. Each line has a keyword and its arguments, and `#` starts a comment.

    title  Rolling member failure
    every  40s                       # the length of a round
    rounds 6                         # the number of rounds
    at 5s kill @next-member for 20s
    at 10s..30s partition node/worker-1 apiserver for 15s likely 50%

The text is untrusted, so every size and number has a limit. Each error names its line.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import takewhile

from core.journal.fault_verbs import FAULT_VERBS, HEALS
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.impairments import BY_VERB, BadArgument
from core.lib.kube.objects import Obj
from core.lib.language import marked, noted
from core.simulator.faults.acts import NothingToDo
from core.simulator.faults.experiments import chaos_mesh
from core.simulator.faults.experiments.selectors import SELECTOR_NAMES, SELECTORS
from core.simulator.faults.verbs import CONTROLLER_VERBS, VERBS, loop_target

TEXT_MAX, LINES_MAX, LINE_MAX = 16_384, 300, 300
ACTIONS_MAX, ROUNDS_MAX = 100, 1000
DAY = 86_400.0  # the longest duration, in seconds
EVERY_MIN = 1.0
MANIFEST_TITLE_MAX = 80

UNDO_VERBS = {
    name: verb.undo for name, verb in FAULT_VERBS.items() if verb.undo and FAULT_VERBS[verb.undo].effect == HEALS
}
"""The verbs that can have a duration, each with the verb that ends it."""
SEVERAL_WORDS = frozenset({*BY_VERB, "split", "clear"})  # verbs whose argument can have several words
API_VERBS = {
    "drain": marked("drain {target}"),
    "rollout": marked("roll out to {target}:"),
    "scale": marked("set the replicas of {target} to"),
}
"""The verbs that send requests to the API server, with the text of their upcoming step."""
API_TARGETS = {
    "drain": re.compile(r"(node/[^/ ]+|@node|@next-node|@zone) "),
    "rollout": re.compile(r"deployment/[^/ ]+/[^/ ]+ \S+"),
    "scale": re.compile(r"deployment/[^/ ]+/[^/ ]+ [0-9]{1,4}"),
}
TIME = re.compile(r"(?:(\d{1,3})h)?(?:(\d{1,4})m)?(?:(\d{1,5}(?:\.\d{1,2})?)s)?")
NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9./:_=-]*")


class InvalidExperiment(ValueError):
    """The text has errors. Each of the `problems` is a line number, starting at 1, and a message."""

    def __init__(self, problems: list[tuple[int, str]]) -> None:
        lines = (noted("line {number}: {text}", number=number, text=text) for number, text in problems)
        super().__init__("; ".join(lines))
        self.problems = problems


class _LineError(ValueError):
    """An error in the current line."""


Range = tuple[float, float]
"""The minimum and the maximum of a random time, in seconds."""


@dataclass(frozen=True, slots=True)
class ChaosStep:
    """The action of one `at` line. `lasts` is its duration, if it has one, and `likely` is its probability."""

    line: int
    at: Range
    verb: str
    target: str
    peer: str = ""
    lasts: Range | None = None
    likely: float = 1.0


@dataclass(frozen=True, slots=True)
class Plan:
    """A parsed experiment.

    every      the length of a round in seconds, or 0 if the experiment does not repeat
    is_blind   whether the dashboard hides the faults until a user finds them
    acts       the actions, in the order of their lines
    documents  the objects of a Chaos Mesh file, which has no actions

    With `is_unannounced`, the dashboard shows each fault, but not before it happens.
    """

    title: str = ""
    about: str = ""
    seed: int = 1
    every: float = 0.0
    rounds: int = 1
    is_blind: bool = False
    acts: tuple[ChaosStep, ...] = ()
    documents: tuple[Obj, ...] = ()
    is_unannounced: bool = False

    @property
    def shows_next_steps(self) -> bool:
        """Whether a user can see what the experiment does next."""
        return not (self.is_blind or self.is_unannounced)


def parse(text: str) -> Plan:
    """Return the experiment in `text`. Raises InvalidExperiment."""
    if chaos_mesh.is_manifest(text):
        return _parse_manifest(text)
    lines = text.splitlines()
    if len(text) > TEXT_MAX or len(lines) > LINES_MAX:
        message = noted("a chaos experiment can have at most {most} lines and {text_max} characters")
        raise InvalidExperiment([(1, message.format(most=LINES_MAX, text_max=TEXT_MAX))])
    plan, problems = Plan(), []
    for number, line in enumerate(lines, 1):
        words = line.partition("#")[0].split()
        try:
            plan = _parse_line(plan, number, line, words) if words else plan
        except _LineError as error:
            problems.append((number, str(error)))
    if not problems and (missing := _missing(plan)):
        problems.append((max(1, len(lines)), missing))
    if problems:
        raise InvalidExperiment(problems)
    return plan


@lru_cache(maxsize=64)  # each step and each status of a running experiment needs its plan
def _parse_manifest(text: str) -> Plan:
    documents, problems = chaos_mesh.read_documents(text)
    if problems:
        raise InvalidExperiment(problems)
    titles = ", ".join(Experiment.of(each).title for each in documents)
    about = noted("It runs these Chaos Mesh objects: {titles}.", titles=titles)
    title = titles if len(titles) <= MANIFEST_TITLE_MAX else f"{titles[:MANIFEST_TITLE_MAX]}…"
    return Plan(title, about, documents=tuple(documents))


def _missing(plan: Plan) -> str:
    if not plan.title:
        return noted("the experiment has no title: add a `title` line")
    if not plan.acts:
        return noted("the experiment has no actions: add a line such as `at 10s kill etcd-0 for 20s`")
    if plan.rounds > 1 and not plan.every:
        return noted("`rounds` needs an `every` line that sets the length of a round")
    return ""


def _parse_line(plan: Plan, number: int, line: str, words: list[str]) -> Plan:
    if len(line) > LINE_MAX:
        raise _LineError(noted("a line can have at most {most} characters", most=LINE_MAX))
    if invisible := next((char for char in "".join(line.split()) if not char.isprintable()), ""):
        raise _LineError(noted("remove the invisible character U+{code}", code=f"{ord(invisible):04X}"))
    word, rest = words[0], words[1:]
    if word not in KEYWORDS:
        raise _LineError(
            noted("unknown keyword {word!r}; start a line with one of: {names}", word=word, names=", ".join(KEYWORDS))
        )
    return KEYWORDS[word](plan, number, rest)


def _value(rest: list[str]) -> str:
    if not rest:
        raise _LineError(noted("the keyword needs a value"))
    return " ".join(rest)


def _integer(rest: list[str], least: int, most: int) -> int:
    text = _value(rest)
    if not re.fullmatch(r"\d{1,9}", text, re.ASCII) or not least <= int(text) <= most:
        raise _LineError(noted("{text!r} is not an integer from {least} to {most}", text=text, least=least, most=most))
    return int(text)


def _blind(plan: Plan, _: int, rest: list[str]) -> Plan:
    if rest:
        raise _LineError(noted("`blind` takes no arguments"))
    return replace(plan, is_blind=True)


def _unannounced(plan: Plan, _: int, rest: list[str]) -> Plan:
    if rest:
        raise _LineError(noted("`unannounced` takes no arguments"))
    return replace(plan, is_unannounced=True)


def _every(plan: Plan, _: int, rest: list[str]) -> Plan:
    seconds = _seconds(_value(rest))
    if seconds < EVERY_MIN:
        raise _LineError(noted("a round must last at least {least:g} s", least=EVERY_MIN))
    return replace(plan, every=seconds)


def _action(plan: Plan, number: int, rest: list[str]) -> Plan:
    if len(plan.acts) >= ACTIONS_MAX:
        raise _LineError(noted("a chaos experiment can have at most {most} actions", most=ACTIONS_MAX))
    if len(rest) < 3:
        raise _LineError(noted("write an action as `at TIME VERB TARGET`, for example `at 10s kill etcd-0 for 20s`"))
    when, verb, target, *more = rest
    if verb not in (verbs := (*VERBS, *API_VERBS)):
        raise _LineError(noted("unknown verb {verb!r}; choose from: {names}", verb=verb, names=", ".join(verbs)))
    action = ChaosStep(number, _range(when), verb, _loop(verb, target) if verb in CONTROLLER_VERBS else _target(target))
    words = list(takewhile(lambda word: word not in MODIFIERS, more))[: None if verb in SEVERAL_WORDS else 1]
    action, more = replace(action, peer=_argument(verb, words)), more[len(words) :]
    if verb in API_TARGETS and not API_TARGETS[verb].fullmatch(f"{action.target} {action.peer}"):
        if verb == "scale":
            raise _LineError(noted("write `scale deployment/NAMESPACE/NAME REPLICAS`"))
        raise _LineError(noted("write `drain node/NAME` or `rollout deployment/NAMESPACE/NAME IMAGE`"))
    while more:
        if more[0] not in MODIFIERS or len(more) < 2:
            raise _LineError(
                noted("unexpected {word!r}; only `for TIME` or `likely N%` can follow an action", word=more[0])
            )
        action, more = MODIFIERS[more[0]](action, more[1]), more[2:]
    return replace(plan, acts=(*plan.acts, action))


def _argument(verb: str, words: list[str]) -> str:
    if verb in BY_VERB:
        try:
            peer, _ = BY_VERB[verb].parse(" ".join(words))
        except BadArgument as error:
            raise _LineError(str(error)) from None
        names = peer.split()
    else:
        names = ",".join(words).split(",") if verb in ("split", "load") else words
    for name in names:
        _name(name)
    return " ".join(words)


def _target(word: str) -> str:
    if word.startswith("@"):
        if word not in SELECTORS:
            raise _LineError(noted("unknown selector {word}; choose from: {names}", word=word, names=SELECTOR_NAMES))
        return word
    return _name(word)


def _loop(verb: str, word: str) -> str:
    try:
        return loop_target(verb, word, "")
    except NothingToDo as error:
        raise _LineError(str(error)) from None


def _name(word: str) -> str:
    if not NAME.fullmatch(word):
        raise _LineError(noted("{word!r} is not a valid target name", word=word))
    return word


def _with_duration(action: ChaosStep, word: str) -> ChaosStep:
    if action.verb not in UNDO_VERBS:
        message = noted("{verb} cannot have a duration; `for` works only with: {names}")
        raise _LineError(message.format(verb=action.verb, names=", ".join(UNDO_VERBS)))
    return replace(action, lasts=_range(word))


def _with_probability(action: ChaosStep, word: str) -> ChaosStep:
    if not re.fullmatch(r"\d{1,3}%", word, re.ASCII) or int(word[:-1]) > 100:
        raise _LineError(noted("invalid probability {word!r}; use a percentage such as 50%", word=word))
    return replace(action, likely=int(word[:-1]) / 100)


def _range(word: str) -> Range:
    """Parse `10s` or `10s..30s`."""
    low, dots, high = word.partition("..")
    least = _seconds(low)
    most = _seconds(high) if dots else least
    if most < least:
        raise _LineError(noted("the range {word!r} ends before it starts", word=word))
    return least, most


def _seconds(word: str) -> float:
    found = TIME.fullmatch(word)
    if not word or found is None or not word.isascii():
        raise _LineError(noted("invalid duration {word!r}; use a form such as 1h, 2m30s or 0.5s", word=word))
    hours, minutes, seconds = (float(part or 0) for part in found.groups())
    total = hours * 3600 + minutes * 60 + seconds
    if total > DAY:
        raise _LineError(noted("{word!r} is longer than the limit of one day", word=word))
    return total


KEYWORDS: dict[str, Callable[[Plan, int, list[str]], Plan]] = {
    "title": lambda plan, _, rest: replace(plan, title=_value(rest)[:120]),
    "about": lambda plan, _, rest: replace(plan, about=f"{plan.about} {_value(rest)}".strip()),
    "seed": lambda plan, _, rest: replace(plan, seed=_integer(rest, 0, 10**9)),
    "every": _every,
    "rounds": lambda plan, _, rest: replace(plan, rounds=_integer(rest, 1, ROUNDS_MAX)),
    "blind": _blind,
    "unannounced": _unannounced,
    "at": _action,
}
"""The parser of each keyword that can start a line."""

MODIFIERS: dict[str, Callable[[ChaosStep, str], ChaosStep]] = {"for": _with_duration, "likely": _with_probability}
