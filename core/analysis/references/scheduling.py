"""References from a Pod's constraints to nodes.

A scheduled Pod is compared with its node. For a pending Pod, each constraint filters the nodes that the earlier ones
have left, so constraints that only conflict with each other are broken too.
"""

from collections.abc import Callable, Iterator
from decimal import Decimal
from functools import lru_cache, partial
from typing import NamedTuple

from core.analysis.references.inputs import PODS, Inputs, PodSource, labels_field
from core.analysis.references.model import Field, Kind, Path, Reference, State
from core.analysis.references.selectors import nearest_labels, pod_labels
from core.kubernetes.apiserver.tables.columns import selector_text
from core.kubernetes.scheduler.affinity import AffinityTerm
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.plugins.nodeaffinity import is_matched
from core.kubernetes.scheduler.plugins.noderesources import INSUFFICIENT, TOO_MANY_PODS, insufficient_resources
from core.kubernetes.scheduler.podinfo import PodInfo, pod_info
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import host_ports, is_finished, node_of
from core.lib.kube.quantities import write, write_size
from core.lib.kube.taints import first_untolerated
from core.lib.language import Phrase, phrase

NODES, REQUIRED = "nodes", "requiredDuringSchedulingIgnoredDuringExecution"
NO_NODE = phrase("No node matches {selector}.")
FOUND_MAX = 20  # nodes or Pods that one constraint lists


class Constraint(NamedTuple):
    """A test of nodes. `fields` returns what it finds on one, and `reason` applies if none passes."""

    kind: Kind
    path: Path
    desired: str
    accepts: Callable[[NodeInfo], bool]
    fields: Callable[[NodeInfo], list[Field]]
    reason: Phrase
    rank: Callable[[NodeInfo], int] = lambda node: 0  # decides which nodes are listed if there are too many


def constraints(inputs: Inputs) -> Iterator[Reference]:
    """Yield the required affinities, the tolerations and the requests of Pods. Equal Pods are evaluated once."""
    pods = [each for each in inputs.pods if not is_finished(each.pod)]
    nodes = _nodes(inputs, counts_pods=not all(node_of(each.pod) for each in pods)) if pods else {}
    known: dict[str, list[Reference]] = {}
    for source in pods:
        pod, node = pod_info(source.pod), node_of(source.pod)
        if node and node not in nodes:
            yield inputs.by_name(Kind.NODE_AFFINITY, source.field(("spec", "nodeName"), node), (NODES, "", node))
            continue
        if node and not (pod.node_selector or pod.spec.get("affinity") or nodes[node].hard_taints):
            for name, path, text in _amounts(source, pod):  # the usual case needs no constraints
                if path != ("spec",):
                    yield Reference(
                        Kind.REQUEST,
                        source.field(path, text),
                        text,
                        tuple(_capacity(pod, name, nodes[node])),
                        State.MET,
                    )
            continue
        requests = [(path, container.get("resources")) for path, container in source.containers()]
        placement = (node, pod.node_selector, pod.spec.get("affinity"), pod.tolerations, pod.host_ports)
        key = repr((placement, requests, pod.demand, pod.namespace, pod.affinity and pod.labels))
        if key not in known:
            known[key] = list(_evaluate(inputs, source, pod, [nodes[node]] if node else list(nodes.values())))
        for each in known[key]:
            yield each._replace(source=source.field(each.source.path, each.source.value))


def terms_text(terms: list[Obj]) -> str:
    """Return the terms of a node selector as one line."""
    return " | ".join(",".join(map(_requirement_text, _requirements(term))) for term in terms)


def node_labels(node: Obj, terms: list[Obj]) -> Field:
    """Return the labels of a node that the terms ask about, or its name."""
    keys = {each.get("key", "") for term in terms for each in _requirements(term)}
    return (
        Field.of(NODES, node, (), key_of(node).name) if keys == {"metadata.name"} else labels_field(NODES, node, keys)
    )


def _nodes(inputs: Inputs, *, counts_pods: bool) -> dict[str, NodeInfo]:
    nodes = {}
    for node in inputs.all(NODES):
        info = nodes[key_of(node).name] = NodeInfo(key_of(node).name)
        info.set_node(node)
    for pod in inputs.all(PODS) if counts_pods else ():
        if node_of(pod) in nodes and not is_finished(pod):
            nodes[node_of(pod)].add(pod_info(pod))
    return nodes


