"""The panel that lists a cluster's checkpoints."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import Quote, marked, phrase, tr, translate_noted, trc, trn
from core.models import SavedCheckpoint
from core.web.dashboard.inspect.panel import Panel, Why, well
from core.web.dashboard.templatetags.formatting import clock

BY_THEMSELVES = marked(
    "Checkpoints are saved automatically: before each fault, before each restore, and every ten minutes "
    "while you use the cluster. Older checkpoints are thinned out over time."
)

COMMANDS = (
    "etcdctl snapshot save backup.db",
    "etcdutl snapshot restore backup.db --bump-revision 1000000000 --mark-compacted",
)


class Kept(NamedTuple):
    """One row of the list: a checkpoint's ID, its cluster time in seconds and as text, and why it was saved."""

    id: int
    seconds: float
    at: str
    why: str


def checkpoints(view: ClusterView, subject: str) -> Panel:
    """List the checkpoints, newest first. `subject` is empty."""
    found = list(SavedCheckpoint.objects.filter(cluster=view.cluster).order_by("-id").defer("packed"))
    first = clock(found[-1].time - view.cluster.started) if found else ""
    size = f"{sum(kept.size for kept in found):,}".replace(",", trc("between thousands", ","))
    return Panel(
        kick=tr("cluster history"),
        title=tr("Checkpoints"),
        tone="ctl",
        why=why(first),
        figures=(
            (trc("of moments", "stored"), trn("{count} checkpoint", "{count} checkpoints", len(found))),
            (tr("bytes"), size),
        ),
        notes=(tr(BY_THEMSELVES),),
        commands=COMMANDS,
        rows={"kept": [row_of(kept, view.cluster.started) for kept in found]},
    )


def why(first: str) -> Why:
    """What going back does."""
    if not first:
        return well(
            tr(
                "What can you restore? Nothing yet. The first checkpoint is saved when the cluster has finished "
                "starting."
            )
        )
    return well(
        tr(
            "What can you restore? Any checkpoint below. Reset restores the first one, from {first}. The "
            "current state is saved as a checkpoint before each restore.",
            first=first,
        )
    )


def row_of(kept: SavedCheckpoint, started: float) -> Kept:
    """`about` was written when the fault was done: `etcd-0 was killed`. Or it is the title of a step of a lab."""
    seconds = kept.time - started
    if kept.about and kept.why == SavedCheckpoint.Why.ASKED:
        return Kept(kept.pk, seconds, clock(seconds), phrase("before {step}", step=Quote(kept.about)))
    reason = (
        trc("a fault", "before {what}", what=translate_noted(kept.about))
        if kept.about
        else translate_noted(kept.get_why_display())
    )
    return Kept(kept.pk, seconds, clock(seconds), reason)
