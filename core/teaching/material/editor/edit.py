"""One request's access to a draft and to the part that is open, and *Undo*."""

from collections.abc import Callable
from hashlib import sha256
from typing import Any

from django.http import HttpRequest

from core.lib.language import tr
from core.models import ExerciseDraft
from core.teaching.material import drafts
from core.teaching.material.folders.folder import CannotEdit, ExerciseFolder, Part
from core.teaching.material.folders.opening import open_folder

Change = Callable[[ExerciseFolder], ExerciseFolder]


class EditRefused(CannotEdit):
    """The editor has changed nothing. The message is for the author."""


class OutdatedPage(EditRefused):
    """The request names something that the page no longer offers."""

    def __init__(self) -> None:
        super().__init__(tr("Reload the page, and try again."))


class Edit:
    """`key` names the open part. An action assigns it to open another one, and `notice` to tell the author something."""

    def __init__(self, request: HttpRequest, draft: ExerciseDraft, key: str) -> None:
        self.request = request
        self.draft = draft
        self.folder = drafts.folder_of(draft)
        self.key = key
        self.notice = ""

    @property
    def value(self) -> str:
        """The `data-value` of the action's button."""
        return self.request.POST.get("value", "")

    @property
    def part(self) -> Part:
        """The open part. Raises UnknownPart."""
        return self.folder.part(self.key)

    def state(self, name: str) -> dict[str, Any]:
        """Return an entry of what the editor keeps beside the files."""
        return self.draft.editor_state.get(name) or {}

    def set_state(self, **entries: object) -> None:
        """Replace these entries of the editor's state."""
        drafts.update_state(self.draft, **entries)
        self.draft.refresh_from_db(fields=["editor_state"])

    def change(self, change: Change, *, undo: str = "") -> None:
        """Apply `change` to the newest files. With `undo`, a `noted` sentence, the page offers to revert it."""
        replaced: dict[str, str] = {}

        def apply(before: ExerciseFolder) -> ExerciseFolder:
            after = change(before)
            replaced.update(_replaced_texts(before, after))
            return after

        self.draft = drafts.change(self.draft, apply)
        self.folder = drafts.folder_of(self.draft)
        if undo and replaced:
            self.set_state(undo={"text": undo, "key": self.key, "files": replaced, "digest": _digest(self.folder)})

    @property
    def undoable(self) -> str:
        """The sentence of the change that *Undo* reverts. Any later change ends the offer, because it would be lost."""
        stored = self.state("undo")
        return stored["text"] if stored and stored["digest"] == _digest(self.folder) else ""


def undo(edit: Edit) -> None:
    """Revert the last change that offered it. Raises EditRefused."""
    stored = edit.state("undo")

    def revert(folder: ExerciseFolder) -> ExerciseFolder:
        if stored.get("digest") != _digest(folder):
            raise EditRefused(tr("The draft has changed since then, so you can no longer undo this."))
        files = dict(folder.files)
        for path, text in stored["files"].items():
            files[path] = text.encode("latin-1")
            if not text:
                del files[path]
        return open_folder(edit.draft.kind, files)

    edit.change(revert)
    edit.set_state(undo=None)
    edit.key = stored["key"]


def _replaced_texts(before: ExerciseFolder, after: ExerciseFolder) -> dict[str, str]:
    """Latin-1 carries any bytes through JSON."""
    paths = {*before.files, *after.files}
    changed = [path for path in paths if before.files.get(path) != after.files.get(path)]
    return {path: before.files.get(path, b"").decode("latin-1") for path in changed}


def _digest(folder: ExerciseFolder) -> str:
    digest = sha256()
    for path in sorted(folder.files):
        digest.update(path.encode() + sha256(folder.files[path]).digest())
    return digest.hexdigest()
