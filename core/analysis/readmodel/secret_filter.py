"""The rule for someone who cannot change a cluster (decision 92).

A notice replaces the text that a container wrote, if its Pod uses a Secret. Secret values are masked in all other text.
"""

import re
from collections.abc import Iterable
from dataclasses import fields, is_dataclass, replace
from functools import cached_property
from math import inf
from typing import Any, TypeVar, cast

import orjson
from django.db.models import Max

from core.analysis.readmodel.aliases import Aliases, aliases_for
from core.analysis.readmodel.history import ROOT, path_of
from core.analysis.readmodel.known_secrets import confidential_values
from core.journal.events import CallTyped, FailuresCounted, Reported, RequestAnswered, RequestSampled
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.kubelet.inspection import Inspection
from core.kubernetes.kubelet.pod.rules.restart import HOOK_ERROR, RUN_ERROR
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.volume_mounts import PROJECTIONS, SERVICE_ACCOUNT
from core.lib.confidential import MASK, ConfidentialValues, Value, values_in_text
from core.lib.kube import unreadable
from core.lib.kube.events import about, happened_at
from core.lib.kube.failed_calls import CONNECTIONS, Cause, FailedCall
from core.lib.kube.import_notes import with_notes_masked
from core.lib.kube.objects import Obj
from core.lib.kube.pods import runtime_uid
from core.lib.kube.resources import CHATTER
from core.lib.kube.secret_uses import secret_names
from core.lib.kube.server_reasons import ServerReason
from core.lib.kube.stops import QUOTING
from core.lib.kube.times import parse_timestamp
from core.lib.language import Phrase, marked, tr
from core.linux.kernel.encoding import from_text, to_text
from core.models import Revision
from core.models.paging import paged
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.servers import server_of

T = TypeVar("T")

NOTICE = marked("[hidden in a read-only view, because the Pod uses a Secret]")
TEXT_FIELDS = frozenset(
    {"message", "gist", "say", "why", "note", "detail", "error", "request", "reason"}
    | {"annotations", "data", "command", "args", "value", "values", "desired", "actual"}
    | {"labels", "matchLabels", "selector", "nodeSelector", "path", "url", "routes"}
)
"""The fields that hold any text. Other fields can hold the names and keywords that code reads."""
PROBE = re.compile(r".*? probe (?:failed|warning|errored[^:]*): ?|")
BEFORE_OUTPUT = {
    "Unhealthy": PROBE,
    "ProbeWarning": PROBE,
    "Failed": re.compile(r".*?failed to create containerd task: "),
    "NotSimulated": re.compile(""),
}
"""The reasons of the Events that can quote a container, and the kubelet's own text before the quotation."""
PROBE_RESULT = re.compile(
    r"HTTP probe failed with statuscode: \d{3}$|connection refused$|i/o timeout$|context deadline exceeded"
)


