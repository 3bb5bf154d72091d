"""The panel that explains the last call that a user typed."""

from core.analysis.incidents.typed_call import CALL, explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.why.formatting import ago
from core.lib.language import marked, tr
from core.web.dashboard.inspect.explaining import with_chain
from core.web.dashboard.inspect.panel import Panel, well

CURRENT = marked("This explanation uses the current objects. After a change, run your command again.")
NO_FAILURE = marked("There is no failed call to explain.")


def typed_call(view: ClusterView, subject: str) -> Panel:
    """There is only one, so `subject` is empty."""
    if (failure := last_failure(view)) is None:
        return Panel(tr("Terminal"), tr("Your last call"), "net", well(tr(CAUSE_HIDDEN if view.hidden else NO_FAILURE)))
    panel = Panel(ago(failure.age), failure.title, "net", well(""), notes=(tr(CURRENT),))
    return with_chain(view, CALL, panel, explain_failure(view, failure))
