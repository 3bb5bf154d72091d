"""The panel of one decision, with a form for what might have been."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.web.dashboard.inspect.attempt import facts, words
from core.web.dashboard.inspect.attempt.board import board
from core.web.dashboard.inspect.attempt.changes import CHANGES
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.templatetags.formatting import ago


def attempt(view: ClusterView, subject: str) -> Panel:
    """`subject`: see `facts.read`."""
    found = facts.read(view, subject)
    real = found.past.event
    drawn = board(found.other, real) if found.other else board(real)
    pod = real.pod
    return Panel(
        kick=tr("scheduling decision"),
        title=pod.rpartition("/")[2],
        tone="sch",
        why=words.why(found, drawn),
        notes=words.notes(found, len(view.objects.all("nodes"))),
        figures=(
            (tr("decided"), ago(found.past.age)),
            (tr("selected node"), real.winner or "–"),
        ),
        commands=(f"kubectl get events -A --field-selector involvedObject.name={pod.rpartition('/')[2]}",),
        facts=found,
        rows={
            "board": drawn,
            "decision": found.other or real,
            "address": f"{pod}@{found.past.seq}",
            "nodes": sorted(node.name for node in real.nodes),
            "changes": [(word, tr(change.title)) for word, change in CHANGES.items()],
            "tries": [(past, f"{pod}@{past.seq}") for past in found.tries if past != found.past],
        },
    )
