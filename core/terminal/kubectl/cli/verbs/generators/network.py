"""The generators of Services and Ingresses."""

import re

from core.lib.kube.objects import Obj, labels_of
from core.terminal.kubectl.cli.invocation import Failed, Invocation
from core.terminal.kubectl.cli.verbs.generators.common import (
    int_or_string,
    new_object,
    non_empty,
    parse_pairs,
    required,
)

NO_TCP = "error: at least one tcp port specifier must be provided"
BAD_PORT = "error: invalid port specifier: {text}"
NO_PORT = "error: couldn't find port via --port flag or introspection"
NOT_EXPOSABLE = "error: cannot expose a {kind}"
NO_SELECTOR = "error: couldn't retrieve selectors via --selector flag or introspection: the {kind} has no {what}"
EXPOSABLE = ("pods", "services", "replicationcontrollers", "deployments.apps", "replicasets.apps")
RULE = re.compile(r"([\w*.-]*)(/[^=]*)=([\w-]+:[\w-]+)(,tls)?(?:=([\w.-]+))?")
NO_RULE = "error: not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)"  # noqa: E501
BAD_RULE = "error: rule {rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
BAD_BACKEND = "error: default-backend should be in format servicename:serviceport"


def service(kind: str, name: str, call: Invocation) -> Obj:
    """A Service for the Pods that `create deployment` with the same name creates."""
    ports = [tcp_port(text) | non_empty(nodePort=call.integer("node-port", 0)) for text in call.values("tcp")]
    address = call.command.value("clusterip")
    if not ports and kind != "ExternalName" and address != "None":
        raise Failed(NO_TCP)
    labels = {"app": name}
    external = required(call, "external-name")[-1] if kind == "ExternalName" else ""
    spec = non_empty(type=kind, selector=labels, ports=ports, clusterIP=address, externalName=external)
    return new_object("services", name, labels, spec=spec, status={"loadBalancer": {}})


def tcp_port(text: str) -> Obj:
    """Parse `80`, or `80:8080`: the port of the Service, then that of the Pods. Raises Failed."""
    port, _, target = text.partition(":")
    if isinstance(number := int_or_string(port), str):
        raise Failed(BAD_PORT.format(text=text))
    return {
        "name": text.replace(":", "-"),
        "port": number,
        "protocol": "TCP",
        "targetPort": int_or_string(target or port),
    }


def exposing_service(obj: Obj, call: Invocation) -> Obj:
    """The Service of `expose`, which selects the Pods of an object."""
    command, spec = call.command, obj["spec"]
    own: Obj = labels_of(obj) if obj["kind"] == "Pod" else spec.get("selector") or {}
    selector = dict(parse_pairs(call.values("selector"), "selector")) or own.get("matchLabels", own)
    if not selector:
        what = "pod selector set" if obj["kind"] == "Service" else "labels and cannot be exposed"
        raise Failed(NO_SELECTOR.format(kind=obj["kind"].lower(), what=what))
    spec = non_empty(
        type=command.value("type"),
        clusterIP=command.value("cluster-ip"),
        sessionAffinity=command.value("session-affinity"),
        externalIPs=call.values("external-ip"),
        selector=dict(selector),
        ports=exposed_ports(obj, call),
    )
    labels = dict(parse_pairs(call.values("labels"), "label")) or dict(labels_of(obj))
    name = command.value("name") or obj["metadata"]["name"][:63]
    return new_object("services", name, labels, spec=spec, status={"loadBalancer": {}})


def exposed_ports(obj: Obj, call: Invocation) -> list[Obj]:
    """Return the ports of `--port`, or those that the object declares. Several ports get names. Raises Failed."""
    command, spec = call.command, obj["spec"]
    containers = (spec["template"]["spec"] if "template" in spec else spec).get("containers") or ()
    declared = [(port["port"], port["protocol"]) for port in spec.get("ports") or ()]
    declared += [(port["containerPort"], port["protocol"]) for each in containers for port in each.get("ports") or ()]
    given = [tcp_port(text)["port"] for text in call.values("port")]
    known = [(port, dict(declared).get(port, "TCP")) for port in given] or declared
    if not known and command.value("cluster-ip") != "None":
        raise Failed(NO_PORT)
    target = int_or_string(command.value("target-port"))
    protocol = command.value("protocol")
    ports = [{"port": port, "protocol": protocol or own, "targetPort": target or port} for port, own in known]
    return [{"name": f"port-{number}", **port} for number, port in enumerate(ports, 1)] if ports[1:] else ports


def ingress(name: str, call: Invocation) -> Obj:
    """An Ingress from rules of the form `host/path=service:port[,tls[=secret]]`. A path that ends in `*` is a prefix."""
    command = call.command
    paths: dict[str, list[Obj]] = {}
    secured: dict[str, Obj] = {}
    for rule in command.flags.get("rule", ()):
        if (found := RULE.fullmatch(rule)) is None:
            raise Failed(BAD_RULE.format(rule=rule))
        host, path, target, tls, secret = found.groups("")
        kind = "Prefix" if path.endswith("*") else "Exact"
        entry = {"backend": backend(target), "path": path.removesuffix("*"), "pathType": kind}
        paths.setdefault(host, []).append(entry)
        if tls:
            secured.setdefault(host, non_empty(hosts=[host] * bool(host), secretName=secret))
    default = command.value("default-backend")
    if not paths and not default:
        raise Failed(NO_RULE)
    spec = non_empty(
        ingressClassName=command.value("class"),
        defaultBackend=default and backend(default),
        rules=[non_empty(host=host, http={"paths": each}) for host, each in paths.items()],
        tls=[each for each in secured.values() if each],
    )
    made = new_object("ingresses.networking.k8s.io", name, spec=spec, status={"loadBalancer": {}})
    made["metadata"] |= non_empty(annotations=dict(parse_pairs(command.flags.get("annotation", ()), "annotation")))
    return made


def backend(text: str) -> Obj:
    """Parse `service:port`. Raises Failed."""
    name, _, port = text.partition(":")
    if not port:
        raise Failed(BAD_BACKEND)
    value = int_or_string(port)
    return {"service": {"name": name, "port": {"name" if isinstance(value, str) else "number": value}}}
