"""Keeps the confidential values that a submission repeats, so that its filter knows them after its cluster is deleted.

Only those are kept, so a backup gains no value that the submission did not have.
"""

import json
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.confidential import ConfidentialValues, Value
from core.lib.kube import unreadable
from core.models import FrozenSubmission
from core.simulator.engine.history.clusterfile import BadFile
from core.teaching.classes.submissions import contents


def keep_values(cluster_id: int) -> None:
    """Store the values in each submission from a cluster that still exists."""
    submissions = FrozenSubmission.objects.filter(source_id=cluster_id)
    if not submissions.exists():
        return
    try:
        known = ConfidentialValues(confidential_values(cluster_id).values)
    except Exception as error:  # an unreadable Secret must not prevent the deletion
        unreadable.report(error, "Secrets")
        return
    if not known.values:
        return
    for pk in submissions.values_list("pk", flat=True):
        submission = submissions.get(pk=pk)  # one at a time, because each has a whole cluster
        found = _found_in(submission, known)
        values = sorted(value for value in known.values if value.text in found)
        submissions.filter(pk=pk).update(packed_values=json.dumps(values).encode())


def kept_values(submission: FrozenSubmission) -> frozenset[Value]:
    """Return what `keep_values` has stored."""
    return frozenset(Value(*each) for each in json.loads(bytes(submission.packed_values) or b"[]"))


def _found_in(submission: FrozenSubmission, known: ConfidentialValues) -> set[str]:
    found = set()

    def note(value: str) -> str:
        found.add(value)
        return value

    for text in _strings(_parts(submission)):
        known.replace(text, note)
        if known.is_public(text):  # its field can mark it as a password
            found.add(text)
    return found


def _parts(submission: FrozenSubmission) -> list[Any]:
    parts = [submission.steps, submission.reports, submission.timelines]
    parts.append(contents.displayed(contents.all_files(submission)))
    with suppress(BadFile):
        parts.append(contents.objects_of(submission) if submission.cluster else [])
    return parts


def _strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list | tuple):
        for part in value.items() if isinstance(value, dict) else value:
            yield from _strings(part)
