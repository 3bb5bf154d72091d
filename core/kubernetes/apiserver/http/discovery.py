"""Discovery: which groups, versions and resources there are, in the two forms clients ask for.

Plain: `/api`, `/apis`, `/apis/GROUP`, `/apis/GROUP/VERSION`. Aggregated (`apidiscovery.k8s.io/v2`): everything in one answer
with an ETag, so that a client that has it gets a 304. All of it is read off the registry: a new row shows up by itself.
"""

import base64
import hashlib
from collections.abc import Collection, Iterable
from weakref import WeakKeyDictionary

import orjson

from core.lib.apimachinery.conversion import stored_row
from core.lib.kube.addons import METRICS_SERVER
from core.lib.kube.apiservices import GroupVersion
from core.lib.kube.consumption import METRICS
from core.lib.kube.customresources import TERMINATING_VERBS, CustomResource, priority
from core.lib.kube.objects import Obj
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import SERVED, Resource, Subresource, subresource

PREFERRED = (
    "apiregistration.k8s.io",
    *("apps", "events.k8s.io", "authentication.k8s.io", "authorization.k8s.io", "autoscaling", "batch"),
    *("certificates.k8s.io", "networking.k8s.io", "policy", "rbac.authorization.k8s.io", "storage.k8s.io"),
    *(
        "admissionregistration.k8s.io",
        "apiextensions.k8s.io",
        "scheduling.k8s.io",
        "coordination.k8s.io",
        "node.k8s.io",
    ),
    *("discovery.k8s.io", "resource.k8s.io", "flowcontrol.apiserver.k8s.io"),
)
"""The order in which clients prefer groups: `kubectl get events` and the like take the first that knows the name."""

_documents: WeakKeyDictionary[Registry, dict[tuple[bool, tuple[str, ...]], tuple[bytes, str]]] = WeakKeyDictionary()


def groups(without: Collection[str] = (), registry: Registry = BUILT_IN) -> list[str]:
    """The named groups of a cluster that lacks the add-ons `without`, most preferred first."""
    found = {row.group for row in SERVED} - {"", METRICS if METRICS_SERVER in without else ""}
    custom = {row.group for row in registry.custom}
    return [group for group in PREFERRED if group in found] + sorted(found - set(PREFERRED) | custom - found)


def versions(group: str, registry: Registry = BUILT_IN) -> list[str]:
    """The versions of a group, newest first; the first is preferred."""
    return sorted(registry.by_group.get(group, ()), key=priority)


def group_versions(without: Collection[str] = (), registry: Registry = BUILT_IN) -> list[tuple[str, str]]:
    """Every group with its versions, the group without a name first."""
    return [(group, version) for group in ["", *groups(without, registry)] for version in versions(group, registry)]


def rows_of(group: str, version: str, registry: Registry = BUILT_IN) -> list[Resource]:
    """The kinds of one group version, by plural."""
    return sorted(registry.by_group.get(group, {}).get(version, ()), key=lambda row: row.plural)


def api_versions(address: str) -> Obj:
    """The answer to `/api`; `address` is the host that the client itself used."""
    return {
        "kind": "APIVersions",
        "versions": ["v1"],
        "serverAddressByClientCIDRs": [{"clientCIDR": "0.0.0.0/0", "serverAddress": address}],
    }


def group_list(
    without: Collection[str] = (), registry: Registry = BUILT_IN, stale: Collection[GroupVersion] = ()
) -> Obj:
    """The answer to `/apis`."""
    return {
        "kind": "APIGroupList",
        "apiVersion": "v1",
        "groups": [_group(*each) for each in _listed(without, registry, stale).items()],
    }


def group(name: str, registry: Registry = BUILT_IN) -> Obj | None:
    """Return the APIGroup document for `/apis/GROUP`, or None for an unknown group."""
    if name not in groups((), registry):
        return None
    return {"kind": "APIGroup", "apiVersion": "v1", **_group(name, versions(name, registry))}


def _listed(without: Collection[str], registry: Registry, stale: Collection[GroupVersion]) -> dict[str, list[str]]:
    """Return the versions of each named group. They include the `stale` ones, whose APIService is not available."""
    found = {name: versions(name, registry) for name in groups(without, registry)}
    for name, version in stale:
        found[name] = sorted({*found.get(name, ()), version}, key=priority)
    return found


def _group(name: str, listed: Iterable[str]) -> Obj:
    found = [{"groupVersion": f"{name}/{version}", "version": version} for version in listed]
    return {"name": name, "versions": found, "preferredVersion": found[0]}


