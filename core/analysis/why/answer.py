"""What a question is answered with: clauses, each with a verdict and a proof, and what happens next, and when."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from typing import NamedTuple

from core.analysis.why.spoken import sentence
from core.analysis.why.symptoms import Symptom
from core.lib.language import tr
from core.lib.language.durations import span


class Verdict(StrEnum):
    """Of a clause: it is as it should be, something is awaited that will come by itself, or something is in the way."""

    HOLDS = "holds"
    WAITS = "waits"
    FAILS = "fails"


class Proof(NamedTuple):
    """Where one sees that a clause is true.

    subject   the panel that shows it, by its address: `node/worker-1`
    what      what there: a field of the object, an entry of the journal, an event, a rule, a line of the log
    at        the time at which it is shown, in virtual seconds; None: now
    """

    subject: str
    what: str = ""
    at: float | None = None


class Clause(NamedTuple):
    """A link of the chain. Its reason is the next one."""

    text: str
    verdict: Verdict
    proof: Proof


class Next(NamedTuple):
    """What happens next: in `after` seconds, or, where that is None, as soon as the text says. `subject`: who does it."""

    text: str
    after: float | None
    subject: str

    @property
    def said(self) -> str:
        """`In 4 min 48 s: the scheduler tries it again.`"""
        if self.after is None:
            return sentence(self.text)
        return tr("In {span}: {what}.", span=span(self.after), what=self.text)


@dataclass(frozen=True, slots=True)
class Answer:
    """What one question says of one thing.

    symptom   what there is to explain
    clauses   why, the nearest reason first
    next      what happens next
    because   the address of another thing whose state is the reason of the last clause, or of the symptom if there is none
    """

    symptom: Symptom
    clauses: tuple[Clause, ...] = ()
    next: tuple[Next, ...] = ()
    because: str = ""


def answer(symptom: Symptom, *clauses: Clause, then: Next | Iterable[Next] = (), because: str = "") -> Answer:
    """An `Answer`, written as it is read: `then` is what happens next."""
    return Answer(symptom, clauses, (then,) if isinstance(then, Next) else tuple(then), because)


@dataclass(frozen=True, slots=True)
class Chain:
    """The whole answer, down to the root cause. `next` is in the order of time."""

    question: str
    clauses: tuple[Clause, ...]
    next: tuple[Next, ...]

    @property
    def is_wrong(self) -> bool:
        """Whether something is in the way, so that to wait is not enough."""
        return any(clause.verdict == Verdict.FAILS for clause in self.clauses)


def clause(verdict: Verdict, text: str, subject: str, what: str = "", at: float | None = None) -> Clause:
    """`text` begins as a sentence does and has no full stop yet; a name at its beginning stays as it is."""
    return Clause(f"{text}.", verdict, Proof(subject, what, at))


holds, waits, fails = (partial(clause, verdict) for verdict in Verdict)


def worst(clauses: tuple[Clause, ...]) -> Verdict:
    """Of what they say together."""
    return max((one.verdict for one in clauses), key=list(Verdict).index, default=Verdict.WAITS)
