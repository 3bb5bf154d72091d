"""The commands of a demo script. Each is parsed when the script is read, and runs when its scene is played.

kubectl create configmap one    run a command, and show its output
$ curl web | head -1            run a line of bash on the workstation, and show its output
file web.yaml                   write the input lines to a file in the workstation's home directory
kill etcd-0                     inject or recover from a fault: any verb of docs/reference/faults.md
within 10s EXPRESSION           wait up to this long for the expression to be true
let leader = EXPRESSION         store a value as {leader} in the script, and as answers.leader in CEL
run 5s                          let cluster time pass
speed 10                        set the speed of the clock; 0 pauses it
open node/worker-1              open a panel
level overview                  show this level of detail, from this scene on
parts etcd apiserver            open these parts of the diagram, until the next `parts` or `level`
layout terminal                 arrange the panes, from this scene on
highlight node/worker-1 etcd/   draw a ring around these subjects, in this scene
focus service/default/web       fill the Application view with these subjects, in this scene
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from pathlib import PurePosixPath
from typing import Any

from core.analysis.readmodel.cluster_view import NothingThere
from core.lib.language import noted
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode, Tree
from core.simulator.engine.clock import SPEEDS
from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.labs.cel_context import CelContext, Mark
from core.teaching.labs.expressions import Expression, NotYet
from core.teaching.labs.parsing.presentation import LAYOUTS, LEVELS, subject_problem
from core.teaching.labs.runner.cluster_driver import DECLINES, ClusterDriver, Declined, NeedsShell, NonZeroExit
from core.teaching.labs.runner.scenario import Exchange
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.parts.names import parts_problem

PATIENCE = 10.0  # virtual seconds in which something must be sayable that is to have a name
NAME = re.compile(r"\{([a-z]+)\}")
TIME = re.compile(r"(\d+(?:\.\d+)?)s")
PATH = re.compile(r"(?:\.?\w[\w.-]*/)*\.?\w[\w.-]*")
PATH_MAX = 255

LATE = noted("this condition was not met within {seconds:g} s: {text}")
NO_TIME = "{word!r} is not a duration; write it in seconds, as in 10s"
NO_NAME = "expected `let name = EXPRESSION`, with a name of lowercase letters"
NO_SPEED = "the speed must be 0 (paused) or between {0:g} and {1:g}"
NO_PATH = "`file` needs a relative path, as in `file web.yaml`"
NO_LINE = "`$` needs a command, as in `$ ls`"
NO_TARGET = "`{verb}` needs a target, such as node/worker-1"
NO_PANEL = "unknown panel {kind!r}"
NO_SUBJECT = "`{word}` needs at least one subject, as in `{word} node/worker-1`"


class ActionPending(Exception):
    """The action has not finished. Try it again later."""


class ActionFailed(Exception):
    """The action has failed. The message says why."""


@dataclass(slots=True)
class ActionContext:
    """The state in which an action runs.

    since    the script's last change to the cluster; `began`, `history` and `journal` start there
    known    the values that `let` has stored
    waited   virtual seconds since the action was first tried
    files    the workstation's home directory
    """

    driver: ClusterDriver
    since: Mark
    known: dict[str, Any]
    waited: float = 0.0
    files: Tree = field(default_factory=dict)

    def ask(self, expression: Expression) -> Any:
        """Evaluate an expression now. Raises NotYet or BadExpression."""
        return CelContext(self.driver.look(), self.since, self.known).ask(expression)

    def patient(self, seconds: float, text: str) -> Exception:
        """Return the exception for an unmet condition: pending until `seconds` have passed, then failed."""
        return ActionPending() if self.waited < seconds else ActionFailed(LATE.format(seconds=seconds, text=text))


Do = Callable[[ActionContext], str]


@dataclass(frozen=True, slots=True)
class ScriptAction:
    """One command of a scene.

    typed   the command line
    said    the output that the script expects
    given   its input lines
    """

    line: int
    typed: str
    said: str
    do: Do
    given: str = ""

    @property
    def word(self) -> str:
        """The name of the command."""
        return self.typed.partition(" ")[0]

    @property
    def argument(self) -> str:
        """The command line without the name of the command."""
        return self.typed.partition(" ")[2].strip()

    @property
    def turns(self) -> bool:
        """Whether the action can change the cluster. The audience sees such a command and its output."""
        return self.word in TURNS

    @property
    def is_to_fail(self) -> bool:
        """Whether the script expects an error."""
        return self.word != "$" and self.said.startswith(DECLINES)

    def expects(self, error: Declined) -> bool:
        """Return whether the script allows for this error. For an exit status, any expected output does."""
        return bool(self.said) if isinstance(error, NonZeroExit) else self.is_to_fail


def read_action(exchange: Exchange) -> ScriptAction:
    """Parse a command. Raises ValueError, or its subclass BadExpression."""
    word, _, rest = exchange.command.partition(" ")
    if word not in WORDS:
        raise ValueError(f"unknown action {word!r}; choose from: {', '.join(WORDS)}")
    given = "\n".join(exchange.given)
    do = WORDS[word](exchange.command if word in TURNS else rest.strip(), given)
    return ScriptAction(exchange.line, exchange.command, "\n".join(exchange.expected), do, given)


def filled(text: str, known: dict[str, Any]) -> str:
    """Replace each {name} with its value. A name whose `let` was skipped stays as it is."""
    return NAME.sub(lambda found: spoken(known.get(found[1], found[0])), text)


def spoken(value: Any) -> str:
    """Format a value for a caption, with numbers rounded."""
    if isinstance(value, float):
        return f"{value:.1f}" if value < 10 else f"{value:.0f}"
    return ", ".join(map(spoken, value)) if isinstance(value, list) else str(value)


def _kubectl(typed: str, given: str) -> Do:
    def do(context: ActionContext) -> str:
        try:
            return context.driver.kubectl(filled(typed, context.known), given and f"{given}\n", context.files)
        except NeedsShell:
            return _shell(typed, given)(context)

    return do


def _shell(typed: str, given: str) -> Do:
    line = typed.removeprefix("$").strip()
    if not line:
        raise ValueError(NO_LINE)

    def do(context: ActionContext) -> str:
        stdin = given and filled(f"{given}\n", context.known)
        result, context.files = context.driver.bash(filled(line, context.known), stdin, context.files)
        if result.status:
            raise NonZeroExit(result.output.strip() or f"exit status {result.status}")
        return result.output

    return do


def _file(path: str, given: str) -> Do:
    if len(path) > PATH_MAX or not PATH.fullmatch(path):
        raise ValueError(NO_PATH)

    def do(context: ActionContext) -> str:
        target, now = PurePosixPath("/", from_text(path)), context.driver.now()
        for parent in target.parents:
            context.files[str(parent)] = Inode(DIRECTORY, mode=0o755, mtime=now)
        context.files[str(target)] = Inode(FILE, from_text(filled(f"{given}\n", context.known)), mtime=now)
        return ""

    return do


def _turn(typed: str, given: str) -> Do:
    def do(context: ActionContext) -> str:
        verb, *targets = filled(typed, context.known).split()
        if not targets:
            raise ActionFailed(NO_TARGET.format(verb=verb))
        return context.driver.turn(verb, *targets)

    return do


def _within(rest: str, given: str) -> Do:
    time, _, text = rest.partition(" ")
    seconds, expression = _seconds(time), Expression(text.strip())

    def do(context: ActionContext) -> str:
        try:
            holds = context.ask(expression) is True
        except NotYet:
            holds = False
        if not holds:
            raise context.patient(seconds, text)
        return ""

    return do


def _let(rest: str, given: str) -> Do:
    name, equals, text = rest.partition(" = ")
    if not equals or not NAME.fullmatch(f"{{{name}}}"):
        raise ValueError(NO_NAME)
    expression = Expression(text.strip())

    def do(context: ActionContext) -> str:
        try:
            context.known[name] = context.ask(expression)
        except NotYet:
            raise context.patient(PATIENCE, text) from None
        return spoken(context.known[name])

    return do


def _run(rest: str, given: str) -> Do:
    seconds = _seconds(rest)

    def do(context: ActionContext) -> str:
        if context.waited < seconds:
            raise ActionPending
        return ""

    return do


def _speed(rest: str, given: str) -> Do:
    speed = float(rest)
    if speed and not SPEEDS[0] <= speed <= SPEEDS[1]:
        raise ValueError(NO_SPEED.format(*SPEEDS))

    def do(context: ActionContext) -> str:
        context.driver.pace(speed)
        return ""

    return do


def _open(subject: str, given: str) -> Do:
    if subject.partition("/")[0] not in PANELS:
        raise ValueError(NO_PANEL.format(kind=subject.partition("/")[0]))

    def do(context: ActionContext) -> str:
        kind, _, rest = filled(subject, context.known).partition("/")
        try:
            PANELS[kind](context.driver.look(), rest)
        except NothingThere as error:
            raise Declined(str(error)) from None
        return ""

    return do


def _left_to_the_page(context: ActionContext) -> str:
    """The page applies `level`, `layout`, `parts`, `highlight` and `focus` as the scene begins (`Script.presentation`)."""
    return ""


def _one_of(name: str, choices: tuple[str, ...]) -> Callable[[str, str], Do]:
    def read(choice: str, given: str) -> Do:
        if choice not in choices:
            raise ValueError(f"unknown {name} {choice!r}; choose from: {', '.join(choices)}")
        return _left_to_the_page

    return read


def _subjects(word: str, subjects: str, given: str) -> Do:
    if not subjects:
        raise ValueError(NO_SUBJECT.format(word=word))
    for subject in subjects.split():
        if problem := subject_problem(subject, is_focus=word == "focus"):
            raise ValueError(problem)
    return _left_to_the_page


def _parts(names: str, given: str) -> Do:
    if problem := parts_problem(NAME.sub("name", names).split() or [""]):
        raise ValueError(problem)
    return _left_to_the_page


def _seconds(word: str) -> float:
    found = TIME.fullmatch(word)
    if found is None:
        raise ValueError(NO_TIME.format(word=word))
    return float(found[1])


TURNS = frozenset({"kubectl", "$", *VERBS})
WORDS: dict[str, Callable[[str, str], Do]] = {
    "kubectl": _kubectl,
    "$": _shell,
    "file": _file,
    "within": _within,
    "let": _let,
    "run": _run,
    "speed": _speed,
    "open": _open,
    "level": _one_of("level", LEVELS),
    "layout": _one_of("layout", LAYOUTS),
    "parts": _parts,
    "highlight": partial(_subjects, "highlight"),
    "focus": partial(_subjects, "focus"),
    **dict.fromkeys(VERBS, _turn),
}
"""Command name → the function that parses its arguments and input lines."""
