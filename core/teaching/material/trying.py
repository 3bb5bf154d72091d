"""*Try as a student*: runs a draft on the real page of its kind, in a cluster that only its author can open.

A lab or a drill runs from an edition that no catalog lists. A demo reads the draft itself (`script_of_run`).
"""

from dataclasses import asdict, replace
from pathlib import Path

from django.db import transaction
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.urls import reverse

from core.lib.language import tr, translate_noted
from core.models import Cluster, DemoRun, ExerciseDraft, LabRun
from core.models.turns import turn
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.jobs.protocol import JobFailed
from core.teaching.demos.script_registry import script_of_draft
from core.teaching.demos.views import start_demo
from core.teaching.drills.starting import start_drill
from core.teaching.exercise_format.loading.editions import pin
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.expressions.cel_context import Mark
from core.teaching.labs.views import start_lab
from core.teaching.material import drafts, working_cluster
from core.teaching.material.draft_clusters import delete_clusters, delete_trials
from core.teaching.material.folders.on_disk import written
from core.teaching.material.replays import Reached
from core.teaching.material.working_cluster import NotOpened
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.prepared_state import in_new_history
from core.web.dashboard import gallery


def start_trial(request: HttpRequest, draft: ExerciseDraft, key: str) -> str:
    """Start at the part `key`, or at the first if there is no such part. Return the page's URL. Raises NotOpened."""
    keys = [part.key for part in drafts.folder_of(draft).parts]
    place = keys.index(key) if key in keys else 0
    delete_trials(draft)
    try:
        if draft.kind == ExerciseDraft.Kind.DEMO:
            return reverse("showing", args=[_start_demo(draft, place).name])
        with written(draft.name, draft.files) as folder:
            edition = _pin(folder)
        if draft.kind == ExerciseDraft.Kind.DRILL:
            cluster = start_drill(draft.name, edition=edition).cluster
        elif place:
            cluster = _start_lab_at(request, draft, keys[place], edition)
        else:
            cluster = start_lab(lab_named(draft.name, edition=edition), edition).cluster
    except (BadLab, BadCluster, JobFailed) as error:
        raise NotOpened(tr("This draft cannot start yet: {details}", details=translate_noted(str(error)))) from None
    return reverse("lab", args=[_keep(draft, cluster).name])


def _pin(folder: Path) -> str:
    """Raises BadLab, because the catalog would only report a missing lab."""
    read_lab(folder, is_strict=False)
    return pin([folder])


def _keep(draft: ExerciseDraft, cluster: Cluster) -> Cluster:
    """Return the trial. If two requests start one, the first is kept. Raises Http404 if the draft has been deleted."""
    with turn():
        is_first = ExerciseDraft.objects.filter(pk=draft.pk, trial_cluster=None).update(trial_cluster=cluster)
    if not is_first:
        delete_clusters([cluster.pk])
    return get_object_or_404(Cluster, tried_draft=draft)


def _start_demo(draft: ExerciseDraft, place: int) -> Cluster:
    cluster = _keep(draft, start_demo(script_of_draft(draft)))
    if place:
        with turn():
            DemoRun.objects.filter(cluster=cluster).update(request=str(place))  # the page makes the jump
    return cluster


def _start_lab_at(request: HttpRequest, draft: ExerciseDraft, key: str, edition: str) -> Cluster:
    """The solution does the earlier steps. The run then opens the step, with its set-up, as it does for a student."""
    lab = lab_named(draft.name, edition=edition)
    cluster = gallery.begin_with_free_name(working_cluster.EMPTY, draft.name)
    try:
        reached = working_cluster.replay(request, draft, key, cluster, runs_setup=False)
        with turn(), transaction.atomic():
            working_cluster.supply_files(draft, cluster, reached.files)
            working_cluster.restart_from(cluster, reached.checkpoint, reached.first)  # *Do it for me* needs `first`
            run = _create_run(cluster, lab, edition, reached)
    except NotOpened:
        delete_clusters([cluster.pk])
        raise
    LabSession(run, lab)
    return cluster


def _create_run(cluster: Cluster, lab: Lab, edition: str, reached: Reached) -> LabRun:
    here = Mark(reached.checkpoint.time, cluster.revision, cluster.journal_seq)
    records = {
        step.id: replace(in_new_history(record, record.began), setup=here.seq if step.setup else None, kept=0)
        for step in lab.steps
        if (record := reached.records.get(step.id))
    }
    steps = {key: asdict(record) for key, record in records.items()}
    return LabRun.objects.create(cluster=cluster, lab=lab.name, edition=edition, step=len(steps), steps=steps)
