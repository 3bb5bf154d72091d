"""Proposes the goals of the step that an author has just recorded, in a job."""

from dataclasses import replace
from typing import Any

from django.http import HttpRequest

from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.confidential import ConfidentialValues, Value
from core.lib.confidential.passwords import passwords_in_object
from core.lib.kube import unreadable
from core.lib.language import language, speaking, tr
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import take_with_short_lock
from core.teaching.expressions.cel_context import Mark
from core.teaching.goals.home_files import provided_files
from core.teaching.history_scripts import jobs
from core.teaching.history_scripts.jobs import Refused
from core.teaching.material.proposals.proposal import Proposed as Proposed
from core.teaching.material.proposals.proposal import Tests, propose_goals
from core.teaching.material.proposals.settled_copy import Recording, settled
from core.terminal.workstation.home import HomeDirectory, home_of_user
from core.web.common.access.visitor import visitor_of


def propose(
    request: HttpRequest,
    cluster: Cluster,
    mark: dict[str, Any],
    script: str,
    *,
    text: str = "",
    namespace: str = "default",
    is_repair: bool = False,
) -> Proposed:
    """Return the goals of what the author has done since `mark`. Raises Refused.

    text       the step's text so far. A label, a name or a timing that it states starts checked.
    namespace  the default namespace of the exercise's goals
    is_repair  whether the goals are those of a drill
    """
    known = confidential_values(cluster.pk)
    recording = recording_of(request, cluster, mark, script, namespace)
    return jobs.call(request, proposals_for, recording, text, is_repair, known.values, known.public, language())


def recording_of(
    request: HttpRequest, cluster: Cluster, mark: dict[str, Any], script: str, namespace: str
) -> Recording:
    """Copy what a job needs. Raises Refused if the cluster's history does not reach back to `mark`."""
    row, start = Cluster.read(cluster.pk), Mark(mark["time"], mark["revision"], mark["seq"])
    if not row.forgotten <= start.revision <= row.revision:
        raise Refused(tr("The cluster no longer has the start of this recording. Record the step again."))
    home = HomeDirectory(home_of_user(visitor_of(request).user))
    home.reload()
    return Recording(take_with_short_lock(cluster), start, script, provided_files(home.files()), namespace)


def proposals_for(
    recording: Recording,
    text: str = "",
    is_repair: bool = False,
    secrets: frozenset[Value] = frozenset(),
    public: frozenset[str] = frozenset(),
    reader_language: str = "en",
) -> Proposed:
    """In a job: settle a copy, and apply the rules. `secrets` and `public` are as in `ConfidentialValues`."""
    with speaking(reader_language), settled(recording) as copy:
        step = copy.step(text)
        written = (version for change in step.changes for version in (change.old, *change.versions) if version)
        values = ConfidentialValues([*secrets, *unreadable.chain_each(passwords_in_object, written)], public)
        tests = Tests(copy.holds_before, copy.holds_after, lambda goal: values.mask_object(goal) != goal)
        step = replace(step, mask=values.mask)
        return propose_goals(step, tests, namespace=recording.namespace, is_repair=is_repair)
