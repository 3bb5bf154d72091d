"""What a lab run stores for each step, and what can be read from that without looking at the cluster."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from math import inf
from typing import Any

from core.teaching.exercise_format.question import Question, Truth
from core.teaching.expressions.cel_context import Mark


@dataclass(frozen=True, slots=True)
class Record:
    """What is kept of a step. Times are virtual seconds.

    given    the answer, as the question's way of answering read it; `first` is what it was at first
    tries    how often was answered, `hints` how many were asked for
    passed   when it was passed; None while it is not, or was skipped
    truth    what the run said to a prediction, the first time that it could be seen: it locks the guess
    kept     the ID of the checkpoint from the start of the step; of a drill's repair: that of a queued check
    draft    what was written since the last answer
    judged   how far the history had come when the step was passed, or when it told the truth; None when that part of it was
             taken back
    sent     what packets did then: the one thing that no history tells later (`View.sent`)
    draw     of a diagnose step: how many wrong diagnoses came before this fault was drawn
    offered  of a drill's diagnosis: the objects to choose from
    follows_repair  of a drill's diagnosis: its choices are hidden until the repair has passed or is abandoned
    is_abandoned    of a drill's repair: the learner has given it up to see those choices
    verdict  of a drill's repair: the stage of the last check, followed by its problems;
             of a lab's step: not empty if the last check could not be evaluated
    check    of a lab's step: the checkpoint, the files and the possible pass of an unfinished check
    met      of a drill's repair: whether each goal earned its points in the last check
    failures of a drill's repair: the index of each failed goal → a list that starts with the stage
    reasons  of a drill's repair: the index of each failed goal → the index of its unmet condition, and a sentence;
             of a lab's step: the key of each command goal → whether the last check found it met, and a sentence
    notes    of a drill's repair: the harmless leftovers that the last check has found
    baseline of a drill's repair: the settings of the cluster when it opened; empty in runs of earlier releases
    comparison  of an outage's debrief: the progress or the result of the untouched run, with its diagrams
    earned   of a task's goals: the points of the best check, of `maximum`
    files    of a ticket: what the set-up puts into the home directory `home`; of a repair: that directory after an exam,
             or for a queued check
    has_earlier_pass  the step was passed before the student started over
    was_first_correct  whether the first answer was correct; None until *Start over* clears the pass that shows it
    is_waived         an upgrade has made the step impossible, so it counts as passed earlier
    passing_answer    the answer that passed, if the student has changed it since
    answered the wall-clock time of the last written answer or check, or of the start of the first passing experiment
    answers  of a step that a regrade judges again: the wall-clock time and the value of each distinct answer
    gains    the wall-clock time of each rise of the step's points, and the share of them that it reached
    awarded  of a written answer: the points from an instructor
    setup    the journal position at which the step's set-up ended; None if the cluster does not have the set-up
    earlier_setups  its positions in the states that a preparation has replaced
    setup_error  why the last set-up failed
    is_supplied   the solution has done the step, or its answer was revealed, so it cannot be passed now
    was_supplied  it has ever been supplied
    revealed      the answer that the lab has shown
    is_replayed   a preparation has replaced the history of its pass
    replayed_at   the journal position of the preparation whose replay has set `began`, or 0
    is_in_place   the last preparation did the task in the student's own cluster, and not in the solution's
    is_ahead      a preparation has taken the cluster back to an earlier step
    revisited     of a task: the position at which the student last returned to it
    is_attempted  of a task: the student changed the cluster while it was the current step, and left before a pass
    work_changes  the ID of the newest checkpoint each time that the cluster gained or lost the step's work
    preparation   the unfinished request to prepare the step; `preparation_error` says why the last one failed
    prepared      the journal position of the step's last preparation, or 0
    old_files     of the first step: the modification time of each goal's file that existed before the run
    homes    of a team's ticket: the home directories that have received its files
    supplied_files, backups  what the run's last preparation did in the home directory; a ticket has `backups` too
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
    draw: int = 0
    offered: list[str] = field(default_factory=list)
    verdict: list[str] = field(default_factory=list)
    has_earlier_pass: bool = False
    was_first_correct: bool | None = None
    passing_answer: Any = None
    answered: float = 0.0
    awarded: float | None = None
    setup: int | None = None
    setup_error: str = ""
    met: list[bool] = field(default_factory=list)
    failures: dict[str, list[str]] = field(default_factory=dict)
    earned: int = 0
    maximum: int = 0
    files: dict[str, str] = field(default_factory=dict)
    baseline: list[list[str]] = field(default_factory=list)
    home: int | None = None
    homes: list[int] = field(default_factory=list)
    follows_repair: bool = False
    is_abandoned: bool = False
    notes: list[str] = field(default_factory=list)
    reasons: dict[str, list[Any]] = field(default_factory=dict)
    answers: list[list[Any]] = field(default_factory=list)
    gains: list[list[float]] = field(default_factory=list)
    check: dict[str, Any] = field(default_factory=dict)
    is_supplied: bool = False
    was_supplied: bool = False
    revealed: Any = None
    is_replayed: bool = False
    replayed_at: int = 0
    is_in_place: bool = False
    is_ahead: bool = False
    revisited: Mark | None = None
    is_attempted: bool = False
    work_changes: list[int] = field(default_factory=list)
    preparation: dict[str, Any] = field(default_factory=dict)
    preparation_error: str = ""
    prepared: int = 0
    earlier_setups: list[int] = field(default_factory=list)
    supplied_files: dict[str, str] = field(default_factory=dict)
    old_files: dict[str, float] = field(default_factory=dict)
    backups: list[str] = field(default_factory=list)
    comparison: dict[str, Any] = field(default_factory=dict)
    is_waived: bool = False

    def has_work(self, checkpoint: float = inf) -> bool:
        """Return whether the step is done in the cluster, or in the checkpoint with this ID."""
        if not self.work_changes:
            return self.passed is not None
        return sum(change < checkpoint for change in self.work_changes) % 2 == 1


