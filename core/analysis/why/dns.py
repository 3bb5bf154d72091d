"""Why the DNS lookups of a Pod fail: no name server is ready or keeps up, or a NetworkPolicy drops the queries."""

from dataclasses import replace

from core.analysis.references.model import Field
from core.analysis.why import floods
from core.analysis.why.answer import Answer, Clause, fails
from core.analysis.why.policies import blocked, peer_of
from core.analysis.why.request_paths import pods_of
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import tr
from core.linux.network.pod_files import is_cluster_first
from core.linux.network.servers import DNS

SERVICE = "service/kube-system/kube-dns"
PROOF, PORT = "DNS", 53


def with_obstacle(view: View, pod: Obj, found: Answer) -> Answer:
    """Add to an explanation what keeps a Pod's queries from the cluster's DNS, if anything does."""
    if not is_cluster_first(pod) or not pod.get("status", {}).get("podIP") or (clause := _obstacle(view, pod)) is None:
        return found
    return replace(
        found, clauses=(*found.clauses, clause), because=SERVICE if clause.evidence.subject == SERVICE else ""
    )


def _obstacle(view: View, pod: Obj) -> Clause | None:
    server = DNS.peer
    if view.status.get("layout") == "kubeadm":
        if (service := view.objects.get("services", "kube-system", "kube-dns")) is None:
            text = tr("Pods send their DNS queries to the Service kube-dns, which does not exist")
            return fails(text, f"pod/{key_of(pod)}", PROOF, fields=[Field("services", "kube-system", "kube-dns")])
        if (ready := next(filter(is_ready, pods_of(view, service)), None)) is None:
            return fails(tr("No DNS server responds: the Service kube-dns has no ready Pod"), SERVICE, PROOF)
        if floods.dns_symptoms(view):
            return fails(tr("The cluster's DNS is overloaded"), SERVICE, PROOF)
        server = peer_of(ready)
    clause = blocked(view, peer_of(pod), server, "udp", PORT)
    return clause and clause._replace(evidence=clause.evidence._replace(what=PROOF))
