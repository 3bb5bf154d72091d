"""Evaluates the `podFailurePolicy` and the `successPolicy` of a Job.

Upstream: `pod_failure_policy.go` and `success_policy.go` in `pkg/controller/job`.
"""

from dataclasses import dataclass
from typing import Any

from core.kubernetes.controllers.batch.job.indexes import parse_indexes
from core.lib.kube.objects import Obj

EXIT_CODE = "Container {container} for pod {pod} failed with exit code {code} matching {action} rule at index {rule}"
CONDITION = "Pod {pod} has condition {condition} matching {action} rule at index {rule}"
SUCCESS_POLICY = ("SuccessPolicy", "Matched rules at index {rule}")


@dataclass(frozen=True, slots=True)
class Match:
    """The action of the `podFailurePolicy` rule that a failed Pod matches, and a message that describes the match."""

    action: str
    message: str


def match_pod_failure_policy(spec: dict[str, Any], pod: Obj) -> Match | None:
    """Return the first `podFailurePolicy` rule that matches the Pod's exit codes or conditions, or None."""
    meta, status = pod["metadata"], pod.get("status") or {}
    name = f"{meta['namespace']}/{meta['name']}"
    for number, rule in enumerate((spec.get("podFailurePolicy") or {}).get("rules") or ()):
        action = rule["action"]
        if (codes := rule.get("onExitCodes")) is not None:
            for entry in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ())):
                ended = (entry.get("state") or {}).get("terminated")
                if ended and codes.get("containerName", entry["name"]) == entry["name"] and _matches(codes, ended):
                    fields = {"container": entry["name"], "pod": name, "code": ended["exitCode"]}
                    return Match(action, EXIT_CODE.format(**fields, action=action, rule=number))
        for pattern in rule.get("onPodConditions") or ():
            for entry in status.get("conditions") or ():
                if entry["type"] == pattern["type"] and entry["status"] == pattern.get("status", "True"):
                    fields = {"pod": name, "condition": entry["type"]}
                    return Match(action, CONDITION.format(**fields, action=action, rule=number))
    return None


def _matches(codes: dict[str, Any], ended: dict[str, Any]) -> bool:
    code = ended["exitCode"]
    return bool(code != 0 and (code in codes["values"]) == (codes["operator"] == "In"))


def match_success_policy(spec: dict[str, Any], succeeded: set[int]) -> tuple[str, str] | None:
    """Return the reason and message for the first `successPolicy` rule that the succeeded indexes satisfy, or None."""
    for number, rule in enumerate((spec.get("successPolicy") or {}).get("rules") or ()):
        required = rule.get("succeededIndexes")
        counting = succeeded if required is None else succeeded & parse_indexes(required, spec["completions"])
        enough = rule.get("succeededCount")
        if enough is None:
            enough = len(parse_indexes(required or "", spec["completions"]))
        if len(counting) >= enough:
            reason, message = SUCCESS_POLICY
            return reason, message.format(rule=number)
    return None
