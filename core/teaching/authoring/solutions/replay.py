"""Replays a part of a lab's solution on a copy of a learner's checkpoint. Run it as a job."""

from contextlib import closing
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import Any

from core.linux.kernel.inodes import Tree
from core.models import Cluster, Fault, JournalEntry
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put, take
from core.simulator.jobs.runner import copy_name
from core.teaching.authoring.solution_file import read_solution
from core.teaching.authoring.solutions.player import FOREVER, NODES_READY, READING, Player, play_setup
from core.teaching.authoring.solutions.proofs import commands_of_steps, completed_steps
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import ActStep
from core.teaching.expressions.cel_context import Mark, mark
from core.teaching.runs.prepared_state import PreparedState
from core.teaching.runs.records import Record, record_of
from core.teaching.scripts.virtual_cluster import VirtualCluster


def replay(
    folder: Path, first: Checkpoint, original: Cluster, place: int, completes: bool, has_setup: bool
) -> PreparedState:
    """Return the state at the start of the step `place`, or at its end if it `completes`. Raises ScriptFailed.

    `has_setup` says that `first` already has the set-up of the first step.
    """
    lab = read_lab(folder)
    if has_setup:
        lab = replace(lab, steps=(replace(lab.steps[0], setup=None), *lab.steps[1:]))
    answers: list[Any] = []
    records: dict[str, Record] = {}
    files: Tree = {}
    with _restore(first, original) as cluster:
        cluster.run(NODES_READY + READING)
        Cluster.objects.filter(pk=original.pk).update(watched_until=FOREVER)
        if count := place + completes:
            with closing(Player(lab, cluster)) as player:
                player.workstation().seed(original.pk)  # the clusters of a class can share their seed and time
                answers = list(islice(completed_steps(player, read_solution(folder)), count))
                records = {key: record_of(record) for key, record in player.session.run.steps.items()}
                files = player.workstation().home.files()
                del files["/"]
        if not completes and (setup := lab.steps[place].setup):
            play_setup(cluster, setup, is_first=not place)
        cluster.save()
        state = take(cluster.cluster, now=cluster.now())
        if hidden := [step.id for step in lab.steps[: place + 1] if step.setup and step.setup.is_hidden]:
            state = _state_since(cluster, records[hidden[-1]].began if hidden[-1] in records else mark(cluster.look()))
    return PreparedState(state, records, answers, files)


def replay_task(
    folder: Path, start: Checkpoint, original: Cluster, place: int, earlier: dict[str, Record]
) -> PreparedState | None:
    """Do only the task `place`, from the learner's own `start` of it. `earlier` has the records of the steps before it.

    Return None if the commands do not pass it there, or if they write a file, which can build on the solution's others.
    """
    lab = read_lab(folder)
    task = lab.steps[place]
    assert isinstance(task, ActStep), "callers ask can_stay_in_place first"
    commands = commands_of_steps(lab, read_solution(folder))[place]
    lab = replace(lab, steps=(replace(task, setup=None, after=""),))
    with _restore(start, original) as cluster:
        Cluster.objects.filter(pk=original.pk).update(watched_until=FOREVER)
        with closing(Player(lab, cluster)) as player:
            player.workstation().seed(original.pk)
            for exchange in commands:
                player.execute(exchange)
                if player.workstation().home.files().keys() - {"/"}:
                    return None
            if player.session.judge().standing != StepStatus.PASSED:
                return None
            records = earlier | {task.id: record_of(player.run.steps[task.id])}
        cluster.save()
        state = take(cluster.cluster, now=cluster.now())
    return PreparedState(state, records, [None] * (place + 1), None)


def _restore(first: Checkpoint, original: Cluster) -> VirtualCluster:
    """The copy has the original's id, name and key, because its certificates and tokens must be valid there."""
    Cluster.objects.filter(name=original.name).update(name=copy_name())  # one of the warm-up
    row = first.cluster.with_values(signing_key=original.signing_key, paused=False)
    return VirtualCluster(put(replace(first, cluster=row), original.name, pk=original.pk), first.time)


def _state_since(cluster: VirtualCluster, since: Mark) -> Checkpoint:
    """Leave out the earlier history, which would show what a hidden set-up did."""
    row = cluster.look().cluster
    Fault.objects.filter(cluster=row, healed__lte=since.time).delete()
    JournalEntry.objects.filter(cluster=row, seq__lt=since.seq).delete()  # that entry marks the set-up
    state = take(row, past=row.revision - since.revision, now=cluster.now())
    return replace(state, parts={**state.parts, JournalEntry: take(row).parts[JournalEntry]})
