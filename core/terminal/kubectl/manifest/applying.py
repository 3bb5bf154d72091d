"""Applies a manifest as `kubectl apply --server-side` does, optionally as a dry run.

The API server merges each document into the stored object and tracks which manager owns each field. Changing a field
that another manager owns is a conflict, which is reported with the owner; `force` takes ownership. As with kubectl, a
rejected document does not prevent the others from being applied.

A dry run sends the same requests through `Client.previewing`, so it needs no code of its own.
"""

import re
from dataclasses import dataclass, replace
from typing import NamedTuple

from core.lib.kube.dry_runs import NeedsController
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, revision_of
from core.lib.kube.requests import CREATED, PatchType, Request
from core.lib.language import marked, tr
from core.terminal.kubectl.client import AGENT, Client, request_to
from core.terminal.kubectl.manifest.documents import UNKNOWN_KIND, Document, LineError, read
from core.terminal.kubectl.manifest.errors import line_errors
from core.terminal.kubectl.manifest.migration import has_client_side_fields, take_over_fields
from core.terminal.kubectl.manifest.serialization import Line, compared
from core.terminal.kubectl.target import Target

STRICT = {"fieldValidation": "Strict"}
OWNER = re.compile(r'conflict with "([^"]+)"(?: with subresource "([^"]+)")?')
REFUSED, UNKNOWN = "refused", "not known"

NEEDS_ACCOUNT = marked(
    "this Pod cannot be checked, because a controller creates the default ServiceAccount only after its namespace exists"
)
NOT_MIGRATED = marked("fields that an earlier kubectl apply set may remain until you apply again: {why}")


class FieldConflict(NamedTuple):
    """A field that another manager owns, and the manifest line that tries to change it."""

    line: int
    field: str
    manager: str


@dataclass(frozen=True, slots=True)
class Outcome:
    """What became of one document; `verdict` is created, configured, unchanged or refused, and not known where a dry run
    cannot tell.

    created, configured   of a dry run: it would be
    lines                 what changed, or would
    """

    document: Document
    verdict: str
    target: Target | None = None
    lines: tuple[Line, ...] = ()
    faults: tuple[LineError, ...] = ()
    conflicts: tuple[FieldConflict, ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def is_new(self) -> bool:
        """Whether all of it is new, so that its lines say nothing of what changed."""
        return all(line.sign == "+" for line in self.lines)


def apply(
    client: Client, text: str, *, is_try: bool = False, force: bool = False, home: str = "default"
) -> list[Outcome]:
    """In the order of the text; `home` is the namespace of what names none. Raises InvalidManifest."""
    if is_try:
        client = client.previewing()
    return [outcome_of(client, document, force=force, home=home) for document in read(text, client.registry)]


def outcome_of(client: Client, document: Document, *, force: bool, home: str) -> Outcome:
    """Apply one document, whose CustomResourceDefinition may be an earlier one."""
    row = client.registry.find_by_kind(document.row.api_version, document.row.kind)
    if row is None:
        message = UNKNOWN_KIND.format(kind=document.row.kind, version=document.row.api_version)
        return Outcome(document, REFUSED, faults=(LineError(document.spot.line_of("kind"), message),))
    try:
        return applied(client, replace(document, row=row), force=force, home=home)
    except NeedsController:
        return Outcome(document, UNKNOWN, warnings=(tr(NEEDS_ACCOUNT),))
    except ApiError as error:
        return refusal(document, error)


def applied(client: Client, document: Document, *, force: bool, home: str) -> Outcome:
    """One object. Raises ApiError."""
    row, obj = document.row, document.obj
    request = request_for(document, home, force=force)
    before = existing_object(client, request)
    after = client.send(request)
    if not row.is_stored:  # a review is answered, and that was all
        return Outcome(document, "answered", lines=tuple(compared(row, obj, after)))
    warnings = list(request.warnings)
    if before and has_client_side_fields(after):
        try:
            if take_over_fields(client, Target.of(row, after), after, AGENT):
                after = client.send(request_for(document, home, force=force))  # removes what the manifest lacks
        except ApiError as error:
            warnings.append(tr(NOT_MIGRATED, why=error.message))
    return Outcome(
        document,
        verdict(request, before, after),
        Target.of(row, after),
        tuple(compared(row, before, after)),
        warnings=tuple(warnings),
    )


def request_for(document: Document, home: str, *, force: bool) -> Request:
    """An apply; a creation for what has no name yet, or cannot be changed."""
    row, obj = document.row, document.obj
    meta = obj.get("metadata") if isinstance(obj.get("metadata"), dict) else {}
    namespace = str((meta or {}).get("namespace") or home) if row.namespaced else ""
    name = (meta or {}).get("name")
    if not isinstance(name, str) or not name or "patch" not in row.verbs:
        return request_to("create", row, namespace, body=obj, options={**STRICT, "fieldManager": "kubectl-create"})
    options = {**STRICT, "fieldManager": AGENT, "force": force}
    return request_to("patch", row, namespace, name, body=obj, patch_type=PatchType.APPLY, options=options)


def existing_object(client: Client, request: Request) -> Obj | None:
    """Return the stored object before the apply, or None."""
    if not request.name:
        return None
    try:
        return client.ask("get", request.resource, request.namespace, request.name, version=request.version)
    except NotFound:
        return None


def verdict(request: Request, before: Obj | None, after: Obj) -> str:
    """As kubectl says it."""
    if request.code == CREATED:
        return "created"
    same = before is not None and (revision_of(before) == revision_of(after) and not is_changed(before, after))
    return "unchanged" if same else "configured"


def is_changed(before: Obj, after: Obj) -> bool:
    """Whether anything but who owns it differs: two dry runs of one object can get the same revision."""
    return any(before.get(name) != after.get(name) for name in {*before, *after} - {"metadata"}) or any(
        before["metadata"].get(name) != after["metadata"].get(name) for name in ("labels", "annotations")
    )


def refusal(document: Document, error: ApiError) -> Outcome:
    """What is wrong with it, or whose fields it wants."""
    conflicts = tuple(
        FieldConflict(document.spot.line_of(cause["field"]), cause["field"].removeprefix("."), owner(cause["message"]))
        for cause in error.details.get("causes") or ()
        if cause.get("reason") == "FieldManagerConflict"
    )
    return Outcome(
        document, REFUSED, faults=() if conflicts else tuple(line_errors(document, error)), conflicts=conflicts
    )


def owner(message: str) -> str:
    """`kubectl-edit`; with the way by which it came to own the field, `kubectl (scale)`."""
    (name, subresource) = OWNER.findall(message)[0]
    return f"{name} ({subresource})" if subresource else name
