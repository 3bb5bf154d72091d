"""Reduces the content of a recording to what may leave the server.

A recording holds no whole objects, and its diffs hide most values. Quoted messages keep only the text that `messages.py`
allows. The filter then searches all that remains, such as the simulator's own notes and the names of objects.
"""

import re
from collections.abc import Iterator
from typing import Any

import orjson
from django.db.models import Q

from core.analysis.readmodel.exports import TEXT_FIELDS, ExportFilter
from core.analysis.readmodel.known_secrets import confidential_values
from core.journal import events
from core.lib.confidential import ConfidentialValues, Value
from core.lib.confidential.words import LENGTH_MIN
from core.models import Cluster, Revision
from core.models.paging import paged
from core.web.dashboard.feed.gists import gist
from core.web.dashboard.history.diffs import HIDDEN
from core.web.dashboard.recording.messages import shareable

LENGTH_MAX = 4096
USER_INFO = re.compile(r"[^\s/:@\"]{1,100}:[^\s/@\"]{1,500}@(?!sha\d+:)")  # of a URL that was mistaken for a name


def shareable_content(content: Any, cluster: Cluster) -> Any:
    """Return JSON `content` without confidential values. Its text also loses the values of the configuration."""
    return ExportFilter(confidential_values(cluster.pk)).json(without_quotations(content, _configuration(cluster)))


def _configuration(cluster: Cluster) -> ConfidentialValues:
    """Return the values of ConfigMaps, environment variables and host paths in all stored revisions."""
    rows = Revision.objects.filter(cluster=cluster, value__isnull=False)
    texts: set[str] = set()
    for (value,) in paged(rows.filter(resource="configmaps"), "pk", ["value"], 20):
        texts.update((orjson.loads(value).get("data") or {}).values())
    for (value,) in paged(rows.filter(Q(value__contains='"env"') | Q(value__contains='"hostPath"')), "pk", ["value"]):
        texts.update(_in_spec(orjson.loads(value).get("spec")))
    names = {key.rpartition("/")[2] for key in rows.order_by().values_list("key", flat=True).distinct()}
    values = {text for text in map(str.strip, texts) if LENGTH_MIN <= len(text) <= LENGTH_MAX} - names
    return ConfidentialValues(Value(text, "name") for text in values)


def _in_spec(value: Any, parent: str = "") -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from _in_spec(item, parent)
    elif isinstance(value, dict):
        for name, part in value.items():
            if (parent, name) in (("env", "value"), ("hostPath", "path")):
                yield str(part)
            else:
                yield from _in_spec(part, name)


def without_quotations(value: Any, configuration: ConfidentialValues, field: str = "") -> Any:
    """Return JSON without the text that can quote a manifest, a request or a program."""
    if isinstance(value, str):
        if field == "error":  # an exception of the simulator can name any file of the server
            return value and HIDDEN
        if "@" in value:
            value = USER_INFO.sub(f"{HIDDEN}@", value)
        return configuration.mask(value) if " " in value or field in TEXT_FIELDS else value
    if isinstance(value, list | tuple):
        return [without_quotations(item, configuration, field) for item in value]
    if not isinstance(value, dict):
        return value
    if "k" in value:
        value = value | _safe_fields(value)
    return {name: without_quotations(part, configuration, name) for name, part in value.items()}


def _safe_fields(entry: dict[str, Any]) -> dict[str, Any]:
    """Return replacements for the fields of a journal event that quote a message or a request."""
    match entry["k"]:
        case events.RequestAnswered.kind if "stages" in entry:
            return {"message": "", "stages": [events.Line(stage, "") for stage, *_ in entry["stages"]]}
        case events.RequestAnswered.kind | events.LoopChanged.kind | events.RuntimeCalled.kind:
            return dict.fromkeys(TEXT_FIELDS & entry.keys(), "")
        case events.RequestSampled.kind:
            return {"spans": []}
        case events.Reported.kind:
            return _safe_event(entry)
        case events.Decided.kind:
            return _requoted(entry, entry.get("message", "").rstrip(": "))
        case events.DrainChanged.kind:
            return _requoted(entry, entry.get("why", ""))
        case events.ClockSet.kind:
            return _requoted(entry, entry.get("did", "").partition(": ")[2])
        case events.Reconciled.kind:
            note = entry.get("note", "")
            is_error = entry.get("retry_after") is not None or (entry["loop"] == "scheduler" and ": " in note)
            return _requoted(entry, note) if is_error else {}
    return {}


def _safe_event(entry: dict[str, Any]) -> dict[str, str]:
    subject, _, quoted = entry["say"].partition(": ")
    reason, message = entry.get("reason", ""), shareable(quoted)
    if reason and message.startswith(HIDDEN):
        message = f"{reason}: {message}"
    return {"say": f"{subject}: {message}", "gist": gist(reason, message)}


def _requoted(entry: dict[str, Any], message: str) -> dict[str, str]:
    fields = entry.keys() & {*TEXT_FIELDS, "did"}
    return {name: entry[name].replace(message, shareable(message)) for name in fields}
