"""The AdmissionReview that a webhook gets, and the checks of its response. The messages are those of kube-apiserver.

Reference: apiserver `pkg/admission/plugin/webhook/request` and `errors`.
"""

import base64
import hashlib
import uuid
from typing import Any, NamedTuple

import orjson

from core.lib.apimachinery.decode import JSON_ENDS
from core.lib.kube.errors import CANNOT_SERVE, ApiError, MethodNotAllowed, NotFound
from core.lib.kube.objects import Obj
from core.lib.kube.webhooks import Outcome, Post, post_to
from core.lib.kubeadm.ca_bundle import NOT_PEM

GROUP, KIND, VERSIONS = "admission.k8s.io", "AdmissionReview", ("v1", "v1beta1")
TEXT_MAX = 2048  # characters of an error page that a message repeats
NOT_JSON = (
    "couldn't get version/kind; json parse error: json: cannot unmarshal string into Go value of type struct"
    ' { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'
)
STATUS_ERRORS = {
    400: "the server rejected our request for an unknown reason",
    401: "the server has asked for the client to provide credentials",
    404: NotFound.words,
    405: MethodNotAllowed.words,
    429: "the server has received too many requests and has asked us to try again later",
    503: CANNOT_SERVE,
    504: "the server was unable to return a response in the time allotted, but may still be processing the request",
}
FIELDS: dict[str, dict[str, tuple[type, str]]] = {
    # Go struct and path → field → its JSON type and its Go type
    "AdmissionReview.": {"response": (dict, "v1.AdmissionResponse")},
    "AdmissionResponse.response.": {
        "uid": (str, "types.UID"),
        "allowed": (bool, "bool"),
        "status": (dict, "v1.Status"),
        "patch": (str, "[]uint8"),
        "patchType": (str, "v1.PatchType"),
        "warnings": (list, "[]string"),
        "auditAnnotations": (dict, "map[string]string"),
    },
    "Status.response.status.": {"code": (int, "int32"), "message": (str, "string"), "reason": (str, "v1.StatusReason")},
}
JSON_TYPES = {dict: "object", list: "array", str: "string", bool: "bool", int: "number", float: "number"}


class CallFailed(Exception):
    """The webhook gave no usable response, so its `failurePolicy` decides."""


class Response(NamedTuple):
    """A checked AdmissionResponse. `patch` is a JSON patch."""

    is_allowed: bool
    status: Obj
    patch: list[Any]
    warnings: list[str]
    audit_annotations: dict[str, str]

    def denial(self, webhook: str) -> ApiError:
        """Return the error for a request that the webhook did not allow."""
        why, code = self.status.get("message") or self.status.get("reason"), self.status.get("code") or 0
        message = f'admission webhook "{webhook}" denied the request{f": {why}" if why else " without explanation"}'
        return ApiError(message, code=code if 400 <= code < 600 else 400, reason=self.status.get("reason") or "")


def uid_of(*identity: Any) -> str:
    """Return the UID of a call. It is the same each time that the request is decided."""
    return str(uuid.UUID(bytes=hashlib.sha256(orjson.dumps(identity)).digest()[:16], version=4))


def post_for(webhook: Obj, request: Obj, uid: str) -> Post:
    """Return what to send to a webhook for an AdmissionRequest."""
    review = {"kind": KIND, "apiVersion": _version(webhook), "request": {"uid": uid, **request}}
    return post_to(webhook["clientConfig"], webhook.get("timeoutSeconds") or 10, orjson.dumps(review).decode())


def response_of(webhook: Obj, post: Post, uid: str, outcome: Outcome, *, may_patch: bool) -> Response:
    """Parse and validate a webhook's AdmissionReview response. Raises CallFailed."""
    if outcome.error == NOT_PEM:
        raise CallFailed(f"could not get REST client: {NOT_PEM}")
    if outcome.error:
        raise CallFailed(f'failed to call webhook: Post "{post.url}": {outcome.error}')
    try:
        review = _decode(outcome)
        response = review.get("response")
        patch = base64.b64decode((response or {}).get("patch") or "", validate=True)
    except ValueError as error:
        raise CallFailed(f"failed to call webhook: {error}") from None
    if response is None:
        raise CallFailed("received invalid webhook response: webhook response was absent")
    if _version(webhook).endswith("/v1") and (problem := _problem_in_v1(review, uid, may_patch=may_patch)):
        raise CallFailed(f"received invalid webhook response: {problem}")
    is_allowed = bool(response.get("allowed"))
    return Response(
        is_allowed,
        response.get("status") or {},
        _operations(patch) if patch and may_patch and is_allowed else [],
        [each for each in response.get("warnings") or () if isinstance(each, str) and each and each.isprintable()],
        {key: str(value) for key, value in (response.get("auditAnnotations") or {}).items()},
    )


