"""Starts a run of a drill, in a cluster that is already broken."""

import logging
import secrets
from dataclasses import asdict

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction

from core.journal.events import Continued
from core.lib.language import marked, noted, tr, translate_noted
from core.models import AssignmentWork, Exam, LabRun, maker
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster, check_name
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import put
from core.simulator.jobs.protocol import NO_PROGRESS, JobFailed, JobStalled
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.steps import Cause, Repair, Ticket
from core.teaching.drills.timeline import record_start
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import check_installed
from core.teaching.expressions.cel_context import Mark
from core.teaching.labs.forms import parse_index
from core.teaching.runs.class_images import with_class_images
from core.teaching.runs.records import Record
from core.teaching.runs.result import hidden_parts
from core.terminal.workstation.home import home_of_exam, home_of_user
from core.terminal.workstation.task_files import (
    encode_files,
    existing_home,
    overwritten_paths,
    provide_files,
)
from core.web.dashboard import gallery

logger = logging.getLogger(__name__)

SEED_MAX = 999_999_999
DRAWN_MAX = 9999  # a drawn seed is short enough to read out

BAD_SEED = noted("the seed must be a whole number from 0 to {most}", most=SEED_MAX)
NOT_SET_UP = marked("cannot set up the drill {name!r}; its author can find the error with `manage.py drill check`")


def set_up_error(name: str, error: JobFailed) -> str:
    """Return the message for a failed set-up. The job's own message could reveal the solution."""
    return translate_noted(NO_PROGRESS) if isinstance(error, JobStalled) else tr(NOT_SET_UP, name=name)


class WouldOverwrite(Exception):
    """The set-up would replace the learner's files at `paths`."""

    def __init__(self, paths: list[str]) -> None:
        super().__init__(paths)
        self.paths = paths


def parse_seed(text: str) -> int | None:
    """Return the seed of a form or a link, or None if it is empty. Raises BadCluster."""
    if (seed := parse_index(text.strip())) is None and text.strip():
        raise BadCluster(BAD_SEED)
    return seed


def drill_named(name: str, seed: int = 0, edition: str = "") -> Lab:
    """Return one variant of a drill. Raises UnknownLab."""
    try:
        if (lab := lab_named(name, seed, edition)).drill:
            return lab
    except UnknownLab:
        pass
    raise UnknownLab(tr("cannot find the drill {name!r}, or it has an error", name=name))


def start_drill(
    name: str,
    seed: int | None = None,
    cluster_name: str = "",
    work: AssignmentWork | None = None,
    *,
    exam: Exam | None = None,
    may_overwrite: bool = True,
    edition: str = "",
) -> LabRun:
    """Start a run, by default with a random seed. Its cluster stores the seed, and is named after the drill.

    This takes up to two seconds, so do not call it in a transaction. Raises UnknownLab, BadCluster or jobs.JobFailed,
    and WouldOverwrite unless it `may_overwrite` files in the home directory.
    """
    seed = 1 + secrets.randbelow(DRAWN_MAX) if seed is None else seed
    if not 0 <= seed <= SEED_MAX:
        raise BadCluster(BAD_SEED)
    edition = work.classroom.edition if work else edition
    lab = drill_named(name, seed, edition)
    check_installed(lab.requires, lab.name)
    broken = run_set_up(with_class_images(lab, work))
    home_id = _home_for(work, exam)
    files = DrillLab(lab).files_for_learner(broken.files or {})
    if home_id and not may_overwrite and (paths := overwritten_paths(files, home_id)):
        raise WouldOverwrite(paths)
    try:
        run = create_run(lab, broken, cluster_name or lab.name, edition)
    except IntegrityError:  # another process has taken the name
        run = create_run(lab, broken, cluster_name or lab.name, edition)
    if home_id:
        provide_files(run, home_id)
    forks.activate(run.cluster, Continued("drill", run.cluster.name))
    return run


def run_set_up(lab: Lab) -> BrokenCluster:
    """Return the drill's broken cluster. Raises jobs.JobFailed, whose message may name the cause: show `set_up_error`."""
    try:
        return jobs.set_up(DrillLab(lab))
    except jobs.JobFailed as error:
        logger.warning("cannot set up the drill %s: %s", lab.name, error)
        raise


def _home_for(work: AssignmentWork | None, exam: Exam | None) -> int | None:
    if exam and (home_id := home_of_exam(exam)):
        return home_id
    return existing_home(work) if work else home_of_user(User.objects.filter(pk=maker.get() or 0).first())


def create_run(lab: Lab, broken: BrokenCluster, wanted_name: str, edition: str) -> LabRun:
    """Store a cluster and its run from the result of a set-up. `forks.activate` then starts the cluster."""
    with turn(), transaction.atomic():
        check_name(name := gallery.free_name(wanted_name))
        cluster = put(broken.state, name)
        began = Mark(broken.state.time, cluster.revision, cluster.journal_seq)
        files = DrillLab(lab).files_for_learner(broken.files or {})
        baseline = DrillLab(lab).baseline_to_store(broken.baseline)
        records = {
            Ticket.kind: Record(began, passed=began.time, files=encode_files(files)),
            Cause.kind: Record(began, offered=broken.suspects, follows_repair=bool(lab.drill.scripts.terminal_repair)),
            Repair.kind: Record(began, baseline=baseline),
        }
        if lab.drill.is_task:
            del records[Cause.kind]
            records[Repair.kind] = Record(began, baseline=baseline, maximum=DrillLab(lab).repair.criteria.maximum)
        steps = {kind: asdict(record) for kind, record in records.items()}
        run = LabRun(cluster=cluster, lab=lab.name, edition=edition, steps=steps, moved=WallClock().wall())
        run.fog = hidden_parts(run, lab, [])
        run.save()
        record_start(run, DrillLab(lab))
    return run
