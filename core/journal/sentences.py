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
    NodeStarved,
    QuorumChanged,
    Reported,
    RoleChanged,
    VoteCast,
    Written,
)
from core.journal.events.base import JournalEvent
from core.journal.fault_verbs import fault_verb
from core.lib.language import marked, tr, translate_noted, trc, trn

ROLES = {
    "leader": marked("{member} became the leader in term {term}"),
    "candidate": marked("{member} reached its election timeout and started an election for term {term}"),
    "pre-candidate": marked("{member} started a pre-vote to check whether it could win an election (term {term})"),
    "follower": marked("{member} is a follower in term {term}"),
}
STARVED = {
    ("cpu", "slow"): marked("{node} has no CPU left, so its kubelet and container runtime respond late"),
    ("cpu", "stalled"): marked("{node} has no CPU left, so its container runtime has stalled: PLEG is not healthy"),
    ("memory", "slow"): marked("{node} has no memory left, so its kubelet and container runtime respond late"),
    ("memory", "stalled"): marked("{node} has no memory left, so its kubelet has stalled and sends no heartbeats"),
    ("", ""): marked("{node} is no longer starved"),
}
FOLLOWS = marked("{member} follows {leader} in term {term}")


def _by(who: str) -> str:
    return " " + trc("who did it", "by {who}", who=actor_name(who)) if who else ""


def _with_actor(text: str, who: str) -> str:
    return tr("{what} (by {who})", what=text, who=actor_name(who)) if who else text


def actor_name(who: str) -> str:
    """Return an actor's name for display. A user name is unchanged, and a longer text, such as a title, is translated."""
    name = translate_noted(who) if " " in who else who
    return "the instructor" if name == "the teacher" else name  # grading matches on the stored value


def role(event: RoleChanged) -> str:
    """Describe an etcd member's new Raft role, for the event log."""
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
    """Describe a vote or pre-vote that an etcd member granted or refused."""
    return tr(VOTES[event.granted, event.pre], member=event.member, candidate=event.candidate, term=event.term)


def elected(event: Elected) -> str:
    """Describe a Raft election: the winner, its votes, and how long etcd had no leader."""
    values = {"member": event.member, "term": event.term, "votes": len(event.voters), "total": event.total}
    won = tr("{member} won the election for term {term} with {votes} of {total} votes", **values)
    if not event.silence:  # the first is elected in no time
        return won
    return tr("{won}, after {seconds:.1f} s without a leader", won=won, seconds=float(event.silence))


def election_timeouts(event: Elected) -> str:
    """Explain an election's winner by the timeouts: `etcd-1 waited 1.0 s, etcd-2 would have waited 1.4 s`."""
    if not event.waits:
        return ""
    (winner, waited), *others = event.waits
    text = [tr("{member} waited {seconds:.1f} s", member=winner, seconds=waited)]
    if len(others) > 2:
        least, most = others[0].seconds, others[-1].seconds
        text.append(tr("the others would have waited {least:.1f} to {most:.1f} s", least=least, most=most))
    else:
        text += [tr("{member} would have waited {seconds:.1f} s", **one._asdict()) for one in others]
    return ", ".join(text)


def quorum(event: QuorumChanged) -> str:
    """Describe that etcd lost or regained quorum, with the numbers of running and required members."""
    alive = trn("{count} member running", "{count} members running", event.alive)
    alive += ", ".join(translate_noted(some) for some in event.but.split(", "))
    if event.has:
        return tr("etcd regained quorum: {alive}, {needed} needed", alive=alive, needed=event.needed)
    return tr("etcd lost quorum: {alive}, {needed} needed; writes are blocked", alive=alive, needed=event.needed)


CHOSE = marked("the scheduler chose {node} for {pod}")
CHOSE_IN_TURN = marked("the scheduler chose {node} for {pod}, one of {equals} nodes tied for the best score")
NO_NODE = marked("the scheduler found no node for {pod}")
PREEMPTING = marked("the scheduler found no node for {pod} and is preempting {pods} on {node}")


