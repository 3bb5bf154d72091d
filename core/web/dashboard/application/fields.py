"""The fields that the card of each kind lists, and how a value becomes short text."""

from collections.abc import Iterator
from itertools import islice
from typing import Any

from core.analysis.references.model import Path
from core.lib.kube.objects import Obj
from core.web.dashboard.application.model import Row

TEXT_MAX, ITEMS_MAX, DEPTH_MAX = 32, 8, 4
HIDDEN = "•••"
IMAGES = "spec.template.spec.containers.*.image"
WEBHOOKS = "webhooks.*.name webhooks.*.rules.*.resources webhooks.*.failurePolicy"
FIELDS = {
    "certificatesigningrequests": "spec.signerName spec.username status.conditions.*.type",
    "clusterrolebindings": "subjects.*.name roleRef.name",
    "clusterroles": "rules.*",
    "configmaps": "data.* binaryData.* immutable",
    "cronjobs": "spec.schedule spec.timeZone spec.concurrencyPolicy spec.suspend spec.jobTemplate.*.activeDeadlineSeconds",
    "customresourcedefinitions": "spec.names.kind spec.scope spec.versions.*.name",
    "daemonsets": f"{IMAGES} spec.template.spec.nodeSelector",
    "deployments": f"spec.replicas {IMAGES} spec.paused",
    "endpoints": "subsets.*.addresses.*.ip",
    "endpointslices": "endpoints.*.addresses",
    "gateways": "spec.gatewayClassName spec.listeners.*.port spec.listeners.*.hostname",
    "horizontalpodautoscalers": "spec.minReplicas spec.maxReplicas status.desiredReplicas",
    "httproutes": "spec.hostnames spec.rules.*.matches.*.path.value spec.rules.*.backendRefs.*",
    "ingressclasses": "",
    "ingresses": "spec.ingressClassName spec.rules.*.host spec.rules.*.http.paths.* spec.tls.*.secretName",
    "jobs": "spec.completions spec.parallelism spec.backoffLimit status.succeeded status.failed",
    "limitranges": "spec.limits.*.defaultRequest spec.limits.*.default spec.limits.*.min spec.limits.*.max",
    "mutatingwebhookconfigurations": WEBHOOKS,
    "namespaces": "",
    "networkpolicies": "spec.podSelector spec.policyTypes spec.*.*.ports.*.port spec.*.*.*.*.ipBlock.cidr",
    "nodes": "status.allocatable.cpu status.allocatable.memory spec.taints.*.key spec.unschedulable",
    "persistentvolumeclaims": "spec.storageClassName spec.resources.requests.storage",
    "persistentvolumes": "spec.capacity.storage spec.persistentVolumeReclaimPolicy spec.local.path",
    "poddisruptionbudgets": "spec.minAvailable spec.maxUnavailable status.disruptionsAllowed",
    "priorityclasses": "value preemptionPolicy globalDefault",
    "referencegrants": "spec.from.*.namespace spec.to.*.kind spec.to.*.name",
    "replicasets": IMAGES,
    "replicationcontrollers": f"spec.replicas {IMAGES}",
    "resourcequotas": "spec.hard.*",
    "rolebindings": "subjects.*.name roleRef.name",
    "roles": "rules.*",
    "runtimeclasses": "handler",
    "secrets": "data.*",
    "serviceaccounts": "automountServiceAccountToken imagePullSecrets.*.name",
    "services": "spec.selector spec.externalName spec.ports.*.nodePort spec.ports.*.port spec.ports.*.targetPort",
    "statefulsets": f"spec.replicas spec.serviceName {IMAGES}",
    "storageclasses": "reclaimPolicy allowVolumeExpansion",
    "validatingadmissionpolicies": "spec.validations.*.expression spec.failurePolicy",
    "validatingadmissionpolicybindings": "spec.policyName spec.validationActions",
    "validatingwebhookconfigurations": WEBHOOKS,
}
"""A resource's plural → the paths of its fields. `*` stands for each key or item.

Other kinds list their `spec` and their finalizers.
"""
GROUPS = ("", "apps", "autoscaling", "batch", "policy")  # and those that end in .k8s.io
SHORT_KEYS = {
    "persistentVolumeReclaimPolicy": "reclaim policy",
    "storageClassName": "class",
    "ingressClassName": "class",
}


def field_rows(resource: str, obj: Obj) -> Iterator[Row]:
    """Yield a row for each listed field that the object has. A Secret's rows have no values."""
    plural, _, group = resource.partition(".")
    is_listed = plural in FIELDS and (group in GROUPS or group.endswith(".k8s.io"))
    for pattern in (FIELDS[plural] if is_listed else "spec.* metadata.finalizers").split():
        for path, value in values_at(obj, pattern.split(".")):
            is_hidden = resource == "secrets" or path[0] == "binaryData"
            row = field_row(path, HIDDEN if is_hidden else value)
            if is_listed and plural == "ingresses" and path[1] == "rules" and len(obj["spec"]["rules"]) > 1:
                if path[-1] == "host":  # with several rules, each path names its own
                    continue
                row.key = shortened(obj["spec"]["rules"][path[2]].get("host", "") + row.key)
            yield row


def values_at(value: Any, pattern: list[str], path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the value of each field that matches."""
    if not pattern:
        yield path, value
    elif isinstance(value, dict | list):
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            if pattern[0] in ("*", key):
                yield from values_at(part, pattern[1:], (*path, key))


def field_row(path: Path, value: Any) -> Row:
    """Return the row of a field. A route and an RBAC rule each fit one row."""
    names = [step for step in path if isinstance(step, str)]
    is_qualified = (
        len(names) > 1 and names[0] != "data" and names[-2] != "spec" and names[-1] in ("name", "key", "value")
    )
    name = names[-2] if is_qualified else names[-1]
    key, note = f"{name if names[0] == 'data' else SHORT_KEYS.get(name, name)}:", ""
    match value:
        case {"backend": {"service": {"name": service, "port": dict(port)}}, "pathType": str(note)}:
            key, value = f"{value.get('path', '/')} →", f"{service}:{port.get('number') or port.get('name')}"
        case {"name": service, "port": number} if name == "backendRefs":
            key, value, note = "→", f"{service}:{number}", text_of(value.get("weight", ""))
        case str() if name == "image" and names[0] == "spec" and len(value) > TEXT_MAX and "/" in value:
            value = f"…/{value.rpartition('/')[2]}"
        case {"verbs": verbs, "resources": resources}:
            key, value = f"{text_of(resources)}:", verbs
    return Row(".".join(map(str, path)), shortened(key), shortened(text_of(value)), shortened(note), path=path)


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
