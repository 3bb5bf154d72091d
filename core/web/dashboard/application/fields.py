"""The fields that the card of each kind lists, and how a value becomes short text."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice
from typing import Any

from core.analysis.references.model import Path
from core.kubernetes.scheduler.framework import REQUIRED
from core.lib.apimachinery.podsecurity.labels import PREFIX as POD_SECURITY
from core.lib.kube.objects import Obj
from core.lib.kubeadm.config import REGISTRY
from core.lib.language import tr
from core.web.dashboard.application.model import Row

TEXT_MAX, ITEMS_MAX, DEPTH_MAX, ID_MAX = 32, 8, 4, 18
SYSTEM_IMAGE_MAX = 40  # enough for an image of the control plane
HIDDEN = "•••"
DIGEST_TAIL = re.compile(r"(?<=sha256:[0-9a-f]{12})[0-9a-f]{52}$")  # Docker also shows 12 digits
IMAGES = "spec.template.spec.containers.*.image"
CONFIGMAP_REFS = "spec.template.spec.containers.*.envFrom.*.configMapRef.name"
WEBHOOKS = "webhooks.*.name webhooks.*.rules.*.resources webhooks.*.failurePolicy"
POLICY_RULES = "spec.matchConstraints.resourceRules.*.resources"
SPEC_SCHEMA = "spec.versions.*.schema.openAPIV3Schema.properties.spec"
FIELDS = {
    "certificatesigningrequests": "spec.signerName spec.usages status.conditions.*.type",
    "clusterrolebindings": "subjects.* roleRef",
    "clusterroles": "rules.*",
    "configmaps": "data.* binaryData.* immutable",
    "controllerrevisions": "revision",
    "cronjobs": "spec.schedule spec.timeZone spec.concurrencyPolicy spec.suspend spec.jobTemplate.*.activeDeadlineSeconds",
    "csistoragecapacities": "storageClassName capacity",
    "customresourcedefinitions": "spec.names.kind spec.scope spec.versions.*.name",
    "daemonsets": f"{IMAGES} spec.template.spec.nodeSelector spec.template.spec.tolerations.*",
    "deployments": f"spec.replicas {IMAGES} spec.paused",
    "endpoints": "subsets.*.addresses.*.ip",
    "endpointslices": "addressType endpoints.*.addresses",
    "gateways": "spec.gatewayClassName spec.listeners.* spec.listeners.*.hostname",
    "horizontalpodautoscalers": "spec.minReplicas spec.maxReplicas spec.metrics.*.resource status.desiredReplicas",
    "httproutes": "spec.hostnames spec.rules.*.matches.* spec.rules.*.backendRefs.*",
    "ingressclasses": "",
    "ingresses": "spec.ingressClassName spec.rules.*.host spec.rules.*.http.paths.* spec.tls.*.secretName",
    "jobs": "spec.completions spec.parallelism spec.backoffLimit status.succeeded status.failed",
    "limitranges": "spec.limits.*.defaultRequest spec.limits.*.default spec.limits.*.min spec.limits.*.max",
    "mutatingadmissionpolicies": f"{POLICY_RULES} spec.mutations.*.*.expression",
    "mutatingadmissionpolicybindings": "spec.policyName",
    "mutatingwebhookconfigurations": WEBHOOKS,
    "namespaces": "",
    "networkpolicies": "spec.podSelector spec.policyTypes spec.*.*.ports.* spec.*.*.*.*.ipBlock.cidr",
    "nodepools": "spec.replicas spec.minSize spec.maxSize spec.template.image",
    "nodes": "status.allocatable.cpu status.allocatable.memory spec.taints.* spec.unschedulable",
    "persistentvolumeclaims": "spec.storageClassName spec.resources.requests.storage",
    "persistentvolumes": "spec.capacity.storage spec.persistentVolumeReclaimPolicy spec.local.path",
    "poddisruptionbudgets": "spec.minAvailable spec.maxUnavailable status.disruptionsAllowed",
    "podtemplates": "template.spec.containers.*.image",
    "priorityclasses": "value preemptionPolicy globalDefault",
    "referencegrants": "spec.from.*.namespace spec.to.*.kind spec.to.*.name",
    "replicasets": IMAGES,
    "replicationcontrollers": f"spec.replicas {IMAGES}",
    "resourcequotas": "spec.hard.*",
    "rolebindings": "subjects.* roleRef",
    "roles": "rules.*",
    "runtimeclasses": "handler",
    "secrets": "data.*",
    "serviceaccounts": "automountServiceAccountToken imagePullSecrets.*.name",
    "services": "spec.selector spec.externalName spec.ports.*.nodePort spec.ports.*.port spec.ports.*.targetPort",
    "statefulsets": f"spec.replicas spec.serviceName {IMAGES}",
    "storageclasses": "reclaimPolicy allowVolumeExpansion",
    "validatingadmissionpolicies": f"{POLICY_RULES} spec.validations.*.expression",
    "validatingadmissionpolicybindings": "spec.policyName spec.validationActions",
    "validatingwebhookconfigurations": WEBHOOKS,
    "volumeattributesclasses": "driverName parameters.*",
}
"""A resource's plural → the paths of its fields. `*` stands for each key or item.