def decided(event: Decided) -> str:
    """Describe the scheduler's decision for a Pod: a node, a preemption or no fit. The binding is a separate event."""
    if event.winner:
        return tr(CHOSE_IN_TURN if event.equals else CHOSE, node=event.winner, pod=event.pod, equals=event.equals)
    text = tr(
        PREEMPTING if event.victims else NO_NODE, pod=event.pod, node=event.promised, pods=", ".join(event.victims)
    )
    return _quoting(text, event.message.rstrip(": "))


def _quoting(text: str, message: str) -> str:
    return trc("before a cluster's own words", "{said}: {message}", said=text, message=message) if message else text


def bound(event: Bound) -> str:
    """Describe the binding of a Pod to a node."""
    return tr("{pod} was bound to {node}", pod=event.pod, node=event.node)


INSTEAD = {
    ("heal", False): marked("all network links of {target} were reconnected{by}"),
    ("drop", True): marked("{target} was set to miss its next watch event for {peer}{by}"),
}
"""(verb, whether it has a peer) → the sentence that replaces the one in FAULT_VERBS"""
POD = "pod/"


def intervened(event: Intervened) -> str:
    """Describe a fault that was injected or undone, with its target and its actor."""
    if event.verb == "kill" and event.target.startswith(POD):
        return tr("the processes of {pod} were killed{by}", pod=event.target.removeprefix(POD), by=_by(event.by))
    is_manifest_edit = event.verb in ("enable", "hand-back") and event.by.startswith("root@")
    if is_manifest_edit:
        return translate_noted(event.message)
    if done := INSTEAD.get((event.verb, bool(event.peer)), fault_verb(event.verb).done):
        return tr(done, target=event.target, peer=event.peer, by=_by(event.by))
    text = translate_noted(event.message)
    return tr("{what} (started by {who})", what=text, who=actor_name(event.by)) if event.by else text


def lost(event: EventLost) -> str:
    """Describe a watch event that a component missed, which leaves its cache stale."""
    return tr(
        "{target} missed a watch event for {resource} {key}: its cache is stale",
        target=event.target,
        resource=event.resource,
        key=event.key,
    )


def cache_repaired(event: CacheRepaired) -> str:
    """Describe that a component's cache is up to date again after a missed watch event."""
    return tr(
        "the cache of {target} has the current {resource} {key} again, after {means}",
        target=event.target,
        resource=event.resource,
        key=event.key,
        means=translate_noted(event.by),
    )


COMPONENT_STATES = {
    "running": marked("{target} is running"),
    "stopped": marked("{target} is stopped"),
    "paused": marked("{target} is paused"),
}


def component_changed(event: ComponentChanged) -> str:
    """Describe a component's new state: running, stopped or paused."""
    return tr(COMPONENT_STATES.get(event.state, "{target} is {state}"), target=event.target, state=event.state)


def loop(event: LoopChanged) -> str:
    """Describe that a control loop failed because of an error in the simulator, or that it recovered."""
    named = marked("the {loop} control loop of {target}") if event.loop else marked("the {target} process")
    subject = tr(named, loop=event.loop, target=event.target)
    if not event.fails:
        return tr("{subject} is running again", subject=subject)
    failed = marked("{subject} failed on {key}: {error}") if event.key else marked("{subject} failed: {error}")
    return tr(failed, subject=subject, key=event.key, error=event.error)


def lease_lost(event: LeaseLost) -> str:
    """Describe that a component lost its Lease, restarted, and is waiting to become the leader."""
    return tr(
        "{target} could not renew its Lease: it restarted and is waiting to become the leader", target=event.target
    )


def experiment_changed(event: ExperimentChanged) -> str:
    """Describe the start or the end of a chaos experiment."""
    if event.runs:
        return tr(
            "the chaos experiment “{title}” was started{by}", title=translate_noted(event.title), by=_by(event.by)
        )
    return tr("the chaos experiment “{title}” was stopped{by}", title=translate_noted(event.title), by=_by(event.by))


DRAINS = {
    # the state of a drain → its sentence
    "begun": marked("{node} is being drained"),
    "held up": marked("the drain of {node} is blocked: {pods} cannot be evicted yet. {why}"),
    "done": marked("{node} is drained: only DaemonSet Pods remain"),
    "given up": marked("the drain of {node} was canceled"),
}


