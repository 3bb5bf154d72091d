"""Handles TokenRequests and the review resources (`kubectl auth can-i`, `whoami`), which are never stored.

References: pkg/registry/authorization, pkg/registry/authentication, pkg/registry/core/serviceaccount/storage/token.go.
"""

from typing import Any

from core.kubernetes.apiserver.access import authentication, bound_objects, tokens
from core.kubernetes.apiserver.access.attributes import NODE_NAME, Attributes
from core.kubernetes.apiserver.access.authentication import AUDIENCES, Credentials
from core.kubernetes.apiserver.access.nodeauthorizer import NO_RULES
from core.kubernetes.apiserver.admission import admit_subresource
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.verbs import ownership
from core.kubernetes.apiserver.verbs.decoding import decode
from core.kubernetes.apiserver.verbs.reading import find
from core.lib.apimachinery.causes import invalid, invalid_value
from core.lib.apimachinery.fieldselectors import exact_matches
from core.lib.apimachinery.validation.pods.volumes import bad_token_seconds
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.lib.kube.requests import MASTERS, Request, User, node_name_of
from core.lib.kube.resources import Resource
from core.lib.kube.times import timestamp

TOKEN_REQUEST = Resource("authentication.k8s.io", "v1", "TokenRequest", "tokenrequests")
SECONDS_DEFAULT = 3600
EXACTLY_ONE = "exactly one of nonResourceAttributes or resourceAttributes must be specified"


def review_access(row: Resource, request: Request, batch: Batch) -> Obj:
    """SubjectAccessReview and its siblings: may this user do that?"""
    review = _asked(row, request, batch)
    spec = _spec(review)
    if row.kind == "SelfSubjectAccessReview":
        user = request.user
    else:
        user = User(str(spec.get("user") or ""), tuple(str(group) for group in spec.get("groups") or ()))
    decision = batch.authorizer.decide(user, _attributes(row, spec))
    status: Obj = {"allowed": decision.allowed}
    if decision.reason:
        status["reason"] = decision.reason
    return review | {"status": status}


