"""The goals of a step: conditions that must become true, and things that must never happen."""

import posixpath
import re
from dataclasses import dataclass, replace
from typing import Self

from core.lib.language import noted
from core.linux.kernel.encoding import from_text, to_bytes
from core.linux.kernel.inodes import FILE
from core.teaching.exercise_format.model.step import Finding, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.parsing.fields import Fields

OUTSIDE = "outside"
TIMES, TIMES_MAX = 2, 20  # requests in each test of a goal

OLD_FILE = noted("This file is from before you started the lab. Write it again.")


@dataclass(frozen=True, slots=True)
class Must:
    """Something that has to become true. `unreachable` says when it no longer can, so the student must start over."""

    say: str
    that: Expression
    unreachable: Expression | None = None
    namespace: str = ""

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

    def check(self, context: CelContext) -> Finding:
        """Read the home directory, unless the step is passed."""
        if context.is_passed:
            return Finding(self.say, StepStatus.PASSED)
        file = context.home_files().get(from_text(self.path))
        is_met = file is not None and file.kind == FILE and self.contains.encode() in to_bytes(file.data)
        if file and is_met and file.mtime == context.old_files.get(self.path):
            return Finding(self.say, StepStatus.OPEN, reason=OLD_FILE, public_reason=OLD_FILE)
        return Finding(self.say, StepStatus.PASSED if is_met else StepStatus.OPEN)


Clause = Must | Never | CheckedGoal | FileGoal


def read_clause(fields: Fields, index: int = 0) -> Clause:
    """`say`, and one of `never`, `file`, `run`, `request`, and `that` with an optional `unreachable`. Raises BadLab."""
    say = fields.take("say", str)
    clause: Clause
    if fields.has("file"):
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
    return clause