class SecretFilter:
    """Filters the data of one response or feed message. It never changes its input, which other readers share."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._pods: dict[str, list[Obj]] = {}

    def output(self, pod: Obj, text: str) -> str:
        """Filter text that a container of the Pod wrote."""
        return self._output(_may_use_secret(pod), text)

    def text(self, text: str) -> str:
        """Mask text that no container wrote."""
        return self._text(text)

    def document(self, text: str) -> str:
        """Mask a file or an answer, which can also have a Secret that never reached the cluster."""
        return self._values.with_values(values_in_text(text)).mask(text) if self._knows_values else self._text(text)

    def output_of_any_pod(self, text: str) -> str:
        """Filter text that can quote any container of the cluster."""
        return self._output(self._any_pod_uses_secret, text)

    def has_pod_with_secret(self) -> bool:
        """Return whether a Pod that exists now may use a Secret."""
        return any(map(_may_use_secret, self._cache.all("pods")))

    def masked(self, value: T) -> T:
        """Mask the text in JSON, a named tuple or a dataclass."""
        return cast("T", self._walk(value))

    def api_object(self, obj: Obj) -> Obj:
        """Filter any version of an object. The caller hides the data of a Secret, and `aliases` hides names."""
        kind = obj.get("kind") if "/" not in obj.get("apiVersion", "") else None
        if kind == "Pod" and "status" in obj and _may_use_secret(obj):
            obj = obj | {"status": _without_output(obj["status"])}
        elif kind == "Event" and about(obj).get("kind") == "Pod" and obj.get("message"):
            message = self._event_message(about(obj), happened_at(obj), obj.get("reason", ""), obj["message"])
            obj = obj | {"message": message}
        elif kind == "ConfigMap":
            obj = with_notes_masked(obj, MASK)
        return self._values.mask_beside_names(obj) if self._knows_values else self.masked(obj)

    @cached_property
    def aliases(self) -> Aliases:
        """Replaces the values in names. Apply it to a finished response, because code looks objects up by name."""
        return aliases_for(self._values.in_names if self._knows_values else frozenset())

    def journal_event(self, event: Any) -> Any:
        """Filter a journal event."""
        if isinstance(event, RequestSampled) and any(map(self._uses_secret, _pods_on_path(event))):
            spans = tuple(span._replace(request=span.request and tr(NOTICE)) for span in event.spans)
            return replace(event, spans=spans)
        if isinstance(event, CallTyped | FailuresCounted):
            return replace(event, failures=tuple(map(self._failed_call, event.failures)))
        if isinstance(event, RequestAnswered):
            event = replace(event, **self._request_fields(event.to_wire()))
        return self.masked(event)

    def feed_message(self, message: dict[str, Any]) -> dict[str, Any]:
        """Filter a snapshot or a batch."""
        shown = {
            "objects": self._columns(message["objects"]),
            "journal": list(map(self._feed_entry, message["journal"])),
        }
        rest = {name: self._columns(part) for name, part in message.items() if name not in shown}
        return self.aliases.in_json(message | rest | shown)

    def disk(self, disk: Disk) -> Disk:
        """Filter the logs, termination messages, and the output of probes and hooks on a node's disk."""
        shown = replace(disk, filter_log=lambda record, text: self._output(self._has_secret(record), text))
        shown.sandboxes, shown.images, shown.notes = disk.sandboxes, disk.images, disk.notes
        shown.containers.fill(map(self._container, disk.containers))
        return shown

    def inspection(self, pod: Obj, found: Inspection) -> Inspection:
        """Filter the names of the files that a container can have written, its configuration and its system calls."""
        kinds = {mount.name: mount.kind for mount in found.made.config.volume_mounts}
        mounts = []
        for mount in found.mounts:
            if mount.files and kinds[mount.name] not in (*PROJECTIONS, SERVICE_ACCOUNT):
                files: dict[str, int | None] = {}
                for name, size in mount.files.items():
                    shown = self.output(pod, name)
                    files[shown] = (files.get(shown) or 0) + (size or 0)
                mounts.append(mount._replace(files=files))
            else:
                mounts.append(mount)
        config, calls = self._walk((found.config, found.calls), is_text=True)
        return replace(found, mounts=tuple(mounts), config=config, calls=calls)

    @cached_property
    def _cache(self) -> WatchCache:
        return server_of(self._cluster_id).cache

    @cached_property
    def _any_pod_uses_secret(self) -> bool:
        rows = Revision.objects.filter(cluster_id=self._cluster_id, resource="pods", value__contains='"secret')
        return any(_may_use_secret(orjson.loads(value)) for (value,) in paged(rows, "pk", ["value"]))

    @cached_property
    def _values(self) -> ConfidentialValues:
        return confidential_values(self._cluster_id)

    @cached_property
    def _knows_values(self) -> bool:
        """Whether every Secret, and every Pod that uses one, is readable. If not, any text could be a Secret's value."""
        try:
            return self._values is not None
        except Exception as error:
            unreadable.report(error, "Secrets")
            return False

    def _text(self, text: str, key: str = "") -> str:
        if not self._knows_values:
            return text and MASK
        notice = tr(NOTICE)  # anyone could fill a gap in it
        return notice.join(self._values.mask(part, key) for part in text.split(notice))

    def _string(self, text: str, field: str, is_text: bool) -> str:
        if not self._knows_values:
            return text and MASK if is_text else text
        if not self._values.find(text, field):
            return text
        return self._text(text, field) if is_text or " " in text else self._values.mask_field(text, field)

    def _columns(self, value: Any) -> Any:
        """The feed has thousands of strings, and mostly none with a value."""
        return value if self._knows_values and self._values.is_clean(value) else self._walk(value)

    def _output(self, has_secret: bool, text: str) -> str:
        return tr(NOTICE) if text and has_secret else self._text(text)

    def _walk(self, value: Any, field: str = "", is_text: bool = False) -> Any:
        is_text = is_text or field in TEXT_FIELDS
        if isinstance(value, str):
            shown = self._string(value, field, is_text)
            if shown == value:
                return value
            return value.format(**self._walk(value.values, is_text=True)) if isinstance(value, Phrase) else shown
        if isinstance(value, dict):
            return {self._key(name): self._walk(part, name, is_text) for name, part in value.items()}
        if hasattr(value, "_asdict"):
            return value._replace(**{name: self._walk(part, name, is_text) for name, part in value._asdict().items()})
        if isinstance(value, list | tuple):
            return type(value)(self._walk(item, field, is_text) for item in value)
        if is_dataclass(value) and not isinstance(value, type):
            names = (each.name for each in fields(value))
            return replace(value, **{name: self._walk(getattr(value, name), name, is_text) for name in names})
        return value

    def _key(self, name: Any) -> Any:
        """A plain word is the name of a field."""
        return self._string(name, "", False) if isinstance(name, str) and not name.isalpha() else name

    def _event_message(self, pod: Obj, time: float, reason: str, message: str) -> str:
        start = BEFORE_OUTPUT[reason].match(message) if reason in BEFORE_OUTPUT else None
        if start and self._uses_secret(f"{pod.get('namespace', '')}/{pod.get('name', '')}", time):
            return start[0] + _probe_result(message[start.end() :])
        return message

    def _feed_entry(self, entry: dict[str, Any]) -> dict[str, Any]:
        if entry["k"] == Reported.kind and entry.get("resource") == "pods":
            subject, _, message = entry["say"].partition(": ")
            shown = self._event_message(entry, entry["at"], entry.get("reason", ""), message)
            if shown != message:
                entry = entry | {"say": f"{subject}: {shown}", "gist": entry.get("gist") and shown}
        elif entry["k"] == RequestAnswered.kind:
            entry = entry | self._request_fields(entry)
        return self.masked(entry)

    def _request_fields(self, request: dict[str, Any]) -> dict[str, Any]:
        """A container can put any text into these parts of an API request."""
        names = (name for name in ("resource", "subresource", "namespace", "name", "client") if request.get(name))
        return {name: self._string(request[name], name, is_text=name == "client") for name in names}

    def _failed_call(self, call: FailedCall) -> FailedCall:
        call = call.with_reason(ServerReason(call.reason))  # the rest can quote either Pod's configuration
        is_secret = call.client and (call.path or call.cause == Cause.NO_RULE) and self._uses_secret(call.client)
        is_secret_quote = call.stop in QUOTING and call.client and self._uses_secret(call.client)
        detail = MASK if is_secret_quote else self._text(call.stop_detail)
        call = call._replace(address=self._text(call.address), stop_detail=detail, request="")
        if call.cause in (*CONNECTIONS, Cause.REJECTED):  # the target is a Service
            return call._replace(path=MASK if is_secret else self._text(call.path))
        if is_secret:
            return call._replace(target=MASK)
        return call._replace(target=self._text(call.target), namespace=self._text(call.namespace))

    def _container(self, record: Container) -> Container:
        has_secret, task = self._has_secret(record), record.task

        def shown(data: str) -> str:
            return from_text(_probe_result(data) if has_secret else self._text(to_text(data)))

        if task is not None:
            reports = {
                kind: report
                | {name: shown(report[name]) for name in ("message", "error") if report.get(name)}
                | {name: report[name][:1] for name in ("reason",) if report.get(name)}
                for kind, report in task.reports.items()
            }
            task = replace(task, reports=reports, notices=list(map(shown, task.notices)))
        return replace(record, message=self._output(has_secret, record.message), task=task)

    def _has_secret(self, record: Container) -> bool:
        namespace, _, name = record.pod.partition("/")
        pod = self._cache.get("pods", namespace, name)
        if pod and runtime_uid(pod) == record.pod_uid:
            return _may_use_secret(pod)
        return self._uses_secret(record.pod, record.created_at)

    def _uses_secret(self, key: str, time: float = inf) -> bool:
        """Judge all Pods that had this name up to a time. A Pod that is no longer stored can have used a Secret."""
        if key not in self._pods:
            namespace, _, name = key.partition("/")
            self._pods[key] = self._stored_pods(ROOT + path_of("pods", namespace, name))
        pods = [pod for pod in self._pods[key] if parse_timestamp(pod["metadata"]["creationTimestamp"]) <= time]
        return not pods or any(map(_may_use_secret, pods))

    def _stored_pods(self, path: str) -> list[Obj]:
        rows = Revision.objects.filter(cluster_id=self._cluster_id, key=path, value__isnull=False)
        newest = rows.order_by().values("create_revision").annotate(last=Max("revision")).values("last")
        values = rows.filter(revision__in=newest).values_list("value", flat=True)
        return [orjson.loads(value) for value in values if value]


