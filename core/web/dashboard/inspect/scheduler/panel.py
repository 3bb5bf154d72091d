"""The panel of the scheduler."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.terms import term
from core.lib.language import tr
from core.models import State
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.attempt.board import board
from core.web.dashboard.inspect.attempt.words import decided
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.scheduler import facts, words
from core.web.dashboard.inspect.watching import acts


def scheduler(view: ClusterView, subject: str) -> Panel:
    """`subject` is empty: of two schedulers only one works."""
    found = facts.read(view)
    last = found.decisions[0] if found.decisions else None
    is_taken = view.is_taken_over(facts.SCHEDULER)
    return Panel(
        kick=tr("scheduler"),
        title="kube-scheduler",
        tone="sch",
        why=words.why(found),
        figures=(
            (tr("state"), tr("taken over") if is_taken else term(found.state)),
            (tr("unscheduled Pods"), len(found.waiting)),
            *found.replicas.figures,
        ),
        notes=() if is_taken else found.replicas.notes,
        acts=() if is_taken else found.replicas.acts + acts(found.watcher),
        commands=(
            "kubectl get pods -A --field-selector spec.nodeName=",
            "kubectl get events -A --field-selector reason=FailedScheduling",
        ),
        facts=found,
        rows={
            "lanes": words.lanes(found) if found.state == State.RUNNING else [],
            "more": len(found.waiting) - len(found.queues),
            "last": last,
            "last_work": None if last else last_work.of_component(view, view.part(facts.SCHEDULER)),
            "board": last and board(last.event),
            "decision_text": last and decided(last.event, board(last.event)).text,
            "decisions": found.decisions[1:],
        },
    )
