"""The changes that came from outside the cluster: writes, deletions, injected faults and edits of a node's files."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cached_property
from typing import Any
from zlib import crc32

import orjson
from django.db import connection
from django.db.models import Q, QuerySet

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address
from core.journal.actors import OF_NO_PERSON
from core.journal.effects import Decoder
from core.journal.events import Effect, Intervened, Written
from core.journal.sentences import actor_name, sentence
from core.kubernetes.apiserver.store.watchcache import place_of
from core.kubernetes.runtime.node_edits import edits_on
from core.kubernetes.runtime.records import FileEdit
from core.lib.kube.objects import Key, Obj, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER
from core.lib.kube.wellknown import REVISION
from core.lib.language import tr
from core.models import LOAD, Revision
from core.models.prepared import prepared
from core.simulator.engine.nodes.disks import load_disk

SLACK = 0.01  # seconds, for the rounding of stored times
WRITES_MAX, FAULTS_MAX = 2000, 500  # the newest that are examined
VERSIONS_MAX = 200  # of those writes, for one resource and namespace
RECREATION_SECONDS = 600  # after a deletion, in which an object of the same name is its successor
TOKEN_VOLUME = re.compile(r"kube-api-access-\w+")
ASSIGNED = (("metadata", "creationTimestamp"), ("spec", "clusterIP"), ("spec", "clusterIPs"), ("spec", "nodeName"))
TARGET_KINDS = {"node": "Node", "pod": "Pod", "service": "Service"}
NOT_CONFIGURATION = ("status", "metadata.managedFields", "metadata.generation", "metadata.resourceVersion")


class Action(StrEnum):
    """What a change did."""

    CREATE = "create"
    UPDATE = "update"
    DELETE = "delete"
    FAULT = "fault"
    LOAD = "load"
    FILE = "file"
    REMOVE = "remove"
    STOP = "stop"


VERBS = {Action.CREATE: "created", Action.UPDATE: "changed", Action.DELETE: "deleted"}


@dataclass(frozen=True)
class Change:
    """One action by `actor` at the cluster time `time`. `number` is its revision, or its number in the journal.

    A write has its `resource` and the object `before` and `after`. These can hold Secrets, so never show them directly.
    A fault has its `event` and the `effects` that it started. A file has its `edit`, and its `name` is `NODE:PATH`.
    `related` are the other changes that it took to cause an incident. A creation has the object of the same name
    that a user had deleted shortly before as `replaced`.
    """

    action: Action
    kind: str
    namespace: str
    name: str
    actor: str
    time: float
    number: int = 0
    resource: str = ""
    before: Obj = field(default_factory=dict, compare=False, repr=False)
    after: Obj = field(default_factory=dict, compare=False, repr=False)
    event: Intervened | None = field(default=None, compare=False)
    effects: tuple[Effect, ...] = ()
    edit: FileEdit | None = field(default=None, compare=False, repr=False)
    related: tuple[Change, ...] = field(default=(), compare=False, repr=False)
    replaced: Obj = field(default_factory=dict, compare=False, repr=False)

    @property
    def id(self) -> str:
        """Identifies the change within its cluster."""
        number = self.number or crc32(repr((self.name, self.time)).encode())
        return f"{self.action}-{number}"

    @property
    def summary(self) -> str:
        """The change in one sentence, as the event log has it."""
        node, _, path = self.name.partition(":")
        actor = actor_name(self.actor)
        if self.action == Action.STOP:
            return tr("{actor} stopped the systemd unit of {target}", actor=actor, target=self.name)
        if self.action == Action.REMOVE:
            return tr("{actor} moved or deleted {path} on {node}", actor=actor, path=path, node=node)
        if self.action == Action.FILE:
            return tr("{actor} edited {path} on {node}", actor=actor, path=path, node=node)
        name = str(Key(self.namespace, self.name))
        if self.is_binding:
            return tr("{actor} bound Pod {name} to {node}", actor=actor, name=self.name, node=node_of(self.after))
        return sentence(self.event or Written(self.actor, VERBS[self.action], self.kind, self.resource, name))

    @property
    def is_binding(self) -> bool:
        """Whether the write assigned a Pod to a node, which no later write can change."""
        is_update = self.resource == "pods" and self.action == Action.UPDATE and not self.replaced
        return is_update and bool(node_of(self.after)) and not node_of(self.before)

    @property
    def address(self) -> Address:
        """The object that was written."""
        return self.resource, self.namespace, self.name

    @cached_property
    def as_update(self) -> Change:
        """A deletion and a creation of one name as one update. Any other change is returned as it is."""
        if not self.replaced:
            return self
        return replace(self, action=Action.UPDATE, before=_with_identity(self.replaced, self.after))

    def together_with(self, others: Iterable[Change]) -> Change:
        """Return this change with more related ones."""
        changes = dict.fromkeys(each for other in (self, *others) for each in (other, *other.related))
        related = tuple(changes)[1:]
        return self if related == self.related else replace(self, related=related)

    @cached_property
    def fields(self) -> dict[str, tuple[Any, Any]]:
        """The old and the new value of each field that a write changed."""
        old, new = fields_of(self.before), fields_of(self.after)
        return {path: (old.get(path), new.get(path)) for path in old | new if old.get(path) != new.get(path)}


def _with_identity(old: Obj, new: Obj) -> Obj:
    """Return a deleted object with the values that the cluster assigned to its successor, which no user has changed."""
    text = orjson.dumps(old).decode().replace(old["metadata"]["uid"], new["metadata"]["uid"])
    for name in TOKEN_VOLUME.findall(str(new))[:1]:
        text = TOKEN_VOLUME.sub(name, text)
    obj: Obj = orjson.loads(text)
    for part, name in ASSIGNED:
        if part == "spec" and obj["apiVersion"] != "v1":
            continue
        if obj.get(part, {}).get(name, "None") not in ("None", ["None"]):  # a user chooses a headless Service
            del obj[part][name]
            obj[part] |= {name: new[part][name]} if name in new.get(part, ()) else {}
    if obj["metadata"].get("annotations", {}).pop(REVISION, None) and not obj["metadata"]["annotations"]:
        del obj["metadata"]["annotations"]
    return obj


def fields_of(value: Any, path: str = "") -> dict[str, Any]:
    """Return the single values in an object by their paths, such as `spec.containers[web].image`."""
    if path in NOT_CONFIGURATION:
        return {}
    if isinstance(value, dict) and value:
        parts = {f"{path}.{name}".removeprefix("."): part for name, part in value.items()}
    elif isinstance(value, list) and value:
        parts = {f"{path}[{name}]": part for name, part in items_of(value)}
    else:
        return {path: value}
    return {inner: leaf for name, part in parts.items() for inner, leaf in fields_of(part, name).items()}


def items_of(items: list[Any]) -> list[tuple[Any, Any]]:
    """Return each item of a list with its name or, unless all have different names, its index."""
    names = [item.get("name") if isinstance(item, dict) else None for item in items]
    is_named = all(names) and len(set(map(str, names))) == len(names)
    return list(zip(names, items, strict=True) if is_named else enumerate(items))


class ChangeLog:
    """Reads the changes up to the time of a view, each kind on first use."""

    def __init__(self, view: ClusterView) -> None:
        self.view = view
        self._loaded: dict[tuple[str, str], list[Change]] = {}
        self._edits: dict[str, list[FileEdit]] = {}

    def file_edits(self, node: str) -> list[FileEdit]:
        """Return the edits of a node's configuration, oldest first."""
        if node not in self._edits:
            edits = edits_on(load_disk(self.view.cluster.pk, node, "notes")).files
            self._edits[node] = [each for each in edits if each.time <= self.view.now]
        return self._edits[node]

    @cached_property
    def _index(self) -> dict[tuple[str, str], list[Any]]:
        found: dict[tuple[str, str], list[Any]] = {}
        for path, resource, *rest in _writes_by_users(self.view.cluster.pk, self.view.cluster.revision):
            key = place_of(path)[1]
            found.setdefault((resource, key.namespace), []).append((key.name, *rest))
        return found

    @cached_property
    def times(self) -> list[float]:
        """The time of each write, fault and repair, oldest first."""
        writes = (row[-1] for rows in self._index.values() for row in rows)
        faults = (self.view.now - past.age for past in self.view.journal(Intervened, most=FAULTS_MAX))
        return sorted({*writes, *faults})

    def times_after(self, revision: int, seq: int) -> list[float]:
        """Return those of `times` that follow a revision and a journal event. A paused clock gives many the same time."""
        writes = (row[-1] for rows in self._index.values() for row in rows if row[1] > revision)
        faults = (self.view.now - past.age for past in self.view.journal(Intervened, most=FAULTS_MAX) if past.seq > seq)
        return sorted({round(time, 3) for time in (*writes, *faults)})

    def namespaces(self, resource: str) -> list[str]:
        """Return the namespaces with writes to a resource."""
        return [namespace for each, namespace in self._index if each == resource]

    def all_writes(self) -> list[Change]:
        """Return the writes to all objects, newest first."""
        return sorted((each for key in self._index for each in self.writes(*key)), key=lambda each: -each.number)

    def writes(self, resource: str, namespace: str) -> list[Change]:
        """Return the writes to the objects of one resource and namespace, newest first."""
        if (resource, namespace) not in self._loaded:
            self._loaded[resource, namespace] = _with_replaced(list(self._load(resource, namespace)))
        return self._loaded[resource, namespace]

    def _load(self, resource: str, namespace: str) -> Iterator[Change]:
        """A write whose previous version is no longer kept is left out, because what it changed is unknown."""
        rows = self._index.get((resource, namespace), [])[:VERSIONS_MAX]
        if not rows:
            return
        values = _objects_at(self.view.cluster.pk, [number for row in rows for number in row[1:3]])
        for name, revision, previous, version, actor, time in rows:
            before, after = {} if version == 1 else values.get(previous, {}), values.get(revision, {})
            if before or (after and version == 1):
                kind = (after or before).get("kind", resource)
                yield Change(
                    _action(before, after), kind, namespace, name, actor, time, revision, resource, before, after
                )

    @cached_property
    def faults(self) -> list[tuple[Change, float | None]]:
        """Each injected fault, with the time at which it was undone, if it was."""
        decoder = Decoder()
        ended: dict[Change, float | None] = {}
        active: dict[tuple[str, frozenset[str]], Change] = {}
        for past in reversed(self.view.journal(Intervened, most=FAULTS_MAX)):
            effects, time = decoder.effects(past.event), self.view.now - past.age
            change = _fault(past.event, past.seq, time, tuple(each for each in effects if each.is_active))
            for effect in effects:
                key = effect.kind, frozenset((effect.target, effect.peer))
                if (earlier := active.pop(key, None)) and earlier not in active.values():
                    ended[earlier] = time
                if effect.is_active:
                    active[key], ended[change] = change, None
        return list(ended.items())


