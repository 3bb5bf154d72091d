"""Creates, changes and deletes drafts. Each change is one transaction on the newest files."""

from collections.abc import Callable
from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from core.lib.language import tr
from core.models import ExerciseDraft
from core.models.turns import turn
from core.simulator.engine.clock import wall_time
from core.teaching.authoring.unzipping import FILES_MAX, UNPACKED_MAX
from core.teaching.material.folders.folder import CannotEdit, ExerciseFolder, Files
from core.teaching.material.folders.opening import open_folder
from core.teaching.material.names import free_name, with_name
from core.teaching.material.proofs import request_proof
from core.web.common.access.visitor import visitor_of

DRAFTS_MAX = 200  # of one instructor


class DraftRefused(CannotEdit):
    """A limit forbids the draft or the change. The message is translated."""


def owned_by(user: User | None) -> QuerySet[ExerciseDraft]:
    """Return a user's drafts. `user` is None on a private server without a login."""
    return ExerciseDraft.objects.filter(owner=user)


def of_request(request: HttpRequest, pk: int) -> ExerciseDraft:
    """Return one of the visitor's drafts. Raises Http404, also for that of another instructor."""
    return get_object_or_404(owned_by(visitor_of(request).user), pk=pk)


def folder_of(draft: ExerciseDraft) -> ExerciseFolder:
    """Return the files of a draft, as it was read."""
    return open_folder(draft.kind, draft.files)


def create(user: User | None, kind: str, files: Files, name: str = "", **fields: Any) -> ExerciseDraft:
    """Store a draft. Without a `name`, it gets a free one for its title. Raises DraftRefused."""
    _check_size(files)
    if not name:
        name = free_name(kind, open_folder(kind, files).title)
        files = with_name(kind, files, name)
    draft = ExerciseDraft(owner=user, kind=kind, name=name, changed=wall_time(), **fields)
    draft.files = files
    with turn(), transaction.atomic():
        if owned_by(user).count() >= DRAFTS_MAX:
            raise DraftRefused(tr("You can have at most {most} drafts. Delete one first.", most=DRAFTS_MAX))
        draft.save()
    request_proof(draft)
    return draft


def change(draft: ExerciseDraft, edit: Callable[[ExerciseFolder], ExerciseFolder]) -> ExerciseDraft:
    """Apply `edit` to the newest files, and return the draft as it is then. Raises DraftRefused or Http404.

    If `edit` raises an error, nothing changes.
    """
    with turn(), transaction.atomic():
        newest = locked(draft)
        before = folder_of(newest)
        files = edit(before).files
        if files == before.files:
            return newest
        _check_size(files)
        store_files(newest, files)
    return newest


def update_state(draft: ExerciseDraft, **entries: Any) -> None:
    """Set entries of `editor_state`, and keep the others as they are stored now. None removes an entry."""
    with turn(), transaction.atomic():
        merged = locked(draft).editor_state | entries
        draft.editor_state = {name: value for name, value in merged.items() if value is not None}
        draft.save(update_fields=["editor_state"])


def locked(draft: ExerciseDraft) -> ExerciseDraft:
    """Return the draft as it is now, and hold its row until the transaction ends. Raises Http404."""
    return get_object_or_404(ExerciseDraft.objects.select_for_update(), pk=draft.pk)


def store_files(draft: ExerciseDraft, files: Files) -> None:
    """Give a `locked` draft its next version."""
    draft.files = files
    draft.version += 1
    draft.changed = wall_time()
    draft.save(update_fields=["archive", "version", "changed"])
    request_proof(draft)


def _check_size(files: Files) -> None:
    """The limits are those of an upload, so that you can publish every draft."""
    if len(files) > FILES_MAX or sum(map(len, files.values())) > UNPACKED_MAX:
        message = tr(
            "An exercise can have at most {files} files and {size} KiB. Remove a part of it.",
            files=FILES_MAX,
            size=UNPACKED_MAX // 1024,
        )
        raise DraftRefused(message)
