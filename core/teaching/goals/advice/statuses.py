"""Describes an object whose status differs from a goal."""

from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted
from core.teaching.goals.advice import differences
from core.teaching.goals.observations import WORKLOADS, ListObjects, status_of

REPORTS = noted("The {kind} {name} reports “{found}” as its {target}.")
REPLICA_COUNTS = ("readyReplicas", "replicas", "updatedReplicas", "availableReplicas")


def wrong_replicas(found: differences.Difference, obj: Obj, goal: str) -> differences.Difference | None:
    """Return the difference in `spec.replicas`, if that field keeps the status from reaching the goal's count."""
    counts_pods = obj["apiVersion"] == "apps/v1" and found.path[-1] in REPLICA_COUNTS
    replicas = obj["spec"].get("replicas") if counts_pods else None
    needed = int(found.expected) if found.expected.isdecimal() else replicas
    is_lower_bound = replicas and needed < replicas and f"== {needed}" not in goal
    if replicas is None or needed == replicas or is_lower_bound:
        return None
    return found._replace(sentence=differences.VALUE, path=("replicas",), found=str(replicas))


def reported_status(found: differences.Difference, obj: Obj, objects: ListObjects) -> str:
    """Return the object's summary or, for a kind that has none, the value that the goal has read."""
    has_value = found.sentence in (differences.VALUE, differences.UNMET) and "conditions" not in found.path
    if (text := status_of(obj, objects)) or obj["kind"] in WORKLOADS or not (has_value and found.found):
        return text
    return REPORTS.format(kind=obj["kind"], name=key_of(obj).name, found=found.found, target=found.path[-1])
