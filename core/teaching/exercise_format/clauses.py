"""The goals of a step: conditions that must become true, and things that must never happen."""

import posixpath
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, Self

from core.lib.kube.objects import Obj
from core.lib.language import Phrase, noted, phrase
from core.linux.kernel.encoding import from_text, to_bytes
from core.linux.kernel.inodes import FILE
from core.teaching.exercise_format.access.comparison import ACCESS_KEYS, AccessGoal, access_difference, read_access_goal
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.exercise_format.declared_goals.compiling import DEFAULT_SCOPE, GoalScope, UndefinedKind, compile_goal
from core.teaching.exercise_format.declared_goals.reading import OPTIONS, DeclaredGoal, is_declared, read_declared
from core.teaching.exercise_format.declared_goals.sentences import other_sentence, sentence_of
from core.teaching.exercise_format.model.step import Finding, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.suggestions import suggestion

OUTSIDE = "outside"
TIMES, TIMES_MAX = 2, 20  # requests in each test of a goal
WITH_EXPRESSION = ("that", "never")
WITHOUT_EXPRESSION = ("request", "run", "file", *ACCESS_KEYS)
UNCOMPILED = Expression("false")

SENTENCE = phrase("{goal}.")
OLD_FILE = noted("This file is from before you started the lab. Write it again.")


@dataclass(frozen=True, slots=True)
class Must:
    """Something that has to become true. `unreachable` says when it no longer can, so the student must start over.

    A goal that is `declared` gets `that` from `in_scope`.
    """

    say: str
    that: Expression
    unreachable: Expression | None = None
    namespace: str = ""
    declared: DeclaredGoal | None = None

    def check(self, context: CelContext) -> Finding:
        """Open until it is so; wrong once it is unreachable."""
        context = replace(context, namespace=self.namespace)
        if context.holds(self.that):
            return Finding(self.say, StepStatus.PASSED)
        is_lost = self.unreachable is not None and context.holds(self.unreachable)
        return Finding(self.say, StepStatus.WRONG if is_lost else StepStatus.OPEN)


@dataclass(frozen=True, slots=True)
class Never:
    """Something that must not happen while the step lasts: a list of what of `history` or `journal` would break it."""

    say: str
    what: Expression

    def check(self, context: CelContext) -> Finding:
        """Fail once the expression has a match, and report the time of the first one."""
        try:
            found = replace(context, is_invariant=True).ask(self.what)
        except NotYet:
            found = []
        return (
            Finding(self.say, StepStatus.WRONG, found[0].get("at")) if found else Finding(self.say, StepStatus.PASSED)
        )


@dataclass(frozen=True, slots=True)
class CommandGoal:
    """A shell command or a request that must succeed, with `shows` in its output. Only a check tests it."""

    say: str
    request: str = ""
    sender: str = ""
    times: int = TIMES
    run: str = ""
    shows: str = ""

    @classmethod
    def read(cls, say: str, fields: Fields) -> Self:
        """Read `run` or `request`, and the fields that belong to it. Raises BadLab."""
        if fields.has("run"):
            return cls(say, run=fields.take("run", str), shows=fields.take("shows", str, ""))
        request, sender = fields.take("request", str), fields.take("from", str, "")
        if sender not in ("", OUTSIDE) and "/" not in sender:
            fields.report(f"'from' must be {OUTSIDE!r} or a workload, such as deployment/web")
        if not 1 <= (times := fields.take("times", int, TIMES)) <= TIMES_MAX:
            fields.report(f"'times' must be between 1 and {TIMES_MAX}")
        return cls(say, request, sender, times, shows=fields.take("shows", str, ""))

    @property
    def commands(self) -> str:
        """The text that it runs on the workstation."""
        return self.run

    @property
    def fields(self) -> dict[str, str]:
        """What its sentence needs, as in its YAML."""
        return (
            {"request": self.request, "shows": self.shows} if self.request else {"run": self.run, "shows": self.shows}
        )


@dataclass(frozen=True, slots=True)
class CheckedGoal(CommandGoal):
    """A command goal of a lab's step. `key` is its index there."""

    key: str = ""

    def check(self, context: CelContext) -> Finding:
        """Return what the last check found."""
        is_met, output = (True, "") if context.checked is None else context.checked.get(self.key, (False, ""))
        return Finding(self.say, StepStatus.PASSED if is_met else StepStatus.OPEN, output=output)


@dataclass(frozen=True, slots=True)
class FileGoal:
    """A file that must exist and contain a text. `path` starts with a slash, which stands for the home directory."""

    say: str
    path: str
    contains: str = ""

    @classmethod
    def read(cls, say: str, fields: Fields) -> Self:
        """Read `file` and `contains`. Raises BadLab."""
        path = posixpath.normpath(fields.take("file", str).removeprefix("~/"))
        if path.partition("/")[0] in ("", ".", "..", "~"):
            fields.report("'file' must be a path in the home directory, such as web.yaml or ~/site/index.html", "file")
        return cls(say, f"/{path}", fields.take("contains", str, ""))

    @property
    def fields(self) -> dict[str, str]:
        """What its sentence needs, as in its YAML."""
        return {"file": self.path.removeprefix("/"), "contains": self.contains}

    def check(self, context: CelContext) -> Finding:
        """Read the home directory, unless the step is passed."""
        if context.is_passed:
            return Finding(self.say, StepStatus.PASSED)
        file = context.home_files().get(from_text(self.path))
        is_met = file is not None and file.kind == FILE and self.contains.encode() in to_bytes(file.data)
        if file and is_met and file.mtime == context.old_files.get(self.path):
            return Finding(self.say, StepStatus.OPEN, reason=OLD_FILE, public_reason=OLD_FILE)
        return Finding(self.say, StepStatus.PASSED if is_met else StepStatus.OPEN)


