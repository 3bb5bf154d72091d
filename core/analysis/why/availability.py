"""Explains a symptom with a component that cannot work. `core.analysis.gaps.availability` finds that component."""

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
from core.analysis.why.answer import Answer, answer, fails
from core.analysis.why.symptoms import Symptom
from core.lib.language import marked, tr

NOT_RECONCILED = marked("It is not being reconciled: {silence}")


def explained_by(unavailability: Unavailability, symptom: Symptom, message: str, **values: str) -> Answer:
    """Return an answer that continues at the component that cannot work. `message` has the placeholder `silence`."""
    subject = unavailability.subject
    return answer(symptom, fails(tr(message, silence=unavailability, **values), subject), because=subject)
