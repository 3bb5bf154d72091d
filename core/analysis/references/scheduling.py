"""References from a Pod's constraints to nodes, as the scheduler's plugins report them."""

from collections.abc import Iterator

from core.analysis.references.inputs import PODS, Inputs, PodSource
from core.analysis.references.model import Kind, Reference, State
from core.analysis.references.selectors import nearest_labels
from core.kubernetes.scheduler.diagnosis import Diagnosis, Outcome
from core.kubernetes.scheduler.framework import REQUIRED, Rule
from core.kubernetes.scheduler.plugins.noderesources import request_checks
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube.checks import FOUND_MAX
from core.lib.kube.pods import is_finished, node_of
from core.lib.language import Phrase, phrase

NO_NODE = phrase("No node matches {desired}.")
NOT_NEAR = phrase("No eligible node shares its {key} with a Pod that matches {desired}.")
NOT_APART = phrase("Anti-affinity: each eligible node shares its {key} with a Pod that matches {desired}.")
RULES: dict[str, tuple[Kind, Phrase]] = {
    Rule.NODE_AFFINITY: (Kind.NODE_AFFINITY, NO_NODE),
    Rule.TOLERATION: (Kind.TOLERATION, phrase("Each eligible node has a taint that the Pod does not tolerate.")),
    Rule.TOPOLOGY_LABEL: (Kind.POD_AFFINITY, phrase("No eligible node has the label {desired}.")),
    Rule.AFFINITY: (Kind.POD_AFFINITY, NOT_NEAR),
    Rule.ANTI_AFFINITY: (Kind.POD_AFFINITY, NOT_APART),
    Rule.HOST_PORT: (Kind.REQUEST, phrase("No eligible node has host port {desired} free.")),
    Rule.REQUEST: (Kind.REQUEST, phrase("No eligible node has enough free capacity for {key}={desired}.")),
}
ONLY_IF_PENDING = Rule.TOLERATION, Rule.TOPOLOGY_LABEL, Rule.HOST_PORT  # a scheduled Pod may fail these


def constraints(inputs: Inputs) -> Iterator[Reference]:
    """Yield the required affinities, the tolerations and the requests of Pods. Equal Pods are evaluated once."""
    pods = [each for each in inputs.pods if not is_finished(each.pod)]
    needs_pods = any(
        not node_of(each.pod) or "podAffinity" in (each.pod["spec"].get("affinity") or ()) for each in pods
    )
    diagnosis = Diagnosis(inputs.get, inputs.all, inputs.all(PODS) if needs_pods else ())
    known: dict[str, list[Reference | None]] = {}
    for source in pods:
        pod, node = pod_info(source.pod), node_of(source.pod)
        if node and not inputs.get("nodes", "", node):
            yield inputs.by_name(Kind.NODE_AFFINITY, source.field(("spec", "nodeName"), node), ("nodes", "", node))
            continue
        if node and not (pod.node_selector or pod.spec.get("affinity") or diagnosis.cache.nodes[node].hard_taints):
            for _, path, text, found, *_ in request_checks(pod, diagnosis.cache.nodes[node]):  # the usual case
                if path != ("spec",):
                    yield Reference(Kind.REQUEST, source.field(path, text), text, found, State.MET)
            continue
        requests = [(path, container.get("resources")) for path, container in source.containers()]
        rules = [pod.spec.get(key) for key in ("nodeSelector", "affinity", "tolerations", "topologySpreadConstraints")]
        key = repr((node or (pod.labels, pod.claims, pod.host_ports), rules, requests, pod.demand, pod.namespace))
        if key not in known:
            known[key] = [reference_of(inputs, source, each) for each in diagnosis.outcomes(pod)]
        for each in filter(None, known[key]):
            yield each._replace(source=source.field(each.source.path, each.source.value))


def reference_of(inputs: Inputs, source: PodSource, outcome: Outcome) -> Reference | None:
    """Return the reference for a rule, or None if it has nothing to show."""
    check, is_scheduled = outcome.check, bool(node_of(source.pod))
    checks = [each for each in outcome.checks.values() if each.is_met or not outcome.passed][:FOUND_MAX]
    is_ignored = check.path == ("spec",) or (check.rule in ONLY_IF_PENDING and not check.is_met)
    if check.rule not in RULES or not checks or (is_scheduled and is_ignored):
        return None
    kind, reason = RULES[check.rule]
    found = tuple(dict.fromkeys(field for each in checks for field in each.found))
    reference = Reference(kind, source.field(check.path, check.desired), check.desired, found, State.MET)
    if outcome.passed or (is_scheduled and kind != Kind.NODE_AFFINITY):
        return reference
    if is_scheduled:
        return reference.unmet(phrase("The labels of the Pod's node do not match any more."), State.STALE)
    if check.rule == Rule.AFFINITY:
        selector = source.pod["spec"]["affinity"]["podAffinity"][REQUIRED][check.path[-1]].get("labelSelector") or {}
        found = nearest_labels(inputs, source.root.namespace, selector)[:FOUND_MAX]
    return reference._replace(found=found).unmet(reason.format(key=check.key, desired=check.desired))
