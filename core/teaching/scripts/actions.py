"""The interpreter of set-ups, solutions and demos. A command is parsed when its script is read.

`WORDS` has the commands that they share, and any other line runs in the shell. `ScriptAction.attempt` never waits for
a condition: its caller lets time pass and tries again, so the same code serves a live cluster and virtual time.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from functools import partial
from string import Template
from typing import Any

from core.lib.kube.errors import ApiError
from core.lib.kube.manual_roles import role_at
from core.lib.language import noted
from core.linux.programs.shell.flavors import BASH
from core.linux.programs.shell.syntax.tree import ParseError
from core.linux.programs.shell.syntax.units import cut_unit
from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.expressions.cel_context import CelContext, Mark
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.scripts.cluster_driver import ClusterDriver, Declined
from core.teaching.scripts.comparison import matches_inside_word, mismatch
from core.teaching.scripts.placeholders import with_names
from core.teaching.scripts.scenario import Exchange
from core.terminal.workstation.script_shell import ScriptShell
from core.terminal.workstation.shell_result import ShellResult

PATIENCE = 10.0  # virtual seconds in which something must be sayable that is to have a name
NAME = re.compile(r"\{([a-z]+)\}")
TIME = re.compile(r"(\d+(?:\.\d+)?)s")
PATH = re.compile(r"(?:\.?\w[\w.-]*/)*\.?\w[\w.-]*")
PATH_MAX = 255
OR_TRUE = "|| true"
SHOWN_MAX = 1500  # characters of output in a message
NOT_FOUND = 127

LATE = noted("this condition was not met within {seconds:g} s: {text}")
NO_TIME = "{word!r} is not a duration; write it in seconds, as in 10s"
NO_NAME = "expected `let name = EXPRESSION`, with a name of lowercase letters"
NO_PATH = "`file` needs a relative path, as in `file web.yaml`"
NO_LINE = "`$` needs a command, as in `$ ls`"
NO_OPEN_ITEM = "an open item matches `{pattern}`"
NO_TARGET = "`{verb}` needs a target, such as node/worker-1"


class ActionPending(Exception):
    """The action has not finished. Try it again later."""


class ActionFailed(Exception):
    """The action has failed. The message says why."""


class NotEnded(ActionFailed):
    """A shell line has reached a limit."""

    def __init__(self, limit: str) -> None:
        super().__init__(f"the command did not end within the limit of {limit}")


@dataclass
class ActionContext:
    """The state in which an action runs.

    since     where `began`, `history` and `journal` start
    known     the values that `let` has stored
    waited    virtual seconds since the action was first tried
    commands  the text of the latest commands
    status    the exit status of the last shell line, which has left the `variables`
    """

    driver: ClusterDriver
    since: Mark
    known: dict[str, Any]
    waited: float = 0.0
    commands: str = ""
    status: int = 0
    variables: dict[str, str] = field(default_factory=dict)

    def workstation(self) -> ScriptShell:
        """Return the script's workstation."""
        return self.driver.workstation()

    def run_line(self, line: str, stdin: str) -> ShellResult:
        """Run a line in the bash of the line before."""
        return self.workstation().interact(line, stdin, self.status)

    def substitute(self, line: str) -> str:
        """Replace each {name}, and placeholders such as LEADER. Raises ValueError."""
        return with_names(filled(line, self.known), self.driver.look)

    def expand(self, targets: str) -> str:
        """Like `substitute`, but also replace the shell's variables."""
        return Template(self.substitute(targets)).safe_substitute(self.variables)

    def ask(self, expression: Expression) -> Any:
        """Evaluate an expression now. Raises NotYet or BadExpression."""
        return CelContext(self.driver.look(), self.since, self.known).ask(expression)

    def patient(self, seconds: float, text: str) -> Exception:
        """Return the exception for an unmet condition: pending until `seconds` have passed, then failed."""
        return ActionPending() if self.waited < seconds else ActionFailed(LATE.format(seconds=seconds, text=text))


Do = Callable[[ActionContext], str | ShellResult]
Words = Mapping[str, Callable[[str, str], Do]]
"""Command name → the function that parses its arguments and its input."""


@dataclass(frozen=True, slots=True)
class ScriptAction:
    """One command of a script.

    typed             the command line
    expected_output   the output that the script expects
    given             its input lines
    word              the name of the command, which is `$` for a shell line
    """

    line: int
    typed: str
    expected_output: str
    do: Do
    given: str = ""
    word: str = "$"

    @property
    def argument(self) -> str:
        """The command line without the name of the command."""
        first, _, rest = self.typed.partition(" ")
        return (rest if first == self.word else self.typed).strip()

    @property
    def turns(self) -> bool:
        """Whether the action can change the cluster. The audience sees such a command and its output."""
        return self.word in TURNS

    def attempt(self, context: ActionContext) -> ShellResult:
        """Return the result, which can be a failure that the script expects. Raises ActionPending or ActionFailed."""
        try:
            result = self.do(context)
        except Declined as error:
            return ShellResult(str(error), 1)
        except (ApiError, ValueError) as error:
            raise ActionFailed(str(error)) from None
        return ShellResult(result, 0) if isinstance(result, str) else result


def read_action(exchange: Exchange, words: Words | None = None) -> ScriptAction:
    """Parse a command. Raises ValueError, or its subclass BadExpression."""
    words = words or WORDS
    if exchange.command.partition(" ")[0] not in words.keys() - {"$"}:
        exchange = with_continuation(exchange)
    word, _, rest = exchange.command.partition(" ")
    if word not in words:
        word, rest = "$", exchange.command
    do = words[word](rest.strip(), "".join(f"{line}\n" for line in exchange.given))
    expected, given = "\n".join(exchange.expected), "\n".join(exchange.given)
    return ScriptAction(exchange.line, exchange.command, expected, do, given, word)


