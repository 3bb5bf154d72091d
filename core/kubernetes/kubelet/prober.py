"""Starts the probes and hooks of a container, and reads their results.

They run as hidden processes in the container (`core.linux.programs.kubelet`), and store their results in its record. A
prober checks every `periodSeconds`, counted from when it is started, and skips the checks within `initialDelaySeconds`.
Liveness and startup probes keep their rhythm across restarts, because upstream has one ticker for the Pod's whole life.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from core.kubernetes.kubelet.environment import expand
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import STOPPING_LINES, Tasks
from core.lib.kube.objects import Obj
from core.linux.kernel import outside
from core.linux.kernel.clock import SECOND, microseconds
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.task import Task
from core.linux.programs.kubelet import HOOK, PROBER

STARTUP, LIVENESS, READINESS = KINDS = "startup", "liveness", "readiness"
POST_START, PRE_STOP = "postStart", "preStop"
PERIOD, TIMEOUT, SUCCESS_THRESHOLD, FAILURE_THRESHOLD = 10, 1, 1, 3
HANDLER_TYPES = "exec", "httpGet", "tcpSocket", "grpc", "sleep"
SUCCESS, WARNING, FAILURE = "success", "warning", "failure"


class Check(NamedTuple):
    """One run of a probe: when it was due, and its result, such as `success` or `failure`."""

    at: float
    result: str

    @property
    def has_succeeded(self) -> bool:
        """Whether this run of the probe succeeded. A warning counts as a success."""
        return self.result in (SUCCESS, WARNING)

    @property
    def is_discarded(self) -> bool:
        """Whether the check could not run, so that it counts toward no threshold."""
        return not self.has_succeeded and self.result != FAILURE


@dataclass(frozen=True, slots=True)
class ProbeState:
    """A prober's results. `success` is None until a threshold is reached.

    history   the latest checks; of several successes in a row, only the first
    message   of the latest check that was not a success
    """

    success: bool | None
    history: tuple[Check, ...]
    message: str
    first: float
    period: int

    @property
    def failed_at(self) -> float | None:
        """When the latest check that did not succeed was due."""
        return next((check.at for check in reversed(self.history) if not check.has_succeeded), None)

    def next_at(self, now: float) -> float:
        """Return when the next check is due."""
        return self.first + max((now - self.first) // self.period + 1, 0) * self.period

    def checks(self, until: float, most: int) -> list[Check]:
        """Return the latest checks up to a time, including the successes that the history leaves out."""
        found: list[Check] = []
        end = until + 0.001
        for check in reversed(self.history):
            count = max(int((end - check.at - 0.0005) // self.period) + 1, 1) if check.result == SUCCESS else 1
            ticks = range(count - 1, max(count - most, 0) - 1, -1)
            found += (Check(check.at + tick * self.period, check.result) for tick in ticks)
            end = check.at
        return found[:most][::-1]


def state_of(container: Container, kind: str, probe: Obj) -> ProbeState | None:
    """Return the results of a probe, or None before its prober has started."""
    if (report := container.task.reports.get(kind) if container.task is not None else None) is None:
        return None
    history = tuple(Check(at / SECOND, result) for at, result in report["history"])
    return ProbeState(report["success"], history, to_text(report["message"]), report["first"] / SECOND, _period(probe))


def has_failed_probe(container: Container) -> bool:
    """Return whether a liveness or startup probe has reached its failure threshold."""
    reports = container.task.reports if container.task is not None else {}
    return any(reports.get(kind, {}).get("success") is False for kind in (STARTUP, LIVENESS))


def hook_of(spec: Obj, kind: str) -> Obj | None:
    """Return a container's postStart or preStop hook."""
    return (spec["lifecycle"] or {}).get(kind) if "lifecycle" in spec else None


def hook_result(container: Container, kind: str) -> str | None:
    """Return a hook's error message, an empty string if it succeeded, or None if it has not finished."""
    error = container.task.reports.get(kind, {}).get("error") if container.task is not None else None
    return None if error is None else to_text(error)


def has_begun(container: Container, kind: str) -> bool:
    """Return whether a hook or prober was started."""
    return container.task is not None and kind in container.task.reports


