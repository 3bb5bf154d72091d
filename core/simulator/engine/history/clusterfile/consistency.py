"""Checks that the rows of an imported file form a valid cluster.

The rest of the program trusts its database. An untrusted file may therefore contain only what the program could have
written: objects that the API server accepts, a valid Raft log, and records that the container runtime knows.
"""

import json
import re
from collections.abc import Callable, Mapping
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any

import orjson
from django.db.models import Model

from core.journal import KINDS
from core.journal.events import CallTyped, FailuresCounted
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.cloud.machines import Launch
from core.kubernetes.etcd.envelopes import INBOX_MAX, Envelope
from core.kubernetes.etcd.members import COLUMNS, MEMBERS_MAX, Member
from core.kubernetes.etcd.metadata import Generation, Metadata
from core.kubernetes.etcd.raft import Configuration, Log, Memory
from core.kubernetes.runtime import records
from core.kubernetes.runtime.built.images import find_image
from core.kubernetes.runtime.images import PullError
from core.kubernetes.runtime.volumes import Content
from core.lib.apimachinery.compiled import validator
from core.lib.apimachinery.decode import check
from core.lib.apimachinery.formats import dns_label
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.structs import completed
from core.lib.apimachinery.validation import validate_stored
from core.lib.apimachinery.validation.pods import was_unchecked
from core.lib.impairments import ETCD, IMPAIRMENTS
from core.lib.impairments.impairment import owner_of
from core.lib.impairments.settings import INVALID_SETTINGS, are_valid
from core.lib.kube.addons import ADDONS
from core.lib.kube.cluster_options import BadCluster, parse_options
from core.lib.kube.controlplane import CONTROLLER_PREFIX, DISABLED_LOOPS, kind_of, node_of
from core.lib.kube.errors import BadRequest
from core.lib.kube.manual_roles import role_at
from core.lib.kube.node_addresses import ordinal
from core.lib.kube.node_pools import NODE_POOLS, POOL_FAULTS
from core.lib.kube.rates import parse_rate
from core.lib.kube.resources import ADMISSION, CRDS, REGISTRY, Resource, resource_of_key, stored_resource
from core.lib.kube.stand_ins import is_valid_text
from core.lib.language import noted
from core.models import (
    DISABLED,
    KILL_POD,
    LAPSES,
    LOAD,
    NO_PREVOTE,
    NODES_MAX,
    PARTITION,
    SHORTAGE,
    TAKEN_OVER,
    ClusterObject,
    Component,
    Container,
    EtcdMember,
    Fault,
    Image,
    ImageRecord,
    JournalEntry,
    KernelTable,
    LogChunk,
    Revision,
    Sandbox,
    VolumeContent,
)
from core.models.faults import ON_EACH_NODE
from core.models.fields import dump_json, load_json
from core.simulator.engine.clock import SPEEDS
from core.simulator.engine.history.clusterfile.customresources import (
    can_be_served,
    is_custom,
    is_custom_object,
    is_valid_pool,
    metadata_errors,
)
from core.simulator.engine.history.clusterfile.failed_calls import is_valid_call
from core.simulator.engine.history.clusterfile.images import is_valid_image_record, is_valid_manifest
from core.simulator.engine.history.clusterfile.layout import PARTS, fields_of
from core.simulator.engine.history.clusterfile.reading import BadFile, WrongValue, taker
from core.simulator.engine.history.clusterfile.tasks import are_log_lines, are_valid_edits, is_valid_task, is_valid_tree
from core.simulator.engine.history.clusterfile.type_checks import fits
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.shape import WITH_AUTOSCALER, check_options
from core.simulator.engine.nodes.disks import TABLES
from core.simulator.faults.burdens import RESOURCES
from core.simulator.faults.controller_names import NAMES
from core.simulator.faults.controllers import loop_of
from core.simulator.faults.joining import NEW_MEMBER

Row = Mapping[str, Any]
NOT_READ = (KeyError, TypeError, ValueError, AttributeError, IndexError)
"""What the makers of records raise when they are given something else than what they wrote."""
ETCD_ID = re.compile(r"[0-9a-f]{1,16}")
METADATA_MAX = 64 << 10  # bytes of JSON
ONCE_UNCHECKED = re.compile(
    r"\.(validations\[|variables|auditAnnotations|matchConditions|paramKind\.|paramRef\.name|resourceNames)"
)
"""Fields of policies and webhooks that version 1 files hold unchecked. An error in one follows the failure policy."""
CAUSES = 3  # told of an object that the API server would not take


