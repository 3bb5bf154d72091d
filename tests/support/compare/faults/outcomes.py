"""The list of faults, and how the raw observations of either side become comparable outcomes."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple, Protocol

import yaml

OBSERVE_AFTER = 30  # seconds after a fault's last step
FSYNC_SECONDS = 0.5
WRITE, READ = "create configmap probe", "get configmap marker"
ERRORS = {
    "database space exceeded": "no space",
    "certificate has expired": "x509",
    "failed calling webhook": "webhook error",
    "refused": "refused",
    "TLS handshake timeout": "no handshake",
    "Timeout|timed out|deadline exceeded|keepalive ping failed|stream error": "timeout",
}
"""A pattern in kubectl's message, and the name of that outcome. The first match counts."""

Outcome = Mapping[str, str]


class Fault(NamedTuple):
    """`real` has the outcomes in which the real side differs, and `because` gives the reason."""

    title: str
    expect: Outcome
    steps: Sequence[str] = ()
    expires: str = ""  # a certificate, before the first step
    real: Outcome = {}
    because: str = ""


class Result(NamedTuple):
    """How a command ended."""

    output: str
    status: int
    seconds: float


class Observation(NamedTuple):
    """`exits` has the seconds after which a process ended by itself."""

    write: Result
    read: Result
    livez: Result
    readyz: Result
    member: Result
    exits: Mapping[str, float]


class Side(Protocol):
    """A control plane. It also has a method for each kind of step."""

    def observe(self) -> Observation: ...


def _load() -> dict[str, Fault]:
    document = yaml.safe_load(Path(__file__).with_name("faults.yaml").read_text())
    return {
        name: Fault(**fields | {"expect": document["healthy"] | fields.get("expect", {})})
        for name, fields in document["faults"].items()
    }


FAULTS = _load()


def apply(fault: Fault, side: Side) -> Observation:
    for step in fault.steps:
        method, *arguments = step.split()
        getattr(side, method)(*arguments)
    return side.observe()


def outcome_of(seen: Observation) -> Outcome:
    return {
        "write": _write(seen.write),
        "read": _request(seen.read),
        "livez": _health(seen.livez),
        "readyz": _health(seen.readyz),
        "member": "unhealthy" if seen.member.status else "healthy",
        "exits": _exits(seen.exits),
    }


def differences(fault: Fault, real: Observation, simulated: Observation) -> list[str]:
    """Describe each outcome that is not the declared one."""
    sides = ("real", real, {**fault.expect, **fault.real}), ("simulated", simulated, fault.expect)
    return [
        f"{side} {aspect}: expected {expected[aspect]!r}, found {found!r}"
        for side, seen, expected in sides
        for aspect, found in outcome_of(seen).items()
        if found != expected[aspect]
    ]


def as_table() -> str:
    """Return the table of the manual."""
    lines = ["| Fault | Write | Read | `/livez` | `/readyz` | Local member | Exits |", "|---" * 7 + "|"]
    for fault in FAULTS.values():
        notes = {aspect: f" (real: {found}; {fault.because})" for aspect, found in fault.real.items()}
        cells = (found + notes.get(aspect, "") for aspect, found in fault.expect.items())
        lines.append(f"| {fault.title} | {' | '.join(cells)} |")
    return "\n".join(lines)


def _request(result: Result) -> str:
    if result.status == 0:
        return "ok"
    return next((name for pattern, name in ERRORS.items() if re.search(pattern, result.output)), result.output.strip())


def _write(result: Result) -> str:
    return "slow" if result.status == 0 and result.seconds >= FSYNC_SECONDS * 0.9 else _request(result)


def _health(result: Result) -> str:
    """Return the names of the checks that fail, or why curl got no response."""
    if result.status:
        return {7: "refused", 28: "timeout"}.get(result.status, result.output)
    return ", ".join(re.findall(r"\[-\](\S+) failed", result.output)) or result.output


def _exits(exits: Mapping[str, float]) -> str:
    """A process that loses its Lease needs the renew deadline, and at most two attempts more. Any other time is named."""
    names = [name if 8 <= after <= 22 else f"{name} after {after:.0f} s" for name, after in sorted(exits.items())]
    return ", ".join(names) or "none"


def hanging_webhook(policy: str, client_config: Mapping[str, object]) -> dict[str, object]:
    """Return a configuration that sends every write to one webhook."""
    webhook = {
        "name": "hang.example.com",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "failurePolicy": policy,
        "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}],
        "clientConfig": client_config,
    }
    return {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "hang"},
        "webhooks": [webhook],
    }
