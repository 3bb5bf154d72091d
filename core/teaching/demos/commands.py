"""The commands that demos add to the script language."""

from collections.abc import Callable
from functools import partial

from core.analysis.readmodel.cluster_view import NothingThere
from core.simulator.engine.clock import SPEEDS
from core.simulator.engine.history.past import Forgotten
from core.teaching.labs.reconciliation import find_reconciliation
from core.teaching.parsing.presentation import LAYOUTS, LEVELS, address_problem, names_reconciliation, subject_problem
from core.teaching.scripts.actions import NAME, WORDS, ActionContext, Do, Words, filled
from core.teaching.scripts.cluster_driver import Declined
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.parts.names import parts_problem

NO_SPEED = "the speed must be 0 (paused) or between {0:g} and {1:g}"
NO_PANEL = "unknown panel {kind!r}"
NO_SUBJECT = "`{word}` needs at least one subject, as in `{word} node/worker-1`"
NO_LOOP = "`reconciliation` needs a loop and an object, as in `reconciliation replicaset deployments/default/web`"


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


def _reconciliation(argument: str, given: str) -> Do:
    if not names_reconciliation(argument):
        raise ValueError(NO_LOOP)

    def do(context: ActionContext) -> str:
        try:
            find_reconciliation(context.driver.look(), filled(argument, context.known))
        except (NothingThere, Forgotten) as error:
            raise Declined(str(error)) from None
        return ""

    return do


def _left_to_the_page(context: ActionContext) -> str:
    """The page applies `level`, `layout`, `parts`, `highlight`, `focus` and `browse` (`Script.presentation`)."""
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


def _browse(address: str, given: str) -> Do:
    if problem := address_problem(NAME.sub("1", address)):  # a name can stand for a host or a port
        raise ValueError(problem)
    return _left_to_the_page


DEMO_WORDS: Words = {
    **WORDS,
    "speed": _speed,
    "open": _open,
    "level": _one_of("level", LEVELS),
    "layout": _one_of("layout", LAYOUTS),
    "parts": _parts,
    "highlight": partial(_subjects, "highlight"),
    "focus": partial(_subjects, "focus"),
    "reconciliation": _reconciliation,
    "browse": _browse,
}
