"""Removes confidential values from the text of a recording.

A recording holds no whole objects, and its diffs hide such values. Quoted messages keep only the text that
`messages.py` allows. Known values are then also removed from all other text, such as the simulator's own notes.
"""

import re
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import orjson
from django.conf import settings
from django.db.models import Q

from core.journal import events
from core.lib.kube.masking import LENGTH_MIN, forms_of, masked, values_of
from core.models import Cluster, Revision
from core.models.paging import paged
from core.web.dashboard.feed.gists import gist
from core.web.dashboard.history.diffs import HIDDEN
from core.web.dashboard.inspect.veil import SECRETS
from core.web.dashboard.recording.messages import shareable

LENGTH_MAX = 4096
TEXT_FIELDS = frozenset({"message", "gist", "say", "why", "note", "detail", "text"})
"""Text even without a space. Any other string without one is a name or a keyword, which the player needs."""
USER_INFO = re.compile(r"[^\s/:@\"]{1,100}:[^\s/@\"]{1,500}@(?!sha\d+:)")  # of a URL that was mistaken for a name


def confidential_values(cluster: Cluster) -> set[str]:
    """Return the values of Secrets, ConfigMaps, environment variables and host paths in all stored revisions."""
    rows = Revision.objects.filter(cluster=cluster, value__isnull=False)
    values = {str(settings.DATA_DIR), str(settings.BASE_DIR), str(Path.home())}
    for resource, value in paged(rows.filter(resource__in=(SECRETS, "configmaps")), "pk", ["resource", "value"], 20):
        obj = orjson.loads(value or "")
        values.update((obj.get("data") or {}).values())
        for text in values_of(obj) if resource == SECRETS else ():
            values.update(text.splitlines(), forms_of(text[:LENGTH_MAX]))
    templates = rows.filter(Q(value__contains='"env"') | Q(value__contains='"hostPath"'))
    for (value,) in paged(templates, "pk", ["value"]):
        values.update(_in_spec(orjson.loads(value or "").get("spec")))
    names = {key.rpartition("/")[2] for key in rows.order_by().values_list("key", flat=True).distinct()}
    return {value.strip() for value in values if LENGTH_MIN <= len(value.strip()) <= LENGTH_MAX} - names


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


def redacted(content: Any, values: set[str]) -> Any:
    """Return JSON `content` without `values` in its text."""
    return _walk(content, "", cache(lambda text: masked(text, values)))


def _walk(value: Any, field: str, redact: Callable[[str], str]) -> Any:
    if isinstance(value, str):
        if field == "error":  # an exception of the simulator can name any file of the server
            return value and HIDDEN
        if "@" in value:
            value = USER_INFO.sub(f"{HIDDEN}@", value)
        return redact(value) if " " in value or field in TEXT_FIELDS else value
    if isinstance(value, list | tuple):
        return [_walk(item, field, redact) for item in value]
    if not isinstance(value, dict):
        return value
    if "k" in value:
        value = value | _safe_fields(value)
    return {name: _walk(part, name, redact) for name, part in value.items()}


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
