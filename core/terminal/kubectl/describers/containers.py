"""The containers in the description of a Pod or a Pod template."""

import math
from urllib.parse import quote

from core.kubernetes.apiserver.tables.columns import NONE, at
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import parse
from core.terminal.kubectl.describers.common import Lines, indented, optional, time_text

PROBES = {"livenessProbe": "Liveness", "readinessProbe": "Readiness", "startupProbe": "Startup"}


def describe_containers(title: str, containers: list[Obj], pod: Obj | None = None, indent: str = "") -> Lines:
    """Describe a list of containers. `pod` supplies their statuses; a template has none."""
    lists = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
    statuses = {each["name"]: each for name in lists for each in at(pod, "status", name, default=())}
    yield f"{indent}{title}:"
    for container in containers:
        yield f"  {' ' * bool(indent)}{container['name']}:"
        yield from indented(describe_container(container, statuses.get(container["name"]), pod), "    ")


def describe_container(container: Obj, status: Obj | None, pod: Obj | None) -> Lines:
    """Describe one container."""
    if status:
        yield f"Container ID:\t{status.get('containerID', '')}"
    yield f"Image:\t{container.get('image', '')}"
    if status:
        yield f"Image ID:\t{status.get('imageID', '')}"
    ports = container.get("ports") or ()
    for title, field in (("Port", "containerPort"), ("Host Port", "hostPort")):
        text = ", ".join(f"{port.get(field, 0)}/{port.get('protocol', '')}" for port in ports)
        yield f"{title}{'s' * (len(ports) > 1)}:\t{text or NONE}"
    yield from seccomp_profile(container, "  ")
    for field in ("command", "args"):
        if container.get(field):
            yield f"{field.title()}:"
            yield from indented(line for word in container[field] for line in word.split("\n"))
    if status:
        yield from describe_state("State", status.get("state") or {})
        if "terminated" in status.get("lastState", ()):
            yield from describe_state("Last State", status["lastState"])
        yield f"Ready:\t{bool(status.get('ready'))}"
        yield f"Restart Count:\t{status.get('restartCount', 0)}"
    for field in ("limits", "requests"):
        if amounts := at(container, "resources", field):
            yield f"{field.title()}:"
            yield from (f"  {name}:\t{amount}" for name, amount in sorted(amounts.items()))
    yield from (f"{title}:\t{probe_text(container[field])}" for field, title in PROBES.items() if field in container)
    yield from describe_environment(container, pod)
    mounts = sorted(container.get("volumeMounts") or (), key=lambda mount: mount["mountPath"])
    yield "Mounts:" if mounts else f"Mounts:\t{NONE}"
    for mount in mounts:
        path = f',path="{mount["subPath"]}"' if mount.get("subPath") else ""
        yield f"  {mount['mountPath']} from {mount['name']} ({'ro' if mount.get('readOnly') else 'rw'}{path})"


def seccomp_profile(spec: Obj, indent: str = "") -> Lines:
    """Yield the seccomp profile of a Pod's spec or a container, if it has one."""
    yield from optional("SeccompProfile", at(spec, "securityContext", "seccompProfile", "type"))
    yield from optional(f"{indent}LocalhostProfile", at(spec, "securityContext", "seccompProfile", "localhostProfile"))


def describe_state(title: str, state: Obj) -> Lines:
    """Describe a running, waiting or terminated container."""
    if running := state.get("running"):
        yield f"{title}:\tRunning"
        yield f"  Started:\t{time_text(running.get('startedAt'))}"
    elif ended := state.get("terminated"):
        yield f"{title}:\tTerminated"
        yield from optional("  Reason", ended.get("reason"))
        yield from optional("  Message", ended.get("message"))
        yield f"  Exit Code:\t{ended.get('exitCode', 0)}"
        yield from optional("  Signal", ended.get("signal"))
        yield f"  Started:\t{time_text(ended.get('startedAt'))}"
        yield f"  Finished:\t{time_text(ended.get('finishedAt'))}"
    else:
        yield f"{title}:\tWaiting"
        yield from optional("  Reason", at(state, "waiting", "reason"))


def probe_text(probe: Obj) -> str:
    """Return a probe in one line."""
    delay, timeout, period = (probe.get(f"{name}Seconds", 0) for name in ("initialDelay", "timeout", "period"))
    counts = f"#success={probe.get('successThreshold', 0)} #failure={probe.get('failureThreshold', 0)}"
    match probe:
        case {"exec": action}:
            handler = f"exec {go_text(action.get('command', []))}"
        case {"httpGet": action}:
            address = f"{action.get('scheme', '').lower()}://{action.get('host', '')}:{action['port']}"
            path = quote(action.get("path", "").removeprefix("/"), safe="$&+,/:;=@")
            handler = f"http-get {address}/{path}"
        case {"tcpSocket": action}:
            handler = f"tcp-socket {action.get('host', '')}:{action['port']}"
        case {"grpc": action}:
            handler = f"grpc <pod>:{action['port']} {action.get('service') or ''}"
        case _:
            handler = "unknown"
    return f"{handler} delay={delay}s timeout={timeout}s period={period}s {counts}"


def describe_environment(container: Obj, pod: Obj | None) -> Lines:
    """Describe where each variable comes from. The values of ConfigMaps and Secrets are not shown."""
    if container.get("envFrom"):
        yield "Environment Variables from:"
    for source in container.get("envFrom") or ():
        kind, field = ("Secret", "secretRef") if "secretRef" in source else ("ConfigMap", "configMapRef")
        reference = source[field]
        prefix = f" with prefix '{source['prefix']}'" if source.get("prefix") else ""
        yield f"  {reference['name']}\t{kind}{prefix}\tOptional: {go_text(bool(reference.get('optional')))}"
    yield "Environment:" if container.get("env") else f"Environment:\t{NONE}"
    for variable in container.get("env") or ():
        first, *more = variable_text(variable, container, pod).split("\n")
        yield f"  {variable['name']}:\t{first}"
        yield from (f"  \t{line}" for line in more)


def variable_text(variable: Obj, container: Obj, pod: Obj | None) -> str:
    """Return the value of a variable, or its source."""
    match variable.get("valueFrom"):
        case {"fieldRef": reference}:
            path = reference["fieldPath"]
            return f"{field_value(pod, path) if pod else ''} ({reference.get('apiVersion', '')}:{path})"
        case {"resourceFieldRef": reference}:
            field, _, name = reference["resource"].partition(".")
            amount = parse(at(container, "resources", field, name, default="0"))
            value = math.ceil(amount / (parse(reference.get("divisor", "1")) or 1))
            return f"{'node allocatable' if not value and field == 'limits' else value} ({reference['resource']})"
        case {"secretKeyRef": reference}:
            source = f"in secret '{reference['name']}'"
        case {"configMapKeyRef": reference}:
            source = f"of config map '{reference['name']}'"
        case _:
            return str(variable.get("value", ""))
    return f"<set to the key '{reference['key']}' {source}>\tOptional: {go_text(bool(reference.get('optional')))}"


def field_value(pod: Obj, path: str) -> str:
    """Return the Pod's name or namespace. kubectl leaves other fields empty."""
    field = path.removeprefix("metadata.")
    return str(pod["metadata"][field]) if field in ("name", "namespace") else ""
