"""Adds the namespaces, ServiceAccounts, classes, Secrets and ConfigMaps that the input names but does not define."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.names import FIELDS, SECRETS
from core.analysis.resilience.baseline.plan import Plan, Template
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Obj
from core.lib.language import noted

NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
PLACEHOLDER = "placeholder"

CREATED = noted("{kind} {name} is not in the input. The report assumes that it exists.")
FILLED = noted("{kind} {name} is not in the input. The report creates it with placeholder values.")
NO_PRIORITY = noted("PriorityClass {name} is not in the input. The report creates it with the priority 0.")


class Reference(NamedTuple):
    """A Pod needs these keys of a Secret or a ConfigMap."""

    kind: str
    name: str
    keys: list[str]
    path: str


def add_namespaces(plan: Plan) -> None:
    """Add each missing namespace."""
    known = {*NAMESPACES, *(each.name for each in plan.of_kind("Namespace"))}
    for document in list(plan.documents):
        if document.namespace not in known:
            known.add(document.namespace)
            cause = plan.assume(document, "metadata.namespace", CREATED, kind="Namespace", name=document.namespace)
            plan.add(cause, "v1", "Namespace", {"name": document.namespace})


def add_accounts_and_classes(plan: Plan) -> None:
    """Add each missing ServiceAccount and PriorityClass. Assume that pull Secrets exist."""
    for template in plan.templates():
        document, spec, path = template.document, template.spec, template.path
        field = "serviceAccountName" if spec.get("serviceAccountName") else "serviceAccount"
        name = spec.get(field) or "default"
        if name != "default" and not plan.find("ServiceAccount", name, document.namespace):
            cause = plan.assume(document, f"{path}.{field}", CREATED, kind="ServiceAccount", name=name)
            plan.add(cause, "v1", "ServiceAccount", {"name": name, "namespace": document.namespace})
        name = spec.get("priorityClassName")
        if name and not name.startswith("system-") and not plan.find("PriorityClass", name):
            cause = plan.assume(document, f"{path}.priorityClassName", NO_PRIORITY, name=name)
            plan.add(cause, "scheduling.k8s.io/v1", "PriorityClass", {"name": name}, value=0)
        for secret in spec.get("imagePullSecrets") or ():
            if (name := secret.get("name")) and not plan.find("Secret", name, document.namespace):
                plan.assume(document, f"{path}.imagePullSecrets", CREATED, kind="Secret", name=name)


def add_configuration(plan: Plan) -> None:
    """Add each missing Secret and ConfigMap. A key that a defined one lacks is an error in the application."""
    defined = {each.key for each in plan.documents if not each.lacks_keys}
    added = {each.key: each for each in plan.documents if each.lacks_keys}
    for template in plan.templates():
        document = template.document
        for kind, name, keys, path in _references(template):
            key = f"{kind}/{document.namespace}/{name}"
            if key in defined or name == ROOT_CA:
                continue
            if key not in added:
                cause = plan.assume(document, path, FILLED, kind=kind, name=name)
                added[key] = plan.add(cause, "v1", kind, {"name": name, "namespace": document.namespace})
            data = added[key].obj.setdefault("stringData" if kind == "Secret" else "data", {})
            data.update({each: PLACEHOLDER for each in keys if each not in added[key].obj.get("data", ())})
            plan.placeholders.add(document.key)


def _references(template: Template) -> Iterator[Reference]:
    mounts = [mount for container, _ in template.containers() for mount in container.get("volumeMounts") or ()]
    for index, volume in enumerate(template.spec.get("volumes") or ()):
        files = [each.get("subPath", "") for each in mounts if each.get("name") == volume.get("name")]
        for source in (volume, *(volume.get("projected") or {}).get("sources", ())):
            yield from _named_by(source, f"{template.path}.volumes[{index}]", files)
    for container, path in template.containers():
        for index, source in enumerate(container.get("envFrom") or ()):
            yield from _named_by(source, f"{path}.envFrom[{index}]", [])
        for index, variable in enumerate(container.get("env") or ()):
            yield from _named_by(variable.get("valueFrom") or {}, f"{path}.env[{index}].valueFrom", [])


def _named_by(source: Obj, path: str, files: list[str]) -> Iterator[Reference]:
    for field, resource in FIELDS.items():
        reference = source.get(field) or {}
        name = reference.get("name") or reference.get("secretName")
        if name and not reference.get("optional"):
            keys = [each["key"] for each in (reference, *reference.get("items", ())) if each.get("key")]
            keys = keys or [file for file in files if file and "/" not in file]
            yield Reference("Secret" if resource == SECRETS else "ConfigMap", name, keys, f"{path}.{field}")
