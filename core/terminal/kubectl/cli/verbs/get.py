"""`kubectl get`: prints objects as server-side tables or in the format of `-o`."""

from collections.abc import Iterator
from itertools import groupby

from core.kubernetes.apiserver import tables
from core.kubernetes.apiserver.http.watching import ROOM
from core.lib.apimachinery.clienttime import all_to_client_time
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, raise_all
from core.terminal.kubectl.cli.output import TABLE_FORMATS, object_printer
from core.terminal.kubectl.cli.tables import Printer
from core.terminal.kubectl.cli.verbs.raw import get_raw
from core.terminal.kubectl.client import request_to
from core.terminal.kubectl.printers.formats import CustomColumns, ObjectPrinter, as_list
from core.terminal.kubectl.printers.sorting import sort_order
from core.terminal.kubectl.target import Target, kind_name

ONE_WATCH = "error: you may only specify a single resource type"
ONE_NAME = (
    "error: watch is only supported on individual resources and resource collections - more than 1 resource was found"
)
NO_LABELS = "error: --show-labels option cannot be used with {form} printer"
NOT_SORTED = "warning: --watch or --watch-only requested, --sort-by will be ignored\n"
EVENTS_NEED_WATCH = "error: --output-watch-events option can only be used with --watch or --watch-only"

Found = list[tuple[Resource, Obj]]


def get(call: Invocation) -> Output:
    """Print one table for each kind, or one List."""
    command = call.command
    if "raw" in command.flags:
        yield from get_raw(call)
        return
    printer = printer_of(call)
    if command.has("watch") or command.has("watch-only"):
        yield from watch(call, printer)
        return
    if command.has("output-watch-events"):
        raise Failed(EVENTS_NEED_WATCH)
    found, errors, is_single = fetch(call)
    if command.has("all-namespaces") and command.names:  # kubectl's NAMESPACE column then depends on the kinds' order
        call.client.unverified_if(printer is None and len({row.namespaced for row, _ in call.rows()}) > 1)
    if path := command.value("sort-by"):
        found = [found[position] for position in sort_order([obj for _, obj in found], path)]
    if printer is None:
        separator = "" if command.has("no-headers") else "\n"
        yield separator.join(tables_of(call, found, len(errors)))
        if not found and not errors and not command.has("ignore-not-found"):
            is_namespaced = "filename" in command.flags or all(row.namespaced for row, _ in call.rows())
            yield call.nothing_found if is_namespaced else Notice("No resources found\n")
    elif found or not (is_single or command.has("ignore-not-found")):
        yield printer(found[0][1] if is_single else as_list([obj for _, obj in found]))
    raise_all(errors)


def printer_of(call: Invocation) -> ObjectPrinter | None:
    """Return the printer of `-o`, or None for a server-side table. Raises Failed, TemplateError."""
    output = call.command.value("output")
    form, _, spec = output.partition("=")
    if output in ("", "wide"):
        return None
    if call.command.has("show-labels"):
        raise Failed(NO_LABELS.format(form=output))
    if form == "custom-columns":
        return CustomColumns(spec, has_headers=not call.command.has("no-headers"))
    return object_printer(call, TABLE_FORMATS)


def fetch(call: Invocation) -> tuple[Found, list[ApiError], bool]:
    """Return the objects, the errors, and whether the command names exactly one object."""
    requests: list[Target | Resource] = []
    if "filename" in call.command.flags:
        requests += call.targets()
    else:
        for row, names in call.rows():
            requests += [Target(row, call.namespace_of(row), name) for name in names] or [row]
    found: Found = []
    errors = []
    for request in requests:
        try:
            if isinstance(request, Target):
                found.append((request.row, call.get(request)))
            elif call.command.value("subresource"):
                found += ((request, call.get(Target.of(request, obj))) for obj in call.listed(request))
            else:
                found += ((request, obj) for obj in call.listed(request))
        except ApiError as error:
            if not (isinstance(error, NotFound) and call.command.has("ignore-not-found")):
                errors.append(error)
    return found, errors, len(requests) == 1 and isinstance(requests[0], Target)


