"""A student at a lab: which step it is, what was answered, and how that stands.

Whatever is done is kept at once, in the row of the run: a reload, another browser and a restart lose nothing. A step is
judged when somebody looks, over all that happened since it began, so nothing has to watch in between. Who judges sees the
cluster as it is; the page sees what is not under fog.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from functools import cached_property
from typing import Any

from django.db import transaction

from core.dashboard.inspect.moment import Moment
from core.engine import copies, keeping
from core.engine.clock import WallClock
from core.faults import act
from core.labs import fog
from core.labs.asking import Question, Truth
from core.labs.expressions import BadExpression
from core.labs.lab import Lab
from core.labs.step import Standing, Verdict
from core.labs.steps import Diagnose, Predict, Step
from core.labs.steps.broken import useless
from core.labs.view import Mark, View, mark
from core.language import marked, tr
from core.models import Cluster, LabRun, SavedCheckpoint

GONE = marked("that moment is not kept any more; begin the lab anew")


class Gone(LookupError):
    """What was kept is there no more; the message says what to do."""


@dataclass(frozen=True, slots=True)
class Record:
    """What is kept of a step. Times are virtual seconds.

    given    the answer, as the question's way of answering read it; `first` is what it was at first
    tries    how often was answered, `hints` how many were asked for
    passed   when it was passed; None while it is not, or was skipped
    truth    what the run said to a prediction, the first time that it could be seen: later things do not change it
    kept     the moment of the cluster at which the step began
    draft    what was written since the last answer
    judged   how far the history had come when the step was passed, or when it told the truth; None when that part of it was
             taken back
    sent     what packets did then: the one thing that no history tells later (`View.sent`)
    """

    began: Mark
    given: Any = None
    tries: int = 0
    hints: int = 0
    passed: float | None = None
    truth: Truth | None = None
    kept: int = 0
    first: Any = None
    draft: str | None = None
    judged: Mark | None = None
    sent: dict[str, list[str]] = field(default_factory=dict)


def record_of(kept: dict[str, Any]) -> Record:
    """From the row of a run."""
    truth, judged = kept["truth"], kept.get("judged")
    marks = {"began": Mark(**kept["began"]), "judged": judged and Mark(**judged)}
    return Record(**{**kept, **marks, "truth": truth and Truth(**truth)})


@dataclass(frozen=True, slots=True)
class Fact:
    """A guess beside what really was."""

    question: Question
    given: Any
    truth: Truth

    @property
    def is_met(self) -> bool:
        """Whether the guess was right."""
        return self.question.answer.is_met(self.given, self.truth.value)

    @property
    def said(self) -> str:
        """The guess in words."""
        return self.question.answer.tell(self.given)

    @property
    def was(self) -> str:
        """The truth in words."""
        return self.question.answer.tell(self.truth.value)

    @property
    def why(self) -> str:
        """What led there, if the lab knows."""
        return (self.question.misled or {}).get(str(self.given), "")


class Sitting:
    """`look` gives the cluster as it is: another one where its clock is not the wall's."""

    def __init__(self, run: LabRun, lab: Lab, look: Callable[[Cluster], Moment] = Moment.bare) -> None:
        self.run = run
        self.lab = lab
        self._look = look
        run.step = min(
            run.step, len(lab.steps) - 1
        )  # its author may have taken steps away meanwhile, or written others
        if not run.steps or (run.pk and self.record(self.step) is None):  # one that is only graded has no row
            self._begin()

    @property
    def step(self) -> Step:
        """Where the student is."""
        return self.lab.steps[self.run.step]

    @cached_property
    def moment(self) -> Moment:
        """The cluster when this sitting was opened; `refresh` looks again."""
        return self._look(self.run.cluster)

    def refresh(self) -> None:
        """Time has passed."""
        self.run.cluster.refresh_from_db()
        self.__dict__.pop("moment", None)

    def record(self, step: Step) -> Record | None:
        """What is kept of a step; None when it has not begun."""
        kept = self.run.steps.get(step.title)
        return record_of(kept) if kept else None

    def judge(self) -> Verdict:
        """How the step stands now; that it was passed is kept."""
        record = self._own()
        view = self.view(self.run.step, self.moment)
        try:
            verdict = self.step.judge(view, record.given)
        except BadExpression as error:
            return useless(str(error))
        if verdict.standing == Standing.PASSED and record.passed is None:
            self._keep(self.step, replace(record, passed=self.moment.now, judged=self._here(), sent=view.sent))
        self._veil()
        return verdict

    def answer(self, text: str) -> Verdict:
        """Answer what the step asks. Raises questions.BadAnswer."""
        record, given = self._own(), self._taken(text)
        first = record.first if record.tries else given
        self._keep(self.step, replace(record, given=given, first=first, tries=record.tries + 1, draft=None))
        return self.judge()

    def write(self, text: str) -> None:
        """Keep what is being written: it is no answer yet. Raises questions.BadAnswer."""
        self._keep(self.step, replace(self._own(), draft=self._taken(text)))

    def _taken(self, text: str) -> Any:
        return self.step.take(text.replace("\0", ""))  # the one letter that not every database keeps

    def hint(self) -> str:
        """The next hint; the last one again when there are no more, and none where there is none."""
        record = self._own()
        if not self.step.hints:
            return ""
        self._keep(self.step, replace(record, hints=min(record.hints + 1, len(self.step.hints))))
        return self.step.hints[min(record.hints, len(self.step.hints) - 1)]

    def go_on(self) -> bool:
        """To the next step, passed or not; whether there is one."""
        self.facts()
        if self.run.step + 1 >= len(self.lab.steps):
            return False
        self._move(self.run.step + 1)
        self._begin()
        return True

    def go_to(self, place: int) -> None:
        """To any step where one has been."""
        if 0 <= place < len(self.lab.steps) and self.record(self.lab.steps[place]):
            self._move(place)

    def start_over(self) -> None:
        """The cluster is again as it was when the step began, and the step unanswered. Raises Gone."""
        kept = SavedCheckpoint.objects.filter(pk=self._own().kept).first()
        if kept is None:
            raise Gone(tr(GONE))
        copies.reset(self.run.cluster, keeping.opened(kept))
        for step in self.lab.steps[self.run.step + 1 :]:
            if record := self.record(step):
                self._keep(step, replace(record, judged=None))
        self.refresh()
        self._open(kept.pk)

    def facts(self) -> list[Fact]:
        """What was predicted, beside what the run has shown by now."""
        found = []
        for place, step in enumerate(self.lab.steps[: self.run.step + 1]):
            record = self.record(step)
            if not isinstance(step, Predict) or record is None or record.given is None:
                continue
            with suppress(BadExpression):  # nobody will ever know then: the guess has taught what it could
                if record.truth is None and step.question.known(self.view(place, self.moment)):
                    # Objects and journal are read one after the other while the cluster goes on, so one of them may
                    # have been from before it happened. What is kept for good is read once more: all of it afterwards.
                    self.refresh()
                    view = self.view(place, self.moment)
                    record = replace(record, truth=step.question.known(view), judged=self._here(), sent=view.sent)
                    self._keep(step, record)
            if record.truth:
                found.append(Fact(step.question, record.given, record.truth))
        return found

    def _own(self) -> Record:
        record = self.record(self.step)
        assert record is not None, "a step where somebody is has begun"
        return record

    def _here(self) -> Mark:
        """All that was just looked at is in the history up to here."""
        row = Cluster.read(self.run.cluster.pk)
        return Mark(self.moment.now, row.revision, row.journal_seq)

    def view(self, place: int, moment: Moment) -> View:
        """What the step at `place` is judged by, at a moment."""
        answers = {}
        for step in self.lab.steps:
            kept, question = self.record(step), getattr(step, "question", None)
            if kept and question:
                answers[question.name] = kept.given
        first = self.record(self.lab.steps[max(0, place - self.lab.steps[place].looks_back)]) or self._own()
        return View(moment, first.began, answers)

    def _begin(self) -> None:
        """Whoever comes here for the first time finds what the step wants broken; the moment before it is kept."""
        self.refresh()
        if self.record(self.step) is not None:
            return
        kept = keeping.keep(self.run.cluster, SavedCheckpoint.Why.ASKED, self.step.title)
        self._open(kept.pk)

    def _open(self, kept: int) -> None:
        self._keep(self.step, Record(mark(self.moment), kept=kept))
        self._veil()  # before anything breaks: nobody shall see it happen
        if isinstance(self.step, Diagnose):
            target = self.step.target(self.run.cluster.seed)
            act(self.run.cluster, self.step.verb, target, now=lambda _: self.moment.now)
            self.refresh()
            self._keep(self.step, Record(mark(self.moment), kept=kept))

    def _veil(self) -> None:
        """The fog of the farthest step, until it is passed; of something hidden, until it was found, for then it has to be
        mended. Who goes back to an earlier step sees no more for it."""
        step = next(step for step in reversed(self.lab.steps) if self.record(step))
        record, parts = self.record(step), list(step.fog)
        assert record is not None, "it is one of those that have begun"
        is_clear, why = record.passed is not None, fog.WHY.format(title=step.title)
        if isinstance(step, Diagnose):
            why = fog.WHY_HIDDEN
            parts += self.lab.fog + step.targets
            is_clear = is_clear or record.given == step.target(self.run.cluster.seed)
        veiled = {} if is_clear else dict.fromkeys(fog.covered(parts, self.moment.parts), why)
        if veiled != self.run.fog:
            self.run.fog = veiled
            self.run.save(update_fields=["fog"])

    def _move(self, place: int) -> None:
        self.run.step, self.run.moved = place, WallClock().wall()
        self.run.save(update_fields=["step", "moved"])

    def _keep(self, step: Step, record: Record) -> None:
        """Only what is new of it: while this sitting judged, an answer may have come by another."""
        known = self.run.steps.get(step.title, {})
        new = {name: value for name, value in asdict(record).items() if name not in known or known[name] != value}
        with transaction.atomic():
            row = LabRun.objects.select_for_update().get(pk=self.run.pk)
            row.steps.setdefault(step.title, {}).update(new)
            row.save(update_fields=["steps"])
        self.run.steps = row.steps