def review_rules(row: Resource, request: Request, batch: Batch) -> Obj:
    """SelfSubjectRulesReview: what may I do in this namespace?"""
    review = decode(row, request)
    namespace = _spec(review).get("namespace")
    if not namespace or not isinstance(namespace, str):
        raise BadRequest("no namespace on request")
    user = request.user
    resources: list[Obj] = []
    paths: list[Obj] = []
    if MASTERS in user.groups:
        resources.append({"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]})
        paths.append({"verbs": ["*"], "nonResourceURLs": ["*"]})
    for rule in batch.authorizer.rules(user, namespace):
        names = ("verbs", "nonResourceURLs") if rule.urls else ("verbs", "apiGroups", "resources", "resourceNames")
        shown = {name: rule.source[name] for name in names if rule.source.get(name)}
        (paths if rule.urls else resources).append(shown)
    is_node = node_name_of(user) is not None
    status: Obj = {"resourceRules": resources, "nonResourceRules": paths, "incomplete": is_node}
    errors = list(filter(None, (NO_RULES if is_node else "", batch.authorizer.missing_roles(user, namespace))))
    if errors:
        status["evaluationError"] = errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"
    return review | {"metadata": {}, "spec": {}, "status": status}


def review_self(row: Resource, request: Request, batch: Batch) -> Obj:
    """SelfSubjectReview: who am I?"""
    review = decode(row, request)
    meta = {"creationTimestamp": timestamp(batch.now)}
    return {
        "kind": review["kind"],
        "apiVersion": review["apiVersion"],
        "metadata": meta,
        "status": {"userInfo": request.user.info},
    }


def review_token(row: Resource, request: Request, batch: Batch) -> Obj:
    """TokenReview: whose token is this?"""
    review = _asked(row, request, batch)
    spec = _spec(review)
    audiences = [str(audience) for audience in spec.get("audiences") or AUDIENCES]
    token = str(spec.get("token") or "")
    # A static token's expiry is in wall time, which nothing in here reads: only the HTTPS listener checks it.
    credentials = Credentials(batch.transaction.cluster, batch.cache, token, batch.now, 0.0, audiences)
    result = authentication.review(credentials)
    status: Obj = {"user": {}, "error": result.error}
    if result.user is not None:
        status = {"authenticated": True, "user": result.user.info, "audiences": list(result.audiences)}
    return review | {"status": status}


def request_token(row: Resource, request: Request, batch: Batch) -> Obj:
    """The subresource `token` of a service account: a new JWT, bound to an object if the request names one."""
    account = find(row, request, batch)
    body = admit_subresource(row, request, batch, _asked(TOKEN_REQUEST, request, batch))
    spec = _spec(body)
    seconds = spec.get("expirationSeconds", SECONDS_DEFAULT)
    if type(seconds) is not int:
        raise BadRequest("spec.expirationSeconds must be a number of seconds")
    if why := bad_token_seconds(seconds):
        raise invalid(TOKEN_REQUEST, "", [invalid_value("spec.expirationSeconds", seconds, why)])
    audiences = [str(audience) for audience in spec.get("audiences") or AUDIENCES]
    reference = spec.get("boundObjectRef") if isinstance(spec.get("boundObjectRef"), dict) else None
    token = tokens.issue(
        batch.transaction.cluster,
        account,
        audiences=audiences,
        seconds=seconds,
        now=batch.now,
        clock_offset=request.clock_offset,
        draw=batch.random,
        bound=bound_objects.claims_for(reference, account, batch.find) if reference else None,
    )
    meta = account["metadata"]
    return {
        "kind": "TokenRequest",
        "apiVersion": "authentication.k8s.io/v1",
        "metadata": {
            "name": meta["name"],
            "namespace": meta["namespace"],
            "uid": meta["uid"],
            "creationTimestamp": timestamp(batch.now),
        }
        | {name: body["metadata"][name] for name in ("managedFields",) if name in body["metadata"]},
        "spec": {"audiences": audiences, "expirationSeconds": seconds, "boundObjectRef": reference},
        "status": {"token": token, "expirationTimestamp": timestamp(int(batch.now) + seconds)},
    }


def _asked(row: Resource, request: Request, batch: Batch) -> Obj:
    """Decode a review from the request's body, drop its status, and add `managedFields` for an external client."""
    question = decode(row, request)
    question.pop("status", None)
    if not request.is_component:
        ownership.record(row, request, None, question, batch)
    return question


def _spec(obj: Obj) -> dict[str, Any]:
    spec = obj.get("spec") or {}
    if not isinstance(spec, dict):
        raise BadRequest(f"{obj['kind']}: spec must be an object")
    return spec


def _attributes(row: Resource, spec: Obj) -> Attributes:
    resource, path = spec.get("resourceAttributes"), spec.get("nonResourceAttributes")
    if bool(resource) == bool(path) or not isinstance(resource or path, dict):
        raise invalid(row, "", [invalid_value("spec.resourceAttributes", None, EXACTLY_ONE)])
    asked = {name: str(value) for name, value in dict(resource or path or {}).items()}
    if path:
        return Attributes(asked.get("verb", ""), path=asked.get("path", ""))
    return Attributes(
        asked.get("verb", ""),
        asked.get("group", ""),
        asked.get("resource", ""),
        asked.get("subresource", ""),
        asked.get("namespace", ""),
        asked.get("name", ""),
        node=_selected_node((resource or {}).get("fieldSelector") or {}),
    )


def _selected_node(selector: Obj) -> str:
    """The node to which a review's field selector restricts the request."""
    for requirement in selector.get("requirements") or ():
        values = requirement.get("values") or []
        if (requirement.get("key"), requirement.get("operator"), len(values)) == (NODE_NAME, "In", 1):
            return str(values[0])
    return exact_matches(selector.get("rawSelector", "")).get(NODE_NAME, "")


REVIEWS = {
    "selfsubjectaccessreviews.authorization.k8s.io": review_access,
    "subjectaccessreviews.authorization.k8s.io": review_access,
    "localsubjectaccessreviews.authorization.k8s.io": review_access,
    "selfsubjectrulesreviews.authorization.k8s.io": review_rules,
    "selfsubjectreviews.authentication.k8s.io": review_self,
    "tokenreviews.authentication.k8s.io": review_token,
}
