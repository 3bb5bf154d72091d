"""Why a host name does not resolve: what stops the query, or which Service comes closest to the name."""

from dataclasses import replace

from core.analysis.references.calls import LOOKUP_REASONS, reference_of
from core.analysis.references.model import Field
from core.analysis.why import floods
from core.analysis.why.answer import Answer, Clause, Mismatch, answer, fails, holds
from core.analysis.why.corrections.hosts import with_dns_policy, with_expansion, with_full_alias, with_subdomain
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import editable_field, field_text, wrong_field
from core.analysis.why.policies import blocked, caller_name, peer_of
from core.analysis.why.request_paths import pods_of
from core.analysis.why.shared_sentences import CHANGE_HOST
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.lib.kube.failed_calls import ABSOLUTE, Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr
from core.linux.network.dns_misses import Miss, Reason, is_internal, why_unresolved
from core.linux.network.objects import ListedObjects
from core.linux.network.pod_files import is_cluster_first
from core.linux.network.route_misses import closest_rule
from core.linux.network.servers import DNS
from core.linux.programs.dns_messages import PORT, is_address

UNRESOLVED = Symptom(marked("Why do its DNS lookups fail?"), marked("{subject} cannot resolve a host name"))
PROOF = "DNS"
UNKNOWN_NAME = (Cause.NO_SUCH_NAME, Cause.NO_INTERNET)
HIDDEN = marked(
    "{caller} looks up a host name that does not exist. The name can come from a Secret, so check the Pod's log"
)
OUTSIDE = marked("Only Pods use the cluster's DNS. Call a Service from a Pod, or add an Ingress's host to /etc/hosts")
POD_NAME = marked(
    "Create a Service for {name}. Or give the Pod a hostname, set its subdomain to the name of a headless Service "
    "that selects it, and call HOSTNAME.SUBDOMAIN."
)
DELETED = marked("{caller} calls {host}, but the Service {name} has been deleted")
RESOLVES = marked(
    "The name has an address now. Repeat the lookup. If it still fails, check which DNS server "
    "the client asks, and that server's configuration"
)
ADDRESS_ALIAS = marked("The Service {name} has externalName: {found}, which DNS takes for a host name, not an address")
OUTSIDE_ALIAS = marked("The Service {name} is an alias for {found}, but the simulated cluster has no internet access")
TEXTS = {
    Reason.SEARCH: marked("{caller} asks for exactly {host}, without the search domains of /etc/resolv.conf"),
    Reason.SERVICE: marked("{caller} calls {host}, but the namespace {namespace} has no Service {name}"),
    Reason.DOMAIN: marked("{caller} calls {host}, which has the wrong domain"),
    Reason.SYNTAX: marked("{caller} looks up {host}, but a host name has no scheme, port, quotes or spaces"),
    Reason.ALIAS: marked("{caller} calls the Service {name}, whose externalName {found} does not resolve"),
    Reason.ENDPOINTS: marked("{caller} calls the headless Service {name}, which has DNS records only for ready Pods"),
    Reason.HOSTNAME: marked("{caller} calls {host}, but no ready Pod of the Service {name} has the hostname {found}"),
    Reason.SUBDOMAIN: marked(
        "{caller} cannot resolve {host}: the Pod's subdomain (a StatefulSet's serviceName) is “{found}”, not {name}"
    ),
}


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """A name outside the cluster fails only because the simulator has no internet access."""
    if call.cause not in UNKNOWN_NAME:
        return unanswered(view, caller)
    objects = ListedObjects(view.objects.all)
    if not call.client and (call.node or call.cause == Cause.NO_INTERNET):
        rule = closest_rule(objects, call.target)
        if is_internal(objects, call.target) or (rule and rule.has_host and not rule.text.startswith("/")):
            return answer(UNRESOLVED, fails(tr(OUTSIDE), ""))
    if not call.client or (call.cause == Cause.NO_INTERNET and not is_internal(objects, call.target)):
        return None
    miss = why_unresolved(objects, caller, call.target)
    is_repaired = miss.reason == Reason.SEARCH and (call.verb != ABSOLUTE or miss.found == call.target)
    is_external = miss.reason == Reason.ALIAS and not is_internal(objects, miss.found)
    return _own_resolver(view, caller) or (None if is_repaired or is_external else _missed(view, call, caller, miss))