def drained(event: DrainChanged) -> str:
    """Describe the state of a node's drain: started, blocked, done or canceled."""
    return _with_actor(tr(DRAINS[event.how], node=event.node, pods=", ".join(event.pods), why=event.why), event.by)


def switched(event: AdmissionSwitched) -> str:
    """Describe that an admission plugin was enabled or disabled."""
    if event.on:
        return tr("the admission plugin {plugin} was enabled{by}", plugin=event.plugin, by=_by(event.by))
    return tr("the admission plugin {plugin} was disabled{by}", plugin=event.plugin, by=_by(event.by))


def etcd_changed(event: EtcdChanged) -> str:
    """Describe an etcd alarm, restore or etcdctl command, with the node on which it ran."""
    return _with_actor(translate_noted(event.message), event.by)


SKIPPING = marked("the clock is skipping ahead")
RUNS_AT = marked("the clock was set to {speed:g}× speed")
SLEEP = {
    True: marked("the idle cluster was suspended: its clock is stopped until the next request"),
    False: marked("a request woke the suspended cluster: its clock continues from where it stopped"),
}


def clock(event: ClockSet) -> str:
    """Describe a change of the cluster's clock: a pause, a new speed, a skip, a suspension, or what a step did."""
    if event.asleep is not None:
        return tr(SLEEP[event.asleep])
    if event.stepped:
        return translate_noted(event.did) or tr("the clock advanced one step")
    if event.skip_to:
        return _with_actor(tr(SKIPPING), event.by)
    text = tr("the clock was paused") if event.paused else tr(RUNS_AT, speed=event.speed)
    return _with_actor(text, event.by)


CONTINUED = {
    "reset": marked("the cluster was reset to this point in time"),
    "fork": marked("this cluster was forked here from {of}"),
    "file": marked("the cluster continues here from the exported file of {of}"),
    "demo": marked("the demo has run a command on the workstation"),
    "setup": marked("the lab has set up the cluster for a step"),
    "drill": marked("the drill starts here"),
    "game-day": marked("the game day starts here"),
    "challenge": marked("the challenge starts here"),
    "link": marked("the script of the link ends here"),
    "import": marked("the import of the application ends here"),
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
    """Describe that the cluster continues from a saved state, such as after a reset, a fork or an import."""
    disks = OLDER_DISKS if event.disks > 0 else EMPTY_DISKS if event.disks < 0 else ""
    text = _with_actor(tr(CONTINUED[event.how], of=event.of), event.by)
    return f"{text}. {tr(disks, seconds=event.disks)}" if disks else text


def dropped(event: Dropped) -> str:
    """Describe how many Kubernetes Events the event log leaves out. Return an empty string for any other dropped kind."""
    if event.of != Reported.kind:
        return ""
    return trn(
        "{count} more Event; see the panel of its object",
        "{count} more Events; see the panels of their objects",
        event.count,
    )


DID = {0: "deleted", 1: "created"}
UPDATED_STATUS = marked("updated the status of {subject}")
WROTE = {
    "created": marked("created {kind} {name}"),
    "changed": marked("changed {kind} {name}"),
    "deleted": marked("deleted {kind} {name}"),
}


def wrote(kind: str, name: str, version: int) -> str:
    """Describe a write, such as `created Deployment shop`. `version` is 1 for a creation and 0 for a deletion."""
    return tr(WROTE[DID.get(version, "changed")], kind=kind, name=name)


def written(event: Written) -> str:
    """Describe a user's write to an object, such as `kubernetes-admin created Deployment shop`."""
    did = tr(WROTE[event.did], kind=event.kind_, name=event.name.removeprefix("default/"))
    return f"{event.actor} {did}"  # the event log styles the actor separately


def reported(event: Reported) -> str:
    """Describe a Kubernetes Event, such as `pod default/web-1: Started container nginx`."""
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
    NodeStarved: lambda event: tr(STARVED[event.resource, event.stage], node=event.node),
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
    """Return a second sentence that explains a journal event, or an empty string. Only elections have one."""
    function = WHY.get(type(event))
    return function(event) if function else ""


def sentence(event: JournalEvent) -> str:
    """Return the event log's sentence for a journal event, or an empty string if the log does not show the event."""
    function = SENTENCES.get(type(event))
    return function(event) if function else ""
