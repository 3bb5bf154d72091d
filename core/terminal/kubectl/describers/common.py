"""What describers share: access to related objects, metadata, times and Events."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import format_datetime
from typing import Any

from core.kubernetes.apiserver.tables.columns import NONE, at
from core.kubernetes.apiserver.tables.durations import since
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.errors import Forbidden
from core.lib.kube.events import about, describe_order, first_seen, last_seen, times_seen
from core.lib.kube.objects import Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.pods import runtime_uid
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import LAST_APPLIED
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.printers.sorting import STABLE_SORT_MAX

Lines = Iterator[str]

ANNOTATION_MAX = 140  # characters in a line
ZERO_TIME = "Mon, 01 Jan 0001 00:00:00 +0000"


@dataclass(frozen=True, slots=True)
class Context:
    """Reads the objects that a description mentions, as the user."""

    client: Client
    shows_events: bool = True

    def related(self, resource: str, namespace: str = "", **options: str) -> list[Obj]:
        """List objects. A user who may not list them gets none. Raises ApiError."""
        try:
            items: list[Obj] = self.client.ask("list", resource, namespace, options=options)["items"]
        except Forbidden as error:
            self.client.unverified_if(error)
            return []
        return items

    def owned(self, resource: str, owner: Obj) -> list[Obj]:
        """List the objects that an object controls."""
        found, uid = self.related(resource, key_of(owner).namespace), owner["metadata"]["uid"]
        return [each for each in found if at(controller_of(each), "uid") == uid]

    def events(self, obj: Obj) -> Lines:
        """Yield the table of an object's Events."""
        if not self.shows_events:
            return
        key, now = key_of(obj), self.client.now
        selector = f"involvedObject.kind={obj['kind']},involvedObject.name={key.name}"
        found = self.related("events", key.namespace, fieldSelector=selector)
        found = [each for each in found if about(each).get("uid") in (runtime_uid(obj), key.name)]
        if not found:
            yield f"Events:\t{NONE}"
            return
        ordered = sorted(found, key=describe_order)
        self.client.unverified_if(len(found) > STABLE_SORT_MAX and ordered != found)
        yield "Events:"
        rule = ("----", "------", "----", "----", "-------")
        yield from heading("  ", "Type", "Reason", "Age", "From", "Message", rule=rule)
        for event in ordered:
            source = at(event, "source", "component") or event.get("reportingComponent", "")
            cells = (event.get("type", ""), event.get("reason", ""), event_age(event, now), source)
            yield "  " + "\t".join((*cells, event.get("message", "").strip()))


def event_age(event: Obj, now: float) -> str:
    """Return `5s`, or `5s (x3 over 2m)` for an Event that was repeated."""
    first = since(first_seen(event), now)
    return f"{since(last_seen(event), now)} (x{times_seen(event)} over {first})" if times_seen(event) > 1 else first


def heading(indent: str, *names: str, rule: Iterable[str] = ()) -> Lines:
    """Yield the header of a table, and the dashes below it."""
    yield indent + "\t".join(names)
    yield indent + "\t".join(rule or ("-" * len(name) for name in names))


def identity(obj: Obj) -> Lines:
    """Yield the name, and the namespace if there is one."""
    key = key_of(obj)
    yield f"Name:\t{key.name}"
    yield from optional("Namespace", key.namespace)


def metadata(obj: Obj) -> Lines:
    """Yield the labels and annotations."""
    yield from labels(labels_of(obj))
    yield from annotations(annotations_of(obj))


def labels(values: Mapping[str, str], title: str = "Labels") -> Lines:
    """Yield `key=value` pairs, one in a line."""
    yield from listing(title, [f"{key}={value}" for key, value in sorted(values.items())])


def annotations(values: Mapping[str, str], title: str = "Annotations") -> Lines:
    """Yield annotations. A long value starts on a line of its own and is cut."""
    lines = []
    for key, value in sorted(values.items()):
        value = value.removesuffix("\n")
        if key == LAST_APPLIED:
            continue
        if len(key) + len(value) + 2 <= ANNOTATION_MAX and "\n" not in value:
            lines.append(f"{key}: {value}")
        else:
            width = ANNOTATION_MAX - 2
            lines += [f"{key}:", *(f"  {line[:width]}{'...' * (len(line) > width)}" for line in value.split("\n"))]
    yield from listing(title, lines)


def listing(title: str, values: Iterable[str]) -> Lines:
    """Yield a title with the first value, and each further value below that one."""
    for position, value in enumerate(list(values) or [NONE]):
        yield f"{'' if position else f'{title}:'}\t{value}"


def optional(title: str, value: Any) -> Lines:
    """Yield a line if the value is set."""
    if value not in (None, ""):
        yield f"{title}:\t{go_text(value)}"


def controlled_by(obj: Obj) -> Lines:
    """Yield the controller of an object, if it has one."""
    if owner := controller_of(obj):
        yield f"Controlled By:\t{owner['kind']}/{owner['name']}"


def conditions(obj: Obj) -> Lines:
    """Yield the conditions of a workload, if it has any."""
    if found := at(obj, "status", "conditions"):
        yield "Conditions:"
        yield from heading("  ", "Type", "Status", "Reason")
        yield from (f"  {each['type']} \t{each['status']}\t{each.get('reason', '')}" for each in found)


def timed_conditions(status: Obj, title: str, field: str) -> Lines:
    """Yield the conditions of a Node or a claim. `title` and `field` name the first of their two time columns."""
    if found := status.get("conditions"):
        yield "Conditions:"
        yield from heading("  ", "Type", "Status", title, "LastTransitionTime", "Reason", "Message")
    for each in found or ():
        times = (time_text(each.get(name)) for name in (field, "lastTransitionTime"))
        yield "  " + " \t".join((each["type"], each["status"], *times, each.get("reason", ""), each.get("message", "")))


def time_text(timestamp: str | None) -> str:
    """Format a time as `Sat, 26 Dec 2026 06:00:00 +0000`."""
    try:
        return format_datetime(datetime.fromtimestamp(parse_timestamp(timestamp), UTC)) if timestamp else ZERO_TIME
    except ValueError, OverflowError:
        return str(timestamp)


def indented(lines: Iterable[str], indent: str = "  ") -> Lines:
    """Yield lines one level deeper."""
    return (indent + line for line in lines)
