"""Tells a gap in the simulator from an error in the application, and replaces as little of a container as it can."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from core.analysis.incidents.fixes.verification import view_of
from core.analysis.references.calls import recent_failures
from core.analysis.resilience.baseline.images import REGISTRY, description_of, image_in, stand_in_for
from core.analysis.resilience.baseline.references import PLACEHOLDER
from core.kubernetes.runtime.annotations import settings_of
from core.kubernetes.runtime.logs import last_lines
from core.kubernetes.runtime.unknown_images import may_have_command
from core.lib.kube.failed_calls import Cause
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.times import parse_timestamp
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import noted
from core.linux.network.dns_misses import service_key
from core.linux.programs.assumptions import is_deliberately_wrong
from core.simulator.jobs.runner import Runner

NOTICE = "cluster-viz:"
PROBES = ("startupProbe", "readinessProbe", "livenessProbe")
PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")
UNRESOLVED = re.compile(r"bad address|(?:not|n't|to) (?:resolve|translate)|NXDOMAIN|host not found|no such host", re.I)
CLIENT = re.compile(r"\b(?:nc|wget|curl|nslookup|dig|getent|ping|kubectl|pg_isready|mysqladmin|redis-cli)\b|/dev/tcp/")
MISSING = re.compile(r"no such file|not found$|can.t |cannot |denied|unbound|not set|nonexistent", re.I | re.M)
FINAL_EXIT = re.compile(r"(?:-c|;|&&) *+exit [1-9]\d*+\s*+$")
IMAGE_PATH = re.compile(r"(?<= )\.?/(?!tmp/|dev/)\w")
LOG_LINES = 30
STABLE_SECONDS = 10
LOOKUP_SECONDS = 360  # longer than the kubelet's longest backoff
PATIENCE = 30  # seconds that a container gets beyond the delays of its probes


class Workaround(NamedTuple):
    """`change` edits a container, and `message` is the assumption about its `field`."""

    change: Callable[[Obj], None]
    field: str
    message: str


@dataclass
class Container:
    """One container of a Pod, at the runner's time."""

    runner: Runner
    pod: Obj
    spec: Obj
    status: Obj

    @property
    def age(self) -> float:
        """For how long it has been running."""
        running = self.status["state"].get("running")
        return self.runner.now() - parse_timestamp(running["startedAt"]) if running else 0

    @property
    def reason(self) -> str:
        """Why it waits."""
        return str(self.status["state"].get("waiting", {}).get("reason", ""))

    @property
    def is_stable(self) -> bool:
        """Whether it has been running for so long that a failing liveness probe would have ended it."""
        return self.age >= STABLE_SECONDS + probe_seconds(self.spec, "livenessProbe")

    @property
    def has_crashed(self) -> bool:
        """Whether it keeps ending, or has failed for good."""
        return bool(self.status["restartCount"] >= 2 or self.pod["status"]["phase"] == "Failed")

    @property
    def is_oom_killed(self) -> bool:
        """Whether its last run exceeded the memory limit."""
        return bool(self.status.get("lastState", {}).get("terminated", {}).get("reason") == "OOMKilled")

    @property
    def is_overdue(self) -> bool:
        """Whether it runs, and should be ready by now."""
        delay: int = max(self.spec.get(name, {}).get("initialDelaySeconds", 0) for name in PROBES)
        period: int = max(self.spec.get(name, {}).get("periodSeconds", 0) for name in PROBES)
        return not self.status["ready"] and self.age > delay + period + PATIENCE

    @property
    def script(self) -> str:
        """Its command and arguments."""
        return " ".join([*self.spec.get("command", ()), *self.spec.get("args", ())])

    @cached_property
    def warnings(self) -> str:
        """The reasons and messages of its Warning Events."""
        return "\n".join(
            f"{event['reason']}: {event.get('message', '')}"
            for event in self.runner.all("events", key_of(self.pod).namespace)
            if event["involvedObject"].get("uid") == self.pod["metadata"]["uid"]
            and event["involvedObject"].get("fieldPath", "").endswith(f"{{{self.spec['name']}}}")
            and event.get("type") == "Warning"
        )

    @cached_property
    def log(self) -> str:
        """The end of its log."""
        self.runner.save()
        disk = self.runner.host.disks[node_of(self.pod)]
        record = disk.containers.get(self.status.get("containerID", "").rpartition("/")[2])
        return "\n".join(last_lines(disk, record, self.runner.now(), LOG_LINES)) if record else ""


def probe_seconds(container: Obj, name: str) -> int:
    """Return how long a probe of a stored container takes to give up."""
    if not (probe := container.get(name)):
        return 0
    return int(probe.get("initialDelaySeconds", 0) + probe["periodSeconds"] * probe["failureThreshold"])


