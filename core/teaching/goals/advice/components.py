"""Finds a component that is not running, although the lesson has not asked the student to stop it."""

import re
from collections.abc import Sequence

from django.db.models import QuerySet

from core.analysis.gaps.availability import active_instance
from core.journal.events import ComponentChanged
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import node_of
from core.lib.language import noted
from core.lib.language.notes import Mould
from core.models import Component
from core.models.prepared import prepared
from core.teaching.exercise_format.deviations import HAS_FAULT
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression
from core.teaching.goals.advice.near_misses import Advice
from core.teaching.goals.observations import is_unready

WRONG_COMPONENT = noted("You stopped {name}, but this goal is about {target}.")
OTHER_COMPONENT = noted("You stopped {name}, but this goal is about another component.")
ONLY_PAUSED = noted("You paused {name}, but this goal needs you to kill it.")
NOT_RUNNING = noted("The component {name} is not running, which can keep this goal open. Start it again.")
FOLLOWER = noted("You stopped the follower {name}, so {target} is still the leader. Start the follower again.")
STILL_RUNNING = noted("The component {name} is still running. What you have done has not stopped it.")
ETCD = noted("The state of etcd is: {reason}.")
FSYNC = noted("The slow disks take this long for an fsync: {verbatim}.")
FSYNC_AND_FAST = noted("The disk is still fast on {name}. The slow disks take this long for an fsync: {verbatim}.")
NO_SLOW_DISK = noted("No member has a slow disk.")
PARTITIONED = noted("The only partitioned links are: {verbatim}.")
NO_PARTITION = noted("No network link is partitioned. The state of etcd is: {reason}.")
LEADER = noted("{reason} The current leader is {name}.")
ON_FAULTS = re.compile(r"\bparts\b|== .(fault|component)\b")
ON_ETCD = r"etcd|members|roles|raft|fsync|quorum"
STOPPED = Expression("journal.filter(e, e.kind == 'fault' && e.verb in ['kill', 'stop', 'pause']).map(e, e.target)")
ELECTED = Expression("journal.exists(e, e.kind == 'raft.role' && e.role == 'leader')")
NEEDS_ELECTION = re.compile(r"(?<!!)journal\.exists\([^()]*\.role == .leader")


def _states(context: CelContext, goal: Expression) -> dict[str, str]:
    """Return the state of each component and etcd member, or nothing if all run. That is cheaper to find out."""
    context.inputs.kinds.add(ComponentChanged.kind)
    needs_members = bool(re.search("etcd-|leader", goal.text) and context.ask(STOPPED))
    context.inputs.is_volatile |= needs_members
    return context.read_parts() if needs_members or _not_running(context.view.cluster.pk) else {}


@prepared
def _not_running(cluster_id: int) -> QuerySet[Component, tuple[int]]:
    return Component.objects.filter(cluster_id=cluster_id).exclude(state="running").values_list("pk")[:1]


def stopped_component(context: CelContext, goal: Expression, steps: Sequence[str]) -> Advice | None:
    """`steps` has the source of the goals of each step, up to the current one."""
    states = _states(context, goal)
    down = [name for name, state in states.items() if state != "running" and not _is_intended(name, steps)]
    down = [name for name in down if not context.view.is_taken_over(name)]
    down.sort(key=lambda name: not name.startswith("node/"))  # a node takes its processes with it
    stopped = [name for name in context.ask(STOPPED) if name in down] if down else []  # in this step
    if stopped and NEEDS_ELECTION.search(goal.text):
        roles = context.read_roles()
        leaders = [name for name, role in roles.items() if role == "leader" and states.get(name) == "running"]
        if leaders and stopped[-1] in roles and not context.ask(ELECTED):
            return Advice(FOLLOWER.format(name=stopped[-1], target=leaders[0]), ("leader",))
    for name in (each for each in states if _names(goal.text, each) and re.search("stopped|kill", goal.text)):
        if states[name] == "paused":
            return Advice(ONLY_PAUSED.format(name=name), (name,))
        if states[name] == "running" and stopped:
            text = WRONG_COMPONENT.format(name=stopped[-1], target=name)
            return Advice(text, (name,), expected=name, fallback=OTHER_COMPONENT.format(name=stopped[-1]))
    blocking = (name for name in down if _blocks(context, name, goal) and not _has_running_replica(context, name))
    return next((Advice(NOT_RUNNING.format(name=name), (name,)) for name in blocking), None)


