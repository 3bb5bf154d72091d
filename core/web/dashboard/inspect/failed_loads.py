"""Explains a failed load of the Browser pane. The journal has no record of it, so the panel's address carries the call."""

from collections.abc import Sequence
from dataclasses import replace

from django.core import signing

from core.analysis.incidents.typed_call import CALL, Failure, explain_failure
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.why.formatting import ago
from core.lib.kube.failed_calls import FailedCall
from core.lib.language import tr
from core.web.dashboard.inspect.explaining import with_chain
from core.web.dashboard.inspect.panel import Panel, well


def panel_address(view: ClusterView, calls: Sequence[FailedCall]) -> str:
    """Return the address of the panel for a load which has just failed. Each call has caused the one before."""
    return CALL + signing.dumps([view.now, *calls], salt=_salt(view), compress=True)


def failed_load(view: ClusterView, subject: str) -> Panel:
    """Return the panel for the end of such an address. Raises NothingThere."""
    if not view.shows_commands:
        raise NothingThere(tr(CAUSE_HIDDEN))
    try:
        time, *rows = signing.loads(subject, salt=_salt(view))
    except signing.BadSignature:
        raise NothingThere(tr("this link is damaged, or belongs to another cluster")) from None
    failures = [Failure(FailedCall(*row), seq=0, age=max(view.now - time, 0)) for row in rows]
    chains = [explain_failure(view, failure) for failure in failures]
    clauses = {clause.text: clause for chain in chains for clause in chain.clauses}
    note = tr("This explanation uses the current objects. After a change, load the page again.")
    panel = Panel(ago(failures[0].age), failures[0].title, "net", well(""), notes=(note,))
    return with_chain(view, CALL, panel, replace(chains[-1], clauses=tuple(clauses.values())))


def _salt(view: ClusterView) -> str:
    return f"failed-load/{view.cluster.pk}"
