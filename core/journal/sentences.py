"""Journal events as sentences, for the event log, the timeline and the text view.

`SENTENCES` has one function for each kind. Kinds without one are too frequent to log and are only drawn in the diagram.
Sentences are in the current language. `{by}` in a message is ` by alice`, or empty.
"""

from collections.abc import Callable
from typing import Any

from core.journal.events import (
    AdmissionSwitched,
    Bound,
    CacheRepaired,
    ClockSet,
    ComponentChanged,
    Continued,
    Decided,
    DrainChanged,
    Dropped,
    Elected,
    EtcdChanged,
    EventLost,
    ExperimentChanged,
    Intervened,
    LeaseLost,
    LoopChanged,
    QuorumChanged,
    Reported,
    RoleChanged,
    VoteCast,
    Written,
)
from core.journal.events.base import JournalEvent
from core.journal.fault_verbs import FAULT_VERBS
from core.lib.language import marked, retold, tr, trc, trn

ROLES = {
    "leader": marked("{member} became the leader in term {term}"),
    "candidate": marked("{member} reached its election timeout and started an election for term {term}"),
    "pre-candidate": marked("{member} started a pre-vote to check whether it could win an election (term {term})"),
    "follower": marked("{member} is a follower in term {term}"),
}
FOLLOWS = marked("{member} follows {leader} in term {term}")


def _by(who: str) -> str:
    return " " + trc("who did it", "by {who}", who=actor_name(who)) if who else ""


def _signed(said: str, who: str) -> str:
    return tr("{what} (by {who})", what=said, who=actor_name(who)) if who else said


def actor_name(who: str) -> str:
    """A single word is a user name. Anything longer is a stored message, such as the title of a chaos experiment."""
    name = retold(who) if " " in who else who
    return "the instructor" if name == "the teacher" else name  # grading matches on the stored value


def role(event: RoleChanged) -> str:
    """What a member thinks of itself, and why."""
    words = FOLLOWS if event.role == "follower" and event.leader else ROLES[event.role]
    return tr(words, member=event.member, term=event.term, leader=event.leader)


VOTES = {
    (True, False): marked("{member} voted for {candidate} in term {term}"),
    (False, False): marked("{member} refused to vote for {candidate} in term {term}"),
    (True, True): marked("{member} would vote for {candidate} in term {term}"),
    (False, True): marked("{member} would not vote for {candidate} in term {term}"),
}
"""(granted, pre) → sentence"""


def vote(event: VoteCast) -> str:
    """Who gave its vote to whom."""
    return tr(VOTES[event.granted, event.pre], member=event.member, candidate=event.candidate, term=event.term)


def elected(event: Elected) -> str:
    """Who won, by how many votes, and how long nobody led."""
    values = {"member": event.member, "term": event.term, "votes": len(event.voters), "total": event.total}
    won = tr("{member} won the election for term {term} with {votes} of {total} votes", **values)
    if not event.silence:  # the first is elected in no time
        return won
    return tr("{won}, after {seconds:.1f} s without a leader", won=won, seconds=float(event.silence))


def election_timeouts(event: Elected) -> str:
    """Why it was this one: `etcd-1 waited 1.0 s, etcd-2 would have waited 1.4 s`."""
    if not event.waits:
        return ""
    (winner, waited), *others = event.waits
    said = [tr("{member} waited {seconds:.1f} s", member=winner, seconds=waited)]
    if len(others) > 2:
        least, most = others[0].seconds, others[-1].seconds
        said.append(tr("the others would have waited {least:.1f} to {most:.1f} s", least=least, most=most))
    else:
        said += [tr("{member} would have waited {seconds:.1f} s", **one._asdict()) for one in others]
    return ", ".join(said)


def quorum(event: QuorumChanged) -> str:
    """Whether etcd can write, and the count behind it."""
    alive = trn("{count} member running", "{count} members running", event.alive)
    alive += ", ".join(retold(some) for some in event.but.split(", "))
    if event.has:
        return tr("etcd regained quorum: {alive}, {needed} needed", alive=alive, needed=event.needed)
    return tr("etcd lost quorum: {alive}, {needed} needed; writes are blocked", alive=alive, needed=event.needed)


CHOSE = marked("the scheduler chose {node} for {pod}")
CHOSE_IN_TURN = marked("the scheduler chose {node} for {pod}, one of {equals} nodes tied for the best score")
NO_NODE = marked("the scheduler found no node for {pod}")
PREEMPTING = marked("the scheduler found no node for {pod} and is preempting {pods} on {node}")