Other kinds list their `spec` and their finalizers.
"""
DETAILS = {
    "configmaps": "metadata.resourceVersion",
    "customresourcedefinitions": f"{SPEC_SCHEMA}.properties.* {SPEC_SCHEMA}.required",
    "daemonsets": "spec.template.spec.hostNetwork",
    "deployments": f"spec.selector spec.strategy.rollingUpdate.* spec.template.spec.hostNetwork {CONFIGMAP_REFS}",
    "gateways": "spec.listeners.*.allowedRoutes.namespaces.from spec.listeners.*.tls.certificateRefs.*",
    "ingressclasses": "spec.controller",
    "nodes": "status.nodeInfo.kubeletVersion status.images.*",
    "persistentvolumeclaims": "spec.accessModes",
    "persistentvolumes": "spec.accessModes",
    "replicasets": "spec.replicas status.replicas status.conditions.*",
    "secrets": "type",
    "services": "spec.type spec.clusterIP status.loadBalancer.ingress.*.ip",
    "storageclasses": "provisioner volumeBindingMode",
}
"""The fields that only an open card lists, besides its owners and labels. A focus can name them too."""
GROUPS = ("", "apps", "autoscaling", "batch", "policy")  # and those that end in .k8s.io
SHORT_KEYS = {
    "persistentVolumeReclaimPolicy": "reclaim policy",
    "storageClassName": "class",
    "ingressClassName": "class",
    "imageID": "digest",
    "ownerReferences": "owner",
    f"{POD_SECURITY}enforce": "Pod Security enforce",
    "namespaces.from": "allowedRoutes",
    "status.replicas": "current",
    "conditions.type": "condition",
    "requests.cpu": "requests.cpu",
    "from.namespace": "from",
    "ingress.ip": "loadBalancer",
}
"""The key of a row, by the last name or the last two names of its path."""


def field_rows(resource: str, obj: Obj, *, is_open: bool, named: Iterable[str] = ()) -> Iterator[Row]:
    """Yield a row for each listed field, and each `named` path in `spec`, that exists. A Secret's rows have no values."""
    plural, _, group = resource.partition(".")
    is_listed = plural in FIELDS and (group in GROUPS or group.endswith(".k8s.io"))
    patterns = FIELDS[plural] if is_listed else "spec.* metadata.finalizers"
    if is_open:
        patterns += f" {DETAILS.get(plural, '')} metadata.ownerReferences.* metadata.labels.*"
    wanted = *patterns.split(), *(each for each in named if each.startswith("spec."))
    fields: Iterable[tuple[Path, Any]] = (each for pattern in wanted for each in values_at(obj, pattern.split(".")))
    if is_listed and plural == "httproutes":
        fields = sorted(fields, key=lambda field: _place_in_route(field[0]))
    for path, value in fields:
        is_hidden = (resource, path[0]) == ("secrets", "data") or path[0] == "binaryData"
        row = field_row(path, HIDDEN if is_hidden else value)
        if is_listed and plural == "ingresses" and path[1] == "rules" and len(obj["spec"]["rules"]) > 1:
            if path[-1] == "host":  # with several rules, each path names its own
                continue
            row.key = shortened(obj["spec"]["rules"][path[2]].get("host", "") + row.key)
        if resource == "resourcequotas" and (used := obj.get("status", {}).get("used", {}).get(path[-1])):
            row.note = tr("{amount} used", amount=shortened(str(used)))
        yield row


def _place_in_route(path: Path) -> tuple[bool, Path]:
    """The sort key that keeps the matches and the backends of a rule together."""
    return path[0] != "spec", path[2:3] if path[:2] == ("spec", "rules") else ()


def annotation_rows(resource: str, obj: Obj, names: Iterable[str]) -> Iterator[Row]:
    """Yield a row for each annotation whose key is one of the names."""
    annotations = obj["metadata"].get("annotations") or {}
    for key in names:
        if key in annotations:
            value = HIDDEN if resource == "secrets" else annotations[key]  # kubectl apply copies the data there
            yield replace(field_row(("metadata", "annotations", key), value), key=f"{key.rpartition('/')[2]}:")


