"""Fills in what only the author's machine or cluster knows, where an empty guess would stop a program."""

import re
from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.baseline.plan import Plan, Template, spec_of
from core.analysis.resilience.baseline.references import PLACEHOLDER
from core.analysis.resilience.baseline.storage import CLAIM, LOCAL_CLASS
from core.analysis.resilience.manifests import Document
from core.kubernetes.runtime.images import PullError, resolve
from core.lib.kube.hostpaths import LOCAL_PATH
from core.lib.kube.objects import Obj
from core.lib.kube.storage import class_of
from core.lib.language import noted
from core.terminal.kubectl.cli.kustomize.items import maps_at

CLOUD_CLASS = re.compile(r"gp\d|ebs|disk|block|ssd|rwo|premium|managed|longhorn|ceph|rbd")
WEB_ROOTS = ("/usr/share/nginx/html", "/usr/local/apache2/htdocs", "/var/www/html")
WEB_DIRECTORIES_MAX = 5

WEB_PAGE = noted("{object} serves files from {path} on your machine. Each node gets a placeholder page there.")


def add_required_variables(plan: Plan) -> None:
    """A database does not start without its password. If `envFrom` names a supplied Secret, the password is in that."""
    supplied = {document.key: document for _, document in plan.supplied}
    for template in plan.templates():
        for container, _ in template.containers():
            sources = [
                each for each in container.get("envFrom") or () if each.get("secretRef") and not each.get("prefix")
            ]
            keys = (f"Secret/{template.document.namespace}/{each['secretRef'].get('name')}" for each in sources)
            secret = next(filter(None, map(supplied.get, keys)), None)
            if secret and (name := _required_variable(container)):
                secret.obj.setdefault("stringData", {}).setdefault(name, PLACEHOLDER)


def _required_variable(container: Obj) -> str:
    try:
        choices = resolve(container.get("image", "")).application.get("needs_env", ())
    except PullError:
        return ""
    has_one = any(each.get("name") in choices for each in container.get("env") or ())
    return "" if has_one else next(iter(choices), "")


def use_directories(plan: Plan) -> None:
    """Give a supplied StorageClass local directories, which have no `lost+found`, unless its name is that of a disk."""
    for index, (cause, document) in enumerate(plan.supplied):
        if document.kind == "StorageClass" and not CLOUD_CLASS.search(document.name):
            document.obj["provisioner"] = LOCAL_PATH
            plan.assumptions = [each for each in plan.assumptions if each.text != cause.text]
            plan.supplied[index] = replace(cause, text=LOCAL_CLASS.format(name=document.name)), document


def web_directories(plan: Plan) -> list[str]:
    """Return the directories of nodes that web servers serve, and record the assumption. An empty one gives 403."""
    found = {path: template.document for template in plan.templates() for path in _served_host_paths(plan, template)}
    paths = list(found)[:WEB_DIRECTORIES_MAX]
    for path in paths:
        plan.assume(found[path], "", WEB_PAGE, path=path)
    return paths


def _served_host_paths(plan: Plan, template: Template) -> Iterator[str]:
    volumes = {each.get("name"): each for each in template.spec.get("volumes") or ()}
    for mount in maps_at(template.spec, "containers.volumeMounts"):
        if mount.get("mountPath", "").rstrip("/") not in WEB_ROOTS or mount.get("subPath"):
            continue
        volume = volumes.get(mount.get("name"), {})
        name = (volume.get("persistentVolumeClaim") or {}).get("claimName", "")
        claim = plan.find(CLAIM, name, template.document.namespace)
        for source in map(spec_of, _volumes_for(plan, claim)) if claim else [volume]:
            if (path := (source.get("hostPath") or {}).get("path", "")).startswith("/"):
                yield path


def _volumes_for(plan: Plan, claim: Document) -> list[Document]:
    volumes = (each for each in plan.of_kind("PersistentVolume") if spec_of(each) and spec_of(claim))
    return [each for each in volumes if class_of(each.obj) == class_of(claim.obj)]
