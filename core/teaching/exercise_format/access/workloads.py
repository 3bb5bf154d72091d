"""The field `workload` of the access goals."""

from core.lib.language import noted
from core.teaching.parsing.fields import Fields

KINDS = {kind.lower(): kind for kind in ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "Pod")}
NO_PODS = noted("The workload {name} has no Pods.")


def read_workload(fields: Fields) -> str:
    """Return a reference such as `deployment/web`, or an empty string."""
    reference = fields.take("workload", str, "")
    kind, _, name = reference.partition("/")
    if reference and (kind not in KINDS or name.split() != [name]):
        fields.report(f"'workload' must be KIND/NAME, with one of these kinds: {', '.join(KINDS)}", "workload")
    return reference


def workload_key(reference: str, namespace: str) -> str:
    """Return what `workload_of` returns for the workload's Pods."""
    kind, _, name = reference.partition("/")
    return f"{KINDS[kind]}/{namespace}/{name}"