def record_of(kept: dict[str, Any]) -> Record:
    """From the row of a run."""
    truth, judged, revisited = kept["truth"], kept.get("judged"), kept.get("revisited")
    marks = {
        "began": Mark(**kept["began"]),
        "judged": judged and Mark(**judged),
        "revisited": revisited and Mark(**revisited),
    }
    return Record(**{**kept, **marks, "truth": truth and Truth(**truth)})


def has_passed(record: Mapping[str, Any]) -> bool:
    """Return whether a stored step has ever been passed."""
    return record.get("passed") is not None or bool(record.get("has_earlier_pass"))


def counts_as_supplied(record: Mapping[str, Any]) -> bool:
    """Return whether a stored step was supplied, and has not been passed since."""
    return bool(record.get("was_supplied")) and not has_passed(record)


def share_of(record: Mapping[str, Any]) -> float:
    """Return the share of its points that a stored step has earned by its checks."""
    return 1.0 if has_passed(record) else float(record.get("earned", 0) / (record.get("maximum") or 1))


def gains_of(record: Mapping[str, Any]) -> list[list[float]]:
    """Return the `gains` of a stored step. Points from a release that stored no times get the time 0."""
    if record.get("gains"):
        return list(record["gains"])
    if record.get("awarded"):
        return [[min((time for time, _ in record.get("answers", ())), default=0.0), 1.0]]
    return [[0.0, share]] if (share := share_of(record)) else []


@dataclass(frozen=True, slots=True)
class Fact:
    """A guess beside what really was."""

    question: Question
    given: Any
    truth: Truth
    seq: int = 0  # the journal position at which the result became known
    time: float = 0  # the virtual time of that, because the position stays the same in an idle cluster

    @property
    def is_met(self) -> bool:
        """Whether the guess was right."""
        return self.question.answer.is_met(self.given, self.truth.value)

    @property
    def guess_text(self) -> str:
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
