"""What to do about a failed request to a platform's grade service."""

from http import HTTPStatus

from core.lib.language import marked, tr
from core.teaching.campus.endpoints import EndpointError

REMEDIES = {  # by the stored `OutgoingScore.cause`
    "connection": marked(
        "This server cannot connect to the platform. Ask the operator to check the URL, the firewall and the certificate."
    ),
    "unavailable": marked(
        "The platform is busy or has a fault. Unsent scores are retried. If this continues, contact its administrator."
    ),
    "keyset": marked(
        "The platform issued no access token. By default, Moodle fetches no keyset from a private address, or from a "
        "port other than 80 or 443. In its tool settings, choose “RSA key” and paste the public key below. "
        "If the error remains, ask the operator to check --token-url."
    ),
    "scope": marked(
        "The platform issued no access token for scores. In its tool settings, turn on the Assignment and Grade Services."
    ),
    "client": marked(
        "The platform issued no access token. Check that it has the public key below, or can fetch the keyset. "
        "Then ask the operator to check --token-url, --token-audience and the clock of this server."
    ),
    "column": marked(
        "The platform denied access to the grade column. Check that the activity exists and accepts grades, "
        "and open it again."
    ),
    "conflict": marked(
        "The platform has a grade with a later time. If this continues, ask the operator to check the clock of this server."
    ),
    "score": marked(
        "The platform refused the score. Check that the activity is published, and that the person is a student there."
    ),
}
SCORE_CAUSES: dict[int, str] = {
    HTTPStatus.UNAUTHORIZED: "column",
    HTTPStatus.FORBIDDEN: "column",
    HTTPStatus.NOT_FOUND: "column",
    HTTPStatus.CONFLICT: "conflict",
}


def cause_of(error: EndpointError, *, is_token_request: bool) -> str:
    """Return the key of the remedy for a failed request for an access token, or with a score."""
    if not error.status:
        return "connection"
    if error.pause or error.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return "unavailable"
    if not is_token_request:
        return SCORE_CAUSES.get(error.status, "score")
    if error.status == HTTPStatus.NOT_FOUND:
        return "keyset"
    return "scope" if "invalid_scope" in str(error) else "client"


def remedy_for(cause: str) -> str:
    """Return the remedy in the reader's language."""
    return tr(REMEDIES[cause])
