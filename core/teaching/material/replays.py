"""The jobs that play a draft up to one of its parts. The parts from there on can be unfinished or invalid."""

from collections.abc import Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from core.linux.kernel.inodes import Tree
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put, take
from core.teaching.authoring.solution_file import SOLUTION
from core.teaching.authoring.solutions.player import SEED, Player, create_objects, play_setup
from core.teaching.demos.script import read_script as read_demo
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.exercise_format.loading.loader import CARD, LESSON, read_leniently
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.setups import Setup
from core.teaching.exercise_format.model.step import Step, StepStatus
from core.teaching.exercise_format.steps import ActStep, Broken
from core.teaching.material.folders.folder import Part
from core.teaching.parsing.fields import text_of
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.sections import split_card
from core.teaching.runs.records import Record, has_passed, record_of
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster


class Reached(NamedTuple):
    """The cluster and the home directory at the start of a part.

    For a lab, `records` has those of the earlier steps, and `first` is the cluster before the first step.
    """

    checkpoint: Checkpoint
    files: Tree
    records: dict[str, Record]
    first: Checkpoint | None = None


class Stopped(NamedTuple):
    """A replay has failed in the part with the index `place`, or before the first part if that is None."""

    place: int | None
    details: str


def play_lab(
    folder: Path, parts: Sequence[Part], original: Cluster, start: float, runs_last_setup: bool
) -> Reached | Stopped:
    """Play the solution of all `parts` but the last, on a cluster that can replace `original`."""
    try:
        lab = _read(folder)
        with _new_cluster(lab, original, start) as cluster:
            create_objects(cluster, lab)
            return _play_steps(cluster, lab, parts, runs_last_setup)
    except (BadLab, ScriptFailed) as error:
        return Stopped(None, str(error))


def _play_steps(cluster: VirtualCluster, lab: Lab, parts: Sequence[Part], runs_last_setup: bool) -> Reached | Stopped:
    steps: list[Step] = []
    files: Tree = {}
    records: dict[str, Record] = {}
    first, place = _state_of(cluster), 0
    try:
        for place, part in enumerate(parts[: len(lab.steps)]):
            steps.append(_with_setup(lab.steps[place], part))
        place = 0
        if earlier := tuple(steps[:-1]):
            with closing(Player(replace(lab, steps=earlier), cluster)) as player:
                for part in parts[: len(earlier)]:
                    _solve(player, part)
                    place += 1
                    player.session.go_on()
                files = player.workstation().home.files()
                records = {key: record_of(record) for key, record in player.run.steps.items()}
        if runs_last_setup and steps and (setup := steps[-1].setup):
            play_setup(cluster, setup, is_first=not earlier)
    except (BadLab, ScriptFailed) as error:
        return Stopped(place, str(error))
    return Reached(_state_of(cluster), files, records, first)


def _state_of(cluster: VirtualCluster) -> Checkpoint:
    cluster.save()
    return take(cluster.cluster, now=cluster.now())


def play_drill(folder: Path, start: float) -> Reached | Stopped:
    """Run the set-up of a drill."""
    try:
        drill = DrillLab(_read(folder))
        opened = set_up(drill.lab.beginning, drill.scripts.setup, drill.card.seed, start)
    except (BadLab, ScriptFailed) as error:
        return Stopped(None, str(error))
    return Reached(opened.state, opened.files or {}, {})


def play_demo(path: Path) -> Reached | Stopped:
    """Play all scenes of a demo."""
    place = None
    try:
        with VirtualDemo(read_demo(path)) as demo:
            place = 0
            for has_ended in demo.steps():
                place += has_ended
            return Reached(demo.driver.checkpoint(), demo.driver.home_files(), {})
    except (BadLab, ScriptFailed) as error:
        return Stopped(place, str(error))


def _read(folder: Path) -> Lab:
    """Return the exercise as far as it is valid. Raises BadLab if its cluster cannot be read."""
    problems = Problems()
    lab = read_leniently(folder, problems, is_strict=False)
    if lab is None:
        problems.raise_any()
    assert lab is not None, "an exercise without errors can be read"
    if not lab.beginning.objects:  # an invalid manifest is left out
        Problems(each for each in problems if each.place == CARD and _is_in_manifest(folder, each)).raise_any()
    return lab


def _is_in_manifest(folder: Path, problem: BadLab) -> bool:
    _, manifest, line = split_card(text_of(folder / CARD))
    return bool(manifest.strip()) and problem.line >= line


def _new_cluster(lab: Lab, original: Cluster, start: float) -> VirtualCluster:
    """The cluster has the ID and the name of the original, because its tokens and kubeconfigs must be valid there."""
    with VirtualCluster.create(lab.beginning, SEED, start) as created:
        first = _state_of(created)
    return VirtualCluster(put(first, original.name, pk=original.pk), first.time)


def _with_setup(step: Step, part: Part) -> Step:
    """An invalid step keeps its set-up, which later steps build on. Raises BadLab."""
    text = part.fields.get("setup")
    if not isinstance(step, Broken) or not isinstance(text, str):
        return step
    return replace(step, setup=Setup(read_script(LESSON, text), is_hidden=False))


def _solve(player: Player, part: Part) -> None:
    """Run the commands of the current step. A task without commands is skipped. Raises BadLab or ScriptFailed."""
    commands = read_script(SOLUTION, part.script).commands
    errors = [result.output for result in map(player.execute, commands) if result.status]
    session = player.session
    result = session.judge()
    session.lock_predictions()
    has_goals = isinstance(session.step, ActStep) and bool(session.step.wants)
    if commands and has_goals and not has_passed(session.run.steps[session.step.id]):
        unmet = [finding.say for finding in result.findings if finding.standing != StepStatus.PASSED]
        raise ScriptFailed(" ".join(errors[-1:] or unmet).strip())
