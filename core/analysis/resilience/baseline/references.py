"""Adds the namespaces, ServiceAccounts, classes, Secrets and ConfigMaps that the input names but does not define."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.names import FIELDS, SECRETS
from core.analysis.resilience.baseline.misspellings import may_supply, named
from core.analysis.resilience.baseline.plan import Plan, Template
from core.analysis.resilience.manifests.model import Document
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.objects import Obj
from core.lib.language import noted

NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
PLACEHOLDER = "placeholder"

CREATED = noted("{kind} {name} is not in the input. The simulator assumes that it exists.")
FILLED = noted("{kind} {name} is not in the input. The simulator creates it with placeholder values.")
NO_PRIORITY = noted("PriorityClass {name} is not in the input. The simulator creates it with the priority 0.")


class Reference(NamedTuple):
    """A Pod needs these keys of a Secret or a ConfigMap."""

    kind: str
    name: str
    keys: list[str]
    path: str


def add_namespaces(plan: Plan) -> None:
    """Add each missing namespace."""
    known = {*NAMESPACES, *(each.name for each in plan.of_kind("Namespace"))}
    used = {named("Namespace", each.namespace).key for each in plan.documents}
    for document in list(plan.documents):
        if document.namespace in known:
            continue
        known.add(document.namespace)
        if may_supply(plan, document, "metadata.namespace", named("Namespace", document.namespace), used, NAMESPACES):
            cause = plan.assume(document, "metadata.namespace", CREATED, kind="Namespace", name=document.namespace)
            plan.add(cause, "v1", "Namespace", {"name": document.namespace})


def add_accounts_and_classes(plan: Plan) -> None:
    """Add each missing ServiceAccount and PriorityClass. Assume that pull Secrets exist."""
    uses = [(template.document, *each) for template in plan.templates() for each in _accounts_and_classes(template)]
    used = {needed.key for _, needed, _ in uses}
    for document, needed, path in uses:
        kind, name, namespace = needed.kind, needed.name, needed.namespace
        built_in = ["default"] if kind == "ServiceAccount" else []
        if plan.find(kind, name, namespace) or not may_supply(plan, document, path, needed, used, built_in):
            continue
        cause = plan.assume(document, path, NO_PRIORITY if kind == "PriorityClass" else CREATED, kind=kind, name=name)
        if kind == "ServiceAccount":
            plan.add(cause, "v1", kind, {"name": name, "namespace": namespace})
        elif kind == "PriorityClass":
            plan.add(cause, "scheduling.k8s.io/v1", kind, {"name": name}, value=0)


def _accounts_and_classes(template: Template) -> Iterator[tuple[Document, str]]:
    """Yield the ServiceAccount, PriorityClass and pull Secrets of a Pod, with the path of each. Omit built-in ones."""
    spec, path, namespace = template.spec, template.path, template.document.namespace
    field = "serviceAccountName" if spec.get("serviceAccountName") else "serviceAccount"
    if (name := spec.get(field)) and name != "default":
        yield named("ServiceAccount", name, namespace), f"{path}.{field}"
    if (name := spec.get("priorityClassName")) and not name.startswith("system-"):
        yield named("PriorityClass", name), f"{path}.priorityClassName"
    for secret in spec.get("imagePullSecrets") or ():
        if name := secret.get("name"):
            yield named("Secret", name, namespace), f"{path}.imagePullSecrets"


def add_configuration(plan: Plan) -> None:
    """Add each missing Secret and ConfigMap. A key that a defined one lacks is an error in the application."""
    defined = {each.key for each in plan.documents if not each.lacks_keys}
    used = {
        named(each.kind, each.name, template.document.namespace).key
        for template in plan.templates()
        for each in _references(template)
    }
    added = {each.key: each for each in plan.documents if each.lacks_keys}
    for template in plan.templates():
        document = template.document
        for kind, name, keys, path in _references(template):
            key = f"{kind}/{document.namespace}/{name}"
            if key in defined or name == ROOT_CA:
                continue
            if key not in added:
                if not may_supply(plan, document, path, named(kind, name, document.namespace), used):
                    continue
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
