"""The rules for a container's image, resources and probes, and for its Deployment."""

import re
from collections.abc import Iterator
from contextlib import suppress
from decimal import Decimal

from core.analysis.incidents.fixes.proposals.model import Proposal
from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.references.hosts import settings_of
from core.analysis.references.inputs import PODS, Inputs, PodSource, started_at
from core.analysis.references.model import Address, Field, Path, Reference, State
from core.analysis.references.workloads import Workload
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.saturation import ONE_CORE, last_overloaded
from core.analysis.why.similarity import is_near, is_typo
from core.analysis.why.slow_service import AUTOSCALERS
from core.kubernetes.kubelet.prober import port_of
from core.kubernetes.runtime.catalog import catalog_entry, read_catalog, repository_of
from core.kubernetes.runtime.images import ERR_IMAGE_PULL, INVALID_IMAGE_NAME, PullError, pull, resolve
from core.kubernetes.runtime.references import BadReference, parse_reference
from core.lib.kube.events import about
from core.lib.kube.objects import Obj, clone, is_true
from core.lib.kube.pods import container_statuses
from core.lib.kube.quantities import parse, write_like
from core.lib.kube.storage import CLAIMS
from core.lib.kube.unknown_images import unknown_containers
from core.linux.kernel.task import ANY_ADDRESS

PULL_FAILURES = (ERR_IMAGE_PULL, INVALID_IMAGE_NAME, "ImagePullBackOff")
UNITS = {"cpu": ("1", "1m", 100), "memory": ("1Gi", "1Mi", 128)}
"""For each resource: the size of the unit that was written, the next smaller unit, and the least amount of that."""
ROLLOUT_REMEDIES = ("stop-first", "recreate")
RELATED = ("services", "configmaps", CLAIMS, AUTOSCALERS)  # what a remedy reads
LOCATION = re.compile(r"\blocation\s+(?:=\s*)?(/[\w./-]+)")


def near_image(inputs: Inputs, source: Field) -> Iterator[Proposal]:
    """Correct the repository or the tag of a container's image that cannot be pulled. Never guess a version."""
    pod = inputs.get(*source.address) or {}
    container = value_at(pod, source.path)
    if value_at(container_statuses(pod), (container["name"], "state", "waiting", "reason")) in PULL_FAILURES:
        with suppress(BadReference):
            images = _near_images(container["image"]) if not _exists(container["image"]) else []
            yield from (Proposal(source.address, {(*source.path, "image"): image}) for image in images)


def _near_images(image: str) -> list[str]:
    reference = parse_reference(image := image.lower())
    if not (entry := catalog_entry(repository_of(reference))):
        folder, _, written = repository_of(reference).rpartition("/")
        names = [each.rpartition("/")[2] for each in read_catalog()["images"] if each.rpartition("/")[0] == folder]
        names += read_catalog()["official"]["names"] if reference.is_official else ()
        return [
            name.join(image.rsplit(written, 1)) for name in names if written not in names and is_typo(written, name)
        ]
    stem, tag = image.removesuffix(reference.tag), reference.tag
    version, dash, last = tag.rpartition("-")
    words = (*entry.get("names", ()), *entry.get("variants", ()))
    typos = [image, *(stem + version + dash + word for word in words if is_typo(last, word))]
    if re.fullmatch(r"v?\d[\w.-]*", tag):
        typos.append(stem + (tag[1:] if tag.startswith("v") else f"v{tag}"))
    return list(filter(_exists, typos)) or list(filter(_exists, [stem + version] * is_near(tag, version)))


def _exists(image: str) -> bool:
    try:
        pull(image)
    except PullError:
        return False
    return True


