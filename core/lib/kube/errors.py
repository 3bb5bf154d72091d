"""What an API server answers instead of an object: a `Status`, and for failures an exception per reason a caller can act on.

Reference: apimachinery `pkg/api/errors` and `metav1.StatusReason`. The message texts of the constructors are those that
clients match on.
"""

from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.unreadable import ControlFlow


def _status(outcome: str, **more: Any) -> Obj:
    return {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": outcome, **more}


def success(**more: Any) -> Obj:
    """The `Status` of a request that went well and has no object to show; `more` are its details, or its code."""
    return _status("Success", **more)


def is_status(answer: Obj) -> bool:
    """Whether it tells how a request went instead of showing an object."""
    return answer.get("kind") == "Status" and "/" not in answer.get("apiVersion", "")


API_SERVER_DOWN = "the API server of this cluster is not running"
CLIENT_TIMEOUT = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
CANNOT_SERVE = "the server is currently unable to handle the request"
NOT_TLS = "http: server gave HTTP response to HTTPS client"
MALFORMED_RESPONSE = "net/http: HTTP/1.x transport connection broken: malformed HTTP response"  # of Go's HTTP client


class ApiError(ControlFlow):
    """A failed request. `status` is the `Status` object a client receives; `code` its HTTP status."""

    code = 500
    reason = "InternalError"
    words = ""
    """What it says when whoever raises it says nothing more particular."""
    warnings: tuple[str, ...] = ()
    """For the Warning headers of the response."""
    premature = False
    """Whether the cluster itself is about to make what the request lacked: asked again in a moment, it may well succeed."""

    def __init__(
        self,
        message: str = "",
        *,
        code: int | None = None,
        reason: str | None = None,
        details: dict[str, Any] | None = None,
        retry_after: int | None = None,
    ) -> None:
        super().__init__(message or self.words)
        self.message = message or self.words
        self.code = code or self.code
        self.reason = self.reason if reason is None else reason
        self.details = details or {}
        self.retry_after = retry_after
        if retry_after is not None:
            self.details["retryAfterSeconds"] = retry_after

    @property
    def status(self) -> Obj:
        """The error as the wire has it: an object of kind Status."""
        reason = {"reason": self.reason} if self.reason else {}
        details = {"details": self.details} if self.details else {}
        return _status("Failure", message=self.message, **reason, **details, code=self.code)

    def has_cause(self, reason: str) -> bool:
        """Whether one of its causes is `reason`, as `errors.HasStatusCause` in client-go."""
        return any(cause.get("reason") == reason for cause in self.details.get("causes") or ())


NAMESPACE_TERMINATING = "NamespaceTerminating"
"""The cause of a refusal to create anything in a namespace that ends: nothing is wrong, and nothing needs to be done."""


class BadRequest(ApiError):
    """It could not be read at all: mend the request."""

    code, reason = 400, "BadRequest"


class Unauthorized(ApiError):
    """Nobody knows who asks: mend the credentials."""

    code, reason = 401, "Unauthorized"


class Forbidden(ApiError):
    """Who asks is known and may not, or a rule of the cluster stands against it."""

    code, reason = 403, "Forbidden"


class NotAuthorized(Forbidden):
    """The authorizer's refusal, not admission's: the request was not looked into at all."""


class NotFound(ApiError):
    """There is no such object, or nothing at all under that path."""

    code, reason = 404, "NotFound"
    words = "the server could not find the requested resource"


class MethodNotAllowed(ApiError):
    """The resource is there, but cannot do this."""

    code, reason = 405, "MethodNotAllowed"
    words = "the server does not allow this method on the requested resource"


class NotAcceptable(ApiError):
    """The answer does not exist in the form that was asked for."""

    code, reason = 406, "NotAcceptable"


class AlreadyExists(ApiError):
    """The name is taken: for whoever wanted the object to exist, all is well."""

    code, reason = 409, "AlreadyExists"


class Conflict(ApiError):
    """Somebody else changed the object first: read it again and decide again."""

    code, reason = 409, "Conflict"


class Expired(ApiError):
    """The revision asked for was compacted: list again."""

    code, reason = 410, "Expired"


class TooLarge(ApiError):
    """The body, or the object in it, is larger than the server takes."""

    code, reason = 413, "RequestEntityTooLarge"


class UnsupportedMediaType(ApiError):
    """The body is in a form that nobody reads here; the message says which are read."""

    code, reason = 415, "UnsupportedMediaType"
    words = "415: Unsupported Media Type"


class Invalid(ApiError):
    """The object breaks rules; `details.causes` names each field."""

    code, reason = 422, "Invalid"


class TooManyRequests(ApiError):
    """Try again after `retry_after` seconds; evictions are answered so, too, while a budget forbids them."""

    code, reason = 429, "TooManyRequests"


class StoreTimeout(ApiError):
    """etcd did not answer in time: no leader or no quorum. The write may or may not happen later.

    `is_untouched` when it certainly will not, because nothing was proposed: it may be tried again.
    """

    code, reason = 500, ""

    def __init__(self, message: str = "etcdserver: request timed out", *, is_untouched: bool = False) -> None:
        super().__init__(message)
        self.is_untouched = is_untouched


class StoreFull(ApiError):
    """etcd takes no more: everything that would make its store larger is refused, as with a real one after its alarm."""

    code, reason = 500, ""

    def __init__(self) -> None:
        super().__init__("etcdserver: mvcc: database space exceeded")


class ServerTimeout(ApiError):
    """The server gave up before it was done: try again."""

    code, reason = 504, "Timeout"


class Unavailable(ApiError):
    """The API server itself is stopped or cut off: nobody answered."""

    code, reason = 503, "ServiceUnavailable"


class NotConnected(Unavailable):
    """A real client would not get this response, because its connection fails. `symptom` is what kubectl then prints."""

    def __init__(self, message: str, symptom: str) -> None:
        super().__init__(message)
        self.symptom = symptom


def qualified(plural: str, group: str) -> str:
    """A resource as error texts name it: `pods`, `deployments.apps`."""
    return f"{plural}.{group}" if group else plural


def not_found(resource: str, name: str) -> NotFound:
    """`resource` as kubectl names it, e.g. `deployments.apps`."""
    plural, _, group = resource.partition(".")
    return NotFound(f'{resource} "{name}" not found', details=_details(name, group, plural))


def already_exists(resource: str, name: str) -> AlreadyExists:
    """`resource` as kubectl names it, e.g. `deployments.apps`."""
    plural, _, group = resource.partition(".")
    return AlreadyExists(f'{resource} "{name}" already exists', details=_details(name, group, plural))


CONFLICT_TEXT = "the object has been modified; please apply your changes to the latest version and try again"


def conflict(resource: str, name: str, why: str = CONFLICT_TEXT) -> Conflict:
    """`why`: for those conflicts that are not about somebody else's change."""
    plural, _, group = resource.partition(".")
    return Conflict(
        f'Operation cannot be fulfilled on {resource} "{name}": {why}', details=_details(name, group, plural)
    )


def _details(name: str, group: str, kind: str) -> dict[str, Any]:
    details = {"name": name}
    if group:
        details["group"] = group
    return details | {"kind": kind}


def internal_error(message: str) -> ApiError:
    """Return the error that Kubernetes makes of a plain Go error."""
    return ApiError(f"Internal error occurred: {message}", details={"causes": [{"message": message}]})


class StaleState(ControlFlow):
    """Another process has changed or taken over the cluster. Any read can raise this, and only the driver may catch it."""
