"""Proves that a lesson works under Pyodide. The build offers only those that do."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, partial
from pathlib import Path
from typing import Any

from core.browser import jobs, saves
from core.browser.loop import host
from core.simulator.jobs.client import JobClient
from core.teaching.authoring.solution_file import SOLUTION, has_solution
from core.teaching.authoring.solutions import proofs as labs
from core.teaching.demos.jobs import KIND, play_script
from core.teaching.drills import proofs as drills
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.game_days import proofs as game_days
from core.teaching.parsing.fields import BadLab
from core.teaching.scripts.jobs import JobFailed
from core.teaching.scripts.proof import Note, State
from core.teaching.scripts.virtual_cluster import ScriptFailed

SEED = 1
GAP = "outside the installed product, "  # starts the log message about a feature that a browser lacks


@cache
def prepare() -> None:
    """Leave the state of the snapshot, as a job worker does."""
    saves.restore(None)
    host.post = _run_job


def first_problem(path: str) -> str:
    """Return why the exercise or the demo script at this path cannot be offered, or an empty string."""
    prepare()
    with _collecting_gaps() as gaps:
        try:
            problem = next((note.text for note in prove(Path(path)) if note.is_problem), "")
        except (BadLab, JobFailed, ScriptFailed) as error:
            problem = str(error)
    return gaps[0] if problem and gaps else problem


@contextmanager
def _collecting_gaps() -> Iterator[list[str]]:
    """Keep the messages about gaps out of the build's output, which has one summary instead. Checks still see them."""
    gaps: list[str] = []

    def is_other(record: logging.LogRecord) -> bool:
        if is_gap := record.getMessage().startswith(GAP):
            gaps.append(record.getMessage())
        return not is_gap

    handlers = list(logging.getLogger().handlers)
    for handler in handlers:
        handler.addFilter(is_other)
    try:
        yield gaps
    finally:
        for handler in handlers:
            handler.removeFilter(is_other)


def prove(path: Path) -> Iterator[Note]:
    """Play a demo, a lab's solution, a game day's designs, or one repair for each cause of a drill."""
    if path.is_file():
        play_script(JobClient(KIND), path, None, lambda scene: None)
    elif (lab := read_lab(path)).requires:
        yield Note(f"it requires {', '.join(lab.requires)}")
    elif lab.drill:
        for seed in drills.seeds_to_prove(path, [SEED]):
            yield from drills.prove_repair(path, seed)
    elif lab.experiment:
        yield from game_days.prove(path, SEED, most=1)
    elif has_solution(path):
        yield from map(_as_strict, labs.prove_solution(path))
    else:
        yield Note(f"it has no {SOLUTION}")


def _as_strict(note: Note) -> Note:
    """A step that has not been played may not work here."""
    return Note(note.text) if note.result and note.result.state is State.NOT_PROVEN else note


def _run_job(head: dict[str, Any], body: bytes) -> None:
    """A proof has no page that could start a second worker."""
    if head["kind"] == "job":
        jobs.run(body, partial(jobs.deliver, head))
