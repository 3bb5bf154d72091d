"""Collects the advice for a role, up to a limit that keeps it short and cheap."""

from collections.abc import Callable, Iterator

from core.analysis.by_hand.advice import endpoint_slices, nodes, replica_sets, scheduler
from core.analysis.by_hand.model import Advice, Suggestion
from core.analysis.gaps.availability import outage
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.lib.kube import unreadable
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import marked, tr

SUGGESTIONS_MAX = 20
OUTAGE = marked("{cause}, so Kubernetes could change nothing now, and neither can you.")

Adviser = Callable[[ClusterView], Iterator[Suggestion | str]]
"""Yields suggestions, and sentences for the note. The loop runs only as far as you iterate."""

ADVISERS: dict[ManualRole, Adviser] = {
    ManualRole.REPLICA_SET: replica_sets.advice,
    ManualRole.SCHEDULER: scheduler.advice,
    ManualRole.ENDPOINT_SLICE: endpoint_slices.advice,
    ManualRole.NODE_LIFECYCLE: nodes.advice,
}


def advise(view: ClusterView, role: ManualRole) -> Advice:
    """Return what the role's real loop would do now. The role does not have to be taken."""
    if cause := outage(view):
        return Advice(role, (), tr(OUTAGE, cause=cause.sentence))
    with unreadable.collecting() as skipped:
        suggestions, notes = _collect(view.unfiltered or view, ADVISERS[role])
    if not (suggestions or notes or skipped):
        notes.append(tr("Kubernetes would change nothing now."))
    advice = Advice(role, tuple(suggestions), " ".join([*notes, *unreadable.notices(skipped)]))
    return view.secret_filter.masked(advice) if view.secret_filter else advice


@isolating
def _collect(view: ClusterView, adviser: Adviser) -> tuple[list[Suggestion], list[str]]:
    suggestions: list[Suggestion] = []
    notes: list[str] = []
    for found in adviser(view):
        if isinstance(found, str):
            notes.append(found)
        elif len(suggestions) < SUGGESTIONS_MAX:
            suggestions.append(found)
        else:
            notes.append(tr("These are only the first {count} steps.", count=SUGGESTIONS_MAX))
            break
    return suggestions, notes
