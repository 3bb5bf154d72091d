"""Submissions: a lab run as a file, with its cluster, the cluster's history and the record of each step.

The file has a seal, an HMAC with the server's secret key. Only the server that created the file can check it. Submitted
files are untrusted, and are validated before use.
"""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import StrEnum
from hashlib import sha256
from typing import Any, BinaryIO

import orjson
from django.utils.crypto import constant_time_compare, salted_hmac

from core.models import AssignmentWork
from core.simulator.engine.history.clusterfile import BadFile, Header, examine, opening, packed, parts, read, unpacked
from core.simulator.engine.history.clusterfile.type_checks import fits
from core.simulator.engine.history.credentials import redacted, without_credentials
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.engine.lifecycle.upgrade_nodes import upgrade_nodes
from core.teaching.exercise_format.loading.registry import UnknownLab, as_submitted, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Step
from core.teaching.runs.lab_run import LabSession, Record, record_of

SALT = "core.labs.handing"
NAME_MAX = 40  # letters of a student's name that are told

NO_RUN = "this file is an exported cluster, not a submission; select Submit on the lab page to create one"
UNREADABLE = "the record of the lab run is missing or invalid"
IMPOSSIBLE = "the record of step “{title}” is invalid"


class Origin(StrEnum):
    """The result of checking a submission's seal."""

    SEALED = "unchanged since it was submitted"
    CHANGED = "modified after it was submitted"
    ELSEWHERE = "created on another server; this server cannot check it for changes"


@dataclass(frozen=True, slots=True)
class Submission:
    """A validated submission. `steps` has the format of `LabRun.steps`; `edition` is the lab's at submission."""

    lab: Lab
    edition: str
    student: str
    steps: dict[str, Any]
    checkpoint: Checkpoint
    origin: Origin


def create_submission(session: LabSession) -> bytes:
    """Return the submission file for the current state of a run."""
    session.judge()
    session.lock_predictions()
    cluster, lab = session.run.cluster, session.lab
    work = AssignmentWork.owning(cluster.pk)
    checkpoint = without_credentials(take(cluster))
    rest = b"".join(parts(checkpoint))
    run = {
        "lab": lab.name,
        "edition": lab.edition,
        "student": work.name if work else "",
        "steps": redacted(session.run.steps),
        "machine": _machine(),
    }
    header = Header(cluster.name, lab.title, run)
    sealed = replace(header, run=run | {"seal": _seal(opening(checkpoint, header), (rest,))})
    return packed((opening(checkpoint, sealed), rest))


def read_submission(file: BinaryIO) -> Submission:
    """Read and validate a submission file. Raises BadFile."""
    header, checkpoint = read(file)
    if header.run is None:
        raise BadFile(NO_RUN)
    name, edition, student, steps = (header.run.get(key) for key in ("lab", "edition", "student", "steps"))
    if not (isinstance(name, str) and isinstance(student, str) and isinstance(steps, dict) and steps):
        raise BadFile(UNREADABLE)
    try:
        lab = lab_named(name[:NAME_MAX])
    except UnknownLab as error:
        raise BadFile(str(error)) from None
    examine(checkpoint := upgrade_nodes(checkpoint))
    (cluster,) = checkpoint.cluster
    with suppress(UnknownLab):
        lab = as_submitted(lab.name, cluster["seed"], str(edition))
    known = {step.id: step for step in lab.steps}
    for step_id in steps.keys() & known.keys():
        if not _can_be(known[step_id], steps[step_id], cluster["revision"], cluster["journal_seq"]):
            raise BadFile(IMPOSSIBLE.format(title=known[step_id].title))
    printable_name = "".join(
        letter for letter in student[:NAME_MAX] if letter.isprintable()
    )  # a terminal obeys some that are not
    kept = {step_id: steps[step_id] for step_id in known if step_id in steps}
    if not kept:
        raise BadFile(UNREADABLE)
    return Submission(lab, str(edition), printable_name, kept, checkpoint, _origin(file, header.run))


def _can_be(step: Step, kept: Any, revision: int, seq: int) -> bool:
    """Whether the stored record of a step is possible in a cluster at this revision and journal position."""
    try:
        record = record_of(kept)
        is_answer = all(_is_answer(step, each) for each in (record.given, record.passing_answer))
    except TypeError, KeyError, ValueError:  # BadAnswer is one
        return False
    return (
        is_answer
        and fits(record, Record)
        and all(
            0 <= mark.revision <= revision and 0 <= mark.seq <= seq for mark in (record.began, record.judged) if mark
        )
        and min(record.tries, record.hints, record.draw, record.awarded or 0) >= 0
        and 0 <= record.earned <= record.maximum
    )


def _is_answer(step: Step, value: Any) -> bool:
    return value is None or bool(step.take(" ".join(value) if isinstance(value, list) else str(value)) == value)


# -- The seal -----------------------------------------------------------------------------------------------------------


def _origin(file: BinaryIO, run: dict[str, Any]) -> Origin:
    if run.get("machine") != _machine():
        return Origin.ELSEWHERE
    file.seek(0)
    lines = (line + b"\n" for line in unpacked(file))
    seal = _seal(next(lines), lines)
    return Origin.SEALED if constant_time_compare(str(run.get("seal")), seal) else Origin.CHANGED


def _seal(first: bytes, rest: Iterable[bytes]) -> str:
    """Return the HMAC of the whole file except the seal itself."""
    header = orjson.loads(first)
    header["run"].pop("seal", None)
    digest = sha256(orjson.dumps(header))
    for line in rest:
        digest.update(line)
    return salted_hmac(SALT, digest.hexdigest(), algorithm="sha256").hexdigest()


def _machine() -> str:
    """Return a value that identifies this server's secret key without revealing it."""
    return salted_hmac(SALT, "whose", algorithm="sha256").hexdigest()[:16]