def smaller_request(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Lower a request that even an empty node cannot meet. If the nodes are only full, the user has to decide."""
    source, resource = reference.source, str(reference.source.path[-1])
    if resource in UNITS:
        amounts = (value_at(node, ("status", "allocatable", resource)) or "0" for node in inputs.all("nodes"))
        written = parse(value_at(inputs.get(*source.address), source.path))
        if written > max(map(parse, amounts), default=Decimal(0)):
            size, unit, least = UNITS[resource]
            amount = int(written / parse(size))
            amount = amount if least < amount <= 1024 else least
            yield Proposal(source.address, {source.path: write_like(amount * parse(unit), unit)})


def cpu_request(inputs: Inputs, pod: PodSource) -> Iterator[Proposal]:
    """Request the CPU that a server may use, if that is enough for its load but its neighbors leave it less."""
    container, *sidecars = pod.pod["spec"]["containers"]
    if not sidecars and (server := last_overloaded(inputs.view, [pod.pod])):
        usage, resources = server.usage, container["resources"]
        if usage.cpu_available < usage.cpu_demand <= (usage.cpu_limit or ONE_CORE):
            requests = resources.get("requests", {}) | {"cpu": resources.get("limits", {}).get("cpu", "1")}
            yield Proposal(pod.root.address, {("spec", "containers", 0, "resources", "requests"): requests})


def remedy(inputs: Inputs, address: Address) -> Iterator[Proposal]:
    """Apply a remedy of the resilience report to a Deployment that is overloaded, or has no room for its rollout."""
    deployment = inputs.get(*address) or {}
    pods, status = inputs.selected(address[1], value_at(deployment, ("spec", "selector"))), deployment.get("status", {})
    is_blocked = is_true(deployment, "ReplicaFailure") or not all(pod["status"].get("podIP") for pod in pods)
    is_stuck = is_blocked and status.get("replicas", 0) > status.get("updatedReplicas", 0)
    keys = ROLLOUT_REMEDIES if is_stuck else ("replicas",)
    for key in keys if is_stuck or last_overloaded(inputs.view, pods) else ():
        objects = [clone(obj) for resource in RELATED for obj in inputs.all(resource, address[1])]
        REMEDIES[key].apply(workload := Workload(clone(deployment), objects))
        if workload.obj != deployment:
            yield Proposal(address, {("spec",): workload.spec}, key)


def probe_port(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Probe the port of the probe's own container. Between two restarts, that is the port of its image."""
    source = reference.source
    pod = inputs.get(*source.address) or {}
    container = value_at(pod, source.path[:3])
    ports = listening_ports(inputs, pod, container["name"]) if reference.state == State.BROKEN else set()
    if not started_at(pod, container["name"]) and _has_failed(inputs, pod, source, "connection refused"):
        with suppress(PullError):
            image = resolve(container["image"])
            ports = set(image.application.get("ports", ())) if image.known else set()
    for port in main_ports(pod, ports) if port_of(container, value_at(pod, source.path[:-1])) not in ports else ():
        paths = _equal_probes(pod, source.path)
        yield declared_port(pod, source.value, port, Proposal(source.address, dict.fromkeys(paths, port)))


def probe_path(inputs: Inputs, reference: Reference) -> Iterator[Proposal]:
    """Replace a path that gets a 404 with a near one that the server has, or with `/` if it has no other."""
    source, field = reference.source, (*reference.source.path[:-1], "path")
    pod = inputs.get(*source.address) or {}
    written = value_at(pod, field)
    is_assumed = value_at(pod, source.path[:3])["name"] in unknown_containers(pod)  # the real server may have the path
    if not written or is_assumed or not _has_failed(inputs, pod, source, "statuscode: 404"):
        return
    settings = " ".join(text for _, text, _ in settings_of(inputs.view, PodSource(Field.of(PODS, pod), pod)))
    if re.search(rf"{re.escape(written)}\b", settings):  # something is meant to provide this path
        return
    served = LOCATION.findall(settings)
    with suppress(PullError):
        image = resolve(value_at(pod, source.path[:3])["image"])
        served += [each.get("path", "/") for each in image.application.get("responses", ())]
    served = [path for path in served if path != "/"]
    for path in [each for each in served if is_near(written, each)] if served else ["/"]:
        yield Proposal(source.address, dict.fromkeys(_equal_probes(pod, field), path))


def _equal_probes(pod: Obj, field: Path) -> list[Path]:
    """Return a field of a probe, and that field of the container's other probes if they have the same value."""
    fields = (each for each in fields_in(value_at(pod, field[:3]), field[:3]) if str(each[0][3]).endswith("Probe"))
    return [path for path, value in fields if (path[-1], value) == (field[-1], value_at(pod, field))]


def _has_failed(inputs: Inputs, pod: Obj, probe: Field, error: str) -> bool:
    start = f"{str(probe.path[3]).removesuffix('Probe').title()} probe failed"
    container = f"{{{value_at(pod, probe.path[:3])['name']}}}"
    for event in inputs.all("events", probe.namespace):
        subject, message = about(event), event.get("message") or ""
        is_own = subject.get("uid") == pod["metadata"]["uid"] and subject.get("fieldPath", "").endswith(container)
        if is_own and message.startswith(start) and error in message:
            return True
    return False


def listening_ports(inputs: Inputs, pod: Obj, container: str = "") -> set[int]:
    """Return the TCP ports that a Pod or one container is known to have open. A port from a Secret hides them all."""
    names = {container} if container else {each["name"] for each in pod["spec"]["containers"]}
    listeners = (each for name in names - {*unknown_containers(pod)} for each in inputs.listeners(pod, name) or ())
    ports = {each.port for each in listeners if each.protocol == "tcp" and each.address == ANY_ADDRESS}
    return ports if all(port and inputs.view.secrets.masked(pod, port) == str(port) for port in ports) else set()


def main_ports(pod: Obj, listening: set[int]) -> set[int]:
    """Return those of a server's open ports that the Pod declares, or all if it declares none of them."""
    return listening & declared_numbers(pod) or listening


def declared_numbers(pod: Obj) -> set[int]:
    """Return each `containerPort` of a Pod."""
    return {port["containerPort"] for each in pod["spec"]["containers"] for port in each.get("ports") or ()}


def declared_port(pod: Obj, written: str, port: int, by_number: Proposal) -> Proposal:
    """If the user wrote a port's name, use the name that `port` has, or else correct that name's `containerPort`."""
    declared = {
        entry["name"]: (*path, "ports", index, "containerPort")
        for path, container in PodSource(Field.of(PODS, pod), pod).containers()
        for index, entry in enumerate(container.get("ports") or ())
        if entry.get("name") and not written.isdigit()
    }
    if name := next((name for name, path in declared.items() if value_at(pod, path) == port), None):
        return by_number._replace(values=dict.fromkeys(by_number.values, name))
    return Proposal(Field.of(PODS, pod).address, {declared[written]: port}) if written in declared else by_number