def resource_list(group: str, version: str, registry: Registry = BUILT_IN) -> Obj | None:
    """The resources of one version, or None if there is no such version."""
    rows = rows_of(group, version, registry)
    if not rows:
        return None
    named = f"{group}/{version}" if group else version
    listed = [entry for row in rows for entry in _resources(row)]
    api_version = {"apiVersion": "v1"} if group else {}
    return {"kind": "APIResourceList", **api_version, "groupVersion": named, "resources": listed}


def _resources(row: Resource) -> Iterable[Obj]:
    entry: Obj = {
        "name": row.plural,
        "singularName": row.singular,
        "namespaced": row.namespaced,
        "kind": row.kind,
        "verbs": _verbs(row),
    }
    if row.short_names:
        entry["shortNames"] = list(row.short_names)
    if row.categories:
        entry["categories"] = list(row.categories)
    if row.is_stored:
        entry["storageVersionHash"] = storage_version_hash(row)
    yield entry
    for name in _subresources(row):
        below = subresource(row, name)
        yield {
            "name": f"{row.plural}/{name}",
            "singularName": "",
            "namespaced": row.namespaced,
            **_foreign(row, below),
            "kind": below.kind,
            "verbs": list(below.verbs),
        }


def _verbs(row: Resource) -> list[str]:
    return list(TERMINATING_VERBS if isinstance(row, CustomResource) and row.is_terminating else row.verbs)


def _subresources(row: Resource) -> Iterable[str]:
    return row.subresources if isinstance(row, CustomResource) else sorted(row.subresources)


def _response_kind(row: Resource) -> Obj:
    """Return the group and version for `responseKind` in aggregated discovery. They are empty for a built-in resource."""
    if isinstance(row, CustomResource):
        return {"group": row.group, "version": row.version}
    return {"group": "", "version": ""}


def _foreign(row: Resource, below: Subresource) -> Obj:
    """Group and version of a subresource whose kind is of another group."""
    if (below.group, below.version) == (row.group, row.version):
        return {}
    return {"group": below.group, "version": below.version}


def storage_version_hash(row: Resource) -> str:
    """Return a resource's `storageVersionHash`, which changes with the version in which its objects are stored."""
    row = row.storage_version if isinstance(row, CustomResource) else stored_row(row)
    digest = hashlib.sha256(f"{row.group}/{row.version}/{row.kind}".encode()).digest()
    return base64.b64encode(digest[:8]).decode()


def aggregated(
    core: bool, without: tuple[str, ...] = (), registry: Registry = BUILT_IN, stale: Collection[GroupVersion] = ()
) -> tuple[bytes, str]:
    """The aggregated discovery document of `/api` or `/apis`, and its ETag."""
    if stale and not core:
        return _aggregated(core, without, registry, stale)
    documents = _documents.setdefault(registry, {})
    if (core, without) not in documents:
        documents[core, without] = _aggregated(core, without, registry)
    return documents[core, without]


def _aggregated(
    core: bool, without: tuple[str, ...], registry: Registry, stale: Collection[GroupVersion] = ()
) -> tuple[bytes, str]:
    items: list[Obj] = []
    for name, listed in ({"": versions("")} if core else _listed(without, registry, stale)).items():
        found = [
            {"version": each, "freshness": "Stale"} if (name, each) in stale else _version(name, each, registry)
            for each in listed
        ]
        items.append({"metadata": {"name": name} if name else {}, "versions": found})
    document = {"kind": "APIGroupDiscoveryList", "apiVersion": "apidiscovery.k8s.io/v2", "metadata": {}, "items": items}
    body = orjson.dumps(document) + b"\n"
    return body, f'"{hashlib.sha512(body).hexdigest().upper()}"'


def _version(group: str, version: str, registry: Registry) -> Obj:
    return {
        "version": version,
        "resources": [_discovered(row) for row in rows_of(group, version, registry)],
        "freshness": "Current",
    }


def _discovered(row: Resource) -> Obj:
    entry: Obj = {
        "resource": row.plural,
        "responseKind": {**_response_kind(row), "kind": row.kind},
        "scope": "Namespaced" if row.namespaced else "Cluster",
        "singularResource": row.singular,
        "verbs": _verbs(row),
    }
    if row.short_names:
        entry["shortNames"] = list(row.short_names)
    if row.categories:
        entry["categories"] = list(row.categories)
    if row.subresources:
        entry["subresources"] = [_subresource(row, name) for name in _subresources(row)]
    return entry


def _subresource(row: Resource, name: str) -> Obj:
    below = subresource(row, name)
    foreign = _foreign(row, below) or _response_kind(row)
    return {
        "subresource": name,
        "responseKind": {**foreign, "kind": below.kind},
        "verbs": list(below.verbs),
    }