class _Nonsense(ValueError):
    """A row cannot be; the message says why."""


@dataclass(slots=True)
class _Known:
    """What rows may refer to, as far as it was read."""

    revision: int
    seq: int
    members: set[str] = field(default_factory=set)
    targets: set[str] = field(default_factory=set)
    nodes: set[str] = field(default_factory=set)
    written: dict[str, int] = field(default_factory=dict)  # key → the revision its object is of


def examine(checkpoint: Checkpoint) -> None:
    """Raise BadFile for the first inconsistency."""
    (cluster,) = checkpoint.cluster
    if (
        not 0 <= cluster["forgotten"] <= cluster["compacted"] <= cluster["revision"]
        or cluster["revision"] < 1
        or cluster["journal_seq"] < 0
    ):
        raise BadFile(noted("line 1: the cluster's revision numbers are invalid"))
    if not SPEEDS[0] <= cluster["speed"] <= SPEEDS[1]:
        raise BadFile(noted("line 1: the clock speed {speed:g}× is out of range", speed=cluster["speed"]))
    if not set(cluster["without"].split(",")) <= {"", *ADDONS}:
        raise BadFile(noted("line 1: the list of missing add-ons is invalid"))
    if not _are_options(orjson.loads(cluster["option_fields"]), cluster["without"]):
        raise BadFile(noted("line 1: the optional settings of the cluster are invalid"))
    switched = orjson.loads(cluster["admission"])
    if not fits(switched, dict[str, bool]) or not switched.keys() <= {plugin.name for plugin in PLUGINS}:
        raise BadFile(noted("line 1: the admission plugin settings are invalid"))
    if not _is_etcd_metadata(orjson.loads(cluster["etcd"])):
        raise BadFile(noted("line 1: the etcd metadata is invalid"))
    known = _Known(cluster["revision"], cluster["journal_seq"])
    for name, model in PARTS.items():
        for number, row in enumerate(checkpoint.parts[model], 1):
            try:
                JUDGES[model](row, known)
            except _Nonsense as error:
                raise BadFile(noted("{name}, row {number}: {error}", name=name, number=number, error=error)) from None
    if not 1 <= len(known.members) <= MEMBERS_MAX or len(known.nodes) > NODES_MAX:
        message = noted("a cluster must have 1 to {most} etcd members and at most {nodes_max} nodes")
        raise BadFile(message.format(most=MEMBERS_MAX, nodes_max=NODES_MAX))
    if known.written:
        raise BadFile(noted("revisions: the revision of {key} is missing", key=next(iter(known.written))))


# -- What runs --------------------------------------------------------------------------------------------------------


def _are_options(values: object, without: str) -> bool:
    try:
        options = parse_options(values if isinstance(values, dict) else {})
        check_options(options, 1, options.default_workers(0), "managed", without)
    except BadCluster:
        return False
    return options.as_fields() == values


def _is_etcd_metadata(stored: Any) -> bool:
    try:
        metadata = Metadata.parse(stored)
    except NOT_READ:
        return False
    if not fits(metadata, Metadata) or not all(stored.values()) or len(dump_json(stored)) > METADATA_MAX:
        return False
    groups: list[Metadata | Generation] = [metadata, *metadata.earlier]
    ids = [each.cluster_id or "0" for each in groups] + [one.id for each in groups for one in each.members.values()]
    targets = [name for each in metadata.earlier for name in each.members]
    return (
        all(map(ETCD_ID.fullmatch, ids))
        and all(key.isascii() and key.isdigit() and len(key) < 10 for key in metadata.alarms)
        and all(map(node_of, targets))
        and all(len(each.members) <= MEMBERS_MAX for each in groups)
    )


def check_member(row: Row, known: _Known) -> None:
    """Check that the member's Raft log and volatile state are valid."""
    if not NEW_MEMBER.fullmatch(row["name"]) or row["name"] in known.members or row["node_id"] < 1:
        raise _Nonsense(noted("a member must have a unique name such as etcd-0 and an ID of at least 1"))
    names = COLUMNS.replace('"', "").split(", ")
    try:
        member = Member(tuple(row.get(name, 0) for name in names), "file")
        memory = member.raft.memory if member.raft is not None else None
    except NOT_READ:
        raise _Nonsense(noted("its disk or memory state is invalid")) from None
    if not _is_whole(member.log) or not fits(member.ticked, float | None):
        raise _Nonsense(noted("its log has gaps, or its commit index is beyond the end of the log"))
    is_counted = fits(member.leader_changes, int) and 0 <= member.leader_changes < 2**32 and member.fsyncs.is_valid()
    if not is_counted or (memory is not None and not (fits(memory, Memory) and _is_sane(memory, member.log))):
        raise _Nonsense(noted("the member's Raft state is invalid"))
    if not fits(member.synced, float) or not fits(member.numbered, int) or not _can_arrive(member):
        raise _Nonsense(noted("the messages in flight to the member are invalid"))
    known.members.add(row["name"])


