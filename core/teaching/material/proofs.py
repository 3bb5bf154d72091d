"""Proves each draft in the background, and stores the result by part.

A stored proof names the version that it is about, so a draft needs a proof exactly while the two differ. The periodic
job looks for such drafts, which also resumes the proofs that a killed server has lost. An edit cancels a running proof.
"""

import logging
from collections.abc import Callable
from functools import partial
from pathlib import Path

from core.lib.language import phrase
from core.lib.releases import CURRENT_RELEASE
from core.models import ExerciseDraft
from core.models.turns import turn
from core.simulator import periodic
from core.simulator.engine.clock import wall_time
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import LOCAL, JobCanceled, JobFailed, Requester
from core.teaching.authoring.proving import KIND, has_stopped, prove_exercise
from core.teaching.material.folders.folder import ExerciseFolder
from core.teaching.material.folders.on_disk import written
from core.teaching.material.folders.opening import open_folder
from core.teaching.material.proof_digests import replay_digest
from core.teaching.material.proof_records import DraftProof, PartProof, Record, read_record, record_of
from core.teaching.scripts import checks
from core.teaching.scripts.proof import Note, Proof

__all__ = ["DraftProof", "PartProof", "proof_of", "prove_now", "request_proof", "submit_due"]

logger = logging.getLogger(__name__)

JOB, BACKGROUND_KIND = "draft-proofs", "draft-proof"  # the periodic job, and the kind of the jobs that it submits
QUIET_SECONDS = 1.5  # of wall time without an edit, before a proof starts
CRASHED = phrase("The proof has crashed. The server’s log has the reason.")


def request_proof(draft: ExerciseDraft) -> None:
    """Have a changed draft proven soon. This returns at once."""
    periodic.wake(JOB, QUIET_SECONDS)


def proof_of(draft: ExerciseDraft) -> DraftProof:
    """Return the stored proof, in the current language. It is about an earlier version unless it `is_current`."""
    is_current = _is_current(draft.version, draft.proof.get("version"), draft.proof.get("release"))
    keys = [part.key for part in open_folder(draft.kind, draft.files).parts]
    return read_record(draft.proof, keys, is_current=is_current)


def prove_now(draft: ExerciseDraft) -> DraftProof:
    """Return the proof of the draft as it was read, and wait for it if necessary. Raises JobStalled.

    A failed proof is repeated, because its job may have been killed.
    """
    stored = proof_of(draft)
    if stored.is_current and not stored.has_failed:
        return stored
    _prove(draft, JobClient(KIND, _requester_of(draft)))
    return proof_of(draft)


def submit_due() -> None:
    """Queue the proof of each draft that needs one, and that nobody has just edited."""
    rows = ExerciseDraft.objects.order_by("-changed")
    for pk, changed, *versions in rows.values_list("pk", "changed", "version", "proof__version", "proof__release"):
        if _is_current(*versions):
            continue
        if 0 <= wall_time() - changed < QUIET_SECONDS or checks.position(_claim(pk)) is not None:
            periodic.wake(JOB, QUIET_SECONDS)
        else:
            checks.submit(_claim(pk), partial(_prove_newest, pk), kind=BACKGROUND_KIND)


def _claim(pk: int) -> str:
    return f"draft-{pk}"


def _is_current(version: int, proven_version: object, release: object) -> bool:
    return (proven_version, release) == (version, CURRENT_RELEASE)


def _requester_of(draft: ExerciseDraft) -> Requester:
    return Requester(f"user {draft.owner_id}", is_limited=False) if draft.owner_id else LOCAL


def _prove_newest(pk: int) -> None:
    draft = ExerciseDraft.objects.filter(pk=pk).first()
    if draft is None:
        return
    is_unchanged: Callable[[], bool] = ExerciseDraft.objects.filter(pk=pk, version=draft.version).exists
    try:
        _prove(draft, JobClient(BACKGROUND_KIND, _requester_of(draft), is_unchanged))
    except JobCanceled:
        request_proof(draft)


def _prove(draft: ExerciseDraft, client: JobClient) -> None:
    """Set `draft.proof`, and store it unless the draft has changed meanwhile. Raises JobFailed if the job did not run."""
    folder = open_folder(draft.kind, draft.files)
    try:
        with written(draft.name, folder.files) as home:
            path = home / f"{draft.name}.txt" if draft.kind == ExerciseDraft.Kind.DEMO else home
            record = _record_of(folder, path, draft.proof, client)
    except JobFailed:
        raise
    except Exception:  # otherwise, the periodic job would repeat it forever
        logger.exception("Cannot prove the draft %s", draft.pk)
        record = record_of(folder, Proof.of([Note.failed("", CRASHED)]))
    draft.proof = record | {"version": draft.version, "release": CURRENT_RELEASE}
    with turn():
        ExerciseDraft.objects.filter(pk=draft.pk, version=draft.version).update(proof=draft.proof)


def _record_of(folder: ExerciseFolder, path: Path, earlier: Record, client: JobClient) -> Record:
    digest = replay_digest(folder, path)
    if digest and digest == earlier.get("digest"):
        return earlier
    proof = prove_exercise(path, client)
    return record_of(folder, proof) | {"digest": "" if has_stopped(proof) else digest}
