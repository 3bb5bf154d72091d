"""Why a host name does not resolve: where the caller has it, and which Service comes closest."""

from difflib import get_close_matches

from core.analysis.references.calls import lookup_reference
from core.analysis.references.model import Field, Reference
from core.analysis.why import dns
from core.analysis.why.answer import Answer, Mismatch, answer, fails
from core.analysis.why.endpoints import has_endpoint
from core.analysis.why.mismatches import editable_field, field_text
from core.analysis.why.policies import caller_name
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import subject_at
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.language import marked, tr

UNRESOLVED = Symptom(marked("Why do its DNS lookups fail?"), marked("{subject} cannot resolve a host name"))
UNKNOWN_NAME = (Cause.NO_SUCH_NAME, Cause.NO_INTERNET)
DOMAIN = "svc.cluster.local"


def explain(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """A name outside the cluster fails only because the simulator has no internet access."""
    if call.cause not in UNKNOWN_NAME:
        return unanswered(view, caller)
    if call.cause == Cause.NO_INTERNET and not _is_internal(view, call.target):
        return None
    if found := _own_resolver(view, caller):
        return found
    namespace, host = key_of(caller).namespace, call.target
    key, parent = service_key(host, namespace), service_key(host.partition(".")[2], namespace)
    reference = lookup_reference(view, call)
    has_namesake = any(key_of(each).name == key.name for each in view.objects.all("services"))
    if not has_namesake and (service := view.objects.get("services", *parent)):
        return _pod_record(view, caller, reference, service, key.name)
    service = view.objects.get("services", *key)
    if service and f"{key.name}.{key.namespace}.{DOMAIN}.".startswith(f"{host}."):
        return _existing_service(view, caller, service)
    return _missing_service(view, caller, reference, key)


def service_key(host: str, namespace: str) -> Key:
    """Return the Service that a host name stands for in a Pod of this namespace."""
    name, home, *_ = *host.split("."), namespace
    return Key(home, name)


def unanswered(view: View, caller: Obj) -> Answer | None:
    """Explain why a Pod's queries reach no DNS server."""
    found = dns.with_obstacle(view, caller, answer(UNRESOLVED))
    return found if found.clauses else _own_resolver(view, caller)


def _is_internal(view: View, host: str) -> bool:
    name, *rest = host.split(".")
    if not rest or "svc" in rest or host.endswith(".cluster.local"):
        return True
    homes = [key_of(each).namespace for each in view.objects.all("services") if key_of(each).name == name]
    is_named = any(
        key_of(each).name == rest[0] for kind in ("namespaces", "services") for each in view.objects.all(kind)
    )
    return len(rest) == 1 and (is_named or bool(get_close_matches(rest[0], homes)))


def _own_resolver(view: View, caller: Obj) -> Answer | None:
    spec = caller["spec"]
    policy, needed = spec.get("dnsPolicy", ""), "ClusterFirstWithHostNet" if spec.get("hostNetwork") else "ClusterFirst"
    if policy in ("", needed, "ClusterFirstWithHostNet"):
        return None
    field = editable_field(view, Field.of("pods", caller, ("spec", "dnsPolicy"), policy))
    text = tr(
        "{name} has dnsPolicy: {policy}, so it does not get the cluster's DNS settings",
        name=field.name,
        policy=f"{policy} (hostNetwork: true)" if spec.get("hostNetwork") else policy,
    )
    mismatch = Mismatch(
        field, policy, "", advice=tr("To resolve the names of Services, set dnsPolicy to {policy}.", policy=needed)
    )
    return answer(UNRESOLVED, fails(text, f"pod/{key_of(caller)}", "spec.dnsPolicy", mismatch=mismatch))


def _existing_service(view: View, caller: Obj, service: Obj) -> Answer | None:
    subject, names = f"service/{key_of(service)}", {"caller": caller_name(caller), "name": key_of(service).name}
    alias = service["spec"].get("externalName", "").removesuffix(".")
    is_resolved = alias.endswith(DOMAIN) and view.objects.get("services", *service_key(alias, ""))
    if alias and _is_internal(view, alias) and not is_resolved:
        text = tr("{caller} calls the Service {name}, whose externalName {host} does not resolve", host=alias, **names)
        advice = tr("Use the full name of an existing Service: NAME.NAMESPACE.svc.cluster.local.")
        mismatch = Mismatch(Field.of("services", service, ("spec", "externalName"), alias), alias, "", advice=advice)
        return answer(UNRESOLVED, fails(text, subject, "spec.externalName", mismatch=mismatch))
    if is_headless(service) and not has_endpoint(view, subject_at(view, subject)):
        text = tr("{caller} calls the headless Service {name}, which has DNS records only for ready Pods", **names)
        return answer(UNRESOLVED, fails(text, subject, "spec.clusterIP"), because=subject)
    return None


def _pod_record(view: View, caller: Obj, reference: Reference, service: Obj, name: str) -> Answer | None:
    """Explain a name such as `db-0.db`."""
    key, host = key_of(service), reference.desired or reference.actual
    pod = view.objects.get("pods", key.namespace, name)
    if not host or pod is None or pod["spec"].get("subdomain") == key.name:
        return _existing_service(view, caller, service)
    text = tr(
        "{caller} cannot resolve {host}: the Pod's subdomain (a StatefulSet's serviceName) is “{found}”, not {name}",
        caller=caller_name(caller),
        host=host,
        found=pod["spec"].get("subdomain", ""),
        name=key.name,
    )
    return answer(UNRESOLVED, fails(text, f"pod/{key_of(pod)}", "spec.subdomain"))


def _missing_service(view: View, caller: Obj, reference: Reference, key: Key) -> Answer:
    subject, name, host = f"pod/{key_of(caller)}", caller_name(caller), reference.desired or reference.actual
    if not host:
        text = tr(
            "{caller} looks up a host name that does not exist. The name can come from a Secret, so check the Pod's log",
            caller=name,
        )
        return answer(UNRESOLVED, fails(text, subject, "spec"))
    field = editable_field(view, reference.source)
    place = f"{host} ({field_text(view, field)})" if field.path else host
    values = {"caller": name, "host": place, "name": key.name, "namespace": key.namespace}
    text = tr("{caller} calls {host}, but the namespace {namespace} has no Service {name}", **values)
    nearest = _nearest(view, caller, key)
    if view.objects.get("services", *key):
        text, nearest = (
            tr("{caller} calls {host}, which has the wrong domain", **values),
            f"{key.name}.{key.namespace}.{DOMAIN}",
        )
    elif view.versions("services", *key):
        text, nearest = tr("{caller} calls {host}, but the Service {name} has been deleted", **values), ""
    advice = tr("Create the Service {name}, or correct the host name.", name=key.name)
    if nearest:
        text += ". " + tr("The closest match is {name}", name=nearest)
        advice = tr("If you meant that Service, change the host name to {name}.", name=nearest)
    mismatch = Mismatch(field, host, nearest, reference._replace(missing=Field("services", *key)), advice)
    return answer(UNRESOLVED, fails(text, subject, "spec", cited=[("services", *key)], mismatch=mismatch))


def _nearest(view: View, caller: Obj, wanted: Key) -> str:
    """Return the host name of a similar Service, or of one with this name in another namespace."""
    others = (each for each in view.objects.all("services") if caller not in pods_of(view, each))
    keys = [key_of(each) for each in others if key_of(each) != ("default", "kubernetes")]
    elsewhere = [f"{key.name}.{key.namespace}" for key in keys if key.name == wanted.name]
    names = [key.name for key in keys if key.namespace == wanted.namespace]
    extended = [name for name in names if name.startswith(wanted.name) or wanted.name.startswith(name)]
    stems = {name.removesuffix("service").removesuffix("svc"): name for name in names}
    similar = get_close_matches(wanted.name.removesuffix("service").removesuffix("svc"), stems, cutoff=0.65)
    return next(iter([*elsewhere, *extended, *(stems[each] for each in similar)]), "")