def _is_whole(log: Log) -> bool:
    """The invariant of `core.kubernetes.etcd.raft.log`."""
    numbers = [log.snapshot_index, log.snapshot_term, log.commit, *(number for run in log.runs for number in run)]
    held = [(index, *each.members) for index, each in log.configurations]
    if not all(type(number) is int and number >= 0 for number in (*numbers, *(one for each in held for one in each))):
        return False
    at, term = log.snapshot_index, log.snapshot_term
    for of, first, last in log.runs:
        if of < term or first != at + 1 or last < first:
            return False
        at, term = last, of
    return log.commit <= log.last_index and bool(held or not log.last_index)


def _can_arrive(member: Member) -> bool:
    """Whether each message in flight is addressed to the member, and its entries continue a log."""
    if len(member.inbox) > INBOX_MAX or not fits(member.inbox, list[Envelope]):
        return False
    return all(
        message.receiver == member.id != message.sender
        and _is_whole(Log(message.entries, snapshot_index=message.index, configurations=[(0, Configuration())]))
        for *_, message in member.inbox
    )


def _is_sane(memory: Memory, log: Log) -> bool:
    return min(memory.timers) >= 0 and all(
        0 <= one.match < one.next <= log.last_index + 1 for one in memory.progress.values()
    )


def check_component(row: Row, known: _Known) -> None:
    """Check a component. A node's row must come before the rows of its components."""
    kind, node, target = row["kind"], row["node"], row["target"]
    settings = _parsed(row["settings"])
    if not isinstance(settings, dict) or not fits(settings.get(DISABLED_LOOPS) or [], list[str]):
        raise _Nonsense(noted("the record is invalid"))
    if node:
        if kind not in ON_EACH_NODE or target != f"{kind}/{node}" or dns_label(node) is not None or not ordinal(node):
            raise _Nonsense(noted("unknown node component {target!r}", target=target[:80]))
        if "launch" in settings:
            launch = _check_record(lambda: Launch(**settings["launch"]))
            if not is_valid_pool(launch.template, "spec", "template") or not 0 <= launch.created < 2**33:
                raise _Nonsense(noted("the record is invalid"))
        known.nodes.add(node)
    elif kind not in WITH_AUTOSCALER or (target != kind and not (kind_of(target) == kind and node_of(target))):
        raise _Nonsense(noted("unknown control plane component {target!r}", target=target[:80]))
    known.targets.add(target)


def check_fault(row: Row, known: _Known) -> None:
    """Check an active fault. Of a healed fault, only the settings are checked."""
    kind, target, peer = row["kind"], row["target"], row["peer"]
    if row["settings"] is not None and not are_valid(load_json(row["settings"])):
        raise _Nonsense(INVALID_SETTINGS)
    if row["healed"] is not None:
        return
    ends = known.members | known.targets
    possible = {
        PARTITION: target in ends and peer in ends,
        KILL_POD: target.startswith("pod/") and target.count("/") == 2,
        LOAD: target.startswith("service/") and target.count("/") == 2 and bool(parse_rate(peer)),
        SHORTAGE: target in known.targets and peer in RESOURCES,
        **dict.fromkeys(LAPSES, target in known.targets and (not peer or peer in REGISTRY)),
        NO_PREVOTE: target == ETCD,
        DISABLED: target.startswith(CONTROLLER_PREFIX) and loop_of(target) in NAMES and not peer,
        TAKEN_OVER: role_at(target) is not None and not peer,
        **dict.fromkeys(POOL_FAULTS, target.startswith("nodepool/")),
    }
    if impairment := IMPAIRMENTS.get(kind):
        is_object = target.startswith(("pod/", "service/")) and target.count("/") == 2
        is_placed = (is_object or target == ETCD or target in ends) and (peer == owner_of(target, peer) or peer in ends)
        possible[kind] = is_placed and impairment.accepts(row["amount"])
    if not possible.get(kind):
        message = noted("invalid fault {kind!r} with target {target!r} and peer {peer!r}")
        raise _Nonsense(message.format(kind=kind, target=target[:80], peer=peer[:80]))


# -- What is stored -----------------------------------------------------------------------------------------------------


