"""The verbs of breaking and healing, as a table: what each does to which kind of target.

Every act is one transaction under the cluster's lock that bumps `Cluster.topology`, journals a `fault` entry, and is
announced, so that the picture and the drivers follow. It asks nothing of the cluster's API, which may be down.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

import orjson
from django.db.models import Q

from core.journal import announce
from core.journal.events import Before, Effect, Intervened
from core.journal.reading import Rows
from core.kubernetes.etcd import Group
from core.kubernetes.etcd.connectivity import committed_configuration
from core.kubernetes.etcd.raft import needed
from core.lib.impairments import APISERVER, ETCD, IMPAIRMENTS, NODES, BadArgument
from core.lib.kube import controlplane
from core.lib.kube.node_pools import POOL_FAULTS
from core.lib.language import noted
from core.models import (
    KILL_POD,
    NODE_DISK,
    Cluster,
    ClusterObject,
    Component,
    Fault,
    KernelTable,
    ProxyMode,
    State,
    VolumeContent,
)
from core.simulator.faults import (
    burdens,
    controllers,
    impairing,
    joining,
    links,
    manual_roles,
    raft,
    space,
    stacked_etcd,
    static_pods,
    wordings,
)
from core.simulator.faults.active import active_faults, effects_of
from core.simulator.faults.acts import Act, NothingToDo
from core.simulator.faults.controller_names import controller_target
from core.simulator.faults.target_kinds import CONTROLLER, ELECTED, POD, POOL, SERVICE, kind_of
from core.simulator.faults.watches import forget, list_anew, lose_event

ADD, MACHINE = "add", "machine"  # a new one: the only target that must not be there yet
ARGUMENT_MAX = 128  # characters


@dataclass(frozen=True, slots=True)
class Done:
    """What an act did, as a sentence for a person: `etcd-0 was killed: 2 of 3 members run, a quorum needs 2 …`."""

    message: str
    effects: tuple[Effect, ...] = ()


class Turn(NamedTuple):
    """From which states a verb leads to which."""

    sources: frozenset[str]
    result: State


TURNS = {
    "kill": Turn(frozenset({State.RUNNING, State.PAUSED}), State.STOPPED),
    "restart": Turn(frozenset({State.STOPPED, State.PAUSED}), State.RUNNING),
    "pause": Turn(frozenset({State.RUNNING}), State.PAUSED),
    "resume": Turn(frozenset({State.PAUSED}), State.RUNNING),
}


def act(
    cluster: Cluster,
    verb: str,
    target: str,
    peer: str = "",
    *more: str,
    by: str = "",
    now: Callable[[Cluster], float],
    is_brief: bool = False,
) -> Done:
    """Do `verb` (one of VERBS) to `target`. Raises UnknownTarget, NothingToDo.

    `peer` is the verb's argument: the other end of a link, an amount, or both separated by a space. `more`
    are further words of it. `Act` describes `is_brief`.
    """
    peer = " ".join(" ".join((peer, *more)).split())
    if len(peer) > ARGUMENT_MAX:
        raise NothingToDo(noted("the argument of a fault can have at most {most} characters", most=ARGUMENT_MAX))
    if target == APISERVER and peer and verb not in API_SERVER_LINKS:
        other, *rest = peer.split()
        target, peer = other, " ".join((target, *rest))  # a fault on a node's link is kept with the node
    if verb == "take-over" and not manual_roles.offers_manual_roles(cluster):
        raise NothingToDo(manual_roles.NOT_OFFERED)
    if verb in CONTROLLER_VERBS:
        named, target = target, loop_target(verb, target, peer)
        kind_of(cluster, named)  # raises UnknownTarget for a standby that does not exist
    with Group(cluster.pk, now).transaction() as transaction:
        done = apply(Act(transaction, verb, target, peer, by, is_brief=is_brief))
    announce(transaction, topology=True)
    cluster.refresh_from_db()
    return done


def apply(action: Act) -> Done:
    """Perform an action in its transaction, which the caller must announce. Raises UnknownTarget and NothingToDo."""
    transaction, verb, target, peer = action.transaction, action.verb, action.target, action.peer
    kind = MACHINE if verb == ADD else kind_of(transaction.cluster, target)
    handler = TABLE[kind].get(verb) or (API_SERVER_LINKS.get(verb) if target == APISERVER else None)
    if handler is None:
        message = noted("{verb} does not apply to this {kind}; choose from: {verbs}")
        raise NothingToDo(message.format(kind=kind, verb=verb, verbs=", ".join(TABLE[kind])))
    if verb not in ROLE_VERBS and manual_roles.is_taken(transaction, target):
        raise NothingToDo(controllers.IS_TAKEN_OVER.format(target=controlplane.SCHEDULER))
    before, faults = rows_about(transaction.cluster, target), active_faults(transaction)
    try:
        with stacked_etcd.following_nodes(action):
            message = handler(action)
    except BadArgument as error:
        raise NothingToDo(str(error)) from None
    if action.is_brief:
        message = message.partition(": ")[0]
    if changed := differing(before, rows_about(transaction.cluster, target)):
        transaction.record(Before("component", changed))
    transaction.cluster.increment_topology()
    if handler is kill_pod:
        return Done(message)
    effects = effects_of(verb, target, peer, faults, active_faults(transaction))
    transaction.record(Intervened(verb, target, peer, action.by, message, effects, action.is_hidden or None))
    return Done(message, effects)


def loop_target(verb: str, target: str, argument: str) -> str:
    """Return the name under which a verb for one control loop records its target. Raises NothingToDo."""
    if argument:
        raise NothingToDo(noted("{verb} takes only a target", verb=verb))
    if target.startswith(controlplane.CONTROLLER_PREFIX):
        target = controller_target(target)
    elif verb not in ROLE_VERBS:
        message = noted("{verb} does not apply to this target; name one controller, such as controller/replicaset")
        raise NothingToDo(message.format(verb=verb))
    if verb in ROLE_VERBS:
        return manual_roles.role_of(verb, target).target
    return target


def rows_about(cluster: Cluster, target: str) -> Rows:
    """The components that an act on `target` can change: itself, another of its kind, and what runs on its machine."""
    kind, _, node = target.partition("/")
    mine = Q(node=node) if node else Q(kind=controlplane.kind_of(kind))
    return {row["target"]: dict(row) for row in Component.objects.filter(mine, cluster=cluster).values()}


def differing(before: Rows, after: Rows) -> Rows:
    """What an act changed, as it was before; None for what is new."""
    changed = {name: row for name, row in before.items() if after.get(name) != row}
    return changed | {name: None for name in after if name not in before}


# -- etcd members -----------------------------------------------------------------------------------------------------


def turn_member(act: Act) -> str:
    """Stop, start, pause or resume an etcd member. A paused one that is restarted loses its memory, too."""
    member, turn = act.member, TURNS[act.verb]
    if member.state not in turn.sources:
        raise act.refuse(wordings.ALREADY[act.verb])
    if static_pods.is_static(act) and act.verb == "restart":
        return static_pods.restart(act, member.state)
    if act.verb == "restart" and member.state == State.PAUSED:
        member.set_state(State.STOPPED)
    member.set_state(turn.result)
    act.record_state(turn.result)
    if act.verb == "restart" and member.hard_state.blank:
        return f"{_quorum_message(act)}; {wordings.WIPED_RESTART}"
    if static_pods.is_static(act) and (note := static_pods.after(act)):
        return f"{_quorum_message(act)}; {note}"
    return _quorum_message(act)


def wipe_member(act: Act) -> str:
    """Take a stopped member's disk, unless the others could not make a majority without its copy."""
    member, voters = act.member, committed_configuration(act.transaction.members).voters
    if member.state != State.STOPPED:
        raise act.refuse(wordings.ALREADY["wipe"])
    remember = [one for one in act.transaction.members if one.id in voters and not one.hard_state.blank]
    if member in remember and len(remember) - 1 < needed(len(voters)):
        raise act.refuse(wordings.LAST_COPIES)
    member.wipe()
    return _quorum_message(act)


