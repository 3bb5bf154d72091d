"""The Pod templates that users have written: those of top-level workloads, and Pods without a workload."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.inputs import PODS, PodSource, template_of
from core.analysis.references.model import Field
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting
from core.lib.kube.pods import is_mirror
from core.lib.kube.resources import WORKLOADS

OBJECTS_MAX = 200  # of each resource


class Template(NamedTuple):
    """A workload or a Pod, and the Pod that it describes."""

    owner: Obj
    source: PodSource

    @property
    def panel(self) -> str:
        """The address of the owner's panel."""
        root = self.source.root
        return address_of(root.resource, Key(root.namespace, root.name))

    @property
    def claim_templates(self) -> list[Obj]:
        """The `volumeClaimTemplates` of a StatefulSet."""
        return self.owner["spec"].get("volumeClaimTemplates") or []


def templates_of(view: View) -> Iterator[Template]:
    """Yield the first templates of each resource."""
    for resource in (*WORKLOADS, PODS):
        for obj in unreadable.select(_is_written_by_user, view.objects.all(resource))[:OBJECTS_MAX]:
            source = PodSource(Field.of(PODS, obj), obj) if resource == PODS else template_of(resource, obj)
            yield Template(obj, source)


def _is_written_by_user(obj: Obj) -> bool:
    return controller_of(obj) is None and not is_deleting(obj) and not is_mirror(obj)
