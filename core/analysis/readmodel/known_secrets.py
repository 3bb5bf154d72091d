"""Collects the Secret values of a whole cluster. Each process caches them, from the first read-only visitor on."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from threading import Lock
from typing import NamedTuple
from weakref import WeakKeyDictionary

import orjson
from django.db.models import Q

from core.journal.actors import SENT_BY_PERSON
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.kubelet.redaction import secret_variables
from core.lib.apimachinery.validation.configuration import TOKEN_TYPE
from core.lib.confidential import ConfidentialValues, Value, names_in_object, values_in_entry, values_in_object
from core.lib.confidential.names import words_of
from core.lib.kube import bootstraptokens
from core.lib.kube.masking import LENGTH_MIN, LONG_MIN, forms_of, is_distinctive, values_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER
from core.lib.kube.secret_values import WORD, all_containers, secret_names
from core.models import Revision
from core.models.paging import paged
from core.models.secret_attempts import attempts_in
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.nodes.disks import Disks

PUBLIC_KEYS = re.compile(r"namespace|token-id|expiration|description|auth-extra-groups|usage-bootstrap-\w+")
GENERATED_TYPES = (TOKEN_TYPE, bootstraptokens.TYPE)
SPLIT_MAX = 16_384  # characters; a longer value, such as a Helm release, is masked only as a whole or by line


class Values(NamedTuple):
    """What to mask. A manifest keeps plain words, because a mask there would give the value away."""

    in_text: frozenset[str] = frozenset()
    in_manifests: frozenset[str] = frozenset()
    by_end: Mapping[str, Sequence[str]] = {}  # by their first and by their last characters

    def candidates(self, text: str, is_manifest: bool) -> frozenset[str]:
        """Return the values that a text can have. A large Secret has thousands of lines."""
        values = self.in_manifests if is_manifest else self.in_text
        if len(values) <= len(text):
            return values
        ends = {text[start : start + LENGTH_MIN] for start in range(len(text))}
        return values.intersection(value for end in ends for value in self.by_end.get(end, ()))

    def without_names(self, keys: Iterable[str]) -> "Values":
        """Remove the words in the names of objects, which every page shows. `keys` are those in etcd."""
        names = [key.rpartition("/")[2] for key in keys]
        words = {word for name in names for word in (name, *name.split("-"))}
        if self.in_text.isdisjoint(words):
            return self
        return Values(self.in_text - words, self.in_manifests - words, self.by_end)


class _Known:
    def __init__(self) -> None:
        self.lock = Lock()
        self.secrets_version: object = object()
        self.revision = 0  # up to which the names of objects were removed from the values
        self.values = Values()


_known: WeakKeyDictionary[WatchCache, _Known] = WeakKeyDictionary()


def known_values(cluster_id: int, cache: WatchCache) -> Values:
    """Return the values in stored Secrets and in the variables of containers, except the names of objects."""
    known = _known.setdefault(cache, _Known())
    with known.lock:
        with cache.lock:
            version, revision = cache.versions.get("secrets"), cache.revision
        if version != known.secrets_version:
            known.values = _collect(cluster_id, cache)
            known.secrets_version, known.revision = version, 0
        if known.values.in_text and revision > known.revision:
            known.values = known.values.without_names(_keys_after(cluster_id, known.revision))
            known.revision = revision
        return known.values


class _Collected:
    """What a process has read of one cluster. Each call reads only the revisions since the last."""

    def __init__(self) -> None:
        self.lock = Lock()
        self.secrets_version: object = object()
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
            version, revision = cache.versions.get("secrets"), cache.revision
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
    """Return the names of all objects, and the public words of what people wrote."""
    names = {word for key in _keys_after(cluster_id, revision) for word in words_of(key.removeprefix("/registry/"))}
    rows = Revision.objects.filter(Q(version=1) | SENT_BY_PERSON, cluster_id=cluster_id, revision__gt=revision)
    rows = rows.filter(value__isnull=False).exclude(resource__in={*CHATTER, "secrets"})
    for (value,) in paged(rows, "pk", ["value"], 100):
        names |= names_in_object(orjson.loads(value))
    return names


def _in_containers(cluster_id: int, cache: WatchCache) -> Iterator[Value]:
    """A container can outlive every stored version of the Secret that it has read."""
    disks = Disks(cluster_id)
    for pod in cache.all("pods"):
        if node_of(pod) and secret_names(pod):
            for name, text in _named_variables(pod, disks, cache):
                yield from values_in_entry(name, text)


def stored_secrets(cluster_id: int) -> Iterator[Obj]:
    """Yield each stored version of each Secret, without its public keys."""
    rows = Revision.objects.filter(cluster_id=cluster_id, resource="secrets", value__isnull=False)
    for (value,) in paged(rows, "pk", ["value"], 20):
        yield without_public_keys(orjson.loads(value))


def without_public_keys(secret: Obj) -> Obj:
    """Remove the keys that only describe a generated token."""
    data = secret.get("data") or {}
    if secret.get("type") in GENERATED_TYPES:
        data = {key: each for key, each in data.items() if not PUBLIC_KEYS.fullmatch(key)}
    return secret | {"data": data}


def _collect(cluster_id: int, cache: WatchCache) -> Values:
    values = {value for secret in stored_secrets(cluster_id) for value in values_of(secret)}
    disks = Disks(cluster_id)
    for pod in cache.all("pods"):
        if node_of(pod) and secret_names(pod):
            values.update(text for _, text in _named_variables(pod, disks, cache))
    return indexed(values)


def indexed(values: Iterable[str]) -> Values:
    """Return the forms of the values, ready for a search."""
    forms: set[str] = set()
    parts: set[str] = set()  # a request can have one word of a configuration file
    for value in values:
        if len(value) > SPLIT_MAX:
            forms.update(line for line in map(str.strip, value.splitlines()) if len(line) >= LONG_MIN)
        else:
            forms.update(form for form in forms_of(value) if len(form) >= LENGTH_MIN)
            parts.update(WORD.findall(value))
    in_text = frozenset(forms.union(filter(is_distinctive, parts)))
    by_end: dict[str, list[str]] = {}
    for value in in_text:
        for end in (value[:LENGTH_MIN], value[-LENGTH_MIN:]):
            by_end.setdefault(end, []).append(value)
    return Values(in_text, frozenset(filter(is_distinctive, forms)), by_end)


def _named_variables(pod: Obj, disks: Disks, cache: WatchCache) -> Iterator[tuple[str, str]]:
    key, specs = key_of(pod), {each["name"]: each for each in all_containers(pod["spec"])}
    for record in disks[node_of(pod)].containers.of_pod(str(key)):
        spec = specs.get(record.name, {})
        names = secret_variables(record.config, spec, lambda kind, name: cache.get(kind, key.namespace, name))
        yield from ((name, record.config.env.get(name, "")) for name in names)


def _keys_after(cluster_id: int, revision: int) -> Iterable[str]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__gt=revision).exclude(resource__in=CHATTER)
    return rows.order_by().values_list("key", flat=True).distinct()