def _quorum_message(act: Act) -> str:
    left = wordings.members_left(act.transaction.quorum_state())
    return f"{wordings.PAST[act.verb].format(target=act.target)}: {left}"


# -- Components, nodes and pods -----------------------------------------------------------------------------------------


def turn_component(act: Act) -> str:
    """Stop, start, pause or resume a component. Each start is counted, so that everybody knows a new process."""
    row = Component.objects.get(cluster=act.cluster, target=act.target)
    turn = TURNS[act.verb]
    if row.state not in turn.sources:
        raise act.refuse(wordings.ALREADY[act.verb])
    if static_pods.is_static(act) and act.verb == "restart":
        return static_pods.restart(act, row.state)
    is_in_daemon_set = act.cluster.is_kubeadm and row.kind == controlplane.KUBE_PROXY
    if is_in_daemon_set and row.state == State.STOPPED:
        raise NothingToDo(static_pods.NO_PROXY_POD.format(target=act.target, node=row.node))
    row.state, row.since = turn.result, act.now
    if act.verb == "restart":
        row.starts += 1
        if row.kind == "node":  # a kernel begins without rules, whether or not a kube-proxy comes to write them
            KernelTable.objects.filter(cluster=act.cluster, node=row.node, name=KernelTable.RULES).delete()
    if turn.result == State.STOPPED:
        forget(act, row)
    row.save(update_fields=["state", "since", "starts"])
    act.record_state(turn.result)
    if row.kind == "node" and static_pods.follow_machine(act, row.node):
        return _quorum_message(act)
    message = wordings.PAST[act.verb].format(target=act.target)
    if is_in_daemon_set and act.verb == "kill":
        return static_pods.RESTARTS.format(target=act.target, node=row.node)
    return f"{message}: {note}" if static_pods.is_static(act) and (note := static_pods.after(act)) else message


