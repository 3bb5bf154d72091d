"""Members and nodes that join and leave a running cluster: machines that come and go, and what goes with them.

What follows is the cluster's own affair. etcd takes a member in or out by an entry of its log, or refuses
(`etcd.membership`). A node that joins is a machine with a kubelet on it, which registers; how one leaves is the cloud's
affair (`terminate` in `verbs`).
"""

import re
from collections.abc import Callable

from core.journal.events import Before
from core.kubernetes.etcd import membership
from core.kubernetes.etcd.members import MEMBERS_MAX
from core.lib.kube.controlplane import is_control_plane, node_of, number_of
from core.lib.kube.node_addresses import ordinal
from core.models import NODE_DISK, NODES_MAX, Component, State
from core.simulator.faults import manual_roles, wordings
from core.simulator.faults.acts import Act

NODE = "node/"
NEW_MEMBER = re.compile(r"etcd-\d{1,3}")
NEW_NODE = re.compile(r"node/(?=.{3,63}$)[a-z][a-z0-9-]*-([1-9]\d{0,3})")


def add(act: Act) -> str:
    """A machine is set up; its name says what for."""
    if act.transaction.member(act.target) or act.cluster.components.filter(target=act.target).exists():
        raise act.refuse(wordings.THERE_ALREADY)
    if NEW_MEMBER.fullmatch(act.target):
        return add_member(act)
    if NEW_NODE.fullmatch(act.target):
        return add_node(act)
    raise act.refuse(wordings.NO_NEW_NAME)


# -- etcd members -----------------------------------------------------------------------------------------------------


def add_member(act: Act) -> str:
    """It comes as a learner; the leader fills its disk at once, if it can be reached."""
    members = act.transaction.members
    if act.cluster.is_kubeadm and not act.cluster.components.filter(target=f"{NODE}{node_of(act.target)}").exists():
        raise act.refuse(wordings.NO_MACHINE_FOR_MEMBER)
    if len(members) >= MEMBERS_MAX:
        raise act.refuse(wordings.ENOUGH_MEMBERS.format(most=MEMBERS_MAX))
    # An id is never given twice, as a member may be remembered by it: no two changes have the same number.
    id = MEMBERS_MAX + 1 + act.cluster.topology
    return _changed(act, lambda: membership.add(act.transaction, act.target, id))


def promote_member(act: Act) -> str:
    """A learner that has caught up gets its vote."""
    return _changed(act, lambda: membership.promote(act.transaction, act.member))


def remove_member(act: Act) -> str:
    """For good: its disk is gone with it, and whoever comes later under its name is another."""
    return _changed(act, lambda: membership.remove(act.transaction, act.member))


def _changed(act: Act, change: Callable[[], None]) -> str:
    """Raises NothingToDo with etcd's own words; then nothing of it happened."""
    try:
        change()
    except membership.Refused as refusal:
        raise act.refuse(str(refusal)) from None
    quorum = wordings.members_left(act.transaction.quorum_state())
    return f"{wordings.PAST[act.verb].format(target=act.target)}: {quorum}"


# -- Worker nodes -----------------------------------------------------------------------------------------------------


def add_node(act: Act) -> str:
    """A machine on whose disk is nothing. Its addresses follow from its number, so no other may have that."""
    name = act.target.removeprefix(NODE)
    number = name.rpartition("-")[2]
    machines = act.cluster.components.filter(kind="node")
    if act.cluster.is_kubeadm and is_control_plane(name):
        return add_control_plane_node(act, name)
    numbered = (row for row in machines if ordinal(row.node) == ordinal(name))
    if same := next((row for row in numbered if not (act.cluster.is_kubeadm and is_control_plane(row.node))), None):
        raise act.refuse(wordings.NUMBER_TAKEN.format(number=number, node=same.node))
    if machines.count() >= NODES_MAX:
        raise act.refuse(wordings.ENOUGH_NODES.format(most=NODES_MAX))
    add_machine(act, name)
    return wordings.NODE_ADDED.format(node=name)


def add_control_plane_node(act: Act, name: str) -> str:
    """A machine with kubeadm's packages, which has yet to join. Its components stay stopped until their static Pods run."""
    if number_of(name) > MEMBERS_MAX:
        raise act.refuse(wordings.ENOUGH_MEMBERS.format(most=MEMBERS_MAX))
    add_machine(act, name)
    manual_roles.apply_to_new_machine(act.transaction, act.cluster.components.get(target=f"{NODE}{name}"))
    for row in Component.in_static_pods(act.cluster, name, act.now):
        if not act.cluster.components.filter(target=row.target).exists():
            row.state, row.starts = State.STOPPED, 0
            row.save()
            act.transaction.record(Before("component", {row.target: None}))
    return wordings.CONTROL_PLANE_NODE_ADDED.format(node=name)


def add_machine(act: Act, name: str, **settings: object) -> None:
    """Store the rows of a machine with an empty disk."""
    for model in NODE_DISK:  # a driver may have written once more after the last machine of this name was gone
        model._default_manager.filter(cluster=act.cluster, node=name).delete()
    # Its processes are none that a machine of this name had before: no two changes have the same number.
    starts = act.cluster.topology + 2
    Component.objects.bulk_create(Component.on_node(act.cluster, name, act.now, starts, **settings))
