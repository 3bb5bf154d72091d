"""The describers of Services and Ingresses."""

from core.kubernetes.apiserver.tables.columns import NONE, UNSET, at, first_of, labels_text
from core.lib.kube.objects import Obj, annotations_of, key_of, labels_of
from core.lib.kube.wellknown import SERVICE_NAME
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    annotations,
    heading,
    identity,
    labels,
    metadata,
    optional,
)

POLICIES = {
    "External Traffic Policy": "externalTrafficPolicy",
    "Internal Traffic Policy": "internalTrafficPolicy",
    "HealthCheck NodePort": "healthCheckNodePort",
}


def describe_service(context: Context, service: Obj) -> Lines:
    """Describe a Service with the ready endpoints of each port."""
    spec = service["spec"]
    yield from identity(service)
    yield from metadata(service)
    yield f"Selector:\t{labels_text(spec.get('selector'))}"
    yield f"Type:\t{spec['type']}"
    yield from optional("IP Family Policy", spec.get("ipFamilyPolicy"))
    yield f"IP Families:\t{','.join(spec.get('ipFamilies', ())) or NONE}"
    yield f"IP:\t{spec.get('clusterIP', '')}"
    yield f"IPs:\t{','.join(spec.get('clusterIPs', ())) or NONE}"
    yield from optional("External IPs", ",".join(spec.get("externalIPs", ())))
    yield from optional("Desired LoadBalancer IP", spec.get("loadBalancerIP"))
    yield from optional("External Name", spec.get("externalName"))
    addresses = (
        (each.get("ip") or each.get("hostname", "")) + (f" ({each['ipMode']})" if "ipMode" in each else "")
        for each in at(service, "status", "loadBalancer", "ingress", default=())
    )
    yield from optional("LoadBalancer Ingress", ", ".join(addresses))
    for port in spec.get("ports") or ():
        name = port.get("name") or UNSET
        yield f"Port:\t{name}\t{port['port']}/{port['protocol']}"
        yield f"TargetPort:\t{port['targetPort']}/{port['protocol']}"
        yield from optional("NodePort", port.get("nodePort") and f"{name}\t{port['nodePort']}/{port['protocol']}")
        yield f"Endpoints:\t{endpoints_text(context, service, port.get('name', ''))}"
    yield f"Session Affinity:\t{spec.get('sessionAffinity', '')}"
    for title, field in POLICIES.items():
        yield from optional(title, spec.get(field))
    yield from optional("LoadBalancer Source Ranges", ",".join(spec.get("loadBalancerSourceRanges", ())))
    yield from context.events(service)


def endpoints_text(context: Context, service: Obj, port_name: str) -> str:
    """Return the first ready endpoints of one port of a Service."""
    key = key_of(service)
    selector = f"{SERVICE_NAME}={key.name}"
    slices = context.related("endpointslices.discovery.k8s.io", key.namespace, labelSelector=selector)
    found = [
        f"{endpoint['addresses'][0]}:{port.get('port')}"
        for each in slices
        for port in each.get("ports") or ()
        if (port.get("name") or "") == port_name
        for endpoint in each.get("endpoints") or ()
        if at(endpoint, "conditions", "ready") is not False
    ]
    return first_of(found) if found else "" if slices else NONE


def describe_ingress(context: Context, ingress: Obj) -> Lines:
    """Describe an Ingress with the endpoints behind each rule."""
    spec, key = ingress["spec"], key_of(ingress)
    addresses = at(ingress, "status", "loadBalancer", "ingress", default=())
    default = backend_text(context, key.namespace, spec["defaultBackend"]) if "defaultBackend" in spec else "<default>"
    yield f"Name:\t{key.name}"
    yield from labels(labels_of(ingress))
    yield f"Namespace:\t{key.namespace}"
    yield f"Address:\t{','.join(sorted(each.get('ip') or each.get('hostname', '') for each in addresses))}"
    yield f"Ingress Class:\t{spec.get('ingressClassName', NONE)}"
    yield f"Default backend:\t{default}"
    if spec.get("tls"):
        yield "TLS:"
    for tls in spec.get("tls") or ():
        action = f"{tls['secretName']} terminates" if tls.get("secretName") else "SNI routes"
        yield f"  {action} {','.join(tls.get('hosts', ()))}"
    yield "Rules:"
    yield from heading("  ", "Host", "Path", "Backends")
    rules = [rule for rule in spec.get("rules") or () if "http" in rule]
    for rule in rules:
        yield f"  {rule.get('host') or '*'}\t"
        for path in rule["http"]["paths"]:
            yield f"    \t{path.get('path', '')} \t{backend_text(context, key.namespace, path['backend'])}"
    if not rules:
        yield f"  *\t*\t{default}"
    yield from annotations(annotations_of(ingress))
    yield from context.events(ingress)


def backend_text(context: Context, namespace: str, backend: Obj) -> str:
    """Return `web:80 (10.244.1.2:80,…)`."""
    if "service" not in backend:
        reference = backend["resource"]
        return f"APIGroup: {reference.get('apiGroup', NONE)}, Kind: {reference['kind']}, Name: {reference['name']}"
    name, port = backend["service"]["name"], backend["service"]["port"]
    number = port.get("number") or port.get("name")
    for service in context.related("services", namespace, fieldSelector=f"metadata.name={name}"):
        ports = service["spec"].get("ports", ())
        names = [each.get("name", "") for each in ports if number in (each["port"], each.get("name"))]
        return f"{name}:{number} ({endpoints_text(context, service, names[0] if names else '')})"
    return f'{name}:{number} (<error: services "{name}" not found>)'