def remaining(view: View, call: FailedCall, caller: Obj) -> Answer:
    """Explain a lookup for which `explain` finds nothing wrong with the objects."""
    objects, subject = ListedObjects(view.objects.all), f"pod/{call.client}" if call.client else ""
    result = fails(tr(LOOKUP_REASONS[call.cause]).removesuffix("."), subject)
    if call.cause not in UNKNOWN_NAME:
        text = tr("The query reached the DNS server, so check that server's configuration and log")
        has_pods = view.status.get("layout") == "kubeadm"
        return answer(UNRESOLVED, result, holds(text, subject), because=floods.DNS if has_pods else "")
    if not (call.client and is_internal(objects, call.target)):
        text = tr("The name is outside the cluster, and the simulated cluster has no internet access")
        return answer(UNRESOLVED, fails(text, subject))
    miss = why_unresolved(objects, caller, call.target)
    if miss.reason != Reason.ALIAS:
        return answer(UNRESOLVED, fails(tr("The lookup found no address"), subject), holds(tr(RESOLVES), subject))
    names = {"name": miss.service.name, "found": miss.found}
    field = Field("services", *miss.service, ("spec", "externalName"), miss.found)
    if is_address(miss.found):
        advice = tr("To give an IP address a name, use a Service without a selector, and an EndpointSlice.")
        return answer(UNRESOLVED, wrong_field(view, tr(ADDRESS_ALIAS, **names), advice, field))
    return answer(UNRESOLVED, fails(tr(OUTSIDE_ALIAS, **names), f"service/{miss.service}", "spec.externalName"))


def unanswered(view: View, caller: Obj) -> Answer | None:
    """Explain why a Pod's queries reach no DNS server."""
    found = with_obstacle(view, caller, answer(UNRESOLVED))
    return found if found.clauses else _own_resolver(view, caller)


def _own_resolver(view: View, caller: Obj) -> Answer | None:
    if is_cluster_first(caller):
        return None
    policy, is_on_host = caller["spec"]["dnsPolicy"], caller["spec"].get("hostNetwork")
    text = tr(
        "{name} has dnsPolicy: {policy}, so it does not get the cluster's DNS settings",
        name=caller_name(caller),
        policy=f"{policy} (hostNetwork: true)" if is_on_host else policy,
    )
    needed = "ClusterFirstWithHostNet" if is_on_host else "ClusterFirst"
    advice = tr("To resolve the names of Services, set dnsPolicy to {policy}.", policy=needed)
    fields = (Field.of("pods", caller, ("spec", name), policy) for name in ("dnsPolicy", "hostNetwork", "dnsConfig"))
    return answer(UNRESOLVED, with_dns_policy(wrong_field(view, text, advice, *fields), caller, needed))


