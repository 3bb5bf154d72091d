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
from core.analysis.why.answer import Answer, Clause, Next, answer, fails
from core.analysis.why.symptoms import Symptom
from core.lib.language import marked, tr

NOT_RECONCILED = marked("It is not being reconciled: {silence}")


def explained_by(
    unavailability: Unavailability, symptom: Symptom, message: str, /, *facts: Clause, **values: str
) -> Answer:
    """Return an answer that states `facts`, and continues at the component that cannot work.

    `message` has the placeholder `silence`.
    """
    subject = unavailability.subject
    cause = fails(tr(message, silence=unavailability, **values), subject)
    return answer(symptom, *facts, cause, then=enabling(unavailability), because=subject)


def enabling(unavailability: Unavailability) -> Iterator[Next]:
    """Yield the remedy for a disabled loop. Its process runs, so the process's own answer has none."""
    if unavailability.failure_point == FailurePoint.LOOP:
        text = tr(
            "this does not resolve on its own: enable {controller} in the flag --controllers of kube-controller-manager",
            controller=unavailability.name,
        )
        yield Next(text, None, unavailability.subject)
