"""The injected impairments that explain lost packets, failed probes and missed heartbeats."""

from collections.abc import Iterable, Iterator

from core.analysis.why.answer import Clause, fails
from core.analysis.why.view import View
from core.lib.impairments import IMPAIRMENTS, Links
from core.lib.impairments.kinds import cpu_stress, dns_errors, dns_random, duplication, pod_failure
from core.lib.impairments.links import Active, combined
from core.lib.language import tr, translate_noted, trc

HARMLESS_TO_PROBES = (dns_errors.DNS_ERRORS.kind, dns_random.DNS_RANDOM.kind, duplication.DUPLICATION.kind)
STALLING = (cpu_stress.CPU_STRESS.kind, pod_failure.POD_FAILURE.kind)


def clauses(faults: Iterable[Active]) -> Iterator[Clause]:
    """Yield a clause for each impairment among `faults`."""
    for fault in {(each.kind, each.target, each.peer): each for each in faults if each.kind in IMPAIRMENTS}.values():
        impairment = IMPAIRMENTS[fault.kind]
        text = tr(
            "An injected fault affects {place}: {fault}",
            place=translate_noted(impairment.place(fault.target, fault.peer)),
            fault=translate_noted(impairment.describe(fault.amount)),
        )
        yield fails(text, f"impair/{fault.target}", trc("a proof", "its faults"))


def can_silence(fault: Active) -> bool:
    """Return whether a fault can leave an open connection without a response, other than by delaying its data."""
    link = combined([fault])
    return link.is_cut or link.loss >= 1 or fault.kind in STALLING


def of_api_link(view: View, node: str) -> list[Clause]:
    """Return a clause for each impairment between a node and the API server, in either direction."""
    links = Links.of_status(view.status["faults"])
    return list(clauses([*links.api_faults(node), *links.api_faults(node, toward_node=True)]))


def of_pod(view: View, pod: str) -> list[Clause]:
    """Return a clause for each impairment of the Pod `namespace/name` that affects its probes."""
    faults = Links.of_status(view.status["faults"]).faults_at(f"pod/{pod}")
    return list(clauses(fault for fault in faults if fault.kind not in HARMLESS_TO_PROBES and not fault.settings.peers))
