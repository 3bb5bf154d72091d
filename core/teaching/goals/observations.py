"""Describes the object at which a goal has failed, in a `noted` sentence without the goal's expected value. Pure."""

import re
from collections.abc import Callable
from typing import Any

from core.lib.kube.events import failed_creation
from core.lib.kube.objects import Obj, annotations_of, condition, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import REGISTRY
from core.lib.kube.selectors import matches
from core.lib.kube.storage import claims_of
from core.lib.kube.wellknown import REVISION
from core.lib.language import noted
from core.lib.language.notes import Mould
from core.teaching.expressions.compiling import RESOURCES
from core.teaching.expressions.expression_mismatch import Explanation

ListObjects = Callable[[str], list[Obj]]
"""Returns the objects of a resource."""

QUOTE_MAX = 700  # characters
NO_OBJECT = noted("The {kind} {name} does not exist.")
NOT_IN_NAMESPACE = noted("The {kind} {name} does not exist in the namespace {target}.")
NO_PODS = noted("The {kind} {name} cannot create Pods: {verbatim}")
NEW_POD = noted("The new Pod {name} does not start. Its status is {verbatim}.")
POD_STATUS = noted("The Pod {name} has the status {verbatim}.")
PHASE = noted("The {kind} {name} is in the phase {verbatim}.")
TERMINATING = noted("The {kind} {name} is still terminating.")
CLAIM_IN_USE = noted("The claim {name} stays Terminating as long as the Pod {target} uses it.")
SETTING = noted("The {kind} {name} has {target} set to {verbatim}.")
WORKLOADS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job")
FAILING = re.compile("Err|BackOff|Invalid|OOMKilled")
SPEC_FIELD = re.compile(r"\.spec(\.\w+|\[\d+\])*\.(?P<name>\w+)")
AMBIGUOUS_FIELDS = ("name", "key", "value", "operator", "kind", "number", "cpu", "memory")  # without their paths


def observation(explanation: Explanation, objects: ListObjects) -> str:
    """Return the state or the setting that an expression has failed at, or "" if no sentence fits."""
    obj, path = explanation.obj, explanation.path
    if obj is None:
        return missing_object(explanation)
    if "." in obj.get("apiVersion", ""):  # a custom resource can have any status, and reuse a kind such as Job
        return _setting(obj, path)
    if not path.startswith(".status"):
        return _setting(obj, path) or (pod_status(obj) if obj["kind"] == "Pod" and is_unready(obj) else "")
    return status_of(obj, objects)


def status_of(obj: Obj, objects: ListObjects) -> str:
    """Return the status of a Pod, the problem of a workload, or the phase of another built-in object, or ""."""
    if "." in obj.get("apiVersion", ""):
        return ""
    if obj["kind"] == "Pod":
        return pod_status(obj)
    if obj["kind"] in WORKLOADS:
        return workload_problem(obj, objects)
    phase = obj.get("status", {}).get("phase")
    return PHASE.format(kind=obj["kind"], name=key_of(obj).name, verbatim=quote(str(phase))) if phase else ""


def pending_deletion(obj: Obj, objects: ListObjects) -> str:
    """Describe an object that is terminating."""
    namespace, name = key_of(obj)
    for pod in objects("pods") if obj["kind"] == "PersistentVolumeClaim" else ():
        if key_of(pod).namespace == namespace and name in claims_of(pod).values():
            return CLAIM_IN_USE.format(name=name, target=key_of(pod).name)
    return TERMINATING.format(kind=obj["kind"], name=name)


def missing_object(explanation: Explanation) -> str:
    """Return which object an expression names in vain, or ""."""
    if explanation.missing is None:
        return ""
    resource, namespace, name = explanation.missing
    known = REGISTRY.get(RESOURCES.get(resource, ""))
    if known is None:  # only its definition has the kind of a custom resource
        return ""
    sentence = NOT_IN_NAMESPACE if namespace else NO_OBJECT
    return sentence.format(kind=known.kind, name=name, target=namespace)


def workload_problem(workload: Obj, objects: ListObjects) -> str:
    """Return why a workload has a Pod that is missing or not ready, or ""."""
    if message := _replica_failure(workload, objects):
        return _rejection(workload, message)
    namespace, selector = key_of(workload).namespace, workload["spec"].get("selector", {})
    pods = [pod for pod in objects("pods") if key_of(pod).namespace == namespace and matches(selector, labels_of(pod))]
    pods.sort(key=lambda pod: pod["metadata"]["creationTimestamp"], reverse=True)
    if pod := next(filter(is_unready, pods), None):
        status, word = workload.get("status", {}), summary(pod).word
        is_new = pod is pods[0] and 0 < status.get("updatedReplicas", 0) < status.get("replicas", 0)
        if is_new and FAILING.search(word):
            return NEW_POD.format(name=key_of(pod).name, verbatim=word)
        return pod_status(pod)
    if workload["kind"] == "Deployment" or pods:
        return ""
    message = failed_creation(objects("events"), workload)  # it has no condition for a rejected Pod
    return _rejection(workload, message) if message else ""


def _replica_failure(workload: Obj, objects: ListObjects) -> str:
    """A Deployment's condition keeps its first message, which can be about an older template."""
    source = workload
    if workload["kind"] == "Deployment" and condition(workload, "ReplicaFailure"):
        uid, revision = workload["metadata"]["uid"], annotations_of(workload).get(REVISION)
        own = (each for each in objects("replicasets.apps") if (controller_of(each) or {}).get("uid") == uid)
        source = next((each for each in own if annotations_of(each).get(REVISION) == revision), workload)
    return str((condition(source, "ReplicaFailure") or {}).get("message", ""))


def is_unready(pod: Obj) -> bool:
    """Return whether a Pod should be ready, but is not."""
    return not (is_ready(pod) or is_finished(pod) or is_deleting(pod))


def pod_status(pod: Obj) -> str:
    """Return what `kubectl get pods` shows of a Pod."""
    state = summary(pod)
    return POD_STATUS.format(name=key_of(pod).name, verbatim=f"{state.word} (READY {state.ready}/{state.total})")


def is_about_status(sentence: str) -> bool:
    """Return whether a sentence reports only a status. The name of a field or a missing object could be an answer."""
    return any(Mould.of(form, form, "").values(sentence) for form in (NO_PODS, NEW_POD, POD_STATUS, PHASE))


def quote(text: str) -> str:
    """Return the printable start of a text from the cluster."""
    printable = "".join(filter(str.isprintable, text[:QUOTE_MAX])).strip()
    return f"{printable} …" if len(text) > QUOTE_MAX else printable


def _rejection(workload: Obj, message: str) -> str:
    return NO_PODS.format(kind=workload["kind"], name=key_of(workload).name, verbatim=quote(message))


def _setting(obj: Obj, path: str) -> str:
    """The value comes from the object, because the expression may have replaced it with a default."""
    field = SPEC_FIELD.fullmatch(path)
    if field is None or field["name"] in AMBIGUOUS_FIELDS or re.search("[sS]elector|[lL]abels", path):
        return ""
    value: Any = obj
    try:
        for key in re.findall(r"\w+", path):
            value = value[int(key) if key.isdecimal() else key]
    except LookupError, TypeError:
        return ""
    if value == "" or not isinstance(value, str | int):
        return ""
    text = quote(value) if isinstance(value, str) else str(value).lower()
    return SETTING.format(kind=obj["kind"], name=key_of(obj).name, target=field["name"], verbatim=text)
