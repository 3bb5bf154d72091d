"""get and list.

A list is a consistent picture at one revision: the current one from memory, an older one (`continue`, or
`resourceVersionMatch=Exact`) from the changes that etcd has kept since.
"""

from dataclasses import dataclass

from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.configuration import DEFAULT, Configuration
from core.kubernetes.apiserver.processing.trace import Stage, Trace
from core.kubernetes.apiserver.store import listing
from core.kubernetes.apiserver.store.encryption import check_readable
from core.kubernetes.apiserver.store.kubelets import Kubelets
from core.kubernetes.apiserver.store.listing import ReadSource
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.apimachinery.conversion import spoken_row
from core.lib.apimachinery.customversions import from_storage
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import not_found
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource


@dataclass(slots=True)
class CacheReader:
    """The cache as it is, for a read outside of any transaction."""

    cache: WatchCache
    authorizer: Authorizer
    trace: Trace
    revision: int
    kubelets: Kubelets | None = None
    configuration: Configuration = DEFAULT

    @property
    def registry(self) -> Registry:
        """The cluster's resources."""
        return self.cache.registry

    def find(self, resource: str, namespace: str, name: str) -> Obj | None:
        """None when there is no such object."""
        return self.cache.get(resource, namespace, name)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Of all namespaces for ''."""
        return self.cache.all(resource, namespace)

    def ordered(self, row: Resource, namespace: str) -> list[Obj]:
        """Within a namespace, the cache's order is that of a response."""
        objects = self.all(row.name, namespace)
        return objects if namespace else listing.in_order(row, objects)


def get(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Raises NotFound, and asks for patience when the client has seen a newer revision than there is here."""
    listing.check_revision(request.options.get("resourceVersion"), view.revision)
    return find(row, request, view)


def find(row: Resource, request: Request, view: ReadSource) -> Obj:
    """The object a request names. Raises NotFound."""
    view.trace.at = Stage.REGISTRY
    found = view.find(row.name, request.namespace, request.name)
    if found is None:
        raise not_found(spoken_row(row, request).title, request.name)
    if view.configuration.node:
        check_readable(view.configuration, row, [found], in_list=False)
    return from_storage(row, found) if isinstance(row, CustomResource) else found


def list_objects(row: Resource, request: Request, view: ReadSource) -> Obj:
    """What selectors, `limit` and `continue` leave."""
    if view.configuration.node:
        check_readable(view.configuration, row, view.all(row.name, request.namespace), in_list=True)
    return listing.answer(row, request, view)
