"""`kubectl events`: lists Events in the order in which they were last seen."""

from core.lib.kube.events import about, happened_at
from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.resources import resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, kind_of
from core.terminal.kubectl.cli.output import object_printer
from core.terminal.kubectl.cli.tables import Printer, cell_of
from core.terminal.kubectl.cli.verbs.get import watch_events
from core.terminal.kubectl.describers.common import event_age

EVENTS = resource("events")
HEADER = ["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]
BAD_FOR = "error: --for must be in resource/name form"
BAD_TYPES = "error: valid --types are Normal or Warning"


def events(call: Invocation) -> Output:
    """Print the Events of a namespace, or with `--for` those of one object."""
    command, types = call.command, {kind.lower() for kind in call.values("types")}
    if types - {"normal", "warning"}:
        raise Failed(BAD_TYPES)
    if subject := command.value("for"):
        kind, _, name = subject.partition("/")
        if not name:
            raise Failed(BAD_FOR)
        selector = f"involvedObject.kind={kind_of(kind, call.client.registry).kind},involvedObject.name={name}"
        call = call.with_flag("field-selector", selector)
    table, has_header = Printer(), not command.has("no-headers")
    batches = (
        ((current, [each["object"] for each in batch]) for current, batch in watch_events(call, EVENTS))
        if command.has("watch")
        else [(call, call.listed(EVENTS))]
    )
    for current, batch in batches:
        found = [event for event in batch if not types or event.get("type", "").lower() in types]
        found.sort(key=lambda event: (happened_at(event), revision_of(event)))
        if not found:
            where = f" in {call.namespace} namespace" if call.namespace else ""
            yield None if command.has("watch") else Notice(f"No events found{where}.\n")
        elif command.value("output"):
            yield object_printer(call)({"apiVersion": "v1", "items": found, "kind": "EventList", "metadata": {}})
        else:
            rows = [HEADER] * has_header + [row_of(event, current.client.now) for event in found]
            yield table.lines(row[bool(call.namespace) :] for row in rows)
            has_header = False


def row_of(event: Obj, now: float) -> list[str]:
    """Return the cells of HEADER."""
    age, subject = event_age(event, now), about(event)
    name = f"{subject.get('kind', '')}/{subject.get('name', '')}"
    message = cell_of(event.get("message", "").strip())
    return [event["metadata"]["namespace"], age, event.get("type", ""), event.get("reason", ""), name, message]
