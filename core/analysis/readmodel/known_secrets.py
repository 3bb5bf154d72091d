"""Collects the Secret values of a whole cluster, for the filter. Each process caches them from the first use on."""

from collections.abc import Iterator
from itertools import chain
from threading import Lock
from weakref import WeakKeyDictionary

import orjson
from django.db.models import Q

from core.analysis.readmodel.history import ROOT
from core.journal.actors import SENT_BY_PERSON
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.kubelet.redaction import secret_variables
from core.lib.confidential import ConfidentialValues, Value, names_in_object, values_in_entry, values_in_object
from core.lib.confidential.names import words_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER
from core.lib.kube.secret_uses import all_containers, secret_names
from core.models import ClusterObject, Revision
from core.models.paging import paged
from core.models.secret_attempts import attempts_in
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.nodes.disks import Disks


class _Collected:
    """What a process has read of one cluster. Each call reads only the revisions since the last."""

    def __init__(self) -> None:
        self.lock = Lock()
        self.secrets_version: object = object()
        self.loaded_at = 0
        self.secrets_revision = 0
        self.names_revision = 0
        self.last_attempt = 0
        self.values = ConfidentialValues()


_collected: WeakKeyDictionary[WatchCache, _Collected] = WeakKeyDictionary()


def confidential_values(cluster_id: int) -> ConfidentialValues:
    """Return the values of all stored versions of Secrets, of attempts to write one, and of containers' variables."""
    cache = server_of(cluster_id).cache
    cache.catch_up()
    known = _collected.setdefault(cache, _Collected())
    with known.lock:
        with cache.lock:
            version, revision, loaded_at = cache.versions.get("secrets"), cache.revision, cache.loaded_at
        if loaded_at != known.loaded_at:  # a reset can bring back older revisions
            known.loaded_at, known.secrets_revision, known.names_revision = loaded_at, 0, 0
        values = known.values
        if version != known.secrets_version:
            new = {
                value for obj in _secrets_after(cluster_id, known.secrets_revision) for value in values_in_object(obj)
            }
            if not known.secrets_revision:
                new.update(_in_containers(cluster_id, cache))
            values = values.with_values(new)
        attempts = attempts_in(cluster_id, known.last_attempt)
        values = values.with_values(attempts.values)
        if values.values and revision > known.names_revision:
            values = values.with_public(_names_after(cluster_id, known.names_revision))
            known.names_revision = revision
        known.values, known.secrets_version, known.secrets_revision = values, version, revision
        known.last_attempt = attempts.last
        return values


def _secrets_after(cluster_id: int, revision: int) -> Iterator[Obj]:
    rows = Revision.objects.filter(
        cluster_id=cluster_id, resource="secrets", value__isnull=False, revision__gt=revision
    )
    return (orjson.loads(value) for (value,) in paged(rows, "pk", ["value"], 100))


def _names_after(cluster_id: int, revision: int) -> set[str]:
    """Return the names in new objects and in what people wrote. The history can have lost older ones."""
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__gt=revision).exclude(resource__in=CHATTER)
    written = paged(rows.filter(Q(version=1) | SENT_BY_PERSON, value__isnull=False), "pk", ["value"], 100)
    names: set[str] = set()
    if not revision:
        keys = rows.order_by().values_list("key", flat=True).distinct()
        names.update(*(words_of(key.removeprefix(ROOT)) for key in keys))
        stored = ClusterObject.objects.filter(cluster_id=cluster_id).exclude(resource__in=CHATTER)
        written = chain(written, paged(stored, "pk", ["value"], 100))
    for (value,) in written:
        names |= names_in_object(orjson.loads(value))
    return names


def _in_containers(cluster_id: int, cache: WatchCache) -> Iterator[Value]:
    """A container can outlive every stored version of the Secret that it has read."""
    disks = Disks(cluster_id)
    for pod in cache.all("pods"):
        if node_of(pod) and secret_names(pod):
            for name, text in _named_variables(pod, disks, cache):
                yield from values_in_entry(name, text)


def _named_variables(pod: Obj, disks: Disks, cache: WatchCache) -> Iterator[tuple[str, str]]:
    key, specs = key_of(pod), {each["name"]: each for each in all_containers(pod["spec"])}
    for record in disks[node_of(pod)].containers.of_pod(str(key)):
        spec = specs.get(record.name, {})
        names = secret_variables(record.config, spec, lambda kind, name: cache.get(kind, key.namespace, name))
        yield from ((name, record.config.env.get(name, "")) for name in names)
