"""The panel that asks before an object is deleted."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.web.dashboard.inspect.deletion import facts, words
from core.web.dashboard.inspect.editor.panel import target_of
from core.web.dashboard.inspect.panel import Panel

SHOWN = 60


def delete(view: ClusterView, subject: str) -> Panel:
    """`subject`: RESOURCE/NAMESPACE/NAME or RESOURCE/NAME."""
    target = target_of(view, subject)
    found = facts.read(view, target)
    option = f"-n {target.namespace} " if target.namespace else ""
    gone = (*found.owned, *found.others)
    return Panel(
        kick=tr("delete {kind}", kind=target.row.kind),
        title=tr("Delete {name}?", name=target.name),
        tone="ctl",
        why=words.why(found),
        commands=(f"kubectl {option}delete {target.kind} {target.name}",),
        facts=found,
        rows={"target": target, "gone": gone[:SHOWN], "more": len(gone) - SHOWN},
    )
