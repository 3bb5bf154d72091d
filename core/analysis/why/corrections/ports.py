"""Corrects the protocol of a Service's port."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.shared_sentences import SET_PROTOCOL
from core.analysis.why.view import View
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
    return with_advice(clause, tr(SET_PROTOCOL, protocol=protocol))
