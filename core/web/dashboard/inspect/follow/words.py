"""Who did what, in a few words."""

from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

from core.analysis.why.availability import panel_of
from core.analysis.why.formatting import short_list
from core.journal.consequences import UNSEEN, Activity, Change, Span, Steps
from core.journal.events import Decided, Reconciled, RequestAnswered, RuntimeCalled, WatchDelivered
from core.journal.sentences import UPDATED_STATUS, wrote
from core.journal.terms import term
from core.kubernetes.client import LoopId
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.requests import APISERVER, NODE
from core.lib.kube.resources import REGISTRY
from core.lib.language import marked, tr, translate_noted, trn
from core.simulator.engine.components import CONTROL_LOOPS, NODE_LOCAL
from core.web.dashboard.inspect.controller.words import note
from core.web.dashboard.inspect.follow.facts import State

SCHEDULER, CLIENT = "scheduler", "client"
TITLES = (marked("API server"), marked("scheduler"), marked("controller manager"))
NAMED_MAX = 4  # watchers
SUBJECTS = {"pods": "pod", "services": "service", "nodes": "node"}


class Author(NamedTuple):
    """Who did it: its English title, where it stands on the diagram (`places.js`), and the subject of what is lit there."""

    title: str
    place: str
    room: str = ""

    @property
    def name(self) -> str:
        """As the reader calls it; a user's name is written as it is."""
        if self.place == CLIENT:
            return self.title or tr("an unknown client")
        return tr(self.title) if self.title in TITLES else translate_noted(self.title)


@cache
def components() -> dict[str, Author]:
    """By username, those of the control plane. Where several write as one user, the first of the controller manager.

    The controller manager's own user stands for the process, although the token controller also writes as it.
    """
    found = {
        APISERVER.name: Author("API server", "apiserver", "apiserver/"),
        ControllerManagerLease.user.name: component(CONTROLLER_MANAGER, ControllerManagerLease.name),
    }
    for kind in (kind for kind in CONTROL_LOOPS if kind not in NODE_LOCAL):  # in order, as a set is not
        for loop in CONTROL_LOOPS[kind]:
            found.setdefault(loop.user.name, component(kind, loop.name))
    return found


def component(target: str, loop: str) -> Author:
    """A control loop of a process."""
    kind, _, node = target.partition("/")
    title = LoopId(kind, node, loop).title
    if node:
        return Author(title, f"node/{node}", f"component/{target}")
    return Author(title, SCHEDULER if kind == SCHEDULER else "controllers", panel_of(kind))


def author(what: Activity, steps: Steps = UNSEEN) -> Author:
    """Who did it; the journal knows the loop where several write as one user."""
    match what:
        case Reconciled():
            return component(what.target, what.loop)
        case Decided():
            return Author(SCHEDULER, SCHEDULER, panel_of(SCHEDULER))
        case RuntimeCalled():
            title = LoopId("containerd", what.node, "").title
            return Author(title, f"node/{what.node}", f"component/runtime/{what.node}")
    if steps.work is not None:
        return component(steps.work.target, steps.work.loop)
    return writer(what.actor)


def writer(user: str) -> Author:
    """Who that is."""
    if user.startswith(NODE):
        return component(f"kubelet/{user.removeprefix(NODE)}", "")
    return components().get(user) or Author(user, CLIENT)


def did(what: Activity, state: State | None = None, steps: Steps = UNSEEN) -> str:
    """What, without who."""
    match what:
        case Reconciled():
            return note(what.note) if what.retry_after is None else tr("failed: {note}", note=note(what.note))
        case Decided():
            return tr("found no node for Pod {pod}: {message}", pod=short(what.pod), message=what.message)
        case RuntimeCalled():
            return f"{what.call} {short(what.subject)}"
    subject = f"{kind_of(what)} {short(what.name)}"
    if state is None or what.version <= 1:
        return wrote(kind_of(what), short(what.name), what.version)
    if state.is_marked:
        return tr("marked {subject} for deletion", subject=subject)
    is_bound = what.resource == "pods" and state.seen["node"]
    if is_bound and components().get(what.actor, Author("", "")).place == SCHEDULER:
        return tr("bound {subject} to {node}", subject=subject, node=state.seen["node"])
    if steps.request is not None and steps.request.subresource == "status":
        return tr(UPDATED_STATUS, subject=subject) + now(state)
    return wrote(kind_of(what), short(what.name), what.version) + now(state)


