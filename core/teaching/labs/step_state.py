"""The part of the lab column that depends on the cluster, and a cache that tells when it is unchanged.

The cache holds only a digest of that state. Every request compares the entry with the database, so an entry is also
outdated by what another process has written. Nothing has to announce a change.
"""

import threading
from collections import OrderedDict
from dataclasses import dataclass, replace
from hashlib import sha256
from time import monotonic
from typing import Any

from core.models import LabRun
from core.teaching.authoring.solutions import preparation
from core.teaching.exercise_format.loading.registry import is_current
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import StepResult
from core.teaching.exercise_format.steps import Predict
from core.teaching.expressions.inputs import Inputs
from core.teaching.labs.feedback import Measurement, measurements, with_useful_reasons
from core.teaching.labs.page import page_of
from core.teaching.labs.revisits import MOVED_ON, as_it_was_left, revisit_notice
from core.teaching.runs import goal_checks
from core.teaching.runs.lab_run import LabSession, is_revealed
from core.teaching.runs.records import Fact
from core.teaching.runs.result import lab_of
from core.teaching.runs.untested import UntestedPrediction, untested_predictions
from core.teaching.scripts import checks

ANNOUNCED_MAX = 5  # actions
RUNS_MAX = 1024  # in the cache
MAX_AGE = 60.0  # wall seconds; nothing else shows that old journal entries were deleted


@dataclass(frozen=True, slots=True)
class StepState:
    """The judged step of a lab or game day."""

    panel: dict[str, Any] | None
    verdict: StepResult
    locked: str
    facts: list[Fact]
    teacher_faults: list[str]
    measurements: tuple[Measurement, ...] = ()
    check_position: int | None = None
    untested: tuple[UntestedPrediction, ...] = ()
    revisit_notice: str = ""


def judge(session: LabSession) -> StepState:
    """Judge the current step, and store a pass and the predictions that have become known."""
    panel = page_of(session.lab).panel(session)
    position = None
    record = session.run.steps[session.step.id]
    if record.get("check") or record.get("preparation"):
        goal_checks.resume(session.run)
        preparation.resume(session)
        position, session.inputs.is_volatile = checks.position(session.run.pk) or 0, True
    verdict, locked, facts, faults = session.judge(), session.locked(), session.facts(), announced_faults(session)
    notice = revisit_notice(session, verdict)
    if notice == MOVED_ON:
        verdict = as_it_was_left(session, verdict)
    verdict = with_useful_reasons(session, verdict)
    untested = tuple(untested_predictions(session))
    return StepState(panel, verdict, locked, facts, faults, measurements(session, verdict), position, untested, notice)


def announced_faults(session: LabSession) -> list[str]:
    """Return the instructor's actions during this step, and earlier ones that still last, unless they are hidden."""
    if not session.run.has_teacher_faults:
        return []
    teacher, record = session.teacher_faults(session.cluster_view), session.record(session.step)
    seq, revision = (record.began.seq, record.began.revision) if record else (0, 0)
    return teacher.announcements(seq, revision, session.run.fog, ANNOUNCED_MAX)


@dataclass(frozen=True, slots=True)
class _Entry:
    """The digest of a run's state, which holds up to `revision` and `seq`. `key` is what `_key` gave before judging."""

    digest: str
    lab: Lab
    key: tuple[object, ...]
    inputs: Inputs
    revision: int
    seq: int
    expires: float


_entries: OrderedDict[int, _Entry] = OrderedDict()
_lock = threading.Lock()


def cached_digest(run: LabRun) -> str | None:
    """Return the digest of the run's state if it is known to be unchanged. `run` and its cluster must be freshly read."""
    entry, cluster = _entries.get(run.pk), run.cluster
    if entry is None or monotonic() > entry.expires or entry.key != _key(run, entry.lab):
        return None
    if not run.edition and not is_current(entry.lab):
        return None
    if entry.inputs.have_changed(cluster, entry.revision, entry.seq):
        return None
    _store(run, replace(entry, revision=cluster.revision, seq=cluster.journal_seq))
    return entry.digest


def check(run: LabRun, *, is_read_only: bool = False) -> tuple[LabSession, StepState | None, str]:
    """Judge the run. Return its session, the state of its step and their digest. A page that polls has no such state."""
    lab = lab_of(run)
    # Both are taken first, so that a change during judging outdates the entry. That includes a pass that it stores.
    key, position = _key(run, lab), (run.cluster.revision, run.cluster.journal_seq)
    session = LabSession(run, lab, is_read_only=is_read_only)
    if (polled := page_of(lab).poll(session)) is not None:
        return session, None, _digest(session, polled)
    state = judge(session)
    digest = _digest(session, state)
    if not (session.inputs.is_volatile or is_read_only):  # an entry would keep the student's page from storing a pass
        _store(run, _Entry(digest, lab, key, session.inputs, *position, monotonic() + MAX_AGE))
    return session, state, digest


def _key(run: LabRun, lab: Lab) -> tuple[object, ...]:
    """A reset, a fault and a new component change `topology`. Deleting old revisions changes `forgotten`."""
    step, cluster = lab.steps[min(run.step, len(lab.steps) - 1)], run.cluster
    is_shown = isinstance(step, Predict) and is_revealed(cluster, step)
    stored = run.lab, run.edition, run.step, run.steps, run.fog, run.has_teacher_faults
    return *stored, is_shown, cluster.topology, cluster.forgotten


def _digest(session: LabSession, state: object) -> str:
    lab, run, inputs = session.lab, session.run, session.inputs
    read = sorted(inputs.resources | inputs.kinds), inputs.is_volatile  # the column lists them for the page
    return sha256(repr((state, read, lab.name, lab.edition, lab.modified, run.step, run.steps)).encode()).hexdigest()


def _store(run: LabRun, entry: _Entry) -> None:
    with _lock:
        _entries[run.pk] = entry
        _entries.move_to_end(run.pk)
        if len(_entries) > RUNS_MAX:
            _entries.popitem(last=False)
