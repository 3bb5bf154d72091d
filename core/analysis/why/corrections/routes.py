"""Corrects the protocol of a Service's port, and the path that an Ingress passes on."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.view import View
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET, backend_fields
from core.lib.kube.objects import Obj, annotations_of
from core.lib.language import tr


def with_protocol(view: View, clause: Clause, target: Field, number: int, listening: list[str]) -> Clause:
    """Use the protocol with which the Pods listen on a target port. `listening` has ports such as `80` and `53/UDP`."""
    service = view.objects.get(*target.address)
    port = value_at(service, target.path[:3])
    protocol, shown = ("UDP", f"{number}/UDP") if port.get("protocol", "TCP") == "TCP" else ("TCP", str(number))
    has_both = sum(each["port"] == port["port"] for each in value_at(service, target.path[:2])) > 1
    if has_both or shown not in listening:
        return clause
    clause = with_correction(clause, target._replace(path=(*target.path[:3], "protocol")), protocol)
    return with_advice(clause, tr("Set the protocol of the Service's port to {protocol}.", protocol=protocol))


def with_rewrite(clause: Clause, ingress: Obj, path: str) -> Clause:
    """Pass a request for the rule's own path on as `/`. The annotation applies to all rules, so none may have `/`."""
    prefixes = {route.partition("/")[2].rstrip("/") for _, route, _ in backend_fields(ingress)}
    if REWRITE_TARGET in annotations_of(ingress) or "" in prefixes or path.strip("/") not in prefixes:
        return clause
    return with_correction(clause, Field.of(INGRESSES, ingress, ("metadata", "annotations", REWRITE_TARGET)), "/")
