"""The panel of the etcd group, behind its gauge."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.impairments import ETCD
from core.lib.language import marked, tr, trc
from core.simulator.engine.lifecycle.etcd_status import SIZES, readers_of
from core.simulator.engine.lifecycle.status import NOSPACE
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.etcd import facts, words
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.panel import Act, Panel, wrong
from core.web.dashboard.inspect.static_pods import host_of

READERS = marked(
    "Only API servers watch etcd. Each process of this simulator contains one, which reads all changes "
    "in order. A real API server opens one watch per resource type."
)
NO_SPACE = marked(
    "Why do writes fail? The database has reached its quota, and etcd has raised the NOSPACE alarm. Compact the "
    "database, defragment it, and then disarm the alarm."
)


def etcd(view: ClusterView, subject: str) -> Panel:
    """There is one group; `subject` is empty."""
    found = facts.read(view)
    is_full = any(fault["kind"] == NOSPACE for fault in view.status["faults"])
    add = (Act("add", found.newcomer, label=tr("Add {target}", target=found.newcomer)),)
    return Panel(
        kick="etcd",
        title=found.summary,
        tone="etcd",
        why=wrong(tr(NO_SPACE)) if is_full and found.has_quorum else words.why(found),
        figures=(
            (trc("how many", "voting members"), found.total),
            (tr("quorum"), found.needed),
            (tr("leader"), found.leader or trc("no leader", "none")),
            (tr("revision"), view.cluster.revision),
            (tr("compacted up to"), view.cluster.compacted),
        ),
        acts=(*(add if len(found.members) < len(SIZES) else ()), *_space_acts(is_full=is_full)),
        commands=(
            "etcdctl member list -w table",
            *(
                [f"etcdctl member add {new} --learner --peer-urls=https://{host_of(view, new)}:2380"]
                if (new := found.newcomer)
                else []
            ),
            f"etcdctl watch --prefix /registry/ --rev={view.cluster.revision + 1}",
        ),
        facts=found,
        degradable=degradable(view, ETCD),
        rows={
            "last_work": last_work.of_store(view),
            "sizes": SIZES,
            "readers": () if view.is_past else readers_of(view.cluster),
            "about_readers": tr(READERS),
        },
    )


def _space_acts(*, is_full: bool) -> tuple[Act, ...]:
    if not is_full:
        return (Act("fill", ETCD, label=tr("Fill to quota")),)
    return (
        Act("compact", ETCD, label=tr("Compact")),
        Act("defrag", ETCD, label=tr("Defragment")),
        Act("disarm", ETCD, label=tr("Disarm alarm")),
    )
