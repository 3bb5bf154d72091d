"""Prints the scheduler's diagnosis of a pending Pod."""

from collections.abc import Iterator
from difflib import get_close_matches

from core.analysis.references.inputs import Inputs, PodSource
from core.analysis.references.model import Field, Reference
from core.analysis.references.scheduling import reference_of
from core.analysis.why.answer import Clause, Verdict, fails, holds, waits
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import ADD_LABEL, FOUND_MAX, replica_fields, with_advice, with_field
from core.analysis.why.node_capacity import blocked_rollout, insufficient_resource, lost_nodes
from core.analysis.why.shared_sentences import RECREATE_VOLUME
from core.analysis.why.subjects import Subject
from core.analysis.why.tolerations import NearToleration, all_taints, near_toleration, with_toleration_corrected
from core.analysis.why.view import View
from core.kubernetes.scheduler.diagnosis import Diagnosis, Outcome
from core.kubernetes.scheduler.framework import Rule
from core.kubernetes.scheduler.plugins.noderesources import insufficient_resources
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube import taints
from core.lib.kube.checks import Check
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import labels_of
from core.lib.kube.selectors import matches
from core.lib.kube.storage import CLASSES, VOLUMES
from core.lib.language import marked, tr

TAINTED = "spec.taints"
CROWDING = Rule.ANTI_AFFINITY, Rule.EXISTING_ANTI_AFFINITY, Rule.HOST_PORT, Rule.EXCLUSIVE_CLAIM, Rule.SPREAD
TEXTS: dict[str, str] = {
    Rule.NODE_AFFINITY: marked("{subject} requires a node with {desired}, which rules out {nodes}"),
    Rule.VOLUME_NODE: marked("The PersistentVolume {key} requires a node with {desired}, which rules out {nodes}"),
    Rule.CLASS_TOPOLOGY: marked("The StorageClass {key} provisions volumes only for {desired}, not on {nodes}"),
    Rule.TOPOLOGY_LABEL: marked("{subject} uses the topologyKey {desired}, but these nodes lack the label: {nodes}"),
    Rule.AFFINITY: marked("{subject} has an affinity to Pods with {desired}, but none shares its {key} with {nodes}"),
    Rule.ANTI_AFFINITY: marked(
        "{subject} has an anti-affinity to Pods with {desired} by {key}, which rules out {nodes}"
    ),
    Rule.EXISTING_ANTI_AFFINITY: marked("{subject} is kept off {nodes} by the anti-affinity of {pods}"),
    Rule.HOST_PORT: marked("{subject} needs host port {desired}, which is in use on {nodes} by {pods}"),
    Rule.EXCLUSIVE_CLAIM: marked("{subject} needs the ReadWriteOncePod claim {desired}, which {pods} already uses"),
    Rule.REQUEST: marked("{subject} needs {key}={desired}, which is more than is free on {nodes}"),
    Rule.SPREAD: marked("{subject} would violate its topology spread constraint on {key}. Pods per domain: {desired}"),
    Rule.OTHER: marked("The scheduler rules out {nodes}: {desired}"),
}
ADVICE: dict[str, str] = {
    Rule.NODE_AFFINITY: ADD_LABEL,
    Rule.VOLUME_NODE: RECREATE_VOLUME,
    Rule.CLASS_TOPOLOGY: marked("Allow a topology that has nodes, or use another StorageClass."),
    Rule.TOPOLOGY_LABEL: ADD_LABEL,
    Rule.AFFINITY: marked("Correct the rule, or start those Pods. By default, only Pods in the same namespace count."),
    Rule.ANTI_AFFINITY: marked("Run fewer replicas, add nodes, or relax the rule and delete the Pods that have it."),
    Rule.EXISTING_ANTI_AFFINITY: marked("Add a node, or replace the running Pods that have this rule."),
    Rule.HOST_PORT: marked("Remove hostPort and use a Service, or run at most one such Pod on each node."),
    Rule.EXCLUSIVE_CLAIM: marked("Give each Pod its own claim, or run only one Pod."),
    Rule.SPREAD: marked("Add nodes to the emptiest domain, or relax maxSkew, minDomains or nodeTaintsPolicy."),
}
SPARE_NODES: dict[str, str] = {
    Rule.AFFINITY: marked(
        "No Pod with {desired} runs on {nodes}. Run more of those Pods and spread them over the nodes, "
        "for example with an anti-affinity, or run fewer replicas of this one."
    ),
    Rule.NODE_AFFINITY: marked(
        "Only the requirement {desired} keeps the Pod off {nodes}. "
        "Label more nodes, relax that requirement, or run fewer replicas."
    ),
}
"""Replaces the advice to add nodes if other nodes have room, but fail this rule. A new node would fail it too."""
TAINTS = {
    taints.NOT_READY: marked("New Pods cannot be scheduled on {nodes}: not ready"),
    taints.UNREACHABLE: marked("New Pods cannot be scheduled on {nodes}: unreachable"),
    taints.UNSCHEDULABLE: marked("New Pods cannot be scheduled on {nodes}: cordoned"),
    taints.MEMORY_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: memory pressure"),
    taints.DISK_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: disk pressure"),
    taints.PID_PRESSURE: marked("New Pods cannot be scheduled on {nodes}: PID pressure"),
    taints.NETWORK_UNAVAILABLE: marked("New Pods cannot be scheduled on {nodes}: network not configured"),
    taints.UNINITIALIZED: marked(
        "New Pods cannot be scheduled on {nodes}: not yet initialized by the cloud controller manager"
    ),
    taints.SHUTDOWN: marked("New Pods cannot be scheduled on {nodes}: shut down at the cloud provider"),
}
"""The meaning of the built-in taints."""
OTHER_TAINT = marked("The taint {key} keeps {object} off {nodes}: the Pod has no matching toleration")