def start_prober(
    tasks: Tasks,
    container: Container,
    spec: Obj,
    kind: str,
    now: float,
    success: bool | None = None,
    *,
    runs: bool = True,
    previous: Container | None = None,
) -> None:
    """Start one of a running container's probes. `success` is the result that it has until a threshold is reached.

    A probe that never `runs` keeps that result. `previous` is the container's instance before the latest restart.
    """
    if (task := tasks.running(container, now)) is None:
        return
    probe = spec[f"{kind}Probe"]
    first = _first_check(container, previous, kind, probe, now)
    task.state.reports[kind] = {"first": first, "success": success, "streak": 0, "history": [], "message": ""}
    if not runs or (kind == STARTUP and success):
        return
    if "exec" in probe:
        literals = {each["name"]: each.get("value", "") for each in spec.get("env") or ()}
        probe = {**probe, "exec": {"command": [expand(word, literals) for word in probe["exec"].get("command") or ()]}}
    state = _handler(task, spec, probe) | {
        "kind": kind,
        "first": first,
        "period": _period(probe),
        "timeout": probe.get("timeoutSeconds") or TIMEOUT,
        "successes": probe.get("successThreshold") or SUCCESS_THRESHOLD,
        "failures": probe.get("failureThreshold") or FAILURE_THRESHOLD,
    }
    outside.start_hidden(tasks.kernel, task, PROBER, state, now)


def stop_probers(tasks: Tasks, container: Container, now: float) -> None:
    """End the liveness and startup probes of a container that is being stopped. Its readiness probe goes on."""
    if (task := tasks.running(container, now, keep_lines=STOPPING_LINES)) is not None:
        outside.end_hidden(tasks.kernel, task, lambda each: each.program == PROBER and each.state["kind"] != READINESS)


def start_hook(tasks: Tasks, container: Container, spec: Obj, kind: str, now: float, *, wait: bool = True) -> None:
    """Run a hook of a running container. Without `wait`, it counts as done at once."""
    if (task := tasks.running(container, now)) is None or (hook := hook_of(spec, kind)) is None:
        return
    namespace, _, name = container.pod.partition("/")
    where = f'Container "{container.name}" in Pod "{name}_{namespace}({container.pod_uid})"'
    task.state.reports[kind] = {} if wait else {"error": ""}
    state = _handler(task, spec, hook) | {"kind": kind if wait else "", "where": where}
    outside.start_hidden(tasks.kernel, task, HOOK, state, now)


def port_of(spec: Obj, action: Obj) -> int | str:
    """Resolve the port of a probe or hook to a number. Return its name if the container has no port of that name."""
    port: int | str = action.get("port", 0)
    return next((each["containerPort"] for each in spec.get("ports") or () if each.get("name") == port), port)


def probed_ports(spec: Obj) -> Iterator[int]:
    """Yield the container's own ports that its probes and hooks connect to."""
    for handler in (*(spec.get(f"{kind}Probe") for kind in KINDS), hook_of(spec, POST_START), hook_of(spec, PRE_STOP)):
        for action in (handler[way] for way in HANDLER_TYPES if way in handler) if handler else ():
            if isinstance(action.get("port"), int) and not action.get("host"):
                yield action["port"]


def _first_check(container: Container, previous: Container | None, kind: str, probe: Obj, now: float) -> int:
    """Return when a probe first checks a container, in microseconds."""
    period, tick = _period(probe) * SECOND, microseconds(now)
    delay: int = probe.get("initialDelaySeconds", 0) * SECOND
    allowed = microseconds(container.started_at or now) + delay - SECOND // 1000
    if kind != READINESS and previous is not None and previous.task is not None and has_begun(previous, kind):
        allowed = max(allowed, tick + 1)  # a tick at this very time belonged to the previous instance
        tick = previous.task.reports[kind]["first"]
    return tick + max(-((tick - allowed) // period), 0) * period


def _period(probe: Obj) -> int:
    return int(probe.get("periodSeconds") or PERIOD)


def _handler(task: Task, spec: Obj, handler: Obj) -> dict[str, Any]:
    way = next((way for way in HANDLER_TYPES if way in handler), "")
    action = handler.get(way) or {}
    action = {**action, "port": port_of(spec, action)} if "port" in action else action
    return {"way": way, "action": _as_bytes(action), "source": internal_ip(task.pod.node)}


def _as_bytes(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {name: _as_bytes(each) for name, each in value.items()}
    if isinstance(value, list):
        return [_as_bytes(each) for each in value]
    return from_text(value) if isinstance(value, str) else value
