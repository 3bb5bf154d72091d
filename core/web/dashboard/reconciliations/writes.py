"""What a reconciliation did to each object, with the fields that it changed."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.consequences import Change
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.timerecord import without_record
from core.lib.language import tr
from core.models import Revision
from core.web.dashboard.history.diffs import diff_of
from core.web.dashboard.inspect.follow.words import kind_of
from core.web.dashboard.inspect.veil import SECRETS

VALUE_MAX = 40
CONDITION = re.compile(r"status\.conditions\[(.+)\]\.status")
BY_INTEREST = (
    re.compile(r"spec\.|data\."),
    re.compile(r"status\.phase|status\.conditions\[(Ready|Complete|Failed)\]\.status|endpoints.*\.ready"),
    re.compile(r"status\.(replicas|(ready|available|updated)Replicas|active|ready|succeeded|failed|number\w+)$"),
    re.compile(r"status\.podIP$|.*\.(waiting\.reason|terminated\.reason|started|restartCount|addresses\[0\])$"),
    CONDITION,
    re.compile(""),
)
"""The paths of fields, the most informative first."""
BOOKKEEPING = re.compile(
    r"([gG]eneration|LabeledReplicas|Time|Timestamp|At|-time|ID)$|IPs\[|\.targetRef\."
    r"|^status\..*\]\.(type|message|reason|name|image)$"
)
"""The fields that accompany another change. They are shown only if nothing else changed."""
COUNTER = re.compile(r"status\.(\w*[rR]eplicas|active|succeeded|failed|number\w+|updatedNumberScheduled)")
"""The API omits these fields when they are 0."""
EMPTY = frozenset({"0", "{}", "[]"})
AMBIGUOUS = frozenset({"reason", "name", "value", "key", "effect", "ip"})  # without the field that they are in


class Action(Enum):
    """What happened to an object."""

    CREATED = auto()
    DELETED = auto()
    MARKED = auto()  # for deletion
    FINALIZED = auto()  # an update removed its last finalizer, so the API server deleted it
    BOUND = auto()
    STATUS = auto()
    CHANGED = auto()


class ChangedField(NamedTuple):
    """A field with its old and new value. A value is None if the field is absent."""

    path: str
    old: str | None
    new: str | None

    @property
    def name(self) -> str:
        """The end of the path, such as `readyReplicas`, or the type of a condition."""
        if condition := CONDITION.fullmatch(self.path):
            return condition[1]
        steps = re.sub(r"\[[^]]*\]", "", self.path).split(".")
        if steps[0] in ("metadata", "data"):  # a label or a file name can contain dots
            return self.path.removeprefix("metadata.").rpartition("/")[2]
        is_ambiguous = steps[-1] in AMBIGUOUS or self.path == "status.replicas"
        return ".".join(steps[-2:]) if is_ambiguous else steps[-1]

    @property
    def text(self) -> str:
        """Such as `replicas: 2 → 7`."""
        absent = "0" if COUNTER.fullmatch(self.path) else "<none>"
        new = absent if self.new is None else self.new
        values = [_shortened(value) for value in (self.old, new) if value is not None]
        return f"{self.name}: {' → '.join(dict.fromkeys(values))}"

    @property
    def is_telling(self) -> bool:
        """Whether the change is informative by itself. A status field that appears with an empty value does not."""
        if self.path.startswith("spec."):
            return True
        appears_empty = self.path.startswith("status.") and self.old is None and self.new in EMPTY
        return not appears_empty and not BOOKKEEPING.search(self.path)


@dataclass(frozen=True, slots=True)
class Write:
    """All changes of one reconciliation to one object. `obj` is the last version that existed, or empty if none is kept.

    fact   the most informative field of a created object
    node   the node of a Pod that was bound
    """

    change: Change
    action: Action
    obj: Obj
    fields: tuple[ChangedField, ...] = ()
    fact: str = ""
    node: str = ""

    @property
    def kind(self) -> str:
        """The object's kind, also for a custom resource."""
        return str(self.obj.get("kind") or kind_of(self.change))


