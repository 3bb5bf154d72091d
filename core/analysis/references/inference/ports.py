"""Infers the ports of a stand-in that its container does not declare."""

import re

from core.analysis.references.inference.application import Application, Workload
from core.kubernetes.kubelet.prober import probed_ports
from core.kubernetes.runtime.images import resolve
from core.lib.kube.addresses import port_in
from core.lib.kube.objects import Obj
from core.lib.kube.stand_ins import PORTS_MAX


def declared_ports(container: Obj) -> list[int]:
    """Return the TCP ports that a container declares."""
    ports = (each for each in container.get("ports") or () if each.get("protocol", "TCP") == "TCP")
    return [each["containerPort"] for each in ports if each.get("containerPort")]


def inferred_ports(application: Application, workload: Workload, container: Obj) -> tuple[int, ...]:
    """Return all ports of a stand-in, or nothing if the declared ones suffice.

    A target port contradicts a container that names only other ports, unless its Service also targets one of those.
    """
    if "ports" in resolve(container["image"]).application:
        return ()
    declared = declared_ports(container)
    variable: Obj = next((each for each in container.get("env") or () if each["name"] == "PORT"), {})
    own = declared or [port for port in [port_in(str(variable.get("value", "")))] if port]
    others = [each for each in workload.spec["containers"] if each is not container]
    taken = {port for each in others for port in declared_ports(each)}
    if not own and (
        container is not workload.spec["containers"][0] or any(not declared_ports(each) for each in others)
    ):
        return ()  # any of the containers may have the port
    mentioned = _mentioned_ports(application, workload, container)
    added = []
    for service in workload.services:
        targets = [each.get("targetPort") or each["port"] for each in service.ports]
        agrees = not own or any(isinstance(target, str) or target in own for target in targets)
        added += [target for target in targets if isinstance(target, int) and (agrees or target in mentioned)]
    undeclared = [port for port in (*own, *added) if port not in declared and port not in taken and port_in(str(port))]
    if not undeclared:
        return ()
    probed = [port for port in probed_ports(container) if port not in taken and port_in(str(port))]
    return tuple(dict.fromkeys([*declared, *undeclared, *probed]))[:PORTS_MAX]


def _mentioned_ports(application: Application, workload: Workload, container: Obj) -> set[int]:
    """Return the numbers in the container's probes, arguments and variables. Those in Secrets may be replaced."""
    values = [each.value for each in application.variables(workload, container).values() if not each.is_secret]
    words = [str(word) for part in ("command", "args") for word in container.get(part) or ()]
    numbers = [*map(port_in, values), *map(port_in, re.findall(r"\d+", " ".join(words)))]
    return {*numbers, *probed_ports(container)}
