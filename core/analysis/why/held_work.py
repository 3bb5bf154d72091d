"""The gaps that a loop cannot close, and the next steps that it cannot take."""

from dataclasses import replace

from core.analysis.gaps import Gap, GapKind, Reason, gaps_of, loop_unavailability
from core.analysis.gaps.availability import has_impaired_loops
from core.analysis.why.answer import Answer, Next
from core.analysis.why.availability import Unavailability, panel_of
from core.analysis.why.view import View
from core.kubernetes.controllers import REGISTRY
from core.lib.kube.controlplane import CONTROLLER_MANAGER, SCHEDULER
from core.lib.kube.objects import Obj, key_of

CLOUD_MANAGER = "cloud-controller-manager"
MANAGER_LOOPS = frozenset(loop.name for loop in REGISTRY.values())


def controller_unavailability(view: View, loop: str) -> Unavailability | None:
    """Return what keeps a loop of the controller manager or of the cloud controller manager from working."""
    return loop_unavailability(view, CONTROLLER_MANAGER if loop in MANAGER_LOOPS else CLOUD_MANAGER, loop)


def held_gaps(view: View, *kinds: GapKind) -> list[tuple[Gap, Unavailability]]:
    """Return the gaps of these kinds whose loop cannot work, each with the cause.

    In an exercise, no gap has `held_by`. An explanation still names a component that the exercise does not hide.
    """
    gaps = (gap for gap in (gaps_of(view) if has_impaired_loops(view) else ()) if gap.kind in kinds)
    return [(gap, cause) for gap in gaps if (cause := _cause_of(view, gap))]


def _cause_of(view: View, gap: Gap) -> Unavailability | None:
    return loop_unavailability(view, gap.component, gap.loop) if view.hidden else gap.held_by


def held_controller(view: View, resource: str, workload: Obj) -> tuple[Gap, Unavailability] | None:
    """Return the first gap of a workload or of its ReplicaSets that a controller cannot close."""
    address = f"{resource}/{key_of(workload)}"
    for gap, cause in held_gaps(view, GapKind.REPLICA_SETS, GapKind.PODS):
        if address in (gap.workload, f"{gap.resource}/{gap.key}") and gap.reason is not Reason.OWNER_DELETED:
            return gap, cause
    return None


def held_pod(view: View, pods: list[Obj], *kinds: GapKind) -> str:
    """Return the address of the first of these Pods that waits in a held gap of these kinds, or an empty string."""
    keys = {str(key_of(pod)) for pod in pods}
    return next((f"pod/{key}" for gap, _ in held_gaps(view, *kinds) for key in gap.missing if key in keys), "")


def without_empty_promises(view: View, found: Answer) -> Answer:
    """Leave out the next steps of an object's answer that fall to a controller or a scheduler that cannot work."""
    return replace(found, next=tuple(step for step in found.next if can_happen(view, step)))


def can_happen(view: View, step: Next) -> bool:
    """Return False if a step falls to a controller or a scheduler that cannot work."""
    kind, _, loop = step.subject.partition("/")
    if kind == "controller":
        return controller_unavailability(view, loop) is None
    return step.subject != panel_of(SCHEDULER) or loop_unavailability(view, SCHEDULER, SCHEDULER) is None