def with_continuation(exchange: Exchange) -> Exchange:
    """As in a terminal, the input continues a shell line that is incomplete, such as a loop or a here-document."""
    if not exchange.given:
        return exchange
    line = exchange.command.removeprefix("$ ") + "\n"
    try:
        cut_unit(line, 0, BASH, {}, may_continue=True)
    except ParseError as error:
        if error.position >= len(line):
            return replace(exchange, command="\n".join([exchange.command, *exchange.given]), given=[])
    return exchange


def unexpected(exchange: Exchange, result: ShellResult, known: dict[str, Any], words: Words) -> str:
    """Describe a result that the script does not expect, with its output. Otherwise, return an empty string."""
    word, expected = exchange.command.partition(" ")[0], [filled(line, known) for line in exchange.expected]
    is_own_word = word in words and word not in WORDS
    problem = mismatch(result, expected, is_shell_output=not is_own_word)
    if not problem:
        return ""
    lines = [f"`{filled(exchange.command, known)}` {problem}", *result.output[-SHOWN_MAX:].splitlines()]
    if result.status == NOT_FOUND:
        lines += [f"Did you mean `{each}`?" for each in get_close_matches(word, {*words, "kubectl"} - {word}, 1, 0.7)]
    elif not is_own_word and problem.startswith("exited") and word not in ("within", "let"):
        lines.append(f"If you expect this failure, write `exit status {result.status}` below the command.")
    elif not is_own_word and matches_inside_word(result.output, expected):
        lines.append("An expected line must match whole words. To start or end it inside a word, add `...` there.")
    return "\n    ".join(lines)


def file_command(path: str) -> str:
    """Return the shell line for `file PATH`. Raises ValueError."""
    if len(path) > PATH_MAX or not PATH.fullmatch(path):
        raise ValueError(NO_PATH)
    directory = path.rpartition("/")[0]
    return f"mkdir -p {directory} && cat > {path}" if directory else f"cat > {path}"


def filled(text: str, known: dict[str, Any]) -> str:
    """Replace each {name} with its value. A name whose `let` was skipped stays as it is."""
    return NAME.sub(lambda found: spoken(known.get(found[1], found[0])), text)


def spoken(value: Any) -> str:
    """Format a value for a caption, with numbers rounded."""
    if isinstance(value, float):
        return f"{value:.1f}" if value < 10 else f"{value:.0f}"
    return ", ".join(map(spoken, value)) if isinstance(value, list) else str(value)


def _shell(line: str, given: str) -> Do:
    if not line:
        raise ValueError(NO_LINE)

    def do(context: ActionContext) -> ShellResult:
        result = context.run_line(context.substitute(line), filled(given, context.known))
        context.status, context.variables = result.status, context.workstation().variables
        if limit := context.workstation().limit:
            raise NotEnded(limit)
        return result

    return do


def _fault(verb: str, text: str, given: str) -> Do:
    targets = text.removesuffix(OR_TRUE).strip()
    may_be_declined = text.endswith(OR_TRUE)

    def do(context: ActionContext) -> str:
        if not targets:
            raise ActionFailed(NO_TARGET.format(verb=verb))
        words = context.expand(targets).split()
        try:
            return "" if _is_role_so_already(context, verb, words) else context.driver.turn(verb, *words)
        except Declined as error:
            if may_be_declined:
                return str(error)
            raise

    return do


def _is_role_so_already(context: ActionContext, verb: str, words: list[str]) -> bool:
    """A script cannot know which roles the learner has taken or handed back, so it may repeat either."""
    if verb not in ("take-over", "hand-back") or (role := role_at(" ".join(words))) is None:
        return False
    is_taken = role in context.driver.look().manual_roles
    return is_taken == (verb == "take-over")


def _by_hand(text: str, given: str) -> Do:
    from core.analysis.by_hand.parsing import parse_verb  # few scripts need it, and it would delay the start
    from core.analysis.by_hand.patterns import matching_action

    parse_verb(text)

    def do(context: ActionContext) -> str:
        line = context.expand(text)
        if (action := matching_action(context.driver.look(), line)) is None:
            raise context.patient(PATIENCE, NO_OPEN_ITEM.format(pattern=line))
        return context.driver.do_by_hand(action)

    return do


def _follow_advice(text: str, given: str) -> Do:
    from core.teaching.scripts import follow_advice  # it would delay the start

    role = follow_advice.parse_role(text)
    return lambda context: follow_advice.follow_advice(context.driver, role)


def _settle(rest: str, given: str) -> Do:
    if rest:
        raise ValueError("`settle` takes no argument; to wait for a fixed time, use `run 10s`")

    def do(context: ActionContext) -> str:
        from core.teaching.scripts.settling import SETTLE_MAX, is_settled  # it would delay the start

        view = context.driver.look()
        start = replace(context.since, time=view.now - context.waited)
        if context.waited < SETTLE_MAX and not is_settled(view, start, context.commands):
            raise ActionPending
        return ""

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


def _seconds(word: str) -> float:
    found = TIME.fullmatch(word)
    if found is None:
        raise ValueError(NO_TIME.format(word=word))
    return float(found[1])


TURNS = frozenset({"kubectl", "$", "by-hand", "follow-advice", *VERBS})
WORDS: Words = {
    "$": _shell,
    "file": lambda path, given: _shell(file_command(path), given or "\n"),
    "run": _run,
    "settle": _settle,
    "within": _within,
    "let": _let,
    "by-hand": _by_hand,
    "follow-advice": _follow_advice,
    **{verb: partial(_fault, verb) for verb in VERBS},
}
