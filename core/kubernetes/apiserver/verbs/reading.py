"""The handlers for get and list requests.

A list is a consistent snapshot at one revision: the current one from memory, an older one (`continue`, or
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
    """Reads objects from the watch cache, for a request that runs outside a transaction."""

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
        """Return the object with this namespace and name, or None."""
        return self.cache.get(resource, namespace, name)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Return the objects of a resource in `namespace`, or in all namespaces if that is empty."""
        return self.cache.all(resource, namespace)

    def ordered(self, row: Resource, namespace: str) -> list[Obj]:
        """Return the objects of a resource in `namespace`, sorted as in a list response."""
        objects = self.all(row.name, namespace)
        return objects if namespace else listing.in_order(row, objects)


def get(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return the requested object. Raises NotFound, or ServerTimeout for a resourceVersion that is too new."""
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
    """Return the List object for a request, applying its selectors, `limit` and `continue`."""
    if view.configuration.node:
        check_readable(view.configuration, row, view.all(row.name, request.namespace), in_list=True)
    return listing.answer(row, request, view)
