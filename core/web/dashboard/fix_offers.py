"""Decides which explanations offer *Find a fix*. Panels, the text view and the route that searches all ask here."""

from typing import NamedTuple
from weakref import WeakKeyDictionary
from zlib import crc32

from core.analysis.incidents.detection import with_cached_reads
from core.analysis.incidents.explanations import explain
from core.analysis.incidents.fixes.client import can_have_fix, incident_of
from core.analysis.incidents.grouping import CauseState
from core.analysis.incidents.typed_call import CALL, Failure, explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.references.table import object_versions
from core.analysis.why.answer import Mismatch
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.language import tr
from core.simulator.faults import NothingToDo
from core.web.common import hooks
from core.web.dashboard.withholding import check_may_search, hides_answers

KEPT_SECONDS = 5  # of cluster time, because a wait can become an incident without a change of an object
DECISIONS_MAX = 32  # of one cluster


class FixOffer(NamedTuple):
    """The address to search for, and the `key` in the ids of its elements, by which the page keeps the result."""

    subject: str
    key: str


class Decision(NamedTuple):
    """Whether an explanation offers the search, and the `version` of the cluster for which that holds."""

    version: object
    is_offered: bool


_decisions: WeakKeyDictionary[WatchCache, dict[str, Decision]] = WeakKeyDictionary()
"""By cluster and address. An open panel is requested every second, and a decision needs the cluster's incidents."""


def fix_offer(view: ClusterView, address: str) -> FixOffer | None:
    """Return the offer for an explanation, or None if it has none. For a visitor, `view` must come from `as_seen`."""
    if view.is_past or view.is_shared or hides_answers(view) or not isinstance(view.objects, WatchCache):
        return None
    if address.startswith(CALL) and address != CALL:  # a copy cannot repeat a load of the Browser pane
        return None
    failure = last_failure(view) if address == CALL else None
    step = view.cluster.run.step if hasattr(view.cluster, "run") else None
    version = object_versions(view.objects), failure and failure.seq, step, view.now // KEPT_SECONDS
    decisions = _decisions.setdefault(view.objects, {})
    known = decisions.get(address)
    if known is None or known.version != version:
        if len(decisions) >= DECISIONS_MAX:
            decisions.clear()
        view = with_cached_reads(view)
        known = decisions[address] = Decision(version, can_have_fix(view, address) and not _is_withheld(view, address))
    return FixOffer(address, _key_of(address, failure)) if known.is_offered else None


def _key_of(address: str, failure: Failure | None) -> str:
    """A call keeps its key, and so its result, if you repeat it and it fails in the same way."""
    call = (failure.call.client, failure.call.target, failure.call.cause) if failure else ()
    identity = " ".join((address, *call))
    return f"why-{crc32(identity.encode()):x}"


def mismatches_to_fix(view: ClusterView, address: str) -> list[Mismatch]:
    """Return the fields that an explanation names. Raises NothingToDo if an exercise hides it, and UnknownSubject."""
    check_may_search(view)
    if _is_withheld(view, address):
        raise NothingToDo(tr(CAUSE_HIDDEN))
    if address != CALL:
        chain = explain(view, address)
    else:
        chain = explain_failure(view, failure) if (failure := last_failure(view)) else None
    clauses = chain.clauses if chain else ()
    return list({each.mismatch.field: each.mismatch for each in clauses if each.mismatch}.values())


def _is_withheld(view: ClusterView, address: str) -> bool:
    """The incident pane offers no fix either for what an exercise has set up, or what a later step is about."""
    incident = incident_of(view, address)
    if incident is None:
        return False
    return incident.cause_state == CauseState.HIDDEN or bool(hooks.withheld_incidents(view.cluster, [incident]))
