"""The controller in which a student's function lives. It is built as all of ours: a queue of keys, and a copy of the objects
that learns of changes when it is told. What the function reads is that copy; what it writes, the API server decides.

The process may die after any write. The next one knows nothing but what it reads, and the function's own notes are gone.
"""

from collections import defaultdict
from collections.abc import Callable
from functools import partial
from typing import Any

import orjson

from core.kubernetes.client import Agenda, WorkQueue
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.selectors import set_selector
from core.lib.language import Phrase, phrase
from core.teaching.exercise_format.code.budget import Budget, Stopped
from core.teaching.exercise_format.code.functions import Caller, Native, Tool
from core.teaching.exercise_format.code.grammar import Program
from core.teaching.exercise_format.code.interpreter import Interpreter
from core.teaching.exercise_format.code.values import copied
from core.teaching.exercise_format.worlds.server import Change, Server
from core.teaching.expressions.compiling import BadExpression

FUNCTION, IS_CALLED = "reconcile", "is called"
AGAIN = 0.05  # seconds between the two tellings of what is told twice
REQUEST = 100  # steps that it costs to ask the API server
CALLS_MAX, WRITES_MAX = 200, 60

RESTLESS = phrase(
    "the controller did not converge, and was stopped at the limit of {calls} calls or {writes} writes",
    calls=CALLS_MAX,
    writes=WRITES_MAX,
)
NO_NAME = phrase("the name of a resource or an object must be a string")
NO_LABELS = phrase("labels must be a dict of strings")

Log = Callable[[Phrase, int], None]
"""Told what happens, and in which line of the program; 0: in none."""


class ProcessKilled(Exception):
    """The process is gone, in the middle of what it did."""


class Process:
    """One life of the controller. `keys` is the resource whose names the function is called with.

    late    seconds until it hears of a change
    twice   everything is told twice
    dies    after how many writes; 0: never
    """

    def __init__(
        self,
        program: Program,
        budget: Budget,
        keys: str,
        server: Server,
        agenda: Agenda[Any],
        log: Log,
        *,
        late: float = 0.0,
        twice: bool = False,
        dies: int = 0,
    ) -> None:
        self._server, self._agenda, self._log = server, agenda, log
        self._keys, self._late, self._twice, self._dies = keys, late, twice, dies
        self._calls = self._writes = 0
        self._is_called = False
        self._queue = WorkQueue(agenda, self)
        self._copy: dict[str, dict[str, Obj]] = defaultdict(dict)
        self._interpreter = Interpreter(
            program, budget, lambda text, line: log(phrase("prints {text}", text=text), line)
        )
        self._api = Tool(
            {
                "get": Native(self._get, 2, 2),
                "list": Native(self._list, 1, 2),
                "create": Native(self._create, 2, 2),
                "update": Native(self._update, 2, 2),
                "update_status": Native(partial(self._update, subresource="status"), 2, 2),
                "delete": Native(self._delete, 2, 2),
            }
        )
        for resource, name, obj in server.everything():
            self._copy[resource][name] = obj
        self._wake()

    @property
    def line(self) -> int:
        """Where the function is; 0 while it is not called."""
        return self._interpreter.line if self._is_called else 0

    def hear(self, change: Change) -> None:
        """Something was written: the process will know it in a while."""
        self._agenda.at(self._agenda.now + self._late, partial(self._learn, change))

    def work(self) -> None:
        """Call the function for every key that waits. Raises Stopped, Died."""
        while found := self._queue.get():
            self._reconcile(found[0])

    def _learn(self, change: Change) -> None:
        if change.now is None:
            self._copy[change.resource].pop(change.name, None)
        else:
            self._copy[change.resource][change.name] = change.now
        self._wake(change.name if change.resource == self._keys else "")

    def _wake(self, gone: str = "") -> None:
        """Whatever changes concerns every key; one that was deleted a moment ago, too."""
        for key in sorted({*self._copy[self._keys], gone} - {""}):
            self._queue.add(key)
            if self._twice:
                self._agenda.at(self._agenda.now + AGAIN, partial(self._queue.add, key))

    def _reconcile(self, key: str) -> None:
        self._calls += 1
        if self._calls > CALLS_MAX:
            raise Stopped(RESTLESS)
        self._log(phrase("{call} is called", call=f"{FUNCTION}({key!r})"), 0)
        self._is_called = True
        try:
            self._interpreter.ask(FUNCTION, (key, self._api))
        except ApiError as error:
            self._queue.add_rate_limited(key)
            self._log(phrase("request rejected: {error}; reconcile will be retried", error=error.message), self.line)
        else:
            self._queue.forget(key)
        self._is_called = False
        self._queue.done(key)

    # -- What the function is given -------------------------------------------------------------------------------------

    def _get(self, caller: Caller, resource: Any, name: Any) -> Any:
        found = self._copy[self._resource(resource)].get(_name(name))
        reads = phrase("reads {resource} {name}") if found else phrase("reads {resource} {name}: not found")
        self._log(reads.format(resource=resource, name=name), self.line)
        return None if found is None else _handed_out(found, caller.budget)

    def _list(self, caller: Caller, resource: Any, labels: Any = None) -> list[Any]:
        wanted = set_selector(_labels(labels))
        found = {
            name: obj for name, obj in sorted(self._copy[self._resource(resource)].items()) if wanted(labels_of(obj))
        }
        lists = phrase("lists {resource}: {names}") if found else phrase("lists {resource}: none")
        self._log(lists.format(resource=resource, names=", ".join(found)), self.line)
        return [_handed_out(obj, caller.budget) for obj in found.values()]

    def _create(self, caller: Caller, resource: Any, obj: Any) -> Any:
        caller.budget.spend(REQUEST)
        made = self._server.create(self._resource(resource), copied(obj, caller.budget))
        self._count()
        return _handed_out(made, caller.budget)

    def _update(self, caller: Caller, resource: Any, obj: Any, subresource: str = "") -> Any:
        caller.budget.spend(REQUEST)
        meta = obj.get("metadata") if isinstance(obj, dict) else None
        name = _name(meta.get("name") if isinstance(meta, dict) else None)
        updated = self._server.update(self._resource(resource), name, copied(obj, caller.budget), subresource)
        self._count()
        return _handed_out(updated, caller.budget)

    def _delete(self, caller: Caller, resource: Any, name: Any) -> None:
        caller.budget.spend(REQUEST)
        self._server.delete(self._resource(resource), _name(name))
        self._count()

    def _resource(self, name: Any) -> str:
        try:
            return self._server.resource_name(_name(name))
        except BadExpression as error:
            raise Stopped(error.args[0]) from None

    def _count(self) -> None:
        """A write went through; the process may not live to hear of it."""
        self._writes += 1
        if self._writes == self._dies:
            raise ProcessKilled
        if self._writes > WRITES_MAX:
            raise Stopped(RESTLESS)


def _handed_out(obj: Obj, budget: Budget) -> Any:
    """A copy of its own: what the function does to it concerns nobody."""
    text = orjson.dumps(obj)
    budget.spend_on(text)
    return orjson.loads(text)


def _name(value: Any) -> str:
    if not isinstance(value, str):
        raise Stopped(NO_NAME)
    return value


def _labels(value: Any) -> dict[str, str]:
    if value is None:
        return {}
    if not isinstance(value, dict) or not all(isinstance(each, str) for pair in value.items() for each in pair):
        raise Stopped(NO_LABELS)
    return value
