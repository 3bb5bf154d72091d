"""The objects to which a ServiceAccount token is bound. The token is valid only while they exist.

Reference: pkg/serviceaccount/claims.go, pkg/registry/core/serviceaccount/storage/token.go.
"""

from collections.abc import Callable

from core.kubernetes.apiserver.access.tokens import RejectedToken
from core.lib.kube.errors import BadRequest, Conflict, not_found
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.times import parse_timestamp

Find = Callable[[str, str, str], Obj | None]
"""(resource, namespace, name) → the object."""

KINDS = ("Pod", "Secret", "Node")
LEEWAY = 60  # seconds after an object's deletionTimestamp
INVALIDATED = "service account token has been invalidated"
OTHER_ACCOUNT = 'cannot bind token for serviceaccount "{name}" to pod running with different serviceaccount name.'
OTHER_UID = (
    'Operation cannot be fulfilled on {kind} "{name}": the UID in the bound object reference ({uid}) does not match the'
    " UID in record. The object might have been deleted and then recreated"
)


def claims_for(reference: Obj, account: Obj, find: Find) -> Obj:
    """Return the claims that bind a token of `account` to a `boundObjectRef`. Raises ApiError."""
    kind, name, version = reference.get("kind", ""), reference.get("name", ""), reference.get("apiVersion", "")
    if kind not in KINDS or "/" in version:
        raise BadRequest(
            f"cannot bind token to object of type {version if '/' in version else f'/{version}'}, Kind={kind}"
        )
    claim, owner = kind.lower(), account["metadata"]
    if (found := _find(find, claim, owner["namespace"], name)) is None:
        raise not_found(f"{claim}s", name)
    if kind == "Pod" and found["spec"].get("serviceAccountName", "default") != owner["name"]:
        raise BadRequest(OTHER_ACCOUNT.format(name=owner["name"]))
    if reference.get("uid") not in (None, "", found["metadata"]["uid"]):
        raise Conflict(
            OTHER_UID.format(kind=kind, name=name, uid=reference["uid"]), details={"name": name, "kind": kind}
        )
    node = find("nodes", "", found["spec"].get("nodeName", "")) if kind == "Pod" else None
    objects = {"node": node, claim: found}
    return {
        key: {"name": obj["metadata"]["name"], "uid": obj["metadata"]["uid"]} for key, obj in objects.items() if obj
    }


def check(claims: Obj, find: Find, now: float) -> None:
    """Raise RejectedToken if an object of the private claims is gone. The node of a Pod is only information."""
    for claim in ("serviceaccount", "secret", "pod" if "pod" in claims else "node"):
        if claim in claims:
            _check_object(claim, claims[claim], _find(find, claim, claims["namespace"], claims[claim]["name"]), now)


def user_extra(claims: Obj) -> dict[str, tuple[str, ...]]:
    """Return the entries of `user.extra` that name the Pod and the node."""
    return {
        f"authentication.kubernetes.io/{claim}-{field}": (str(value),)
        for claim in ("node", "pod")
        for field, value in claims.get(claim, {}).items()
    }


def _check_object(claim: str, reference: Obj, found: Obj | None, now: float) -> None:
    if found is None:
        raise RejectedToken(
            INVALIDATED if claim != "serviceaccount" else not_found(f"{claim}s", reference["name"]).message
        )
    uid = found["metadata"]["uid"]
    if uid != reference["uid"]:
        noun, source = (
            ("service account", "claim") if claim == "serviceaccount" else (claim, f"service account {claim} ref claim")
        )
        raise RejectedToken(f"{noun} UID ({uid}) does not match {source} ({reference['uid']})")
    if is_deleting(found) and parse_timestamp(found["metadata"]["deletionTimestamp"]) < now - LEEWAY:
        raise RejectedToken(INVALIDATED)


def _find(find: Find, claim: str, namespace: str, name: str) -> Obj | None:
    return find(f"{claim}s", "" if claim == "node" else namespace, name)