class CheckpointFilter(SecretFilter):
    """Filters the objects of a checkpoint, and text about them. Without a checkpoint, any Pod can have used a Secret."""

    def __init__(self, checkpoint: Checkpoint | None, values: Iterable[Value] = ()) -> None:
        """`values` are confidential too. A checkpoint can lack earlier versions of Secrets, and has no attempts."""
        super().__init__(0)
        self._more_values = values
        rows = checkpoint.parts[Revision] if checkpoint else ()
        self._rows = [row for row in rows if row["value"] and row["resource"] not in CHATTER]

    @cached_property
    def _any_pod_uses_secret(self) -> bool:
        return not self._rows or any(map(_may_use_secret, self._objects("resource", "pods")))

    @cached_property
    def _values(self) -> ConfidentialValues:
        stored = ConfidentialValues.of(orjson.loads(row["value"]) for row in self._rows)
        return stored.with_values(self._more_values)

    def _stored_pods(self, path: str) -> list[Obj]:
        return self._objects("key", path)

    def _objects(self, column: str, value: str) -> list[Obj]:
        return [orjson.loads(row["value"]) for row in self._rows if row[column] == value]


def _may_use_secret(pod: Obj) -> bool:
    """An unreadable Pod counts as one that does."""
    try:
        return bool(secret_names(pod))
    except Exception as error:
        unreadable.report(error, pod)
        return True


def _pods_on_path(request: RequestSampled) -> set[str]:
    namespace = request.service.partition("/")[0]
    keys = {request.client, *(span.pod for span in request.spans)} - {""}
    return {key if "/" in key else f"{namespace}/{key}" for key in keys}


def _probe_result(message: str) -> str:
    """Return the notice, and the kubelet's fixed words for how a network probe has failed."""
    result = PROBE_RESULT.search(message)
    if not message or (result and result[0] == message):
        return message
    return f"{tr(NOTICE)}: {result[0]}" if result else tr(NOTICE)


def _without_output(status: Any, field: str = "") -> Any:
    if isinstance(status, list):
        return [_without_output(item) for item in status]
    if not isinstance(status, dict):
        return status
    if status.get("message") and (field == "terminated" or status.get("reason") in (RUN_ERROR, HOOK_ERROR)):
        return status | {"message": tr(NOTICE)}
    return {name: _without_output(part, name) for name, part in status.items()}