def _missed(view: View, call: FailedCall, caller: Obj, miss: Miss) -> Answer:
    reference, service = reference_of(view, call), Field("services", *miss.service)
    host, field, subject = reference.desired or reference.actual, reference.source, f"service/{miss.service}"
    place = f"{host} ({field_text(view, editable_field(view, field))})" if field.path else host
    values = {"caller": caller_name(caller), "host": place, "found": miss.found, **miss.service._asdict()}
    text = tr(TEXTS[miss.reason], **values)
    advice = tr("Create the Service {name}, or correct the host name.", **values)
    if miss.reason == Reason.ENDPOINTS:
        return answer(UNRESOLVED, fails(text, subject, "spec.clusterIP"), because=subject)
    if miss.reason == Reason.ALIAS:
        field = service._replace(path=("spec", "externalName"), value=miss.found)
        advice = tr("Use the full name of an existing Service: NAME.NAMESPACE.svc.cluster.local.")
        return answer(UNRESOLVED, with_full_alias(view, wrong_field(view, text, advice, field), field))
    if not host:
        return answer(UNRESOLVED, fails(tr(HIDDEN, **values), f"pod/{call.client}", "spec", fields=[service]))
    if "$" in host:
        text = tr("{caller} calls {host}, which contains an unexpanded variable", **values)
        advice = tr("Write it as $(NAME), and define NAME earlier in env. Values from a ConfigMap are never expanded.")
        clause = wrong_field(view, text, advice, field._replace(path=field.path[:4]))
        return answer(UNRESOLVED, with_expansion(clause, caller, field))
    if miss.reason == Reason.HOSTNAME:
        owner = host.partition(".")[0].rpartition("-")[0]
        replicas = Field("statefulsets.apps", service.namespace, owner, ("spec", "replicas"))
        clause = fails(text, subject, "spec.replicas", fields=[replicas])
        return answer(UNRESOLVED, clause, because=f"pod/{key_of(miss.pod)}" if miss.pod else "")
    if miss.pod:
        field = editable_field(view, Field.of("pods", miss.pod, ("spec", "subdomain"), miss.found))
        field = field._replace(path=("spec", "serviceName")) if field.resource == "statefulsets.apps" else field
        advice = tr("Set {field} to {name}. You may have to recreate it.", field=field_text(view, field), **values)
        clause = wrong_field(view, text, advice, field, found=service.name)
        return answer(UNRESOLVED, with_subdomain(view, clause, field, service.name))
    if miss.reason == Reason.SERVICE and view.versions(*service.address):
        text, miss = tr(DELETED, **values), miss._replace(found="")
    if miss.reason == Reason.SYNTAX:
        advice = tr("Write only {name} as the host name.", name=miss.found)
    elif miss.reason == Reason.SERVICE and _names_only_a_pod(view, miss):
        text += ". " + tr("{name} is a Pod, and the name of a Pod is not in the cluster's DNS", **values)
        advice = tr(POD_NAME, **values)
    elif miss.found and miss.rivals:
        text += ". " + tr("These Services have similar names: {names}", names=short_list([miss.found, *miss.rivals]))
        advice = tr("Change the host name to that of the Service that you meant.")
    elif miss.found:
        text += ". " + tr("The closest match is {name}", name=miss.found)
        advice = tr(CHANGE_HOST, name=miss.found)
    missing = service if miss.reason == Reason.SERVICE else None
    mismatch = Mismatch(editable_field(view, field), host, miss.found, reference._replace(missing=missing), advice)
    clause = fails(text, f"pod/{call.client}", "spec", cited=[service.address], mismatch=mismatch)
    return answer(UNRESOLVED, clause._replace(fields=tuple(filter(None, (missing, field if field.path else None)))))


def _names_only_a_pod(view: View, miss: Miss) -> bool:
    """A Service that has been deleted, or that has a similar name, is the likelier target."""
    has_other_target = miss.found or view.versions("services", *miss.service)
    return not has_other_target and view.objects.get("pods", *miss.service) is not None


def with_obstacle(view: View, pod: Obj, found: Answer) -> Answer:
    """Add to an explanation what keeps a Pod's queries from the cluster's DNS, if anything does."""
    if not is_cluster_first(pod) or not pod.get("status", {}).get("podIP") or (clause := _obstacle(view, pod)) is None:
        return found
    because = floods.DNS if clause.evidence.subject == floods.DNS else ""
    return replace(found, clauses=(*found.clauses, clause), because=because)


def _obstacle(view: View, pod: Obj) -> Clause | None:
    server = DNS.peer
    if view.status.get("layout") == "kubeadm":
        if (service := view.objects.get("services", "kube-system", "kube-dns")) is None:
            text = tr("Pods send their DNS queries to the Service kube-dns, which does not exist")
            return fails(text, f"pod/{key_of(pod)}", PROOF, fields=[Field("services", "kube-system", "kube-dns")])
        if (ready := next(filter(is_ready, pods_of(view, service)), None)) is None:
            return fails(tr("No DNS server responds: the Service kube-dns has no ready Pod"), floods.DNS, PROOF)
        if floods.dns_symptoms(view):
            return fails(tr("The cluster's DNS is overloaded"), floods.DNS, PROOF)
        server = peer_of(ready)
    clause = blocked(view, peer_of(pod), server, "udp", PORT)
    return clause and clause._replace(evidence=clause.evidence._replace(what=PROOF))
