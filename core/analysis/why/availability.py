"""Explains a symptom with a component that cannot work. `core.analysis.gaps.availability` finds that component."""

from collections.abc import Iterator

from core.analysis.gaps.availability import APISERVER as APISERVER
from core.analysis.gaps.availability import CUT as CUT
from core.analysis.gaps.availability import OUTSIDE as OUTSIDE
from core.analysis.gaps.availability import FailurePoint as FailurePoint
from core.analysis.gaps.availability import Unavailability as Unavailability
from core.analysis.gaps.availability import active_instance as active_instance
from core.analysis.gaps.availability import name_of as name_of
from core.analysis.gaps.availability import outage as outage
from core.analysis.gaps.availability import panel_of as panel_of
from core.analysis.gaps.availability import unavailability_of as unavailability_of
from core.analysis.gaps.availability import unreachable_nodes as unreachable_nodes
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.symptoms import Symptom
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.lib.kube.manual_roles import ManualRole, role_at
from core.lib.language import marked, tr

NOT_RECONCILED = marked("It is not being reconciled: {silence}")
ROLES_PANEL = "by-hand/"
YOUR_JOB = {
    ManualRole.SCHEDULER: marked("this waits for you: bind the Pod to a node, or hand the scheduler back"),
    ManualRole.REPLICA_SET: marked("this waits for you: create or delete the Pods, or hand the controller back"),
    ManualRole.ENDPOINT_SLICE: marked("this waits for you: update the endpoints, or hand the controller back"),
    ManualRole.NODE_LIFECYCLE: marked(
        "this waits for you: update the node's condition and taints, or hand the controller back"
    ),
}
EDIT_FLAG = marked(
    "this does not resolve on its own: enable {controller} in the flag --controllers of kube-controller-manager"
)
REMEDIES = {
    # whether a fault has disabled the controller, and whether the flag is in a manifest → what to do
    (True, False): marked("this does not resolve on its own: enable {controller} again"),
    (True, True): marked(
        "this does not resolve on its own: enable {controller} again, or edit the flag --controllers in the manifest "
        "of kube-controller-manager"
    ),
    (False, True): EDIT_FLAG,
    (False, False): EDIT_FLAG,
}


def explained_by(
    unavailability: Unavailability, symptom: Symptom, message: str, /, *facts: Clause, **values: str
) -> Answer:
    """Return an answer that states `facts`, and continues at the component that cannot work.

    `message` has the placeholder `silence`.
    """
    subject = unavailability.subject
    text = tr(message, silence=unavailability, **values)
    if role := role_of(unavailability):
        return answer(symptom, *facts, waits(text, subject)._replace(role=role), then=enabling(unavailability))
    return answer(symptom, *facts, fails(text, subject), then=enabling(unavailability), because=subject)


def role_of(unavailability: Unavailability) -> ManualRole | None:
    """Return the role of a loop that is off because the user does its job."""
    return role_at(unavailability.target) if unavailability.failure_point == FailurePoint.MANUAL_ROLE else None


def enabling(unavailability: Unavailability) -> Iterator[Next]:
    """Yield the remedy for a loop that is disabled or taken over. The answer about its process has none."""
    if role := role_of(unavailability):
        yield Next(tr(YOUR_JOB[role]), None, ROLES_PANEL)
    elif unavailability.failure_point == FailurePoint.LOOP:
        is_fault = unavailability.target.startswith(CONTROLLER_PREFIX)
        text = tr(REMEDIES[is_fault, unavailability.is_in_manifest], controller=unavailability.name)
        yield Next(text, None, panel_of(CONTROLLER_MANAGER))