def check_object(row: Row, known: _Known) -> None:
    """Check that the API server would accept the object, and that its key matches."""
    key, namespace, name = row["key"], row["namespace"], row["name"]
    resource = stored_resource(row["resource"], namespaced=bool(namespace))
    if not resource.is_stored or resource.stored_as or not (resource.name in REGISTRY or is_custom(resource)):
        raise _Nonsense(noted("{resource!r} is not a stored resource", resource=row["resource"][:80]))
    if key != resource.storage_key(namespace, name):
        message = noted("{key!r} is not the key of {resource} {namespace}/{name}")
        raise _Nonsense(message.format(key=key[:80], resource=row["resource"], namespace=namespace, name=name))
    obj = _as_of(key, row["value"])
    meta = obj["metadata"]
    if (meta.get("namespace", ""), meta.get("name"), meta.get("uid")) != (namespace, name, row["uid"]):
        raise _Nonsense(noted("the namespace, name or uid of the object at {key} does not match its row", key=key))
    causes = validate_stored(resource, obj) if resource.name in REGISTRY else metadata_errors(obj)
    causes = [cause for cause in causes if not was_unchecked(cause)]
    if causes := [cause for cause in causes if resource.group != ADMISSION or not ONCE_UNCHECKED.search(cause.field)]:
        details = "; ".join(f"{one.field}: {one.message}" for one in causes[:CAUSES])
        raise _Nonsense(noted("{key} is invalid: {names}", key=key, names=details))
    if not 1 <= row["revision"] <= known.revision:
        raise _Nonsense(noted("{key} has revision {revision}, which does not exist", key=key, revision=row["revision"]))
    known.written[key] = row["revision"]


def can_be_stored(key: str, text: str) -> bool:
    """Return whether the API server could have written this JSON under this key."""
    try:
        meta = _as_of(key, text)["metadata"]
        names = {"namespace": meta.get("namespace", ""), "name": meta["name"], "uid": meta["uid"]}
        row = {"key": key, "value": text, "resource": resource_of_key(key).name, "revision": 1, **names}
        for column in (*names, "key"):
            taker(column, fields_of(ClusterObject)[column])(row[column])
        check_object(row, _Known(1, 0))
    except (WrongValue, *NOT_READ):
        return False
    return True


def _as_of(key: str, text: str) -> Any:
    """The object of a key's text. Raises _Nonsense when it has not the shape of what is stored there."""
    try:
        resource = resource_of_key(key)
    except KeyError:
        raise _Nonsense(noted("{key!r} is not a valid storage key", key=key[:80])) from None
    obj = _parsed(text)
    if resource.name not in REGISTRY:
        if not is_custom_object(resource, obj) or (resource.name == NODE_POOLS and not is_valid_pool(obj)):
            raise _Nonsense(noted("the object at {key} is not of kind {kind}", key=key, kind=resource.name))
        return obj
    if (obj.get("apiVersion"), obj.get("kind")) != (resource.api_version, resource.kind) or "metadata" not in obj:
        raise _Nonsense(noted("the object at {key} is not of kind {kind}", key=key, kind=resource.kind))
    is_well_formed = validator(resource).is_valid(obj) or _is_as_written(resource, obj)
    if not is_well_formed or (resource.name == CRDS and not can_be_served(obj)):
        message = noted("the {kind} at {key} has unknown fields or fields of the wrong type")
        raise _Nonsense(message.format(kind=resource.kind, key=key))
    return obj


def _is_as_written(resource: Resource, obj: Any) -> bool:
    """Whether the API server would store just this. It writes nulls that no schema has: a new autoscaler's metrics."""
    again = deepcopy(obj)
    try:
        conform(resource, again)
    except BadRequest:
        return False
    return json.dumps(completed(resource, again), sort_keys=True) == json.dumps(obj, sort_keys=True)  # 1.0 is not 1


def check_revision(row: Row, known: _Known) -> None:
    """Check a revision. The current version of each object must be in the history."""
    revision, key = row["revision"], row["key"]
    if min(row["term"], row["index"]) < 0 or (revision is not None and not 1 <= revision <= known.revision):
        raise _Nonsense(noted("the log entry has an invalid index, term or revision"))
    if not key:
        if revision is not None or row["value"] is not None:
            raise _Nonsense(noted("a change must have a key"))
        return
    if row["value"] is not None:
        _as_of(key, row["value"])
    if revision is not None and known.written.get(key) == revision:
        del known.written[key]


