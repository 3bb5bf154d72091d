"""The one proof of a lab, a drill or a demo. The editor, uploads and `lab check` all start it here."""

from collections.abc import Callable, Iterator
from pathlib import Path

from django.utils.module_loading import import_string

from core.lib.language import phrase
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.kinds import PROOFS_CPU_MAX
from core.simulator.jobs.protocol import JobCanceled, JobFailed, JobRefused, JobStalled
from core.teaching.exercise_format.loading.loader import CARD, read_leniently
from core.teaching.kinds import LAB, paths_of
from core.teaching.parsing.problems import Problems
from core.teaching.scripts.proof import Note, Proof

KIND = "proofs"  # of the job for which a request or a command waits
STOPPED = f"the run crashed or used more than {PROOFS_CPU_MAX} s of processor time; shorten its `run` commands"
TOO_COSTLY = phrase("The proof has crashed, or needs too much processor time. Shorten the waits in the solution.")


def is_script(path: Path) -> bool:
    """Return whether a path names a demo script instead of a lab's folder."""
    return path.suffix.lower() == ".txt" and not path.is_dir()


def proof_notes(path: Path, client: JobClient) -> Iterator[Note]:
    """Yield the notes of the proof of a folder or a demo script. Raises JobStalled, JobRefused or JobCanceled."""
    try:
        proof = paths_of("proof").get(_kind_of(path))
        yield from (import_string(proof) if proof else _lab_notes)(path, client)
    except JobStalled, JobRefused, JobCanceled:
        raise
    except JobFailed:
        yield Note.failed(f"{path.name if is_script(path) else CARD}:1: {STOPPED}", TOO_COSTLY)


def _kind_of(path: Path) -> str:
    """A folder that cannot be read counts as a lab, whose proof reports its mistakes."""
    if is_script(path):
        return "demo"
    lab = read_leniently(path, Problems())
    return lab.kind if lab else LAB.name


def _lab_notes(folder: Path, client: JobClient) -> Iterator[Note]:
    from core.teaching.authoring.solutions import proofs  # it imports the shell, which would delay the start

    return client.results(lambda: (proofs.prove, folder.resolve()))


def has_stopped(proof: Proof) -> bool:
    """Return whether the job of a proof has ended early."""
    return any(TOO_COSTLY in result.messages for result in proof.results)


def prove_exercise(path: Path, client: JobClient, on_result: Callable[[int], object] = lambda count: None) -> Proof:
    """Like `proof_notes`, but collect them. `on_result` gets the number of results so far."""
    notes: list[Note] = []
    for note in proof_notes(path, client):
        if note.result or note.is_problem:
            notes.append(note)
            on_result(len(notes))
    return Proof.of(notes)
