"""A decision as it was noted, and what would have come of it if something had been otherwise."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, Past
from core.journal.events import Decided
from core.lib.language import tr, translate_noted
from core.simulator.engine.analysis.whatif import decide_again
from core.simulator.engine.history.past import Forgotten
from core.web.dashboard.inspect.attempt.changes import NotSo, Thought, think

TRIES_KEPT = 20  # of one pod, among which is looked
TOGETHER = 500  # decisions that were made with the same knowledge


@dataclass(frozen=True, slots=True)
class Attempt:
    """
    past      the decision
    tries     all that are known on that pod, the newest first
    thought   what was changed in thought, if something was
    other     what the scheduler decides then
    problem   why it was not asked
    """

    past: Past[Decided]
    tries: tuple[Past[Decided], ...] = ()
    thought: Thought | None = None
    other: Decided | None = None
    problem: str = ""


def read(view: ClusterView, subject: str) -> Attempt:
    """`subject`: NAMESPACE/POD of its newest, NAMESPACE/POD@SEQ of a certain one; then, after commas, node, change and text
    of a thought. Raises NothingThere."""
    address, *thought = subject.split(",", 3)
    pod, _, seq = address.partition("@")
    tries = tuple(view.journal(Decided, most=TRIES_KEPT, pod=pod))
    past = next((past for past in tries if seq in ("", str(past.seq))), None)
    if past is None:
        name = pod or tr("an unnamed Pod")
        raise NothingThere(tr("no scheduling decision is recorded for {pod}", pod=name))
    if len(thought) < 3:
        return Attempt(past, tries)
    supposed = Thought(*thought)
    if past.event.is_placed:
        problem = tr("the link that created this cluster chose the node, so there is no decision to repeat")
        return Attempt(past, tries, supposed, problem=problem)
    try:
        other = decided(view, past, supposed)
    except (NotSo, Forgotten) as error:
        return Attempt(past, tries, supposed, problem=translate_noted(str(error)))
    return Attempt(
        past, tries, supposed, other, "" if other else tr("at that time the Pod did not exist or was already scheduled")
    )


def decided(view: ClusterView, past: Past[Decided], thought: Thought) -> Decided | None:
    """What the scheduler decides on the objects as it had heard of them then, but for the `thought`. Raises NotSo,
    Forgotten."""
    heard = past.event.heard
    together = view.journal(Decided, most=TOGETHER, heard=heard)
    before = [one.event for one in reversed(together) if one.seq < past.seq]
    objects = think(view.history.objects(heard), past.event.pod, thought)
    return decide_again(objects, past.event, view.now - past.age, before)