def explained(view: View, pod: Subject) -> list[Clause]:
    """Explain the rules that no node passes, and those that ruled out other nodes."""
    inputs, info = Inputs(view, None, reads_nodes=False), pod_info(pod.obj)
    diagnosis = Diagnosis(inputs.get, inputs.all, inputs.all("pods"))
    outcomes = list(diagnosis.outcomes(info))
    unmet = {each.check.rule for each in outcomes if not each.passed}
    if not unmet:
        nodes = [each.name for each in diagnosis.cache.order if diagnosis.fits(info, each)][:1]
        text = marked("No node was suitable at the last attempt, but {node} is now")
        return [waits(tr(text, node=name), f"node/{name}") for name in nodes]
    clauses: list[Clause] = []
    for outcome in outcomes:
        rule, nodes = outcome.check.rule, [name for name, check in outcome.checks.items() if not check.is_met]
        if outcome.passed:  # a node that is too small anyway has decided nothing
            nodes = [name for name in nodes if not insufficient_resources(info, diagnosis.cache.nodes[name])[1]]
        if not nodes or (rule == Rule.EXISTING_ANTI_AFFINITY and Rule.ANTI_AFFINITY in unmet):
            continue
        reference = reference_of(inputs, PodSource(pod.field_at(), pod.obj), outcome)
        if rule == Rule.TOLERATION:
            is_relevant = not outcome.passed or unmet.isdisjoint({Rule.NODE_AFFINITY, Rule.VOLUME_NODE})
            clauses += tainted(view, pod, outcome, nodes if is_relevant else [], reference)
        elif rule == Rule.REQUEST and not outcome.passed:
            clauses += insufficient_resource(view, pod, diagnosis, outcome, reference)
        else:
            clause = _clause(view, pod, outcome, nodes, reference)
            is_crowded = rule in (Rule.ANTI_AFFINITY, Rule.EXISTING_ANTI_AFFINITY) and not outcome.passed
            advice = _spare_nodes_advice(pod, diagnosis, outcomes) if is_crowded else ""
            clauses.append(with_advice(clause, advice) if advice else clause)
    lost, rollout = list(lost_nodes(view, info, diagnosis)), list(blocked_rollout(view, info, diagnosis))
    if lost or (rollout and Rule.REQUEST not in unmet):  # the Pod's rules are sound
        clauses = [each._replace(mismatch=each.mismatch and each.mismatch._replace(advice="")) for each in clauses]
    return [*lost, *rollout, *sorted(clauses, key=lambda each: each.verdict == Verdict.HOLDS)]


def _spare_nodes_advice(pod: Subject, diagnosis: Diagnosis, outcomes: list[Outcome]) -> str:
    """Name the nodes that only one other rule excludes. More Pods do not help an affinity to the Pod's own labels."""
    narrowing = [
        each for each in outcomes if each.check.rule in SPARE_NODES and 0 < len(each.passed) < len(each.checks)
    ]
    obstacles = diagnosis.only_obstacles(pod_info(pod.obj)) if narrowing else {}
    for check in (each.check for each in narrowing):
        nodes = [name for name, obstacle in obstacles.items() if obstacle[:3] == check[:3]]
        if nodes and not _selects_itself(pod, check):
            return tr(SPARE_NODES[check.rule], desired=check.desired, nodes=short_list(nodes))
    return ""


