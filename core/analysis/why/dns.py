"""Why the DNS lookups of a Pod fail: no name server is ready or keeps up, or a NetworkPolicy drops the queries."""

import re
from collections.abc import Callable
from dataclasses import replace
from functools import wraps

from core.analysis.why import floods, saturation
from core.analysis.why.answer import Answer, Clause, fails
from core.analysis.why.log_lines import LOOKUP_ERROR
from core.analysis.why.policies import blocked, caller_name, peer_of
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import tr
from core.linux.network.servers import DNS

SERVICE = "service/kube-system/kube-dns"
PROOF, PORT = "DNS", 53

Why = Callable[[View, Subject], Answer | None]


def with_lookups(why: Why) -> Why:
    """Continue a question about a Pod that reports a failed lookup, or that is overloaded without lacking CPU."""

    @wraps(why)
    def continued(view: View, pod: Subject) -> Answer | None:
        found = why(view, pod)
        if found is None or found.because or (longer := with_obstacle(view, pod.obj, found)) is found:
            return found
        has_error = any(re.search(LOOKUP_ERROR, clause.message) for clause in found.clauses)
        return longer if has_error or len(list(saturation.probe_clauses(view, pod.obj))) == 1 else found

    return continued


def with_obstacle(view: View, pod: Obj, found: Answer) -> Answer:
    """Add to an explanation what keeps a Pod's queries from the cluster's DNS, if anything does."""
    uses_cluster_dns = pod["spec"].get("dnsPolicy") not in ("Default", "None") and not pod["spec"].get("hostNetwork")
    if not uses_cluster_dns or not pod.get("status", {}).get("podIP") or (clause := _obstacle(view, pod)) is None:
        return found
    return replace(
        found, clauses=(*found.clauses, clause), because=SERVICE if clause.evidence.subject == SERVICE else ""
    )


def _obstacle(view: View, pod: Obj) -> Clause | None:
    server = DNS.peer
    if view.status.get("layout") == "kubeadm":
        if (service := view.objects.get("services", "kube-system", "kube-dns")) is None:
            text = tr("Pods send their DNS queries to the Service kube-dns, which does not exist")
            return fails(text, f"pod/{key_of(pod)}", PROOF)
        if (ready := next(filter(is_ready, pods_of(view, service)), None)) is None:
            return fails(tr("No DNS server responds: the Service kube-dns has no ready Pod"), SERVICE, PROOF)
        if floods.dns_symptoms(view):
            return fails(tr("The cluster's DNS is overloaded"), SERVICE, PROOF)
        server = peer_of(ready)
    clause = blocked(view, peer_of(pod), server, "udp", PORT)
    if clause is None or clause.mismatch is None:
        return None
    policy = clause.mismatch.field
    text = tr(
        "The NetworkPolicy {name} blocks the DNS queries of {pod}: no rule allows UDP port 53 of CoreDNS",
        name=f"{policy.namespace}/{policy.name}",
        pod=caller_name(pod),
    )
    return fails(text, clause.evidence.subject, PROOF, cited=clause.cited, mismatch=clause.mismatch)