def check_journal_event(row: Row, known: _Known) -> None:
    """Check that a journal event has a known kind and can be displayed."""
    kind = KINDS.get(row["kind"])
    if kind is None or not 1 <= row["seq"] <= known.seq:
        raise _Nonsense(
            noted("the journal entry has an unknown kind ({kind!r}) or an invalid number", kind=row["kind"])
        )
    event = _check_record(lambda: kind.from_wire(_parsed(row["data"])), kind)
    if isinstance(event, CallTyped | FailuresCounted) and not all(map(is_valid_call, event.failures)):
        raise _Nonsense(noted("the record is invalid"))


# -- What is on the nodes -------------------------------------------------------------------------------------------------


def check_disk_records(shelf: str) -> Judge:
    """Check the records of one table of a node's disk."""
    table = TABLES[shelf]

    def judge(row: Row, known: _Known) -> None:
        if row["node"] not in known.nodes:
            raise _Nonsense(noted("node {node!r} does not exist", node=row["node"]))
        record = _check_record(lambda: table.record_of(row[table.key], _parsed_on_node(row["data"])))
        if not _can_run(record):
            raise _Nonsense(noted("the record is invalid"))
        if any(row[column] != getattr(record, column) for column in table.columns) or row[table.key] != record.key:
            raise _Nonsense(noted("the record does not match its row"))

    return judge


def check_volume_content(row: Row, known: _Known) -> None:
    """Check the contents of a volume. The node that used it last may no longer exist."""
    content = _check_record(lambda: Content.from_row(_parsed_on_node(row["data"])))
    if "/" not in content.files or not is_valid_tree(content.files):
        raise _Nonsense(noted("the record is invalid"))
    if VolumeContent.row_key(content.key) != row["key"]:
        raise _Nonsense(noted("the record does not match its row"))


def check_image_record(row: Row, known: _Known) -> None:
    """Check a layer, a tag or an entry of the build cache."""
    if not is_valid_image_record(row["kind"], row["name"], row["content"]):
        raise _Nonsense(noted("the record is invalid"))


def _can_run(record: Any) -> bool:
    if isinstance(record, records.StoredImage):
        return not record.manifest or is_valid_manifest(record.manifest)
    if isinstance(record, records.Container) and not is_valid_text(record.config.stand_in):
        return False
    manifest = record.config.image_manifest if isinstance(record, records.Container) else ""
    if manifest and not is_valid_manifest(manifest):
        return False
    mounts = record.config.volume_mounts if isinstance(record, records.Container) else ()
    if not all(_is_valid_image(mount.image) for mount in mounts if mount.image is not None):
        return False
    if isinstance(record, records.LogChunk):
        return are_log_lines(record.lines)
    if isinstance(record, records.RemovedLogs):
        return all(map(are_log_lines, record.lines.values()))
    if isinstance(record, records.Edits):
        return are_valid_edits(record.files)
    if isinstance(record, records.NodeProcesses):
        return is_valid_task(record.task)
    return not isinstance(record, records.Container) or record.task is None or is_valid_task(record.task)


def _is_valid_image(source: dict[str, str]) -> bool:
    try:
        return (not source["manifest"] or is_valid_manifest(source["manifest"])) and bool(find_image(**source))
    except KeyError, TypeError, PullError:
        return False


def _parsed_on_node(text: str) -> Any:
    """Parse a node's record. What processes have written can exceed the limits on what a client may send."""
    value = load_json(text)
    own = {name: part for name, part in value.items() if name not in ("task", "files", "lines")}
    _parsed(dump_json(own))
    return value


def _parsed(text: str) -> Any:
    """A value of the file, within the limits on what a client may send."""
    value = orjson.loads(text)
    if fault := check(value):
        raise _Nonsense(fault)
    return value


def _check_record(make: Callable[[], Any], kind: type[Any] | None = None) -> Any:
    try:
        record = make()
    except _Nonsense:
        raise
    except NOT_READ:
        record = None
    if record is None or not fits(record, kind or type(record)):
        raise _Nonsense(noted("the record is invalid"))
    return record


Judge = Callable[[Row, _Known], None]
JUDGES: dict[type[Model], Judge] = {
    EtcdMember: check_member,
    Component: check_component,
    Fault: check_fault,
    ClusterObject: check_object,
    Revision: check_revision,
    JournalEntry: check_journal_event,
    Sandbox: check_disk_records("sandboxes"),
    Container: check_disk_records("containers"),
    Image: check_disk_records("images"),
    KernelTable: check_disk_records("notes"),
    LogChunk: check_disk_records("logs"),
    VolumeContent: check_volume_content,
    ImageRecord: check_image_record,
}
