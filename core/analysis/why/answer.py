"""The parts of an answer: clauses, each with a verdict and evidence, and what happens next."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple

from core.analysis.references.model import Address, Field, Path, Reference
from core.analysis.why.formatting import sentence
from core.analysis.why.symptoms import Symptom
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr
from core.lib.language.durations import span


class Verdict(StrEnum):
    """Whether a clause states a plain fact, a wait that ends by itself, or a failure."""

    HOLDS = "holds"
    WAITS = "waits"
    FAILS = "fails"


class Evidence(NamedTuple):
    """Where you can verify a clause.

    subject   the panel that shows it, by its address: `node/worker-1`
    what      the place in that panel: a field of the object, an entry of the journal, an event, a rule, a line of the log
    at        the time at which it is shown, in virtual seconds; None: now
    """

    subject: str
    what: str = ""
    at: float | None = None


class Correction(NamedTuple):
    """The one plausible edit that a clause names: new values for fields of one object. It never holds a Secret's value.

    address  can be a Pod or a StatefulSet's claim; the search for a fix moves the edit to the workload's template
    values   None removes a field or an item; missing parents are created; the index `len(items)` appends;
             the empty path has the manifest of a new object; a `Derived` stands for a confidential value
    """

    address: Address
    values: tuple[tuple[Path, Any], ...]

    def __hash__(self) -> int:
        """A value can be a list or a map."""
        return hash((self.address, *(path for path, _ in self.values)))


class Mismatch(NamedTuple):
    """A field whose value does not fit what the cluster has. It never holds a Secret's value.

    field      the place to edit: in the workload, not in its Pod
    wanted     what the field asks for; empty if it has no single value
    found      what exists instead; empty if there is nothing to compare it with
    reference  the row of the table of references, if it comes from there
    advice     what to do or decide, as a full sentence
    correction  the edit that the advice names, if no other is plausible
    """

    field: Field
    wanted: str
    found: str
    reference: Reference | None = None
    advice: str = ""
    correction: Correction | None = None


class Clause(NamedTuple):
    """One step of an explanation. The next step is its reason.

    message   the untranslated text that it quotes from a component or a log
    cited     the objects that it names
    is_implied  the next clause has the same content, so only a summary needs this one
    fields    the fields that decided; an empty path stands for the object's existence, and a container for its program
    is_notice  it is no reason for the symptom, but reports that something which the user wrote has no effect
    advice    what to do if no clause blames a field, as when the mistake is in a typed command
    is_further  it is about a further failing container, and no reason for the clauses about the first
    is_assumption  it states what a stand-in is assumed to do, which may be the cause (`stand_in_causes.py`)
    role      the job that the user has taken over, if the clause reports that its work is not done yet
    """

    text: str
    verdict: Verdict
    evidence: Evidence
    message: str = ""
    cited: tuple[Address, ...] = ()
    mismatch: Mismatch | None = None
    is_implied: bool = False
    fields: tuple[Field, ...] = ()
    is_notice: bool = False
    advice: str = ""
    is_further: bool = False
    role: ManualRole | None = None
    is_assumption: bool = False


class Next(NamedTuple):
    """What happens next: in `after` seconds, or, where that is None, when the text states. `subject`: who does it."""

    text: str
    after: float | None
    subject: str

    @property
    def sentence(self) -> str:
        """`In 4 min 48 s: the scheduler tries it again.`"""
        if self.after is None:
            return sentence(self.text)
        return tr("In {span}: {what}.", span=span(self.after), what=self.text)


@dataclass(frozen=True, slots=True)
class Answer:
    """The result of one question about one subject.

    symptom   what there is to explain
    clauses   why, the nearest reason first
    next      what happens next
    because   the address of another subject whose state is the reason of the last clause, or of the symptom if there is none
    call      the failed call that is the symptom; never show its target, which can come from a Secret
    """

    symptom: Symptom
    clauses: tuple[Clause, ...] = ()
    next: tuple[Next, ...] = ()
    because: str = ""
    call: FailedCall | None = None


def answer(symptom: Symptom, *clauses: Clause, then: Next | Iterable[Next] = (), because: str = "") -> Answer:
    """Return an `Answer`. `then` is what happens next."""
    return Answer(symptom, clauses, (then,) if isinstance(then, Next) else tuple(then), because)


@dataclass(frozen=True, slots=True)
class Chain:
    """The whole answer, down to the root cause. `next` is in the order of time."""

    question: str
    clauses: tuple[Clause, ...]
    next: tuple[Next, ...]
    advice: str = ""

    @property
    def is_wrong(self) -> bool:
        """Whether a clause reports a failure, which waiting does not end."""
        return any(clause.verdict == Verdict.FAILS for clause in self.clauses)


def clause(
    verdict: Verdict,
    text: str,
    subject: str,
    what: str = "",
    at: float | None = None,
    *,
    message: str = "",
    cited: Iterable[Address] = (),
    mismatch: Mismatch | None = None,
    fields: Iterable[Field] = (),
) -> Clause:
    """Return a clause. `text` is a sentence without its final period."""
    evidence = Evidence(subject, what, at)
    return Clause(f"{text}.", verdict, evidence, message, tuple(cited), mismatch, fields=tuple(fields))


holds, waits, fails = (partial(clause, verdict) for verdict in Verdict)


def assumes(text: str, subject: str, what: str = "") -> Clause:
    """Return an assumption about a stand-in that may be the cause of a failure."""
    return holds(text, subject, what)._replace(is_assumption=True)


def worst(clauses: tuple[Clause, ...]) -> Verdict:
    """Return the most severe verdict."""
    return max((one.verdict for one in clauses), key=list(Verdict).index, default=Verdict.WAITS)
