"""What the editors of labs, drills and demos share. Each kind subclasses `Editor`."""

import re
from collections.abc import Callable
from typing import Any, ClassVar

from core.lib.language import noted, tr
from core.teaching.material import working_cluster
from core.teaching.material.editor import fields, goal_forms, goals, positions, recording
from core.teaching.material.editor.commands import without_command
from core.teaching.material.editor.edit import Edit, OutdatedPage, undo
from core.teaching.material.editor.fields import TextField
from core.teaching.material.editor.outline import Entry
from core.teaching.material.editor.recording import Recording
from core.teaching.material.folders.folder import ExerciseFolder

Action = Callable[[Edit], object]

FIELDS = {
    "card.title": fields.card_field("title"),
    "card.about": fields.card_field("about"),
    "card.minutes": fields.card_number("minutes"),
    "title": fields.part_field("title", is_line=True),
    "text": fields.TEXT,
}


class Editor:
    """`template` renders the open part, and `card_template` the list's first entry."""

    template: ClassVar[str]
    card_template: ClassVar[str] = "material/editor/card.html"
    new_parts: ClassVar[dict[str, str]] = {}
    """The `marked` label of each kind of part that the author can add."""

    def entries(self, edit: Edit) -> list[Entry]:
        """Return the list, without the card."""
        parts = enumerate(edit.folder.parts, 1)
        return [Entry(part.key, str(part.fields.get("title") or ""), number) for number, part in parts]

    def shows_proof(self, edit: Edit, key: str) -> bool:
        """Whether the list shows the proof of an entry."""
        return True

    def context(self, edit: Edit) -> dict[str, Any]:
        """Return what the template of the open part or of the card needs."""
        return {}

    def view(self, edit: Edit) -> dict[str, Any]:
        """Return the `level`, `focus`, `highlight`, `parts` and `browse` that the page shows when the entry opens."""
        return {}

    def field(self, name: str) -> TextField | None:
        """Return the text field that a template calls `name`."""
        if found := re.fullmatch(r"hints\.([0-9]{1,2})", name):
            return fields.list_item("hints", int(found[1]))
        return FIELDS.get(name)

    def actions(self) -> dict[str, Action]:
        """Return the actions, by the `data-action` of their buttons. An action can raise EditRefused."""
        return {
            "add": self.add,
            "move": self.move,
            "delete": self.delete,
            "undo": self.undo,
            "open": self.open,
            "record": self.record,
            "stop": self.stop,
            "cancel": recording.end,
            "delete-command": self.delete_command,
            "delete-hint": self.delete_hint,
            "toggle-goal": goals.toggle,
            "any-value": goals.accept_any_value,
            "add-goal": self.add_goal,
        }

    def position(self, edit: Edit) -> str:
        """Return a text that identifies the cluster's state at the start of the open entry.

        The page calls `open` when the author selects an entry with another position. An empty text prevents that.
        """
        return ""

    def open_cluster(self, edit: Edit) -> None:
        """Bring the working cluster to the start of the open entry."""
        self.open_cluster_at(edit, edit.key or None)

    def open_cluster_at(self, edit: Edit, key: str | None) -> None:
        """Bring the working cluster to a position, and tell the author about displaced files."""
        if backups := working_cluster.open_at(edit.request, edit.draft, key):
            edit.notice = tr("Your own versions of some files have moved to: {paths}", paths=", ".join(backups))

    def keep_recording(self, edit: Edit, recorded: Recording) -> None:
        """Store a recording in the open entry. If this raises an error, the recording goes on."""
        edit.change(lambda folder: folder.with_script(edit.key, recorded.script), undo=noted("Recorded."))

    def open(self, edit: Edit) -> None:
        """Restore the start of the open entry."""
        recording.refuse_while_recording(edit)
        edit.set_state(position=None)
        self.open_cluster(edit)
        positions.remember(edit, self.position(edit))

    def needs_opening(self, edit: Edit) -> bool:
        """Whether the cluster is at another position than the open entry."""
        position = self.position(edit)
        return bool(position) and not positions.is_at(edit, position) and not recording.current(edit)

    def record(self, edit: Edit) -> None:
        """Begin a recording. It undoes what the author has tried, which a replay would lack."""
        if not positions.is_untouched_at(edit, self.position(edit)):
            self.open(edit)
        recording.begin(edit)

    def stop(self, edit: Edit) -> None:
        """End the recording, and keep it."""
        self.keep_recording(edit, recording.read(edit))
        recording.end(edit)

    def add(self, edit: Edit) -> None:
        """Add a part after the open one, or else at the end, and open it."""
        if edit.value not in self.new_parts:
            raise OutdatedPage

        def add_part(folder: ExerciseFolder) -> ExerciseFolder:
            is_part = any(part.key == edit.key for part in folder.parts)
            folder, edit.key = folder.with_new_part(edit.value, edit.key if is_part else None)
            return folder

        edit.change(add_part)
        goals.forget(edit)

    def move(self, edit: Edit) -> None:
        """Move the open part up or down."""
        recording.refuse_while_recording(edit)
        offset = -1 if edit.value == "up" else 1
        edit.change(lambda folder: folder.moved(edit.key, offset))

    def delete(self, edit: Edit) -> None:
        """Delete the open part, and open the one before it."""
        recording.refuse_while_recording(edit)
        index = edit.folder.index_of(edit.key)
        title = next(entry.title for entry in self.entries(edit) if entry.key == edit.key)
        sentence = noted("You deleted “{title}”.", title=title)
        edit.change(lambda folder: folder.without(edit.key), undo=sentence)
        remaining = edit.folder.parts[: max(index, 1)]
        edit.key = remaining[-1].key if remaining else ""

    def undo(self, edit: Edit) -> None:
        """Revert the last change. That can give the key of the recorded part to another one."""
        recording.refuse_while_recording(edit)
        undo(edit)

    def delete_command(self, edit: Edit) -> None:
        """Delete a command from the script of the open part."""

        def delete(folder: ExerciseFolder) -> ExerciseFolder:
            return folder.with_script(edit.key, without_command(folder.part(edit.key).script, edit.value))

        edit.change(delete, undo=noted("You deleted a command."))

    def delete_hint(self, edit: Edit) -> None:
        """Delete the hint of the open part whose index the action names."""

        def delete(folder: ExerciseFolder) -> ExerciseFolder:
            hints = enumerate(fields.list_in(folder.part(edit.key).fields, "hints"))
            return folder.with_field(
                edit.key, "hints", [hint for index, hint in hints if str(index) != edit.value] or None
            )

        edit.change(delete, undo=noted("You deleted a hint."))

    def add_goal(self, edit: Edit) -> None:
        """Add the goal that a form describes."""
        goals.add(edit, goal_forms.goal_from(edit.request.POST))
