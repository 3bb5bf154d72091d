"""Runs the set-up of a step on a copy of the student's cluster, and replaces the cluster with the result.

The copy runs in virtual time, as a job. The result and the step's record are stored in one
transaction, so a set-up happens completely and once, or not at all.
"""

import logging
import threading
from dataclasses import asdict, replace
from weakref import WeakValueDictionary

from django.db import transaction

from core import background
from core.journal.events import Continued
from core.models import Cluster, Fault, JournalEntry, LabRun, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put_back, take
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.requesters import requester_of
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.setups import Setup
from core.teaching.exercise_format.steps import Step
from core.teaching.expressions.cel_context import Mark
from core.teaching.runs.records import Record, record_of
from core.teaching.runs.result import hidden_parts
from core.teaching.scripts import jobs
from core.teaching.scripts.virtual_cluster import VirtualCluster

logger = logging.getLogger(__name__)

STARTED = 30.0  # virtual seconds after which a new cluster has its nodes and its first Pods
SETTLE = 1.0  # virtual seconds after the script, for the controllers' first reactions

_locks: WeakValueDictionary[int, threading.Lock] = WeakValueDictionary()  # by run; they only save duplicate work


def is_due(run: LabRun, step: Step) -> bool:
    """Return whether the step has a set-up that the cluster lacks, and that has not just failed."""
    record = run.steps.get(step.id, {})
    if step.setup is None or record.get("setup_error"):
        return False
    has_begun_without = record.get("kept") and record.get("setup") is None  # in a run of an earlier release
    return not (step.setup.is_implicit and has_begun_without) and not is_applied(run, step)


def is_applied(run: LabRun, step: Step) -> bool:
    """Return whether the step's set-up has run, and no reset has taken the cluster back to before it."""
    record = run.steps.get(step.id, {})
    if (earlier := record.get("earlier_setups")) and JournalEntry.objects.filter(
        cluster_id=run.cluster_id, seq__in=earlier, kind=Continued.kind
    ).exists():
        return True
    if (seq := record.get("setup")) is None:
        return False
    entries = JournalEntry.objects.filter(cluster_id=run.cluster_id)
    if entries.filter(seq=seq).exists():
        return True
    resets = entries.filter(seq__gt=seq, kind=Continued.kind, data__how="reset")
    if entries.filter(seq__lt=seq).exists():  # a gap, and not the end of what the journal keeps
        return not resets.exists()
    return not resets.filter(time__lt=run.steps[step.id]["began"]["time"]).exists()


def run_setup(run: LabRun, lab: Lab, step: Step) -> bool:
    """Run the set-up, unless another request has. Return whether this call applied it."""
    assert step.setup is not None, "callers ask is_due first"
    with _locks.setdefault(run.pk, threading.Lock()), background.exclusive():
        run.refresh_from_db(fields=["steps", "fog"])
        if not is_due(run, step):
            return False
        revision = Cluster.read(run.cluster_id).revision if run.steps and not step.setup.is_hidden else 0
        try:
            with jobs.using(JobClient("set-up", requester_of(run.cluster))):
                # The copy is made after the wait, so it has what the student did meanwhile.
                state, error = jobs.call_deferred(play, lambda: (take(run.cluster), step.setup)), ""
        except jobs.JobFailed as failure:
            logger.warning("cannot set up the step %r of the lab %s: %s", step.id, lab.name, failure)
            state, error = None, str(failure)
        with turn(), transaction.atomic():
            run.steps = LabRun.objects.select_for_update().get(pk=run.pk).steps
            if not is_due(run, step):
                return False
            _store(run, lab, step, state, error, revision)
    return state is not None


def _store(run: LabRun, lab: Lab, step: Step, state: Checkpoint | None, error: str, revision: int) -> None:
    if state is not None:
        put_back(state, run.cluster)
        forks.announce_continuation(run.cluster, Continued("setup", run.cluster.name, base=revision))
    row = Cluster.read(run.cluster_id)
    here = Mark(WallClock().now(row) if state is None else state.time, row.revision, row.journal_seq)
    record = record_of(run.steps[step.id]) if step.id in run.steps else Record(here)
    record = replace(record, setup=None, setup_error=error)
    if state is not None:
        newest = JournalEntry.objects.filter(cluster=row, kind=Continued.kind).latest("seq").seq
        kept = checkpoints.keep(run.cluster, SavedCheckpoint.Why.ASKED, step.id)
        starts_lab = step.id == lab.steps[0].id and not record.kept
        if starts_lab:
            _drop_initial_state(run.cluster)
        record = replace(record, setup=newest, kept=kept.pk, began=here if record.passed is None else record.began)
    run.steps[step.id] = asdict(record)
    run.fog = hidden_parts(run, lab, list(row.components.values_list("target", flat=True)))
    run.save(update_fields=["steps", "fog"])


def _drop_initial_state(cluster: Cluster) -> None:
    """Make a reset return to the end of the first step's set-up. The cluster before it can meet later goals."""
    automatic = (SavedCheckpoint.Why.BEGUN, SavedCheckpoint.Why.TIME)
    SavedCheckpoint.objects.filter(cluster=cluster, why__in=automatic).delete()


def play(state: Checkpoint, setup: Setup) -> Checkpoint:
    """Return the cluster after the set-up. After a hidden one, it has no history. Raises ScriptFailed."""
    with VirtualCluster.restore(state) as cluster:
        cluster.run(max(0.0, cluster.cluster.started + STARTED - cluster.now()))
        cluster.play(setup.script)
        cluster.run(SETTLE)
        if setup.is_hidden:
            Fault.objects.filter(cluster=cluster.cluster, healed__isnull=False).delete()
        without_history = cluster.state()
        return without_history if setup.is_hidden else take(cluster.cluster, now=cluster.now())
