"""`agnhost webhook`: the admission webhook server of Kubernetes' end-to-end tests. Each path is one webhook."""

import base64
from collections.abc import Callable
from typing import Any

import orjson

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, web
from core.linux.programs.servers.lifecycle import published

Json = dict[str, Any]
MARKER, DISALLOW, NONDELETABLE = "webhook-e2e-test", "webhook-disallow", "webhook-nondeletable"
ALLOWED: Json = {"allowed": True}
UNDECODABLE = "Request could not be decoded\n"
FOREVER = 60  # seconds; longer than any webhook's timeout


def serve(system: System, request: Request) -> Response:
    """Respond to an AdmissionReview in its own version."""
    if request.path == "/readyz":
        return web.text("ok")
    if request.path not in WEBHOOKS:
        return web.not_found(request, ("/readyz", *WEBHOOKS))
    try:
        review = orjson.loads(to_bytes(request.body))
        asked = review["request"]
        response = {"uid": asked["uid"], **WEBHOOKS[request.path](system, asked)}
        body = orjson.dumps({"kind": "AdmissionReview", "apiVersion": review["apiVersion"], "response": response})
        subject = f"{asked['operation']} {asked['resource']['resource']} {asked.get('name', '')}"
    except ValueError, LookupError, TypeError, AttributeError:
        return web.text(UNDECODABLE, 400, cause=ServerReason(ReasonKind.BAD_REQUEST, "not an AdmissionReview"))
    golang.say(system, from_text(f"{request.path}: {subject}: allowed={str(response['allowed']).lower()}"))
    return web.text(from_bytes(body), kind="application/json")


def _denied(**status: Any) -> Json:
    return {"allowed": False, "status": {"metadata": {}, **status}}


def _adding(path: str, value: Any) -> Json:
    patch = orjson.dumps([{"op": "add", "path": path, "value": value}])
    return ALLOWED | {"patchType": "JSONPatch", "patch": base64.b64encode(patch).decode()}


def _subject(asked: Json) -> Json:
    """Return the new object, or the one that is being deleted."""
    return dict(asked.get("object") or asked["oldObject"])


def _allow_late(system: System, asked: Json) -> Json:
    system.sleep(5)
    return ALLOWED


def _add_label(system: System, asked: Json) -> Json:
    labels = _subject(asked)["metadata"].get("labels")
    if not labels:
        return _adding("/metadata/labels", {"added-label": "yes"})
    return ALLOWED if labels.get("added-label") == "yes" else _adding("/metadata/labels/added-label", "yes")


def _check_pod(system: System, asked: Json) -> Json:
    if asked["resource"]["resource"] != "pods":
        return _denied(message="expect resource to be { v1 pods}")
    pod = _subject(asked)
    marker = (pod["metadata"].get("labels") or {}).get(MARKER)
    if marker == "wait-forever":
        system.sleep(FOREVER)
    unwanted = ["label"] * (marker == DISALLOW)
    unwanted += ["container name" for each in pod["spec"]["containers"] if DISALLOW in each["name"]]
    return _denied(message=" ".join(f"the pod contains unwanted {each};" for each in unwanted)) if unwanted else ALLOWED


def _check_attachment(system: System, asked: Json) -> Json:
    options, name = _subject(asked), "to-be-attached-pod"
    is_unwanted = asked.get("name") == name and options.get("stdin") and options.get("container") == "container1"
    return _denied(message=f"attaching to pod '{name}' is not allowed") if is_unwanted else ALLOWED


def _add_init_container(system: System, asked: Json) -> Json:
    pod, name = _subject(asked), "webhook-added-init-container"
    if pod["metadata"].get("name") != "webhook-to-be-mutated" or _has_container(pod, "initContainers", name):
        return ALLOWED
    return _adding("/spec/initContainers", [{"name": name, "image": "webhook-added-image"}])


def _add_sidecar(system: System, asked: Json) -> Json:
    image, name = to_text(published(system, "flags")["sidecar-image"]), "webhook-added-sidecar"
    if not image:
        return _denied(status="Failure", message="No image specified by the sidecar-image parameter", code=500)
    if _has_container(_subject(asked), "containers", name):
        return ALLOWED
    return _adding("/spec/containers/-", {"name": name, "image": image})


def _has_container(pod: Json, field: str, name: str) -> bool:
    return any(each["name"] == name for each in pod["spec"].get(field) or ())


def _check_data(noun: str, unwanted: str) -> Callable[[System, Json], Json]:
    def check(system: System, asked: Json) -> Json:
        marker, is_deletion = (_subject(asked).get("data") or {}).get(MARKER), asked["operation"] == "DELETE"
        if is_deletion and marker == NONDELETABLE:
            return _denied(reason=f"the {noun} cannot be deleted because it contains unwanted key and value")
        return (
            _denied(reason=f"the {noun} contains unwanted {unwanted}")
            if marker == DISALLOW and not is_deletion
            else ALLOWED
        )

    return check


def _add_stage(system: System, asked: Json) -> Json:
    data = _subject(asked).get("data") or {}
    if data.get("mutation-stage-1") == "yes":
        return _adding("/data/mutation-stage-2", "yes")
    return _adding("/data/mutation-stage-1", "yes") if data.get("mutation-start") == "yes" else ALLOWED


def _check_definition(system: System, asked: Json) -> Json:
    is_unwanted = (_subject(asked)["metadata"].get("labels") or {}).get(MARKER) == DISALLOW
    return _denied(message="the crd contains unwanted label") if is_unwanted else ALLOWED


WEBHOOKS: dict[str, Callable[[System, Json], Json]] = {
    "/always-allow-delay-5s": _allow_late,
    "/always-deny": lambda system, asked: _denied(message="this webhook denies all requests"),
    "/add-label": _add_label,
    "/pods": _check_pod,
    "/pods/attach": _check_attachment,
    "/mutating-pods": _add_init_container,
    "/mutating-pods-sidecar": _add_sidecar,
    "/configmaps": _check_data("configmap", "key and value"),
    "/mutating-configmaps": _add_stage,
    "/custom-resource": _check_data("custom resource", "data"),
    "/mutating-custom-resource": _add_stage,
    "/crd": _check_definition,
}