def now(state: State) -> str:
    """How the object is since, in a word or as a count."""
    seen = state.seen
    if "word" in seen:
        return f": {seen['word']}"
    if "want" in seen and "ready" in seen:
        return ": " + tr("{ready} of {wanted} ready", ready=seen["ready"], wanted=seen["want"])
    if "total" in seen:
        ready, total = seen["ready"], seen["total"]
        return ": " + trn("{ready} of {count} endpoint ready", "{ready} of {count} endpoints ready", total, ready=ready)
    return ""


def kind_of(change: Change) -> str:
    """`Deployment`."""
    row = REGISTRY.get(change.resource)
    return row.kind if row else change.resource


def short(name: str) -> str:
    """Without the namespace in which most things are."""
    return name.removeprefix("default/")


def sentence(span: Span, state: State | None = None) -> str:
    """Who did what. A user's name is written as it is."""
    who = author(span.what, span.steps)
    action = did(span.what, state, span.steps)
    return (
        f"{who.name} {action}" if who.place == CLIENT else tr("The {component} {did}", component=who.name, did=action)
    )


def alike(what: Activity) -> str:
    """What several actions have in common that are shown as one sort: who did what to which kind of thing."""
    match what:
        case Reconciled():
            return what.loop
        case Decided():
            return SCHEDULER
        case RuntimeCalled():
            return what.call
    return f"{what.actor} {what.resource} {min(what.version, 2)}"


def subject(what: Activity) -> str:
    """The panel of what it was done to."""
    match what:
        case Reconciled():
            return f"component/{what.target}" if "/" in what.target else f"controller/{what.loop}"
        case Decided():
            return f"pod/{what.pod}"
        case RuntimeCalled():
            return f"pod/{what.key}"
    known = SUBJECTS.get(what.resource)
    return f"{known}/{what.name}" if known else f"object/{what.resource}/{what.name}"


# -- how a write went -----------------------------------------------------------------------------------------------------


def handled(work: Reconciled) -> str:
    """The key that a loop had in hand."""
    who, key = work.target, short(work.key)
    if work.note:
        return tr("{who} reconciled {key}: {note}", who=who, key=key, note=note(work.note))
    return tr("{who} reconciled {key}", who=who, key=key)


def passed(request: RequestAnswered) -> str:
    """Its way through the API server."""
    stages = dict.fromkeys(term(line.stage) for line in request.stages)
    return tr("the API server accepted the request: {stages}", stages=", ".join(stages))


def stored(steps: Steps) -> str:
    """The round of Raft that made it last."""
    if steps.round is None:
        return tr("etcd committed the write: a single member is its own quorum")
    leader, index, followers = steps.round.leader, steps.round.index, steps.round.followers
    names = short_list(followers, NAMED_MAX)
    return tr(
        "the leader {leader} appended log entry {index} and {followers} acknowledged it, so a quorum has stored it",
        leader=leader,
        index=index,
        followers=names,
    )


def delivered(watch: WatchDelivered) -> str:
    """Whom the watches woke."""
    names = short_list((*watch.watchers, *watch.clients), NAMED_MAX)
    if watch.on_nodes:
        return tr("watches notified {names}, and {count} on nodes", names=names, count=watch.on_nodes)
    return tr("watches notified {names}", names=names)


def how(steps: Steps) -> Iterator[str]:
    """Its whole way, a sentence a step."""
    if steps.request is None:
        return
    if steps.work is not None:
        yield handled(steps.work)
    if steps.decision is not None:
        yield decided(steps.decision)
    yield passed(steps.request)
    yield stored(steps)
    if steps.delivery is not None:
        yield delivered(steps.delivery)


def decided(decision: Decided) -> str:
    """Among how many nodes the scheduler chose."""
    if not decision.winner:
        return tr("the scheduler found no feasible node")
    if decision.is_placed:
        return tr("the simulator placed the Pod on {node}, as this cluster’s link specifies", node=decision.winner)
    able = sum(not node.reason for node in decision.nodes)
    chose = trn(
        "the scheduler chose {node} from {count} feasible node",
        "the scheduler chose {node} from {count} feasible nodes",
        able,
        node=decision.winner,
    )
    if not decision.equals:
        return chose
    return tr("{chose}; {count} were tied, so it chose round-robin", chose=chose, count=decision.equals)
