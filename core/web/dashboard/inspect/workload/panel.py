"""All workloads: what the picture's shelf has no room for. One of them is shown as any object is."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, trc, trn
from core.web.dashboard.inspect.panel import Panel, Why
from core.web.dashboard.inspect.silence import stale
from core.web.dashboard.inspect.workload import facts, words


def workloads(view: ClusterView, subject: str) -> Panel:
    """There is one list; `subject` is empty."""
    found = [(one, words.is_lacking(one)) for one in facts.every(view)]
    lacking = sum(lacks for _, lacks in found)
    return Panel(
        kick=tr("desired state"),
        title=tr("Workloads"),
        tone="ctl",
        why=summary(len(found), lacking),
        notes=stale(view),
        figures=((tr("workloads"), len(found)), (trc("of workloads", "not in desired state"), lacking)),
        commands=("kubectl get deploy,sts,ds,rs,rc,cronjob,job -A",),
        rows={
            "rows": [
                (f"object/{one.resource}/{one.key}", one.key, one.kind, words.tally(one), lacks) for one, lacks in found
            ]
        },
    )


def summary(count: int, lacking: int) -> Why:
    """The sentence on top."""
    if not count:
        return Why(tr("Are all workloads in their desired state? The cluster has no workloads yet."), is_wrong=False)
    if lacking:
        return Why(
            trn(
                "Are all workloads in their desired state? No, {count} of {total} is not. Open it to see why.",
                "Are all workloads in their desired state? No, {count} of {total} are not. Open one to see why.",
                lacking,
                total=count,
            ),
            is_wrong=True,
        )
    return Why(tr("Are all workloads in their desired state? Yes, all of them are."), is_wrong=False)
