"""The Pod templates that users have written: those of top-level workloads, and Pods without a workload."""

from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import NamedTuple, cast

from core.analysis.references.inputs import PODS, PodSource, template_of
from core.analysis.references.model import Field
from core.analysis.references.stores import server_arguments
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.assumed_ports import CHART_LABELS
from core.kubernetes.runtime.images import Image, PullError, resolve
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting, labels_of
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
    def is_from_chart(self) -> bool:
        """Whether a chart has rendered it. A chart also covers features that are turned off, and has defaults."""
        return not CHART_LABELS.isdisjoint(labels_of(self.owner))

    @property
    def claim_templates(self) -> list[Obj]:
        """The `volumeClaimTemplates` of a StatefulSet."""
        return self.owner["spec"].get("volumeClaimTemplates") or []

    @property
    def volumes(self) -> dict[str, Obj]:
        """The volumes that its containers can mount, by name. A claim template replaces a volume of its name."""
        declared = {each["name"]: each for each in self.source.pod["spec"].get("volumes") or ()}
        names = [each["metadata"]["name"] for each in self.claim_templates]
        return declared | {name: {"name": name, "persistentVolumeClaim": {}} for name in names}

    def labeled_pods(self, view: View) -> Iterator[Obj]:
        """Yield the Pods that have all of its labels. Those of another workload can be among them."""
        labels = labels_of(self.source.pod).items()
        return (pod for pod in view.objects.all(PODS, self.source.root.namespace) if labels <= labels_of(pod).items())

    def servers(self) -> Iterator[Server]:
        """Yield the regular containers that run the own server of an image in the catalog."""
        for index, container in enumerate(self.source.pod["spec"]["containers"]):
            try:
                image = resolve(container["image"])
            except PullError:
                continue
            if image.known and (arguments := server_arguments(container, image)) is not None:
                yield Server(self, index, container, image, arguments)


class Server(NamedTuple):
    """The container at `position` in a template, and the arguments with which it starts its image's server."""

    template: Template
    position: int
    container: Obj
    image: Image
    arguments: list[str]

    @property
    def mounts(self) -> list[Obj]:
        """The container's `volumeMounts`."""
        return self.container.get("volumeMounts") or []

    def mount_field(self, index: int, key: str = "mountPath") -> Field:
        """Return a field of one of the mounts."""
        path = "spec", "containers", self.position, "volumeMounts", index, key
        return self.template.source.field(path, self.mounts[index].get(key, ""))


def servers_of(view: View) -> Iterator[Server]:
    """Yield the servers that mount a volume."""
    return (server for template in templates_of(view) for server in template.servers() if server.mounts)


def contains(directory: str, path: str) -> bool:
    """Return whether a path is a directory itself, or lies below it."""
    return PurePosixPath("/", path).is_relative_to(PurePosixPath("/", directory))


def templates_of(view: View) -> list[Template]:
    """Return the first templates of each resource. The rows share them, because finding them reads every Pod."""
    if Template not in view.derived:
        view.derived[Template] = list(_find_templates(view))
    return cast("list[Template]", view.derived[Template])


def _find_templates(view: View) -> Iterator[Template]:
    for resource in (*WORKLOADS, PODS):
        for obj in unreadable.select(_is_written_by_user, view.objects.all(resource))[:OBJECTS_MAX]:
            source = PodSource(Field.of(PODS, obj), obj) if resource == PODS else template_of(resource, obj)
            yield Template(obj, source)


def _is_written_by_user(obj: Obj) -> bool:
    return controller_of(obj) is None and not is_deleting(obj) and not is_mirror(obj)
