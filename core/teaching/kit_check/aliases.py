"""Checks the node names, host ports and controllers of a course's own cluster, and suggests an alias for each."""

import re
from collections.abc import Iterator
from itertools import count

from core.lib.kube import gateways, ingresses, wellknown
from core.lib.kube.aliases import GATEWAY, INGRESS
from core.lib.kube.node_addresses import ordinal
from core.lib.language import marked, tr
from core.teaching.kit_check.course import Course
from core.teaching.kit_check.findings import CONTROLLER_ALIASES, NAME, NODE_ALIASES, PORT_ALIASES, Entry, Problem
from core.terminal.kubectl.cli.arguments import Command

NODE_NAME = re.compile(r"[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?")
OWN_NODE = re.compile(r"(?:worker|control-plane)-\d+")
CONTROL_PLANE = re.compile(r"master|control-?plane")
NODE_KINDS = ("no", "node", "nodes")
SUGGESTED_NODES_MAX = 100
FIELD = re.compile(
    r"[ -]*+(nodeName|kubernetes\.io/hostname|controller|controllerName|ingressClassName|gatewayClassName"
    r"""|kubernetes\.io/ingress\.class): ++["']?([a-z][\w./-]{0,252}+)["']?(?: |$)"""
)
SERVED = {
    INGRESS: (ingresses.CONTROLLER, ingresses.CLASS_NAME, ingresses.NGINX_CONTROLLER, ingresses.NGINX_CLASS),
    GATEWAY: (gateways.CONTROLLER, gateways.CLASS_NAME),
}

NO_NODE = marked("the cluster has no node of this name; give it an alias in kit.toml")
NO_CONTROL_PLANE = marked("only workers can have an alias; in the kubeadm layout, this node is control-plane-1")
RENAMED = marked("an alias in kit.toml gives this worker another name")
NO_PORT = marked("only the course's own cluster publishes this port; give it an alias in kit.toml")
NO_CONTROLLER = marked("no simulated controller has this name or class; give it an alias in kit.toml")


def check_field(course: Course, line: str) -> Iterator[Problem]:
    """Check a line of a manifest."""
    match found.groups() if (found := FIELD.match(line)) else ():
        case ("nodeName" | wellknown.HOSTNAME, name):
            yield from check_node(course, name)
        case ("controllerName" | "gatewayClassName", name):
            yield from _check_controller(course, GATEWAY, name)
        case (key, name) if key != "controller" or "/" in name:
            yield from _check_controller(course, INGRESS, name)


def check_names(course: Course, command: Command) -> Iterator[Problem]:
    """Check the nodes and the IngressClass in a command of kubectl."""
    names = [part for name in command.names[:1] for part in name.split("/")] + list(command.names[1:])
    if names and names[0] in NODE_KINDS:
        yield from check_node(course, "".join(names[1:2]))
    elif names and command.verb in ("cordon", "drain", "uncordon"):
        yield from check_node(course, names[0])
    if name := command.value("class"):
        yield from _check_controller(course, INGRESS, name)


def check_node(course: Course, name: str) -> Iterator[Problem]:
    """The suggestion is a worker that the course does not use under another name."""
    aliases, suggested = course.kit.config.aliases.nodes, course.suggested_nodes
    if name in aliases.values() or name in (f"worker-{ordinal(each)}" for each in aliases):
        yield Problem(NAME, name, tr(RENAMED))
    if not NODE_NAME.fullmatch(name) or OWN_NODE.fullmatch(name) or name in aliases:
        return
    if CONTROL_PLANE.search(name):
        yield Problem(NAME, name, tr(NO_CONTROL_PLANE))
        return
    if name not in suggested and len(suggested) < SUGGESTED_NODES_MAX:
        taken = {*course.workers, *aliases.values(), *suggested.values()}
        suggested[name] = next(worker for number in count(1) if (worker := f"worker-{number}") not in taken)
    yield Problem(NAME, name, tr(NO_NODE), Entry(NODE_ALIASES, name, suggested.get(name, "worker-1")))


def check_host_port(course: Course, port: int) -> Iterator[Problem]:
    """Check a port of localhost. The workstation already reaches each port of the cluster under its own number."""
    target = course.host_ports.get(port, port)
    if target != port and str(port) not in course.kit.config.aliases.ports:
        yield Problem(NAME, f"localhost:{port}", tr(NO_PORT), Entry(PORT_ALIASES, str(port), target))


def _check_controller(course: Course, role: str, name: str) -> Iterator[Problem]:
    """A class that the course defines stands for its controller."""
    aliases = course.kit.config.aliases
    aliased = aliases.ingress if role == INGRESS else aliases.gateway
    controller = course.controllers.get((role, name), name)
    classes = course.classes.get(controller, set())
    is_served = any(each in (name, controller) or each in classes for each in aliased) or controller in SERVED[role]
    if not is_served and "$" not in name and not controller.startswith("example.com/"):
        yield Problem(NAME, controller, tr(NO_CONTROLLER), Entry(CONTROLLER_ALIASES, controller, role))
