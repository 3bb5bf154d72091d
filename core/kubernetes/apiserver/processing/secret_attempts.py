"""Tells the filter for confidential values what a client has sent for a Secret that the API server did not store."""

from core.lib.confidential.attempts import attempted_in_body
from core.lib.confidential.texts import values_in_text
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ANONYMOUS, Request
from core.models.secret_attempts import record_attempt

TEXT_MAX = 65_536  # bytes of an unreadable body that are searched


def record_unstored(cluster_id: int, request: Request, answer: Obj | ApiError) -> None:
    """Record the values of a refused write or a dry run."""
    if _writes_secret(request) and (isinstance(answer, ApiError) or request.is_dry_run):
        record_attempt(cluster_id, attempted_in_body(request.body))


def record_unreadable(cluster_id: int, request: Request, body: bytes) -> None:
    """Record the values in a body that could not be decoded. A patch does not name its kind."""
    if _writes_secret(request):
        text = body[:TEXT_MAX].decode(errors="replace")
        record_attempt(cluster_id, values_in_text(f"kind: Secret\n{text}"))


def _writes_secret(request: Request) -> bool:
    """An anonymous client could otherwise push the values of the cluster's users out of the record."""
    return request.resource == "secrets" and not request.is_component and request.user != ANONYMOUS