def is_named(path: str, names: Iterable[str]) -> bool:
    """Return whether one of the names after the `#` of a subject is a part of a field's path."""
    return any(f".{name}." in f".{path}." for name in names)


def values_at(value: Any, pattern: list[str] | Path, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the value of each field that matches."""
    if not pattern:
        yield path, value
    elif isinstance(value, dict) and pattern[0] != "*":
        if pattern[0] in value:
            yield from values_at(value[pattern[0]], pattern[1:], (*path, pattern[0]))
    elif isinstance(value, dict | list):
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            if pattern[0] in ("*", key, str(key)):
                yield from values_at(part, pattern[1:], (*path, key))


def field_row(path: Path, value: Any) -> Row:
    """Return the row of a field. A well-known structure, such as a route or an RBAC rule, fits one row."""
    names = [step for step in path if isinstance(step, str)]
    is_nested = len(names) > 1 and names[0] != "data" and names[-2] not in ("spec", "labels", "parameters")
    is_qualified = is_nested and names[-1] in ("name", "key", "value", REQUIRED)
    name = names[-2] if is_qualified else names[-1]
    short = SHORT_KEYS.get(".".join(names[-2:])) or SHORT_KEYS.get(name, name)
    key, note = f"{name if names[0] == 'data' else short}:", ""
    most = TEXT_MAX
    match value:
        case {"backend": {"service": {"name": service, "port": dict(port)}}, "pathType": str(note)}:
            key, value = f"{value.get('path', '/')} →", f"{service}:{port.get('number') or port.get('name')}"
        case {"name": service, "port": number} if name == "backendRefs":
            key, value, note = "→", f"{service}:{number}", f"weight {text_of(value.get('weight', 1))}"
        case str() if name == "image" and names[0] == "spec" and len(value) > TEXT_MAX:
            most = SYSTEM_IMAGE_MAX if value.startswith(f"{REGISTRY}/") else TEXT_MAX
            value = _short_image(value, most)
        case {"verbs": verbs, "resources": resources}:
            key, value = f"{text_of(resources)}:", verbs
        case str() if name in ("imageID", "volumeName") and names[0] != "data":
            value = _short_id(value)
        case {"names": [str(image_id), str(tag)]} if names == ["status", "images"]:
            key, value = f"{tag.rpartition('/')[2]} →", _short_id(image_id)
        case {"path": {"value": prefix}} if name == "matches":
            headers = (text_of(part) for at, part in values_at(value, ["headers", "*", "*"]) if at[-1] != "type")
            value = " ".join([text_of(prefix), *headers])
        case {"name": metric, "target": {"averageUtilization": percent}}:
            key, value = "target:", f"{metric} {percent}%"
        case {"protocol": protocol, "port": number} if "endPort" not in value:
            value = f"{protocol} {number}"
        case {"type": "ReplicaFailure", "reason": reason}:
            key, value = "ReplicaFailure:", reason
        case {"kind": kind, "name": target}:
            value = f"{kind} {target}"
        case {"key": taint} if name in ("taints", "tolerations"):
            value, note = f"{taint}={value.get('value', '')}".removesuffix("="), text_of(value.get("effect", ""))
    return Row(".".join(map(str, path)), shortened(key), shortened(text_of(value), most), shortened(note), path=path)


def _short_image(image: str, most: int) -> str:
    image = DIGEST_TAIL.sub("", image).removeprefix("docker.io/")
    return f"…/{image.rpartition('/')[2]}" if len(image) > most and "/" in image else image


def _short_id(identifier: str) -> str:
    short, is_digest = DIGEST_TAIL.subn("", identifier.rpartition("@")[2])
    return short if is_digest else shortened(short, ID_MAX, tail=4)


def text_of(value: Any, depth: int = 0) -> str:
    """Return the start of any JSON value, in the notation of labels."""
    if depth > DEPTH_MAX:
        return "…"
    if isinstance(value, dict):
        if value.keys() == {"matchLabels"}:
            return text_of(value["matchLabels"], depth + 1)
        return ",".join(f"{key}={text_of(part, depth + 1)}" for key, part in islice(value.items(), ITEMS_MAX)) or "{}"
    if isinstance(value, list):
        return ",".join(text_of(item, depth + 1) for item in value[:ITEMS_MAX])
    return str(value).lower() if isinstance(value, bool) else str(value)


def shortened(text: str, most: int = TEXT_MAX, tail: int = 0) -> str:
    """Return one line of at most `most` characters. It keeps both ends, because names and paths differ at the end."""
    if len(text := text.strip()) > most:
        tail = tail or most // 2 - 1
        text = f"{text[: most - tail - 1]}…{text[-tail:]}"
    return " ".join(text.split())
