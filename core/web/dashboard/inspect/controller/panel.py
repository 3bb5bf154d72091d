"""The panels of one control loop, and of the process that runs all."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.terms import term
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.language import tr
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.controller import facts, queue, switches, words
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.watching import acts


def controller(view: ClusterView, name: str) -> Panel:
    """`name`: replicaset, deployment …"""
    found = facts.read(view, name)
    is_installed = name in facts.installed(view, found.manager)
    last = found.runs[0].reconciliation if found.runs else None
    return Panel(
        kick=tr("controller"),
        title=tr("{name} controller", name=name),
        tone="ctl",
        why=words.why(found),
        figures=((tr("process"), found.manager),),
        acts=switches.switch_acts(view, name),
        commands=("kubectl get events -A --sort-by=.metadata.creationTimestamp",),
        facts=found,
        rows={
            "queue": found.queue and queue.rows(found.queue, view.now),
            "last": last,
            "last_work": last_work.of_controller(view, name)
            if is_installed
            else last_work.LastWork(tr("This controller does not run in this cluster.")),
            "did": last and words.did(last),
            "then": last and words.then(last, found.queue, view.now),
            "counted": [words.counted_of(one) for one in last.event.found] if last else [],
            "runs": [(run.reconciliation, words.did(run.reconciliation), words.times(run)) for run in found.runs],
        },
    )


def controllers(view: ClusterView, subject: str) -> Panel:
    """`subject`: cloud-controller-manager, or nothing for Kubernetes' own."""
    found = facts.manager(view, subject or "controller-manager")
    about = words.about_manager(view, found.name)
    (other,) = facts.MANAGERS.keys() - {found.name}
    is_own = found.name == CONTROLLER_MANAGER
    off = switches.off_states(view) if is_own else {}
    return Panel(
        kick=tr("controller manager"),
        title=about.title,
        tone="ctl",
        why=words.why_manager(found, about),
        figures=(
            (tr("state"), term(found.state)),
            (tr("controllers"), len(found.loops)),
            (tr("failed"), len(found.failures)),
            *found.replicas.figures,
        ),
        notes=found.replicas.notes,
        acts=found.replicas.acts + acts(found.watcher) + (switches.repair_acts(view) if is_own else ()),
        commands=about.commands,
        facts=found,
        rows={
            "manager": words.manager_link(view, other),
            "duties": about.duties,
            "loops": [
                (loop, words.did(loop.last) if loop.last else "", words.depth(loop.queue), off.get(loop.name, ""))
                for loop in found.loops
            ],
        },
    )
