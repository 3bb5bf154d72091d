"""Runs a student's controller in one test scenario, in virtual time, and reports the result.

The scenario stops at the first violated `always` goal, so the last line of the trace is the write that violated it.
"""

from collections import deque
from collections.abc import Iterable
from functools import partial
from itertools import groupby
from typing import Any, NamedTuple

from core.kubernetes.client import Agenda
from core.lib.kube.errors import ApiError
from core.lib.language import Phrase, Quote, phrase
from core.teaching.exercise_format.code.budget import Budget, Stopped
from core.teaching.exercise_format.code.grammar import Program
from core.teaching.exercise_format.model.step import TraceLine
from core.teaching.exercise_format.worlds.process import IS_CALLED, Process, ProcessKilled
from core.teaching.exercise_format.worlds.server import Change, Server
from core.teaching.exercise_format.worlds.world import ExternalChange, World, add
from core.teaching.expressions.compiling import Expression, NotYet, stored_name

STEPS = 60_000  # of the function in one world: a few hundred are enough for most
MINUTE = 60.0  # seconds that a world goes on after the last that happens in it
RESTART = 1.0  # seconds until a new process begins
KEPT_MAX, LINES_MAX = 500, 60  # lines that are kept of a world, and told: the last ones
LETTERS_MAX = 200  # of a line

DIES = phrase("the controller crashes; it restarts after {seconds:g} s with its variables reset", seconds=RESTART)
TOO_LATE = phrase("another client tries to {verb} {what}, but the request fails")
AS_BEFORE = phrase("identical calls since then: {count}")
DID = {
    "created": (phrase("creates {resource} {name}"), phrase("another client creates {resource} {name}")),
    "changed": (phrase("changes {resource} {name}"), phrase("another client changes {resource} {name}")),
    "deleted": (phrase("deletes {resource} {name}"), phrase("another client deletes {resource} {name}")),
}
"""The `did` of a write → its trace line for the student's controller, and for another client."""


class Played(NamedTuple):
    """The result of a scenario. `problem` is the unmet goal or the program's error, or "" after a pass."""

    problem: str
    trace: tuple[TraceLine, ...]


class _Broken(Exception):
    """An `always` goal was violated."""


def play(program: Program, keys: str, world: World) -> Played:
    """Run the scenario from start to end."""
    playing = _Playing(program, keys, world)
    try:
        playing.run()
        problem: str = Quote(playing.missing())
    except Stopped as stopped:
        problem = stopped.message
    except _Broken as broken:
        problem = Quote(broken)
    return Played(problem, tuple(folded(playing.trace)[-LINES_MAX:]))


def folded(lines: Iterable[TraceLine]) -> list[TraceLine]:
    """Replace consecutive identical calls with the first one and a count."""
    calls: list[list[TraceLine]] = [[]]
    for line in lines:
        if line.text.endswith(IS_CALLED):
            calls.append([])
        calls[-1].append(line)
    result = []
    for _, alike in groupby(calls, key=lambda call: [line[1:] for line in call]):
        first, *more = alike
        result += first
        if more:
            result.append(TraceLine(more[-1][0].at, 0, AS_BEFORE.format(count=len(more))))
    return result


class _Playing:
    def __init__(self, program: Program, keys: str, world: World) -> None:
        self.trace: deque[TraceLine] = deque(maxlen=KEPT_MAX)
        self._world = world
        self._agenda: Agenda[Any] = Agenda(0.0)
        self._history: list[dict[str, Any]] = []
        self._process: Process | None = None
        self._has_begun = False
        self._server = Server(self._hear)
        self._begin = partial(
            Process,
            program,
            Budget(STEPS),
            keys,
            self._server,
            self._agenda,
            self._tell,
            late=world.late,
            twice=world.twice,
        )

    def run(self) -> None:
        """Run until the scenario ends. Raises Stopped or _Broken."""
        add(self._server, self._world.start)
        self._has_begun = True
        for change in self._world.happens:
            self._agenda.at(change.at, partial(self._apply, change))
        end = MINUTE + max((change.at for change in self._world.happens), default=0.0)
        self._live(dies=self._world.dies)
        while (due := self._agenda.next_due()) is not None and due <= end:
            self._server.at(due)
            self._agenda.advance(due)
            self._work()

    def missing(self) -> str:
        """Return the text of the first unmet goal, or ""."""
        return next((want.say for want in self._world.wants if not self._holds(want.that)), "")

    def _live(self, dies: int = 0) -> None:
        self._process = self._begin(dies=dies)
        self._work()

    def _work(self) -> None:
        """Run the controller until its queue is empty or it crashes."""
        if self._process is None:
            return
        try:
            self._process.work()
        except ProcessKilled:
            self._tell(DIES, self._process.line)
            self._process = None
            self._agenda.at(self._agenda.now + RESTART, self._live)

    def _hear(self, change: Change) -> None:
        """Record a write, and check the `always` goals."""
        if not self._has_begun:
            return
        did = "deleted" if change.now is None else "changed" if change.before else "created"
        row = {"at": self._agenda.now, "resource": change.resource, "name": change.name, "did": did}
        self._history.append(row | {"object": change.now or change.before})
        line = self._process.line if self._process else 0
        own, other = DID[did]
        self._tell((own if line else other).format(resource=change.resource.partition(".")[0], name=change.name), line)
        for want in self._world.wants:
            if want.always and not self._holds(want.that):
                raise _Broken(want.say)
        if self._process:
            self._process.hear(change)

    def _apply(self, change: ExternalChange) -> None:
        try:
            change.do(self._server)
        except ApiError:
            self._tell(TOO_LATE.format(verb=change.verb, what=" ".join(change.words)), 0)

    def _holds(self, that: Expression) -> bool:
        objects = {name: self._server.all(stored_name(name)) for name in that.resources}
        values = {"now": self._agenda.now, "objects": objects, "history": self._history}
        try:
            return that.of({name: values[name] for name in that.names}, lambda sender, receiver: []) is True
        except NotYet:
            return False

    def _tell(self, text: Phrase, line: int) -> None:
        self.trace.append(TraceLine(self._agenda.now, line, text.cut(LETTERS_MAX)))
