"""The table that lists the kinds of reference, and the cache of its results."""

from collections.abc import Callable, Collection, Iterable, Mapping
from math import inf
from typing import NamedTuple
from weakref import WeakKeyDictionary

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references import (
    access,
    configuration,
    hosts,
    owners,
    ports,
    quotas,
    routes,
    scheduling,
    selectors,
    storage,
)
from core.analysis.references.calls import call_references
from core.analysis.references.inputs import PODS, UNTRACKED, Inputs
from core.analysis.references.model import Address, Kind, Reference, State
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished


class Row(NamedTuple):
    """Finds the references of a kind. `is_volatile`: it reads nodes or Events, which change without another object."""

    find: Callable[[Inputs], Iterable[Reference]]
    is_volatile: bool = False


TABLE = {
    Kind.SELECTOR: Row(selectors.services),
    Kind.WORKLOAD_SELECTOR: Row(selectors.workloads),
    Kind.POLICY_SELECTOR: Row(selectors.policies),
    Kind.POLICY_PEER: Row(selectors.peers),
    Kind.BUDGET_SELECTOR: Row(selectors.budgets),
    Kind.SERVICE_NAME: Row(selectors.service_names),
    Kind.BACKEND: Row(routes.backends),
    Kind.PARENT: Row(routes.parents),
    Kind.CLASS: Row(routes.classes),
    Kind.TLS: Row(routes.certificates),
    Kind.TARGET_PORT: Row(ports.target_ports, is_volatile=True),
    Kind.PROBE: Row(ports.probes, is_volatile=True),
    Kind.VARIABLE: Row(configuration.variables, is_volatile=True),
    Kind.MOUNT: Row(configuration.mounts, is_volatile=True),
    Kind.PULL_SECRET: Row(configuration.pull_secrets),
    Kind.CLAIM: Row(storage.claims),
    Kind.VOLUME: Row(storage.volumes),
    Kind.CLAIM_REF: Row(storage.claim_refs),
    Kind.STORAGE_CLASS: Row(storage.classes),
    Kind.VOLUME_NODE: Row(storage.nodes),
    Kind.REQUEST: Row(scheduling.constraints),
    Kind.NODE_AFFINITY: Row(scheduling.constraints),
    Kind.POD_AFFINITY: Row(scheduling.constraints),
    Kind.TOLERATION: Row(scheduling.constraints),
    Kind.QUOTA: Row(quotas.quotas, is_volatile=True),
    Kind.SERVICE_ACCOUNT: Row(access.service_accounts),
    Kind.SUBJECT: Row(access.subjects),
    Kind.ROLE: Row(access.roles),
    Kind.ADMISSION_POLICY: Row(access.admission_policies),
    Kind.OWNER: Row(owners.owners),
    Kind.SCALE_TARGET: Row(owners.scale_targets),
    Kind.METRIC: Row(owners.metrics),
    Kind.RELEASE: Row(owners.releases),
    Kind.DEFINITION: Row(owners.definitions),
    Kind.HOST: Row(hosts.assumed_calls),
}


class Result(NamedTuple):
    """A row's references, the version of its inputs, and the cluster time at which it must read the nodes again.

    `skipped` has the unreadable objects that the references lack.
    """

    references: tuple[Reference, ...]
    version: object
    expires: float
    skipped: Mapping[str, Obj]


MET_SECONDS, UNMET_SECONDS = 30, 0.5
Results = dict[Row, Result]
_results: WeakKeyDictionary[WatchCache, Results] = WeakKeyDictionary()
"""The newest result of each row. It is freed with the cluster's watch cache."""


def references_of(
    view: ClusterView, *kinds: Kind, sources: Collection[Address] | None = None, reads_nodes: bool = True
) -> tuple[Reference, ...]:
    """Return the references of these kinds that start at these objects. The default for both is all.

    Without `reads_nodes`, whatever only a node knows is unknown.
    """
    kinds = kinds or tuple(Kind)
    original = view.unfiltered or view  # a masked value would always look stale
    inputs = Inputs(original, sources, reads_nodes=reads_nodes)
    results, stored = _cache_of(original) if sources is None else ({}, None)
    rows = dict.fromkeys(TABLE[kind] for kind in kinds if kind in TABLE)
    volatile = (
        (stored, reads_nodes, _node_version(original)) if stored and any(row.is_volatile for row in rows) else None
    )
    found: list[Reference] = []
    for row in rows:
        version, result = volatile if row.is_volatile else stored, results.get(row)
        if result is None or result.version != version or view.now >= result.expires:
            with unreadable.collecting() as skipped:
                references = tuple(_optional_if_ended(inputs, each) for each in row.find(inputs))
            result = results[row] = Result(references, version, view.now + _lifetime(row, references), skipped)
        for name, obj in result.skipped.items():
            unreadable.note(name, obj)
        found += result.references
    if view.secret_filter:
        found = view.secret_filter.masked(found)
    if Kind.CALL in kinds:  # calls depend on the time, so they are not cached
        found += (each for each in call_references(view) if sources is None or each.source.address in sources)
    selected = frozenset(kinds)
    return tuple(each for each in found if each.kind in selected)


def _cache_of(view: ClusterView) -> tuple[Results, object]:
    """Return a cluster's cached results, and a value that changes with its objects."""
    if not isinstance(objects := view.objects, WatchCache):
        return {}, None
    return _results.setdefault(objects, {}), object_versions(objects)


def object_versions(objects: WatchCache) -> dict[str, int]:
    """Return a value that changes with each object other than an Event or Lease."""
    with objects.lock:
        return {resource: version for resource, version in objects.versions.items() if resource not in UNTRACKED}


def _node_version(view: ClusterView) -> object:
    """Return a value that changes with each Event, fault and failed call."""
    events = view.objects.versions.get("events") if isinstance(view.objects, WatchCache) else None
    newest = [past.seq for past in view.newest_failures]
    return events, view.cluster.topology, newest, view.is_past, tuple(view.hidden)


def _lifetime(row: Row, references: Iterable[Reference]) -> float:
    """A process can open or close a port, and a kubelet can update a file, without a journal event."""
    if not row.is_volatile:
        return inf
    return MET_SECONDS if all(each.state in (State.MET, State.UNKNOWN) for each in references) else UNMET_SECONDS


def _optional_if_ended(inputs: Inputs, reference: Reference) -> Reference:
    """A Pod that has finished or is terminating needs nothing any more."""
    if reference.state == State.MET or reference.source.resource != PODS or reference.kind == Kind.OWNER:
        return reference
    pod = inputs.get(*reference.source.address)
    return reference._replace(is_optional=True) if pod and (is_finished(pod) or is_deleting(pod)) else reference
