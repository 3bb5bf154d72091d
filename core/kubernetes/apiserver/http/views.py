"""Converts an object or a list to the view that the client requested: itself, a Table, or PartialObjectMetadata.

Objects from the cache are shared, so a view never changes them.
"""

from core.kubernetes.apiserver import tables
from core.kubernetes.apiserver.http.negotiation import Form
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import is_status
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource


def shown(
    obj: Obj, form: Form, resource: Resource, now: float, include: str, *, many: bool = False, headers: bool = True
) -> Obj:
    """`obj` (an object, or if `many` a list, of `resource`) in the form that was asked for. A Status is always itself."""
    if is_status(obj):
        return obj
    items: list[Obj] | None = obj["items"] if many else None
    if not form.view:
        return obj if items is None or isinstance(resource, CustomResource) else _without_types(obj, items)
    version = f"meta.k8s.io/{form.version}"
    if form.view == "Table":
        meta = obj["metadata"]
        if items is None:
            meta = {"resourceVersion": meta["resourceVersion"]} if "resourceVersion" in meta else {}
        objects = [obj] if items is None else items
        return tables.table(resource, objects, now, meta, include=include, api_version=version, headers=headers)
    if items is None:
        return tables.partial(obj, version)
    return {
        "kind": "PartialObjectMetadataList",
        "apiVersion": version,
        "metadata": obj["metadata"],
        "items": [tables.partial(item, version) for item in items],
    }


def _without_types(collection: Obj, items: list[Obj]) -> Obj:
    """Return a list whose items omit `kind` and `apiVersion`, as lists of built-in resources do."""
    bare = [item.copy() for item in items]
    for item in bare:
        del item["kind"], item["apiVersion"]
    return {**collection, "items": bare}