def _evaluate(inputs: Inputs, source: PodSource, pod: PodInfo, nodes: list[NodeInfo]) -> Iterator[Reference]:
    tolerations = [_tolerations(pod)] if any(node.hard_taints for node in nodes) else []
    for each in (
        *_node_affinity(pod),
        *tolerations,
        *_pod_affinity(inputs, pod),
        *_host_ports(source, pod),
        *_requests(source, pod),
    ):
        is_scheduled = bool(node_of(pod.pod))
        passed = nodes if is_scheduled and each.kind != Kind.NODE_AFFINITY else list(filter(each.accepts, nodes))
        nodes = passed or nodes
        listed = sorted(nodes, key=each.rank)[:FOUND_MAX] if len(nodes) > FOUND_MAX else nodes
        found = tuple(dict.fromkeys(field for node in listed for field in each.fields(node)))
        reference = Reference(each.kind, source.field(each.path, each.desired), each.desired, found, State.MET)
        if passed:
            # Tolerations without a taint and the Pod slot matter only if they fail.
            if (found or each.kind != Kind.TOLERATION) and each.path != ("spec",):
                yield reference
        elif is_scheduled:
            yield reference.unmet(phrase("The labels of the Pod's node do not match any more."), State.STALE)
        elif nodes:
            yield reference.unmet(each.reason)


def _node_affinity(pod: PodInfo) -> Iterator[Constraint]:
    if not pod.node_selector and pod.node_required is None:
        return
    labels = [{"key": key, "operator": "In", "values": [value]} for key, value in pod.node_selector]
    required = pod.spec["affinity"]["nodeAffinity"][REQUIRED]["nodeSelectorTerms"] if pod.node_required else [{}]
    terms = [{"matchExpressions": labels + _requirements(term)} for term in required]
    yield Constraint(
        Kind.NODE_AFFINITY,
        ("spec", "nodeSelector") if labels else ("spec", "affinity", "nodeAffinity"),
        terms_text(terms),
        lambda node: is_matched(pod, node.labels, node.name),
        lambda node: [node_labels(node.node or {}, terms)],
        NO_NODE.format(selector=terms_text(terms)),
    )


def _tolerations(pod: PodInfo) -> Constraint:
    def taints(node: NodeInfo) -> list[Field]:
        """A taint that came after the Pod was scheduled is left out, unless the Pod tolerates it."""
        shown = (
            each for each in node.hard_taints if not (node_of(pod.pod) and first_untolerated([each], pod.tolerations))
        )
        text = ", ".join(map(_taint_text, shown))
        return [Field(NODES, "", node.name, ("spec", "taints"), text)] if text else []

    return Constraint(
        Kind.TOLERATION,
        ("spec", "tolerations"),
        ", ".join(map(_taint_text, pod.tolerations)),
        lambda node: first_untolerated(node.hard_taints, pod.tolerations) is None,
        taints,
        phrase("Each eligible node has a taint that the Pod does not tolerate."),
    )


def _pod_affinity(inputs: Inputs, pod: PodInfo) -> Iterator[Constraint]:
    if pod.affinity:
        for field, terms in (("podAffinity", pod.affinity.required), ("podAntiAffinity", pod.affinity.anti_required)):
            yield from (_affinity_term(inputs, pod, field, index, term) for index, term in enumerate(terms))


def _affinity_term(inputs: Inputs, pod: PodInfo, field: str, index: int, term: AffinityTerm) -> Constraint:
    selector = pod.spec["affinity"][field][REQUIRED][index].get("labelSelector") or {}
    is_anti, is_scheduled = field == "podAntiAffinity", bool(node_of(pod.pod))
    if term not in inputs.domains:
        inputs.domains[term] = _domains(inputs, term)
    domains = inputs.domains[term]
    is_first = not domains and _matches(inputs, term, pod.pod)

    def accepts(node: NodeInfo) -> bool:
        domain = node.labels.get(term.topology_key)
        return domain not in domains if is_anti else domain is not None and (domain in domains or is_first)

    def fields(node: NodeInfo) -> list[Field]:
        if not (domains or is_anti or is_first or is_scheduled):
            return list(nearest_labels(inputs, pod.namespace, selector)[:FOUND_MAX])
        neighbors = [] if is_anti and is_scheduled else domains.get(node.labels.get(term.topology_key, ""), [])
        return list(pod_labels(neighbors[:FOUND_MAX], selector))

    text = selector_text(selector)
    if is_anti:
        reason = phrase("Each eligible node shares its {key} with a Pod that matches {selector}.")
    else:
        reason = phrase("No eligible node shares its {key} with a Pod that matches {selector}.")
    path = ("spec", "affinity", field, REQUIRED, index)
    return Constraint(
        Kind.POD_AFFINITY, path, text, accepts, fields, reason.format(key=term.topology_key, selector=text)
    )