def _selects_itself(pod: Subject, check: Check) -> bool:
    selector = value_at(pod.obj, (*check.path, "labelSelector")) if check.rule == Rule.AFFINITY else None
    return selector is not None and matches(selector, labels_of(pod.obj))


def _clause(view: View, pod: Subject, outcome: Outcome, nodes: list[str], reference: Reference | None) -> Clause:
    check, checks = outcome.check, [outcome.checks[name] for name in nodes]
    own = pod.field_at(*check.path)
    fields = [field for each in checks for field in each.fields or each.found]
    names = {"nodes": short_list(nodes), "pods": short_list(sorted({each.name for each in fields}))}
    text = tr(TEXTS[check.rule], subject=pod.first, desired=check.desired, key=check.key, **names)
    fields += [own, *replica_fields(view, [own, *fields] if check.rule in CROWDING else [])]
    clause = fails(text, pod.address, ".".join(map(str, check.path[:2])), fields=fields)
    if outcome.passed or check.rule not in ADVICE:
        return clause
    found = "" if check.rule in CROWDING else _nearest(view, check, reference)
    if found:
        clause = clause._replace(text=f"{clause.text} {tr('Found instead: {values}.', values=found)}")
    if check.rule == Rule.VOLUME_NODE:
        own = Field(VOLUMES, "", check.key, ("spec", "nodeAffinity"))
    elif check.rule == Rule.CLASS_TOPOLOGY:
        own = Field(CLASSES, "", check.key, ("allowedTopologies",))
    elif check.rule == Rule.EXISTING_ANTI_AFFINITY:
        own = fields[0]
    return with_field(view, clause, own, check.desired, found, tr(ADVICE[check.rule]), reference)


def _nearest(view: View, check: Check, reference: Reference | None) -> str:
    """Return the other values of the required labels, or else the node label with the most similar spelling."""
    values = {each.value for each in (reference or check).found} - {"", check.desired}
    if values or check.rule == Rule.AFFINITY:
        return short_list(sorted(values), FOUND_MAX)
    labels = {f"{key}={value}" for node in view.objects.all("nodes") for key, value in labels_of(node).items()}
    return "".join(get_close_matches(check.desired, labels, n=1, cutoff=0.7))


def tainted(
    view: View, pod: Subject, outcome: Outcome, nodes: list[str], reference: Reference | None
) -> Iterator[Clause]:
    """Yield each untolerated taint. That of the control plane is a mistake only if the Pod has no other node."""
    groups, own = group_by(nodes, lambda name: outcome.checks[name].key), pod.field_at("spec", "tolerations")
    for key, names in sorted(groups.items(), key=lambda each: each[0] not in TAINTS):
        taint = outcome.checks[names[0]].found[0].value
        text = tr(TAINTS.get(key, OTHER_TAINT), nodes=short_list(names), key=taint, object=pod.it)
        fields = [field for name in names for field in outcome.checks[name].fields]
        is_usual = key == ROLE_LABEL and (len(groups) > 1 or outcome.passed)
        clause = (holds if is_usual else fails)(text, f"node/{names[0]}", TAINTED, fields=fields)
        if key not in TAINTS and not is_usual:
            written = ", ".join(each for each in outcome.check.desired.split(", ") if each.split(":")[0] not in TAINTS)
            advice = tr("Add a toleration with the taint's key, value and effect, or remove the taint.")
            if written:
                clause = clause._replace(text=f"{clause.text} {tr('It tolerates only {taints}.', taints=written)}")
            if near := None if view.hidden else _near_toleration(view, pod, names[0]):
                clause, advice = clause._replace(text=f"{clause.text} {near.text}."), near.advice
            clause = with_field(view, clause, own, written, taint, advice, None if outcome.passed else reference)
            if near:
                clause = with_toleration_corrected(clause, PodSource(pod.field_at(), pod.obj), near)
        yield clause


def _near_toleration(view: View, pod: Subject, node: str) -> NearToleration | None:
    tolerations = pod.obj["spec"].get("tolerations") or ()
    taint = taints.first_untolerated(taints.taints_of(view.find("nodes", "", node)), tolerations)
    return near_toleration(pod.obj, taint, all_taints(view)) if taint else None
