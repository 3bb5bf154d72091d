"""References from target ports and probes to the sockets on which containers really listen."""

from collections import defaultdict
from collections.abc import Iterator

from core.analysis.readmodel.packet_ends import is_up
from core.analysis.references.inputs import PODS, Inputs, PodSource, Verdict, started_at
from core.analysis.references.model import DNS_METRICS, Field, Kind, Reference, State
from core.kubernetes.controllers.network.endpointutil import is_headless, pods_behind, target_port
from core.kubernetes.kubelet.prober import KINDS, port_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import container_statuses, is_mirror, node_of, serving_containers
from core.lib.kube.services import selector_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import Phrase, phrase
from core.linux.kernel.state import Listener
from core.linux.kernel.task import ANY_ADDRESS

START_SECONDS = 30  # after its start, a container that has no socket is taken to be starting
STARTING = phrase("The container has not opened a port yet.")
NOT_RUNNING = phrase("The container is not running.")


def target_ports(inputs: Inputs) -> Iterator[Reference]:
    """Yield each port of a Service that has endpoints: once for each group of Pods with the same result.

    The ports of a headless Service are optional, because its clients connect to any port of the Pods directly.
    """
    for service in inputs.sources("services"):
        key, selector = key_of(service), selector_of(service)
        is_optional = is_headless(service)
        pods = pods_behind(service, inputs.selected(key.namespace, {"matchLabels": selector})) if selector else []
        for index, port in enumerate(service["spec"].get("ports") or ()):
            desired = str(port.get("targetPort") or port["port"])
            source = Field.of("services", service, ("spec", "ports", index, "targetPort"), desired)
            groups: dict[tuple[State, Phrase | None], list[Field]] = defaultdict(list)
            for pod in pods if (key, port["port"]) != DNS_METRICS else ():
                number, protocol = target_port(port, pod) or desired, port.get("protocol", "TCP")
                state, reason, found = _verdict(inputs, PodSource(Field.of(PODS, pod), pod), number, protocol)
                groups[state, reason] += found
            for (state, reason), found in groups.items():
                yield Reference(Kind.TARGET_PORT, source, desired, tuple(found), state, is_optional, reason=reason)


def probes(inputs: Inputs) -> Iterator[Reference]:
    """Yield the probes that connect to a port of their own Pod."""
    for pod in inputs.pods:
        for path, container in pod.containers():
            for probe in (f"{kind}Probe" for kind in KINDS):
                for handler, action in (container.get(probe) or {}).items():
                    if isinstance(action, dict) and "port" in action and not action.get("host"):
                        source = pod.field((*path, probe, handler, "port"), str(action["port"]))
                        state, reason, found = _verdict(inputs, pod, port_of(container, action), "TCP")
                        yield Reference(Kind.PROBE, source, source.value, tuple(found), state, reason=reason)


def _verdict(inputs: Inputs, source: PodSource, port: int | str, protocol: str) -> Verdict:
    """A Pod's probes and Services usually ask for the same port."""
    if (key := (source.root, port, protocol)) not in inputs.verdicts:
        inputs.verdicts[key] = _check_port(inputs, source, port, protocol)
    return inputs.verdicts[key]


def _check_port(inputs: Inputs, source: PodSource, port: int | str, protocol: str) -> Verdict:
    """`port` is a name only if no container resolves it."""
    pod, serving = source.pod, serving_containers(source.pod["spec"])
    containers = {path: each for path, each in source.containers() if each in serving}
    if isinstance(port, str):
        declared = [source.field((*path, "ports"), _declared(each)) for path, each in containers.items()]
        return State.BROKEN, phrase("The container declares no port with the name {port}.", port=port), declared
    found, addresses = [], (ANY_ADDRESS, (pod.get("status") or {}).get("podIP"))
    doubts: list[tuple[State, Phrase]] = []
    for path, container in containers.items():
        listeners = _listeners(inputs, pod, container["name"])
        text = ", ".join(dict.fromkeys(map(_text, listeners or ())))
        field = source.field(path, text if text in ("", str(port)) else inputs.view.secrets.masked(pod, text))
        reachable = (
            each for each in listeners or () if each.protocol == protocol.lower() and each.address in addresses
        )
        if any(each.accepts(port) for each in reachable):
            return State.MET, None, [field]
        found.append(field)
        doubts += _doubts(inputs, pod, container, listeners)
    if doubts:
        return *doubts[0], found
    desired = str(port) if protocol == "TCP" else f"{port}/{protocol}"
    if ports := ", ".join(field.value for field in found if field.value):
        return State.BROKEN, phrase("The Pod listens on {ports}, not on {port}.", ports=ports, port=desired), found
    return State.BROKEN, phrase("No process in the Pod listens on port {port}.", port=desired), found


def _listeners(inputs: Inputs, pod: Obj, name: str) -> list[Listener] | None:
    """Return None if they are unknown. A stand-in's are assumed, and the simulator serves the control plane's ports."""
    if name in unknown_containers(pod) or (is_mirror(pod) and pod["spec"].get("hostNetwork")):
        return None
    return inputs.listeners(pod, name)


def _doubts(
    inputs: Inputs, pod: Obj, container: Obj, listeners: list[Listener] | None
) -> Iterator[tuple[State, Phrase]]:
    """Yield why a container may have the port, or still open it."""
    name = container["name"]
    age = inputs.view.age(started_at(pod, name))
    if name in unknown_containers(pod):
        yield (
            State.UNKNOWN,
            phrase("cluster-viz does not know the ports of the image {image}.", image=container["image"]),
        )
    elif age is None or (listeners == [] and not is_up(inputs.view, node_of(pod))):
        yield State.WAITING, NOT_RUNNING
    elif listeners is None:
        yield State.UNKNOWN, phrase("The open ports are not known here.")
    elif not listeners and (age < START_SECONDS or not container_statuses(pod)[name].get("started")):
        yield State.WAITING, STARTING


def _text(listener: Listener) -> str:
    place = listener.local.removeprefix(f"{ANY_ADDRESS}:")
    return place if listener.protocol == "tcp" else f"{place}/{listener.protocol.upper()}"


def _declared(container: Obj) -> str:
    return ", ".join(str(port.get("name") or port["containerPort"]) for port in container.get("ports") or ())
