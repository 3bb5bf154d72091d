"""Notices about volumes that no container mounts."""

from collections.abc import Iterator

from core.analysis.why.answer import holds
from core.analysis.why.mismatches import path_text, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Template, templates_of
from core.analysis.why.view import View
from core.lib.language import tr


def unmounted_volumes(view: View) -> Iterator[Notice]:
    """Yield the volumes that a Pod declares, but that none of its containers mounts."""
    for template in templates_of(view):
        mounted = _mounted_names(template)
        for index, volume in enumerate(template.source.pod["spec"].get("volumes") or ()):
            if (name := volume["name"]) not in mounted:
                field = template.source.field(("spec", "volumes", index), name)
                text = tr("No container mounts the volume {name}, so none can read or write its files", name=name)
                advice = tr("Add {name} to the volumeMounts of the container that needs it, or remove it.", name=name)
                clause = with_field(view, holds(text, template.panel, path_text(field.path)), field, name, "", advice)
                yield Notice(NoticeKind.UNMOUNTED_VOLUME, template.panel, clause)


def _mounted_names(template: Template) -> set[str]:
    containers = [container for _, container in template.source.containers()]
    keys = "volumeMounts", "volumeDevices"
    return {entry["name"] for container in containers for key in keys for entry in container.get(key) or ()}