def _version(webhook: Obj) -> str:
    """Return the first version that the webhook lists and the API server knows."""
    known = (each for each in webhook.get("admissionReviewVersions") or () if each in VERSIONS)
    return f"{GROUP}/{next(known, VERSIONS[0])}"


def check_status(outcome: Outcome) -> None:
    """Raise ValueError unless a webhook's response is a success with a body."""
    status, text = outcome.status, outcome.body.strip()
    if text.startswith("cluster-viz: "):  # a stand-in says that the real webhook server is not simulated
        raise ValueError(text[:TEXT_MAX].partition("\n")[0])
    if not 200 <= status <= 206:
        text = text[:TEXT_MAX] if outcome.content_type.startswith("text/") else "unknown"
        on_server = f"an error on the server ({orjson.dumps(text).decode()}) has prevented the request from succeeding"
        other = f"the server responded with the status code {status} but did not return more information"
        raise ValueError(
            STATUS_ERRORS.get(status) or (on_server if status >= 500 else text if status == 403 else other)
        )
    if not text:
        raise ValueError(f"0-length response with status code: {status} and content type: {outcome.content_type}")


def _decode(outcome: Outcome) -> Obj:
    """Return the AdmissionReview of an HTTP response. Raises ValueError."""
    check_status(outcome)
    try:
        review = orjson.loads(outcome.body.strip())
    except orjson.JSONDecodeError:
        raise ValueError(NOT_JSON) from None
    if not isinstance(review, dict):
        raise ValueError(NOT_JSON)
    struct = review
    for (path, fields), inner in zip(FIELDS.items(), ("response", "status", ""), strict=True):
        for name, (expected, go_type) in fields.items():
            if (value := struct.get(name)) is not None and type(value) is not expected:
                found = JSON_TYPES[type(value)]
                raise ValueError(f"json: cannot unmarshal {found} into Go struct field {path}{name} of type {go_type}")
        struct = (struct.get(inner) or {}) if inner else {}
    return review


def _problem_in_v1(review: Obj, uid: str, *, may_patch: bool) -> str:
    """Return why a response is not a valid v1 AdmissionReview, if it is not. v1beta1 has none of these requirements."""
    response = review["response"]
    if response.get("uid") != uid:
        return f'expected response.uid="{uid}", got {orjson.dumps((response.get("uid") or "")[:TEXT_MAX]).decode()}'
    version, kind = str(review.get("apiVersion") or "/"), str(review.get("kind") or "")
    if (version, kind) != (f"{GROUP}/v1", KIND):
        return f"expected webhook response of {GROUP}/v1, Kind={KIND}, got {version[:TEXT_MAX]}, Kind={kind[:TEXT_MAX]}"
    has_patch, has_type = bool(response.get("patch")), response.get("patchType") is not None
    if not may_patch and (has_patch or has_type):
        return f"validating webhook may not return response.{'patch' if has_patch else 'patchType'}"
    if has_patch != has_type:
        given, missing = ("patch", "patchType") if has_patch else ("patchType", "patch")
        return f"webhook returned response.{given} but not response.{missing}"
    return ""


def _operations(patch: bytes) -> list[Any]:
    try:
        operations = orjson.loads(patch)
    except orjson.JSONDecodeError as error:
        found = error.doc[error.pos : error.pos + 1]
        why = f"invalid character {found!r} looking for beginning of value" if found else JSON_ENDS
        raise CallFailed(f"received undecodable patch in webhook response: {why}") from None
    if operations is not None and not isinstance(operations, list):
        why = f"json: cannot unmarshal {JSON_TYPES[type(operations)]} into Go value of type jsonpatch.Patch"
        raise CallFailed(f"received undecodable patch in webhook response: {why}")
    return operations or []
