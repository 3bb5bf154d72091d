"""A reference to one object, with its name in dashboard URLs and in kubectl's output."""

from typing import NamedTuple

from core.lib.kube.errors import BadRequest, qualified
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import Resource
from core.lib.language import marked, tr

NO_OBJECT = marked("{subject!r} is not a valid object reference: use RESOURCE/NAMESPACE/NAME or RESOURCE/NAME")


class Target(NamedTuple):
    """`namespace` is empty for what belongs to the cluster."""

    row: Resource
    namespace: str
    name: str

    @classmethod
    def at(cls, subject: str, registry: Registry = BUILT_IN) -> Target:
        """`deployments.apps/default/web`, `nodes/worker-1`. Raises BadRequest."""
        resource, *path = subject.split("/")
        row = registry.find(resource)
        if row is None or len(path) != 1 + row.namespaced or not all(path):
            raise BadRequest(tr(NO_OBJECT, subject=subject))
        return cls(row, "" if not row.namespaced else path[0], path[-1])

    @classmethod
    def of(cls, row: Resource, obj: Obj) -> Target:
        """An object that there is."""
        return cls(row, *key_of(obj))

    @property
    def subject(self) -> str:
        """As `at` reads it."""
        return f"{self.row.name}/{Key(self.namespace, self.name)}"

    @property
    def panel(self) -> str:
        """Where the page shows it."""
        own = PANELS.get(self.row.name)
        return f"{own}/{Key(self.namespace, self.name)}" if own else f"object/{self.subject}"

    def __str__(self) -> str:
        return f"{self.kind}/{self.name}"

    @property
    def kind(self) -> str:
        """`deployment.apps`, as kubectl calls what it did something to."""
        return kind_name(self.row)

    @property
    def quoted(self) -> str:
        """`deployment.apps "web"`."""
        return f'{self.kind} "{self.name}"'


def kind_name(row: Resource) -> str:
    """Return the kind as kubectl prints it, such as `deployment.apps`."""
    return qualified(row.kind.lower(), row.group)


PANELS = {
    "pods": "pod",
    "nodes": "node",
    "services": "service",
    "persistentvolumeclaims": "claim",
    "persistentvolumes": "volume",
    "storageclasses.storage.k8s.io": "storageclass",
    "volumeattachments.storage.k8s.io": "attachment",
    "horizontalpodautoscalers.autoscaling": "autoscaler",
}
"""Resources whose objects have a panel of their own."""