def _with_replaced(changes: list[Change]) -> list[Change]:
    deletions: dict[str, Change] = {}
    for index, change in reversed(list(enumerate(changes))):
        if change.action == Action.DELETE and not is_deleting(change.before):
            deletions[change.name] = change
        deletion = deletions.pop(change.name, None) if change.action == Action.CREATE else None
        if deletion and change.time - deletion.time <= RECREATION_SECONDS:
            changes[index] = replace(change, replaced=deletion.before)
    return changes


@prepared
def _writes_by_users(cluster_id: int, until: int) -> QuerySet[Revision, Any]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__lte=until).exclude(resource__in=(*CHATTER, ""))
    rows = rows.filter(~OF_NO_PERSON | Q(cause__lt=0)).order_by("-revision")
    return rows.values_list("key", "resource", "revision", "prev_revision", "version", "actor", "time")[:WRITES_MAX]


def _objects_at(cluster_id: int, revisions: list[int]) -> dict[int, Obj]:
    """The ORM would take longer to build this query than the database takes to run it."""
    places = ", ".join(["%s"] * len(revisions))
    with connection.cursor() as cursor:
        query = f"SELECT revision, value FROM core_revision WHERE cluster_id = %s AND revision IN ({places})"
        cursor.execute(query, [cluster_id, *revisions])
        return {number: orjson.loads(value or "{}") for number, value in cursor.fetchall()}


def _action(before: Obj, after: Obj) -> Action:
    if not before:
        return Action.CREATE
    return Action.DELETE if not after or (is_deleting(after) and not is_deleting(before)) else Action.UPDATE


def _fault(event: Intervened, seq: int, time: float, effects: tuple[Effect, ...]) -> Change:
    word, _, rest = event.target.partition("/")
    namespace, _, name = rest.rpartition("/") if word in TARGET_KINDS else ("", "", event.target)
    action = Action.LOAD if event.verb == LOAD else Action.FAULT
    kind = TARGET_KINDS.get(word, "Component")
    return Change(action, kind, namespace, name, event.by, time, seq, event=event, effects=effects)
