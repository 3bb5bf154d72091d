"""Why the scheduler chose that node, and whether it would choose another."""

from core.analysis.why.formatting import short_list
from core.journal.events import Decided
from core.kubernetes.scheduler.schedule_one import FEASIBLE_MIN
from core.lib.language import marked, tr, trn
from core.web.dashboard.inspect.attempt.board import Board
from core.web.dashboard.inspect.attempt.facts import Attempt
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.templatetags.formatting import capitalized

FROM_HERE = marked(
    "This result is exact: the scheduler's plugins run again on the objects as they were at that time. "
    "The cluster is not affected."
)
PLACED = marked(
    "Why {node}? The link that created this cluster named that node, and it passed filtering. Only this simulator "
    "has such an input. kube-scheduler would score the feasible nodes."
)
SOME = marked(
    "With {count} nodes, the scheduler evaluates only some of them. This run may start with different "
    "nodes than the original."
)


def why(found: Attempt, drawn: Board) -> Why:
    """The sentence on top: of the change in thought, if there is one."""
    if found.problem:
        return wrong(tr("Why is there no result? {problem}.", problem=capitalized(found.problem)))
    if found.thought and found.other:
        return well(
            tr(
                "What would change? {answer}",
                answer=differently(found.past.event, found.other, found.thought.description),
            )
        )
    return decided(found.past.event, drawn)


def decided(decision: Decided, drawn: Board) -> Why:
    """How a decision came about."""
    if not decision.winner:
        return wrong(tr("Why was the Pod not scheduled? {message}.", message=decision.message.rstrip(".")))
    if decision.is_placed:
        return well(tr(PLACED, node=decision.winner))
    if len(drawn.columns) < 2:
        return well(
            tr(
                "Why {node}? It was the only node that passed filtering, so the scheduler skipped scoring.",
                node=decision.winner,
            )
        )
    tied = tie(decision, drawn)
    if tied:
        return well(tr("Why {node}? {answer}", node=decision.winner, answer=tied))
    best, next_best = sorted((column.total or 0 for column in drawn.columns), reverse=True)[:2]
    by = short_list([line.short for line in drawn.lines if line.differs])
    return well(
        tr(
            "Why {node}? It has the highest score, {best}; the next best node has {second}. The scores differ "
            "in: {plugins}.",
            node=decision.winner,
            best=best,
            second=next_best,
            plugins=by,
        )
    )


def tie(decision: Decided, drawn: Board) -> str:
    """Who was equal, and why it was that one; nothing when the best was alone."""
    if decision.equals < 2:
        return ""
    best = max(column.total or 0 for column in drawn.columns)
    equals = sorted(column.node for column in drawn.columns if column.total == best)
    names = (
        short_list(equals) if len(equals) == decision.equals else trn("{count} node", "{count} nodes", decision.equals)
    )
    return tr(
        "{nodes} are tied with a score of {best}. This simulator breaks ties round-robin, as early "
        "Kubernetes versions did. The current kube-scheduler picks one at random.",
        nodes=names,
        best=best,
    )


def differently(real: Decided, other: Decided, change: str) -> str:
    """What comes of a change."""
    if not other.winner:
        return tr("If {change}, no node would fit: {message}.", change=change, message=other.message.rstrip("."))
    if other.winner == real.winner:
        return tr("If {change}, the Pod would still be scheduled to {node}.", change=change, node=real.winner)
    if not real.winner:
        return tr("If {change}, the Pod would be scheduled to {node}.", change=change, node=other.winner)
    return tr(
        "If {change}, the Pod would be scheduled to {node} instead of {real}.",
        change=change,
        node=other.winner,
        real=real.winner,
    )


def notes(found: Attempt, nodes: int) -> tuple[str, ...]:
    """What must be known to read it rightly."""
    if found.thought is None:
        return ()
    return (tr(FROM_HERE), tr(SOME, count=nodes)) if nodes > FEASIBLE_MIN else (tr(FROM_HERE),)