@dataclass(frozen=True, slots=True)
class AccessClause:
    """A `connections`, `permissions` or `routes` goal. What must not change is compared with the start of the step."""

    say: str
    access: AccessGoal
    fields: Mapping[str, Any] = field(hash=False)
    scope: GoalScope = field(default=DEFAULT_SCOPE, hash=False)
    hides_values: bool = True

    def check(self, context: CelContext) -> Finding:
        """Report the first difference, unless that would reveal an answer."""
        manifests = [_with_namespace(obj) for obj in self.scope.manifests]
        state = AccessState(
            cache(context.list_objects),
            context.objects_at_start(),
            manifests,
            self.scope.namespace or "default",
            context.view.cluster.options.cluster_cidr,
        )
        if difference := access_difference(self.access, state):
            return Finding(self.say, StepStatus.OPEN, reason="" if self.hides_values else difference)
        return Finding(self.say, StepStatus.PASSED)


def _with_namespace(obj: Obj) -> Obj:
    return obj | {"metadata": {"namespace": "default", "name": ""} | obj["metadata"]}


Clause = Must | Never | CheckedGoal | FileGoal | AccessClause


def read_clause(fields: Fields, index: int = 0) -> Clause:
    """Read a goal of any type, in the default scope. The loader then applies that of its step. Raises BadLab."""
    types = [name for name in (*WITH_EXPRESSION, *WITHOUT_EXPRESSION, *OPTIONS) if fields.has(name)]
    if len(types) > 1 and types[-1] in (*ACCESS_KEYS, *OPTIONS):
        raise fields.wrong(f"a goal cannot have both {types[0]!r} and {types[-1]!r}; write two goals")
    if not types and (unknown := [name for name in fields.found if name not in ("say", "unreachable")]):
        known = (*OPTIONS, *WITHOUT_EXPRESSION, *WITH_EXPRESSION)
        raise fields.wrong(f"unknown goal {unknown[0]!r}{suggestion(str(unknown[0]), known)}", unknown[0])
    needs_say = not types or types[0] in WITH_EXPRESSION
    say = fields.take("say", str) if needs_say else fields.take("say", str, "")
    clause: Clause
    if is_declared(fields):
        clause = Must(say, UNCOMPILED, declared=read_declared(fields))
    elif types and types[0] in ACCESS_KEYS:
        written = {types[0]: fields.found[types[0]]}
        clause = AccessClause(say, read_access_goal(fields), written)
    elif fields.has("file"):
        if any(map(fields.has, ("that", "never", "run", "request"))):
            raise fields.wrong("a goal with 'file' cannot have 'that', 'never', 'run' or 'request'")
        clause = FileGoal.read(say, fields)
    elif fields.has("run") or fields.has("request"):
        count = sum(map(fields.has, ("that", "never", "run", "request")))
        clause = replace(CheckedGoal.read(say, fields), key=str(index))
        if count > 1 or not (clause.run or clause.request).strip():
            raise fields.wrong("a goal needs exactly one of 'that', 'never', 'run' and 'request', with a value")
        if missing := re.search(r"(?:^|[\n;&|(]) *(helm|git) ", clause.run):
            fields.report(f"a check cannot run {missing[1]}; test its result with kubectl", "run")
    elif fields.has("never"):
        clause = Never(say, fields.expression("never"))
    else:
        that = fields.expression("that")
        clause = Must(say, that, fields.expression("unreachable") if fields.has("unreachable") else None)
    fields.end()
    if isinstance(clause, Must) and clause.declared is None:
        return clause
    with suppress(UndefinedKind):  # the lab's manifests can define it
        return in_scope(clause, DEFAULT_SCOPE, hides_values=True)
    return clause


def in_scope(clause: Clause, scope: GoalScope, *, hides_values: bool, hides_cause: bool = False) -> Clause:
    """Return a goal with its namespace, its expression, and a sentence if it has no `say`. Raises BadLab."""
    if isinstance(clause, Never):
        return clause
    own_say = "" if isinstance(clause.say, Phrase) else clause.say
    if isinstance(clause, AccessClause):
        clause = replace(clause, scope=scope, hides_values=hides_values)
    if not isinstance(clause, Must):
        return replace(
            clause, say=own_say or SENTENCE.format(goal=other_sentence(clause.fields, hides_values=hides_values))
        )
    if clause.declared is None:
        return replace(clause, namespace=scope.namespace)
    that = compile_goal(clause.declared, scope)
    say = sentence_of(clause.declared, hides_values=hides_values, hides_cause=hides_cause, manifests=scope.manifests)
    return replace(clause, say=own_say or SENTENCE.format(goal=say), that=that, namespace=scope.namespace)
