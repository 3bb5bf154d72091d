"""The errors that reject a command, and the HTTP status of each. Pages and the control API share them."""

from http import HTTPStatus
from typing import Any

from core.analysis.incidents.impact.queries import NotKept
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.readmodel.cluster_view import NothingThere
from core.analysis.why.subjects import UnknownSubject
from core.kubernetes.apiserver.admission.switching import NotSwitched, UnknownPlugin
from core.lib.kube.errors import ApiError
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.history.forks import NoCheckpoint
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.faults.experiments.parsing import InvalidExperiment
from core.web.common.found import UnknownCluster


class BadRequest(ValueError):
    """The request is invalid. The message explains why."""


class UnknownAction(BadRequest):
    """The clock has no such action."""


class NotNow(BadRequest):
    """The clock action does not apply in the clock's current state."""


class BadSpeed(BadRequest):
    """The speed is not a number, or is out of range."""


REFUSALS = (
    UnknownCluster,
    UnknownTarget,
    NothingToDo,
    NoCheckpoint,
    UnknownPlugin,
    NotSwitched,
    Cluster.DoesNotExist,
    BadRequest,
    BadCluster,
    UnknownSubject,
    NothingThere,
    ApiError,
    InvalidExperiment,
    NotKept,
    NoForecast,
)


def refusal(error: Exception) -> tuple[str, int, dict[str, Any]]:
    """Return the message, the HTTP status and the additional JSON fields for one of `REFUSALS`."""
    text = translate_noted(str(error))
    match error:
        case UnknownCluster():
            return text, 404, {"clusters": error.names}
        case UnknownTarget():
            return text, 404, {"targets": error.valid}
        case UnknownPlugin():
            return text, 404, {"plugins": error.names}
        case NothingToDo() | NoCheckpoint() | NotNow() | NotSwitched() | NoForecast():
            return text, 409, {"changed": False}
        case Cluster.DoesNotExist():
            return tr("the cluster was deleted during the request"), 404, {}
        case ApiError():  # a 5xx status would report a failure of the simulated cluster as one of this server
            is_failure = error.code >= HTTPStatus.INTERNAL_SERVER_ERROR
            return error.message, HTTPStatus.FAILED_DEPENDENCY.value if is_failure else error.code, {}
        case UnknownAction() | UnknownSubject() | NothingThere() | NotKept():
            return text, 404, {}
        case InvalidExperiment():
            problems = [{"line": line, "error": translate_noted(what)} for line, what in error.problems]
            lines = (tr("line {line}: {message}", line=one["line"], message=one["error"]) for one in problems)
            return "; ".join(lines), 400, {"problems": problems}
        case BadSpeed():
            return text, 400, {"changed": False}
    return text, 400, {}