def add_standby(act: Act) -> str:
    """Start a second process of the kind, which waits for the Lease of the first."""
    if act.cluster.is_kubeadm:
        raise act.refuse(static_pods.ONE_PER_NODE)
    first = Component.objects.get(cluster=act.cluster, target=act.target)
    name = f"{first.kind}-2"
    if Component.objects.filter(cluster=act.cluster, target=name).exists():
        raise act.refuse(wordings.HAS_STANDBY.format(kind=first.kind, name=name))
    Component.objects.create(cluster=act.cluster, target=name, kind=first.kind, since=act.now, settings=first.settings)
    return wordings.STANDS_BY.format(name=name, kind=first.kind)


def terminate_machine(act: Act) -> str:
    """The cloud takes a machine back, with all that runs on it and its disk. What the cluster's objects say of it stays
    until somebody asks the cloud."""
    node = Component.objects.get(cluster=act.cluster, target=act.target).node
    links.forget(act)
    static_pods.follow_machine(act, node)
    VolumeContent.objects.filter(cluster=act.cluster, node=node, key__regex=VolumeContent.ON_MACHINE).delete()
    for model in NODE_DISK:
        model._default_manager.filter(cluster=act.cluster, node=node).delete()
    components = Component.objects.filter(cluster=act.cluster, node=node)
    Fault.open(act.cluster.pk).filter(target__in=components.values("target")).update(healed=act.now)
    components.delete()
    return wordings.TERMINATED.format(target=act.target)