def writes_of(view: ClusterView, changes: Sequence[Change]) -> list[Write]:
    """Merge changes by object, in the order of their first. The reader of `view` may see everything in the result."""
    groups = group_by(changes, lambda change: (change.resource, change.name)).values()
    rows = Revision.objects.filter(cluster=view.cluster)
    replaced = dict(
        rows.filter(revision__in=[each.revision for each in changes]).values_list("revision", "prev_revision")
    )
    needed = [number for group in groups for number in (replaced.get(group[0].revision), group[-1].revision) if number]
    values = dict(rows.filter(revision__in=needed).exclude(resource=SECRETS).values_list("revision", "value"))
    writes = []
    for first, last in ((group[0], group[-1]) for group in groups):
        try:
            old, new = (_shown(view, values.get(number)) for number in (replaced.get(first.revision), last.revision))
            writes.append(_write(view, first, last, old, new))
        except Exception as error:
            unreadable.report(error, f"{last.resource}/{last.name}")
            writes.append(_write(view, first, last, {}, {}))
    return writes


def _shown(view: ClusterView, value: str | None) -> Obj:
    if value is None:
        return {}
    obj = without_record(view.served(orjson.loads(value)))
    return view.secret_filter.api_object(obj) if view.secret_filter else obj


def _write(view: ClusterView, first: Change, last: Change, old: Obj, new: Obj) -> Write:
    if last.version == 0:
        return Write(last, Action.FINALIZED if _waits_for_finalizers(old) else Action.DELETED, old)
    if first.version <= 1:
        return Write(last, Action.CREATED, new, fact=fact_of(last.resource, new) if new else "")
    if not old or not new:
        return Write(last, Action.CHANGED, new)
    fields = [ChangedField(*row) for row in diff_of(last.resource, old, new, view.is_shared)]
    if is_deleting(new) and not is_deleting(old):
        return Write(
            last, Action.MARKED, new, tuple(each for each in fields if each.path.startswith("metadata.deletion"))
        )
    if last.resource == "pods" and node_of(new) and not node_of(old):
        return Write(last, Action.BOUND, new, _by_interest(fields), node=node_of(new))
    is_status = bool(fields) and all(each.path.startswith("status") for each in fields)
    return Write(last, Action.STATUS if is_status else Action.CHANGED, new, _by_interest(fields))


def _waits_for_finalizers(obj: Obj) -> bool:
    """A Namespace has further finalizers in its spec."""
    if not obj or not is_deleting(obj):
        return False
    is_namespace = (obj.get("apiVersion"), obj.get("kind")) == ("v1", "Namespace")
    return bool(obj["metadata"].get("finalizers") or (is_namespace and obj.get("spec", {}).get("finalizers")))


def fact_of(resource: str, obj: Obj) -> str:
    """Return the most informative field of an object, or an empty string."""
    if is_deleting(obj):
        return "Terminating"
    if resource == "pods":
        return f"node: {node_of(obj)}" if node_of(obj) else tr("no node")
    if resource == "endpointslices.discovery.k8s.io":
        return f"endpoints: {len(obj.get('endpoints') or ())}"
    spec = obj.get("spec")
    replicas = spec.get("replicas") if isinstance(spec, dict) else None
    return f"replicas: {replicas}" if isinstance(replicas, int) else ""


def _by_interest(fields: Sequence[ChangedField]) -> tuple[ChangedField, ...]:
    """Sort the fields, and keep one of those that read the same."""

    def rank(field: ChangedField) -> int:
        return next(index for index, pattern in enumerate(BY_INTEREST) if pattern.match(field.path))

    telling = [each for each in fields if each.is_telling]
    return tuple({each.text: each for each in sorted(telling or fields, key=rank)}.values())


def _shortened(value: str) -> str:
    return value if len(value) <= VALUE_MAX else f"{value[:VALUE_MAX]}…"
