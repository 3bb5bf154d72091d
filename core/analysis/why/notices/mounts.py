"""Notices about volumes that no container mounts."""

from collections.abc import Iterator

from core.analysis.why.answer import holds
from core.analysis.why.mismatches import path_text, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Template, templates_of
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key, Obj, controller_of, labels_of
from core.lib.kube.pods import containers_of
from core.lib.kube.storage import CLAIMS
from core.lib.language import marked, tr

REPLACED = marked("The Pods do not use the claim {claim}, because the claim template {name} replaces the volume {name}")


def unmounted_volumes(view: View) -> Iterator[Notice]:
    """Yield the volumes that a Pod declares, but that none of its containers mounts."""
    for template in templates_of(view):
        mounted = _mounted_names(template.source.pod)
        for index, volume in enumerate(template.source.pod["spec"].get("volumes") or ()):
            name, is_spare = volume["name"], template.is_from_chart and _can_be_empty(volume)
            if name not in mounted and not is_spare and not _is_mounted_in_pod(view, template, name):
                field = template.source.field(("spec", "volumes", index), name)
                text = tr("No container mounts the volume {name}, so none can read or write its files", name=name)
                advice = tr("Add {name} to the volumeMounts of the container that needs it, or remove it.", name=name)
                clause = with_field(view, holds(text, template.panel, path_text(field.path)), field, name, "", advice)
                yield Notice(NoticeKind.UNMOUNTED_VOLUME, template.panel, clause)


def _can_be_empty(volume: Obj) -> bool:
    return "emptyDir" in volume or any((volume.get(kind) or {}).get("optional") for kind in ("configMap", "secret"))


def unmounted_claim_templates(view: View) -> Iterator[Notice]:
    """Yield the claim templates of a StatefulSet that none of its containers mounts."""
    for template in templates_of(view):
        for index, claim in enumerate(template.claim_templates):
            name = claim["metadata"]["name"]
            if name not in _mounted_names(template.source.pod) and not _is_mounted_in_pod(view, template, name):
                field = template.source.root._replace(path=("spec", "volumeClaimTemplates", index), value=name)
                text = tr("No container mounts the claim template {name}, so its volumes stay empty", name=name)
                advice = tr("Use the name {name} in the volumeMounts of the container that writes the data.", name=name)
                clause = with_field(view, holds(text, template.panel, path_text(field.path)), field, name, "", advice)
                yield Notice(NoticeKind.UNMOUNTED_CLAIM_TEMPLATE, template.panel, clause)


def replaced_claims(view: View) -> Iterator[Notice]:
    """Yield the existing claims that a StatefulSet names in a volume, which a claim template of that name replaces."""
    for template in templates_of(view):
        replaced = {each["metadata"]["name"] for each in template.claim_templates}
        for index, volume in enumerate(template.source.pod["spec"].get("volumes") or ()):
            name, source = volume["name"], volume.get("persistentVolumeClaim") or {}
            key = Key(template.source.root.namespace, source.get("claimName", ""))
            is_generated = key.name.rpartition("-")[0] == f"{name}-{template.source.root.name}"
            if name in replaced and not is_generated and view.objects.get(CLAIMS, *key):
                field = template.source.field(("spec", "volumes", index), name)
                text = tr(REPLACED, claim=key.name, name=name)
                advice = tr("Remove the volume, or recreate the StatefulSet without that claim template.")
                clause = with_field(view, holds(text, template.panel, path_text(field.path)), field, name, "", advice)
                yield Notice(NoticeKind.REPLACED_CLAIM, template.panel, clause, (address_of(CLAIMS, key),))


def _is_mounted_in_pod(view: View, template: Template, name: str) -> bool:
    """Admission can add a container that mounts the volume, so check one Pod of the template."""
    if template.source.root.resource == "pods" or not labels_of(template.source.pod):
        return False
    pod = next(filter(controller_of, template.labeled_pods(view)), None)
    return pod is not None and name in _mounted_names(pod)


def _mounted_names(pod: Obj) -> set[str]:
    containers = [*containers_of(pod["spec"]), *(pod["spec"].get("ephemeralContainers") or ())]
    keys = "volumeMounts", "volumeDevices"
    return {entry["name"] for container in containers for key in keys for entry in container.get(key) or ()}