def tables_of(call: Invocation, found: Found, failures: int = 0) -> Iterator[str]:
    """Yield a table for each run of objects of the same kind. `failures` counts the requests that failed."""
    has_kinds = call.command.has("show-kind") or len({row for row, _ in found}) > 1
    has_kinds = has_kinds or (bool(call.command.names) and len({row for row, _ in call.rows()}) - failures > 1)
    for row, group in groupby(found, key=lambda pair: pair[0]):
        printer = table_printer(call, row)
        cells = cells_of(call, printer, row, [obj for _, obj in group], has_kinds=has_kinds)
        yield printer.lines(cells[call.command.has("no-headers") :])


def table_printer(call: Invocation, row: Resource) -> Printer:
    """Return a printer with the columns that the flags select."""
    return Printer(
        wide=call.command.value("output") == "wide",
        namespaces=row.namespaced and not call.namespace,
        labels=call.values("label-columns"),
        all_labels=call.command.has("show-labels"),
    )


def cells_of(
    call: Invocation, printer: Printer, row: Resource, objects: list[Obj], *, has_kinds: bool
) -> list[list[str]]:
    """Return the header and a row for each object."""
    resource = "scale" if call.command.value("subresource") == "scale" else row
    return printer.cells(tables.table(resource, objects, call.client.now, {}), f"{kind_name(row)}/" * has_kinds)


def watch(call: Invocation, printer: ObjectPrinter | None) -> Output:
    """Print the current objects, and then each change."""
    command = call.command
    (row, names), *more = call.rows()
    if more or names[1:]:
        raise Failed(ONE_WATCH if any(other is not row for other, _ in more) else ONE_NAME)
    if command.value("sort-by"):
        yield Notice(NOT_SORTED)
    table, has_header = table_printer(call, row), not command.has("no-headers")
    has_types = command.has("output-watch-events")
    for current, events in watch_events(call, row, names[0] if names else "", skips_list=command.has("watch-only")):
        if not events:
            yield None
        elif printer is None:
            objects = [event["object"] for event in events]
            cells = cells_of(current, table, row, objects, has_kinds=command.has("show-kind"))
            if has_types:
                types = ["EVENT", *(event["type"].ljust(len("MODIFIED")) for event in events)]
                cells = [[kind, *line] for kind, line in zip(types, cells, strict=True)]
            yield table.lines(cells[not has_header :])
            has_header = False
        else:
            separator = "---\n" if command.value("output") == "yaml" else ""
            for event in events:
                yield separator * (not has_header) + printer(event if has_types else event["object"])
                has_header = False


def watch_events(
    call: Invocation, row: Resource, name: str = "", *, skips_list: bool = False
) -> Iterator[tuple[Invocation, list[Obj]]]:
    """Yield the current objects as ADDED events, then batches of changes, each with a client that has the current time.

    A batch is empty when nothing has changed. Raises ApiError.
    """
    server, namespace = call.client.entry.server, call.namespace_of(row)
    objects = [call.get(Target(row, namespace, name))] if name else call.listed(row)
    options = {**call.selection, "resourceVersion": str(server.revision)}
    if objects and not skips_list:
        yield call, [{"type": "ADDED", "object": obj} for obj in objects]
    opened = server.watch(call.client.signed(request_to("watch", row, namespace, name, options=options)))
    server.watches.add(opened)
    try:
        while not opened.closed:
            server.cache.catch_up()
            events = [event for event in server.poll(opened, ROOM) if event["type"] != "ERROR"]
            if events:
                call = Invocation(call.client.with_current_clock(), call.command)
            objects = all_to_client_time([event["object"] for event in events], call.client.offset)
            yield call, [{"type": event["type"], "object": obj} for event, obj in zip(events, objects, strict=True)]
    finally:
        server.watches.discard(opened)