def kill_pod(act: Act) -> str:
    """Ask the node's driver to kill the Pod's processes.

    The driver journals the fault, so the row's `peer` holds the author.
    """
    _, namespace, name = act.target.split("/", 2)
    pod = ClusterObject.objects.get(cluster=act.cluster, resource="pods", namespace=namespace, name=name)
    if not orjson.loads(pod.value)["spec"].get("nodeName"):
        raise act.refuse(wordings.NO_PROCESSES)
    if Fault.objects.filter(cluster=act.cluster, kind=KILL_POD, target=act.target, healed=None).exists():
        raise act.refuse(wordings.ALREADY_KILLED)
    author = act.by[:ARGUMENT_MAX]
    Fault.objects.create(cluster=act.cluster, kind=KILL_POD, target=act.target, peer=author, since=act.now)
    return wordings.KILLS.format(pod=f"{namespace}/{name}")


def switch_mode(act: Act) -> str:
    """Start a kube-proxy with another `--proxy-mode`, the `peer`: a new process, if one runs."""
    row = Component.objects.get(cluster=act.cluster, target=act.target)
    if act.peer not in ProxyMode.values:
        raise act.refuse(wordings.MODES)
    if row.mode == act.peer:
        raise act.refuse(wordings.MODE_ALREADY)
    row.mode = act.peer
    if row.state != State.STOPPED:
        row.starts, row.state, row.since = row.starts + 1, State.RUNNING, act.now
    row.save(update_fields=["mode", "starts", "state", "since"])
    act.record_state(row.state)
    message = wordings.SWITCHED if row.state == State.RUNNING else wordings.SWITCHES
    return message.format(target=act.target, peer=act.peer)


Handler = Callable[[Act], str]

TURNED: dict[str, Handler] = dict.fromkeys(TURNS, turn_component)
WATCHES: dict[str, Handler] = {"drop": lose_event, "relist": list_anew}
ROLE_VERBS: dict[str, Handler] = {"take-over": manual_roles.take_over, "hand-back": manual_roles.hand_back}
CONTROLLER_VERBS: dict[str, Handler] = {"disable": controllers.disable, "enable": controllers.enable, **ROLE_VERBS}
API_SERVER_LINKS: dict[str, Handler] = {"block": impairing.impair, "clear": impairing.clear}
"""The verbs for which it matters that `apiserver` is the target and the node is the peer."""


def impairments_of(kind: str) -> dict[str, Handler]:
    """Return the verbs that inject and end the impairments of a kind of target."""
    verbs = [each.verb for each in IMPAIRMENTS.values() if kind in each.targets]
    return {**dict.fromkeys(verbs, impairing.impair), "clear": impairing.clear, "heal": links.heal}


TABLE: dict[str, dict[str, Handler]] = {
    "member": {
        **dict.fromkeys(TURNS, turn_member),
        "wipe": wipe_member,
        "partition": links.partition,
        "promote": joining.promote_member,
        "remove": joining.remove_member,
        **impairments_of("member"),
        **raft.MEMBER_VERBS,
        "defrag": space.defragment,
    },
    "component": TURNED | WATCHES,
    "kube-proxy": TURNED | WATCHES | {"switch": switch_mode},
    ELECTED: TURNED | WATCHES | {"replicate": add_standby} | ROLE_VERBS,
    CONTROLLER: CONTROLLER_VERBS,
    "node": TURNED
    | {
        "terminate": terminate_machine,
        "partition": links.partition,
        "exhaust": burdens.exhaust,
        "relieve": burdens.relieve,
        **impairments_of("node"),
    },
    MACHINE: {ADD: joining.add},
    POD: {"kill": kill_pod, **impairments_of(POD)},
    SERVICE: {"load": burdens.load, "unload": burdens.unload, **impairments_of(SERVICE)},
    ETCD: {"split": links.split, **impairments_of(ETCD), **raft.GROUP_VERBS, **space.VERBS},
    NODES: {"split": links.split, **impairments_of(NODES)},
    POOL: {**dict.fromkeys(POOL_FAULTS, burdens.fail_pool), "clear": burdens.clear_pool, "heal": burdens.clear_pool},
}
VERBS = tuple(dict.fromkeys(verb for handlers in TABLE.values() for verb in handlers))
