"""The proofs of a drill, with a check for missing wake-ups. They run in a job's process, which has no pytest plugin."""

from collections.abc import Iterator
from pathlib import Path

from core.teaching.drills import proofs
from core.teaching.scripts.jobs import Note
from tests.support.simulator.engine.resync import observing_resyncs, take_missing_wake_ups


def prove(folder: Path, seed: int) -> Iterator[Note]:
    with observing_resyncs():
        yield from proofs.prove(folder, seed)
    for found in take_missing_wake_ups():
        yield Note(str(found))