def decided(event: Decided) -> str:
    """A choice is not a binding yet: that is told when it is stored."""
    if event.winner:
        return tr(CHOSE_IN_TURN if event.equals else CHOSE, node=event.winner, pod=event.pod, equals=event.equals)
    said = tr(
        PREEMPTING if event.victims else NO_NODE, pod=event.pod, node=event.promised, pods=", ".join(event.victims)
    )
    return _quoting(said, event.message.rstrip(": "))


def _quoting(said: str, message: str) -> str:
    return trc("before a cluster's own words", "{said}: {message}", said=said, message=message) if message else said


def bound(event: Bound) -> str:
    """From now on the node's kubelet sees the pod."""
    return tr("{pod} was bound to {node}", pod=event.pod, node=event.node)


INSTEAD = {
    ("heal", False): marked("all network links of {target} were reconnected{by}"),
    ("drop", True): marked("{target} was set to miss its next watch event for {peer}{by}"),
}
"""(verb, whether it has a peer) → what is said in the place of its row in FAULT_VERBS"""
POD = "pod/"


def intervened(event: Intervened) -> str:
    """Who did what to whom. Killing a Pod kills only its processes."""
    if event.verb == "kill" and event.target.startswith(POD):
        return tr("the processes of {pod} were killed{by}", pod=event.target.removeprefix(POD), by=_by(event.by))
    if done := INSTEAD.get((event.verb, bool(event.peer)), FAULT_VERBS[event.verb].done):
        return tr(done, target=event.target, peer=event.peer, by=_by(event.by))
    said = retold(event.message)
    return tr("{what} (started by {who})", what=said, who=actor_name(event.by)) if event.by else said


def lost(event: EventLost) -> str:
    """From now on it acts on the past."""
    return tr(
        "{target} missed a watch event for {resource} {key}: its cache is stale",
        target=event.target,
        resource=event.resource,
        key=event.key,
    )


def cache_repaired(event: CacheRepaired) -> str:
    """And acts on what it finds."""
    return tr(
        "the cache of {target} has the current {resource} {key} again, after {means}",
        target=event.target,
        resource=event.resource,
        key=event.key,
        means=retold(event.by),
    )


COMPONENT_STATES = {
    "running": marked("{target} is running"),
    "stopped": marked("{target} is stopped"),
    "paused": marked("{target} is paused"),
}


def component_changed(event: ComponentChanged) -> str:
    """The state a component is in from now on."""
    return tr(COMPONENT_STATES.get(event.state, "{target} is {state}"), target=event.target, state=event.state)


def loop(event: LoopChanged) -> str:
    """A fault of the simulator's own: told as loud as the cluster's."""
    named = marked("the {loop} control loop of {target}") if event.loop else marked("the {target} process")
    subject = tr(named, loop=event.loop, target=event.target)
    if not event.fails:
        return tr("{subject} is running again", subject=subject)
    failed = marked("{subject} failed on {key}: {error}") if event.key else marked("{subject} failed: {error}")
    return tr(failed, subject=subject, key=event.key, error=event.error)


def lease_lost(event: LeaseLost) -> str:
    """The new process does nothing until it holds the Lease."""
    return tr(
        "{target} could not renew its Lease: it restarted and is waiting to become the leader", target=event.target
    )


def experiment_changed(event: ExperimentChanged) -> str:
    """From when on faults come by themselves, and until when."""
    if event.runs:
        return tr("the chaos experiment “{title}” was started{by}", title=retold(event.title), by=_by(event.by))
    return tr("the chaos experiment “{title}” was stopped{by}", title=retold(event.title), by=_by(event.by))


DRAINS = {
    # how a drain turned → what is said of its node
    "begun": marked("{node} is being drained"),
    "held up": marked("the drain of {node} is blocked: {pods} cannot be evicted yet. {why}"),
    "done": marked("{node} is drained: only DaemonSet Pods remain"),
    "given up": marked("the drain of {node} was canceled"),
}


def drained(event: DrainChanged) -> str:
    """How far a node has come on its way to being empty."""
    return _signed(tr(DRAINS[event.how], node=event.node, pods=", ".join(event.pods), why=event.why), event.by)


def switched(event: AdmissionSwitched) -> str:
    """From the next write on."""
    if event.on:
        return tr("the admission plugin {plugin} was enabled{by}", plugin=event.plugin, by=_by(event.by))
    return tr("the admission plugin {plugin} was disabled{by}", plugin=event.plugin, by=_by(event.by))


def etcd_changed(event: EtcdChanged) -> str:
    """The recorded message, and the node on which the command ran."""
    return _signed(retold(event.message), event.by)


