"""The rules for the names, labels and taints of the nodes that a Pod asks for."""

import re
from collections.abc import Iterator
from itertools import product

from core.analysis.incidents.fixes.proposals.model import Proposal
from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Reference
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.similarity import NO_EVIDENCE, corrected_labels, is_typo
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import container_statuses
from core.lib.kube.taints import taints_of, tolerates

RESERVING_KEY = re.compile(r"(?i)dedicated|reserved|purpose|(?:role|pool|group|type|tier|team|workload|app|node)$")


def node_name(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Name the node with a near name, or let the scheduler choose one if the named node has never existed."""
    source, missing = reference.source, reference.missing
    if not missing or container_statuses(inputs.get(*source.address) or {}) or inputs.view.versions(*missing.address):
        return
    near = [key_of(node).name for node in inputs.all("nodes") if is_typo(missing.name, key_of(node).name)]
    yield from (Proposal(source.address, {source.path: name}) for name in near)
    if not near:
        yield Proposal(source.address, {source.path: None})


def node_label(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Correct a key or a typo in a `nodeSelector`, or in a required node affinity with one value."""
    source = reference.source
    pod, nodes = inputs.get(*source.address), inputs.all("nodes")
    written = value_at(pod, source.path)
    for node in nodes if source.path[-1] == "nodeSelector" else ():
        if labels := corrected_labels(written, labels_of(node), is_typo, by_value=True):
            yield Proposal(source.address, {source.path: labels})
    operators = (path for path, value in fields_in(written, source.path) if path[-1] == "operator" and value == "In")
    for path in (each[:-1] for each in operators if "matchExpressions" in each):
        term = value_at(pod, path)
        selector = {term["key"]: term["values"][0]}
        found = [corrected_labels(selector, labels_of(node), is_typo, by_value=True) for node in nodes]
        for labels in found if len(term["values"]) == 1 and selector not in found else ():
            for key, value in labels.items():
                yield Proposal(source.address, {path: term | {"key": key, "values": [value]}})


def dedicated_nodes(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Tolerate the taint that reserves nodes for a purpose, if the Pod's `nodeSelector` asks for that very purpose."""
    address = reference.source.address
    spec = (inputs.get(*address) or {}).get("spec", {})
    selector, written = spec.get("nodeSelector") or {}, spec.get("tolerations") or []
    if any("tolerationSeconds" not in each for each in written):
        return
    nodes = [node for node in inputs.all("nodes") if selector and selector.items() <= labels_of(node).items()]
    for taint in (taint for node in nodes for taint in taints_of(node)):
        is_meant = selector.get(taint["key"]) == taint.get("value", "") or _is_purpose(taint, selector)
        entry = {key: taint[key] for key in ("key", "value", "effect") if taint.get(key)}
        yield Proposal(address, {("spec", "tolerations", len(written)): entry} if is_meant else {})


def _is_purpose(taint: Obj, selector: dict[str, str]) -> bool:
    """Return whether a taint such as `dedicated=db` has the value of a label such as `role=db`.

    Another key, such as `maintenance`, can mean that the Pods must stay away.
    """
    value = taint.get("value", "")
    has_label = not NO_EVIDENCE.fullmatch(value) and value in selector.values()
    return has_label and bool(RESERVING_KEY.search(taint["key"]))


def toleration(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Correct a toleration that nearly matches a taint. Without one, the taint may be meant to keep the Pod away."""
    address = reference.source.address
    taints = [taint for node in inputs.all("nodes") for taint in taints_of(node)]
    entries = enumerate(value_at(inputs.get(*address), ("spec", "tolerations")) or ())
    unused = [
        (index, each)
        for index, each in entries
        if "tolerationSeconds" not in each and not any(tolerates(each, taint) for taint in taints)
    ]
    for (index, written), taint in product(unused, taints):
        key, value = written.get("key", ""), written.get("value", "")
        has_key = key == taint["key"] or is_typo(key, taint["key"])
        has_value = value in ("", taint.get("value")) or is_typo(value, taint.get("value", ""))
        if has_key and (has_value or not taint.get("value")):
            values = {"key": taint["key"], "effect": written.get("effect") and taint["effect"]}
            values |= {} if written.get("operator") == "Exists" else {"value": taint.get("value")}
            yield Proposal(address, {("spec", "tolerations", index, name): values[name] for name in values})