def _domains(inputs: Inputs, term: AffinityTerm) -> dict[str, list[Obj]]:
    domains: dict[str, list[Obj]] = {}
    for pod in inputs.all(PODS):
        node = inputs.get(NODES, "", node_of(pod))
        if node and term.topology_key in labels_of(node) and not is_finished(pod) and _matches(inputs, term, pod):
            domains.setdefault(labels_of(node)[term.topology_key], []).append(pod)
    return domains


def _matches(inputs: Inputs, term: AffinityTerm, pod: Obj) -> bool:
    name = key_of(pod).namespace
    namespace = inputs.get("namespaces", "", name)
    return term.matches(name, labels_of(namespace) if namespace else {}, labels_of(pod))


def _host_ports(source: PodSource, pod: PodInfo) -> Iterator[Constraint]:
    """The host ports of a pending Pod are a request too."""
    if pod.host_ports and not node_of(pod.pod):
        text = ", ".join(f"{port}/{protocol}" for _, protocol, port in pod.host_ports)
        yield Constraint(
            Kind.REQUEST,
            next((*path, "ports") for path, each in source.containers() if host_ports({"containers": [each]})),
            text,
            lambda node: not any(node.has_conflict(*port) for port in pod.host_ports),
            lambda node: [Field(NODES, "", node.name)],
            phrase("No eligible node has these host ports free: {ports}.", ports=text),
        )


def _requests(source: PodSource, pod: PodInfo) -> Iterator[Constraint]:
    """A request is that of the whole Pod, placed at the first container that has one. Each Pod also needs a Pod slot."""

    def fits(name: str, node: NodeInfo) -> bool:
        reasons, _ = insufficient_resources(pod, node)
        return (TOO_MANY_PODS if name == PODS else INSUFFICIENT.format(resource=name)) not in reasons

    def rank(name: str, node: NodeInfo) -> int:
        return node.requested.get(name, 0) - node.allocatable.get(name, 0)

    for name, path, text in _amounts(source, pod):
        reason = phrase(
            "No eligible node has enough free capacity for {resource}={amount}.", amount=text, resource=name
        )
        yield Constraint(
            Kind.REQUEST, path, text, partial(fits, name), partial(_capacity, pod, name), reason, partial(rank, name)
        )


def _amounts(source: PodSource, pod: PodInfo) -> Iterator[tuple[str, Path, str]]:
    places = (*source.containers(), (("spec",), pod.spec))
    for name, amount in (pod.demand.amounts | ({} if node_of(pod.pod) else {PODS: 1})).items():
        paths = [path for path, each in places if name in ((each.get("resources") or {}).get("requests") or ())]
        yield name, (*paths[0], "resources", "requests", name) if paths else ("spec",), _quantity(name, amount)


def _capacity(pod: PodInfo, name: str, node: NodeInfo) -> list[Field]:
    taken = len(node.pods) if name == PODS else node.requested.get(name, 0)
    amount = node.allocatable.get(name, 0) - (0 if node_of(pod.pod) else taken)
    return [Field(NODES, "", node.name, ("status", "allocatable", name), _quantity(name, max(amount, 0)))]


@lru_cache(maxsize=1024)
def _quantity(resource: str, amount: int) -> str:
    return write(Decimal(amount) / 1000) if resource == "cpu" else write_size(amount)


def _requirements(term: Obj) -> list[Obj]:
    return [*(term.get("matchExpressions") or ()), *(term.get("matchFields") or ())]


def _requirement_text(requirement: Obj) -> str:
    key, operator, values = requirement.get("key"), requirement.get("operator"), requirement.get("values") or []
    if operator == "In" and len(values) == 1:
        return f"{key}={values[0]}"
    return f"{key} {operator} ({','.join(values)})".removesuffix(" ()")


def _taint_text(taint: Obj) -> str:
    name = f"{taint.get('key') or '*'}={taint.get('value') or ''}".removesuffix("=")
    return f"{name}:{taint.get('effect') or ''}".removesuffix(":")