SKIPPING = marked("the clock is skipping ahead")
RUNS_AT = marked("the clock was set to {speed:g}× speed")
SLEEP = {
    True: marked("the idle cluster was suspended: its clock is stopped until the next request"),
    False: marked("a request woke the suspended cluster: its clock continues from where it stopped"),
}


def clock(event: ClockSet) -> str:
    """What somebody did to the cluster's time; of a step, what it brought."""
    if event.asleep is not None:
        return tr(SLEEP[event.asleep])
    if event.stepped:
        return retold(event.did) or tr("the clock advanced one step")
    if event.skip_to:
        return _signed(tr(SKIPPING), event.by)
    said = tr("the clock was paused") if event.paused else tr(RUNS_AT, speed=event.speed)
    return _signed(said, event.by)


CONTINUED = {
    "reset": marked("the cluster was reset to this point in time"),
    "fork": marked("this cluster was forked here from {of}"),
    "file": marked("the cluster continues here from the exported file of {of}"),
    "setup": marked("the lab has set up the cluster for a step"),
    "drill": marked("the drill starts here"),
    "game-day": marked("the game day starts here"),
}

OLDER_DISKS = marked(
    "Objects, etcd members, components and faults are restored exactly. The node disks are "
    "{seconds:.0f} s older, so containers repeat what they did in that time"
)
EMPTY_DISKS = marked(
    "Objects, etcd members, components and faults are restored exactly. The node disks are empty, so "
    "all containers start again"
)


def continued(event: Continued) -> str:
    """What is told before it was so in another life, too."""
    again = OLDER_DISKS if event.disks > 0 else EMPTY_DISKS if event.disks < 0 else ""
    said = _signed(tr(CONTINUED[event.how], of=event.of), event.by)
    return f"{said}. {tr(again, seconds=event.disks)}" if again else said


def dropped(event: Dropped) -> str:
    """Of Events only: without it, the counts beside it would be false. What is only drawn is not missed in the story."""
    if event.of != Reported.kind:
        return ""
    return trn(
        "{count} more Event; see the panel of its object",
        "{count} more Events; see the panels of their objects",
        event.count,
    )


DID = {0: "deleted", 1: "created"}
WROTE = {
    "created": marked("created {kind} {name}"),
    "changed": marked("changed {kind} {name}"),
    "deleted": marked("deleted {kind} {name}"),
}


def wrote(kind: str, name: str, version: int) -> str:
    """`created Deployment shop`: what was done to an object that is `version` changes old since; 0 is a deletion."""
    return tr(WROTE[DID.get(version, "changed")], kind=kind, name=name)


def written(event: Written) -> str:
    """`kubernetes-admin created Deployment shop`: a chapter of the story begins."""
    did = tr(WROTE[event.did], kind=event.kind_, name=event.name.removeprefix("default/"))
    return f"{event.actor} {did}"  # the story sets the author apart


def reported(event: Reported) -> str:
    """A Kubernetes Event: `pod default/web-1: Started container nginx`."""
    subject = "/".join(filter(None, (event.namespace, event.name)))
    return _quoting(f"{event.kind_.lower()} {subject}", event.message or event.reason)


SENTENCES: dict[type[JournalEvent], Callable[[Any], str]] = {
    RoleChanged: role,
    VoteCast: vote,
    Elected: elected,
    QuorumChanged: quorum,
    Decided: decided,
    Bound: bound,
    Intervened: intervened,
    ComponentChanged: component_changed,
    LoopChanged: loop,
    LeaseLost: lease_lost,
    ExperimentChanged: experiment_changed,
    DrainChanged: drained,
    EventLost: lost,
    CacheRepaired: cache_repaired,
    AdmissionSwitched: switched,
    EtcdChanged: etcd_changed,
    ClockSet: clock,
    Continued: continued,
    Dropped: dropped,
    Written: written,
    Reported: reported,
}


WHY: dict[type[JournalEvent], Callable[[Any], str]] = {Elected: election_timeouts}


def reason(event: JournalEvent) -> str:
    """Why it happened as it did, where that is a sentence of its own."""
    function = WHY.get(type(event))
    return function(event) if function else ""


def sentence(event: JournalEvent) -> str:
    """One sentence, or nothing for what is only drawn."""
    function = SENTENCES.get(type(event))
    return function(event) if function else ""


# Released names.
first = election_timeouts
mended = cache_repaired
turned = component_changed
programme = experiment_changed
TURNED = COMPONENT_STATES
AGAIN = OLDER_DISKS
ANEW = EMPTY_DISKS
MAKES_ROOM = PREEMPTING
TOLD = SENTENCES