def workaround_for(
    container: Container, *, has_placeholders: bool, is_live: bool, has_all_services: bool
) -> Workaround | None:
    """Return what lets a failing container run, unless it would also fail on a real cluster.

    Without `has_all_services`, an operator or an unrendered chart could define a Service that the container needs.
    """
    spec = container.spec
    namespace = key_of(container.pod).namespace
    is_replaced = spec["image"].startswith(REGISTRY)
    is_described = bool(description_of(container.runner, namespace, spec["image"]))
    if container.reason in PULL_ERRORS:
        return None
    if is_described or not (container.has_crashed or container.is_overdue) or _is_meant_to_fail(container):
        return None
    if container.is_oom_killed:
        return ESTIMATED_MEMORY if NOTICE in container.log and not (is_live or is_replaced) else None
    lacks_server = not is_live and (is_waiting_for_server(container) or UNRESOLVED.search(container.log))
    if lacks_server and has_all_services and _looks_up_missing_service(container):
        return None
    if not (lacks_server or _meets_gap(container) or _lacks_content(container, has_placeholders)):
        return None
    if _failing_exec_probes(container):
        return SIMPLE_PROBES
    return None if is_replaced and not container.script else STAND_IN


def is_waiting_for_server(container: Container) -> bool:
    """Return whether a container that should be ready runs a script with a network client."""
    return (container.is_overdue or container.has_crashed) and CLIENT.search(container.script) is not None


def _looks_up_missing_service(container: Container) -> bool:
    """Only a name outside the cluster is a gap. A name inside it is `service` or `pod.service`."""
    runner, pod = container.runner, key_of(container.pod)
    runner.save()
    services = set(map(key_of, runner.all("services")))
    for call in recent_failures(view_of(runner), LOOKUP_SECONDS):
        is_written = call.target[:1].isalpha() and PLACEHOLDER not in call.target
        if call.client == str(pod) and call.cause == Cause.NO_SUCH_NAME and is_written:
            hosts = (call.target, call.target.partition(".")[2])
            if services.isdisjoint(service_key(host, pod.namespace) for host in hosts):
                return True
    return False


def _is_meant_to_fail(container: Container) -> bool:
    command = container.spec.get("command")
    paths = [container.spec.get(name, {}).get("httpGet", {}).get("path", "") for name in PROBES]
    return bool(
        FINAL_EXIT.search(container.script)
        or (command and not may_have_command(command[0], ""))
        or settings_of(container.pod["metadata"].get("annotations", {}), container.spec["name"])
        or any(map(is_deliberately_wrong, paths))
    )


def _meets_gap(container: Container) -> bool:
    """An unknown image lacks its real files and programs, which can explain any error message of its shell."""
    if NOTICE in container.log or NOTICE in container.warnings or "NotSimulated" in container.warnings:
        return True
    image = image_in(container.runner, key_of(container.pod).namespace, container.spec)
    if image is None or image.known:
        return False
    return bool(MISSING.search(container.log + container.warnings) or IMAGE_PATH.search(container.script))


def _lacks_content(container: Container, has_placeholders: bool) -> bool:
    """A stand-in writes no files for the other containers. A placeholder in a variable can explain only an error message."""
    mounts = container.spec.get("volumeMounts", ())
    if any(not mount["name"].startswith("kube-api-access-") for mount in mounts):
        return has_placeholders or bool(set(unknown_containers(container.pod)) - {container.spec["name"]})
    return has_placeholders and bool(container.log) and "Unhealthy" not in container.warnings


def _failing_exec_probes(container: Container) -> bool:
    names = (name.removesuffix("Probe").title() for name in PROBES if "exec" in container.spec.get(name, {}))
    return any(f"{name} probe" in container.warnings for name in names)


def _replace_probes(container: Obj) -> None:
    """The probes keep their timing, which decides how long a new Pod is not ready."""
    ports = [port.get("containerPort") for port in container.get("ports", ()) if port.get("protocol", "TCP") == "TCP"]
    for name in PROBES:
        if container.get(name, {}).pop("exec", None):
            container[name] |= {"tcpSocket": {"port": ports[0]}} if ports else {"exec": {"command": ["true"]}}


def _replace_program(container: Obj) -> None:
    container["image"] = stand_in_for(container)
    _replace_probes(container)
    for name in ("command", "args", "workingDir", "tty"):
        container.pop(name, None)
    container.get("lifecycle", {}).pop("postStart", None)


ESTIMATED_MEMORY = Workaround(
    _replace_program,
    "resources.limits.memory",
    noted("This memory limit is below the simulator's estimate for {image}. The report assumes that it is enough."),
)
SIMPLE_PROBES = Workaround(
    _replace_probes,
    "",
    noted("The simulator cannot run the exec probes of container {name} in {object}. They pass while its server runs."),
)
STAND_IN = Workaround(
    _replace_program,
    "",
    noted(
        "Container {name} in {object} needs a program, a file or a server that the simulation lacks. "
        "The report assumes that it works, and runs a stand-in in its place."
    ),
)
