"""The proofs of a drill, with a check for missing wake-ups. They run in a job's process, which has no pytest plugin."""

from collections.abc import Iterator
from pathlib import Path

from core.teaching.drills import proofs
from core.teaching.scripts.proof import Note
from tests.support.simulator.engine.resync import observing_resyncs, take_missing_wake_ups


def prove(folder: Path, seed: int) -> Iterator[Note]:
    return _observed(proofs.prove(folder, seed))


def prove_repair(folder: Path, seed: int) -> Iterator[Note]:
    return _observed(proofs.prove_repair(folder, seed))


def _observed(proof: Iterator[Note]) -> Iterator[Note]:
    with observing_resyncs():
        yield from proof
    for found in take_missing_wake_ups():
        yield Note(str(found))