def unaffected_component(
    context: CelContext, goal: Expression, goals: Sequence[Expression], *, has_tried: bool
) -> Advice | None:
    """Report a fault on a component that none of the step's `goals` is about, or else the state of those that one is."""
    source = " ".join(each.text for each in goals)
    for name in reversed(context.ask(STOPPED) if ON_FAULTS.search(goal.text) else []):
        kind = name.partition("/")[0]
        if not re.search(ON_ETCD if kind.startswith("etcd-") else re.escape(kind), source):
            return Advice(OTHER_COMPONENT.format(name=name), (), False)
    is_on_etcd = goal.names & {"cuts", "fsync", "roles"} or "quorum" in goal.text
    if is_on_etcd and (has_tried or context.ask(HAS_FAULT)) and (text := _etcd_state(context, goal)):
        context.inputs.is_volatile = True
        return Advice(text, (text,), False)
    if has_tried and "parts" in goal.names:
        for name, state in context.read_parts().items():
            if state == "running" and re.search(rf"{re.escape(name)}\W* (== .stopped|!= .running)", goal.text):
                return Advice(STILL_RUNNING.format(name=name), (name,), False, name)
    return None


def _etcd_state(context: CelContext, goal: Expression) -> str:
    leaders = ", ".join(name for name, role in context.read_roles().items() if role == "leader")
    if "fsync" in goal.names:
        fsync = context.read_fsync()
        slow = ", ".join(f"{name} {time:g} s" for name, time in fsync.items() if time)
        fast = ", ".join(name for name in context.read_roles() if not fsync.get(name))
        sentence = FSYNC_AND_FAST if fast else FSYNC
        state = sentence.format(verbatim=slow, name=fast) if slow else NO_SLOW_DISK
    elif cuts := context.read_cuts():
        state = PARTITIONED.format(verbatim=", ".join(cut.replace(" ", " ↔ ") for cut in cuts))
    else:
        return (NO_PARTITION if "cuts" in goal.names else ETCD).format(reason=context.view.status["etcd"]["say"])
    return LEADER.format(reason=state, name=leaders) if leaders else state


def is_about_waiting(advice: Advice) -> bool:
    """Return whether advice asks the student to start a component, which does not help with a goal that is lost."""
    return Mould.of(NOT_RUNNING, NOT_RUNNING, "").values(advice.text) is not None


def _names(source: str, name: str) -> bool:
    return bool(re.search(rf"(parts\.|parts\[.|target == .){re.escape(name)}(?![\w/-])", source))


def _names_any_node(source: str, name: str) -> bool:
    """Whether the goals let the student choose which node to stop."""
    return name.startswith("node/") and "target.startsWith('node/')" in source


def _is_intended(name: str, steps: Sequence[str]) -> bool:
    node = f"node/{name.partition('/')[2]}"
    naming = [each for each in steps if _names(each, name) or _names(each, node) or _names_any_node(each, name)]
    return bool(naming) and (naming[-1] == steps[-1] or "running" not in naming[-1])


def _has_running_replica(context: CelContext, name: str) -> bool:
    part = context.view.parts.get(name)
    return part is not None and active_instance(context.view, part).runs


def _blocks(context: CelContext, name: str, goal: Expression) -> bool:
    kind, _, node = name.partition("/")
    uses_network = "connect(" in goal.text or "traffic" in goal.text
    needs_pods = uses_network or bool(re.search(r"\bstatus\b|\bpods\b|endpoint", goal.text))
    if list(goal.resources) == ["nodes"] and node:
        is_meant = f"'{node}'" in goal.text or "metadata.name" not in goal.text
        return kind in ("node", "kubelet") and is_meant and bool(context.view.objects.get("nodes", "", node))
    if kind == "apiserver":
        return not node and bool(goal.names & {"objects", "history"})
    if kind == "controller-manager":
        return not node and needs_pods
    if kind == "kube-proxy":
        return uses_network
    waiting = {node_of(pod) or "" for pod in context.list_objects("pods") if is_unready(pod) or is_deleting(pod)}
    return (kind == "node" and uses_network) or (needs_pods and node in waiting and bool(node or kind == "scheduler"))
