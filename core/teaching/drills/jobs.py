"""Runs the set-ups, checks and proofs of drills as jobs. Each function blocks the calling thread."""

from collections.abc import Iterator
from math import inf
from pathlib import Path

from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobStalled
from core.simulator.jobs.work import metered
from core.teaching.drills import proofs, setup, verdict
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.scripts.jobs import JobFailed, call, prepare
from core.teaching.scripts.proof import Note
from core.teaching.scripts.script import Script

__all__ = ["JobFailed", "call", "judge", "play", "prepare", "proof_notes", "prove", "set_up"]

LEAD = 120.0  # virtual seconds before the current minute at which a cluster starts; a set-up takes about that long


def set_up(drill: DrillLab) -> setup.BrokenCluster:
    """Return the cluster with which a drill opens. Raises JobFailed."""
    start = WallClock().wall() // 60 * 60 - LEAD  # on a full minute, as in the proofs: CronJobs keep their phase
    return call(setup.set_up, drill.lab.beginning, drill.scripts.setup, drill.card.seed, start)


def play(state: Checkpoint, script: Script) -> Checkpoint:
    """Return the state of a cluster after a script, without its history. Raises JobFailed."""
    return call(setup.play, state, script)


def judge(state: Checkpoint, expectations: verdict.Expectations, work_max: float = inf) -> verdict.Verdict | None:
    """Return the verdict on a cluster, or None if that takes more than `work_max` units. Raises JobFailed."""
    result: tuple[verdict.Verdict | None, int] = call(metered, work_max, verdict.judge, state, expectations)
    return result[0]


def proof_notes(folder: Path, client: JobClient) -> Iterator[Note]:
    """Prove the seeds of `drill check`, up to the first that has a problem. Omit the transcript. Raises JobFailed."""
    for seed in proofs.seeds_to_prove(folder, proofs.SEEDS):
        has_problem = False
        for note in _notes_of(folder, seed, client):
            has_problem |= note.is_problem
            if note.is_problem or note.result:
                yield note
        if has_problem:
            return


def _notes_of(folder: Path, seed: int, client: JobClient) -> Iterator[Note]:
    return client.results(lambda: (proofs.prove, folder.resolve(), seed))


def prove(folder: Path, seed: int) -> Iterator[Note]:
    """Yield the problems of one variant of a drill, and the transcript of its proofs. Raises JobStalled."""
    try:
        yield from _notes_of(folder, seed, JobClient("proofs"))
    except JobStalled:
        raise
    except JobFailed:
        yield Note("the proofs crashed, or took too much processor time")
