"""The goals of a part, with a checkbox for each field.

The files have only the checked goals. The editor's state also has those that it *offers*, so that the author can check
one again, and those that it has *proposed*, which the next recording replaces unless the author has *added* them.
"""

from collections.abc import Callable
from typing import Any

from core.lib.language import noted, tr
from core.teaching.material.editor.edit import Edit
from core.teaching.material.editor.fields import list_in
from core.teaching.material.editor.recording import Recording
from core.teaching.material.folders.folder import ExerciseFolder
from core.teaching.material.proposals import loosening, proposing, rows
from core.teaching.material.proposals.goal_fields import subject_of

Goal = dict[str, Any]


def wants_of(folder: ExerciseFolder, key: str) -> list[Goal]:
    """Return the goals of a part. Raises EditRefused."""
    return list_in(folder.part(key).fields, "wants")


def rows_of(edit: Edit, text: str) -> list[rows.Row]:
    """Return the checkboxes of the open part. `text` is what the student reads."""
    return rows.rows_of(wants_of(edit.folder, edit.key), _kept(edit, "offered"), text)


def change_wants(edit: Edit, change: Callable[[list[Goal]], list[Goal]], *, undo: str = "") -> None:
    """Change the goals of the open part. Those that it had stay on offer."""
    _keep(edit, "offered", rows.still_offered(wants_of(edit.folder, edit.key), _kept(edit, "offered")))

    def apply(folder: ExerciseFolder) -> ExerciseFolder:
        return folder.with_field(edit.key, "wants", change(wants_of(folder, edit.key)))

    edit.change(apply, undo=undo)


def toggle(edit: Edit) -> None:
    """Check or uncheck the row that the action names."""
    is_checked = edit.request.POST.get("checked") == "true"
    offered = _kept(edit, "offered")
    change_wants(edit, lambda wants: rows.toggled(wants, offered, edit.value, is_checked))


def accept_any_value(edit: Edit) -> None:
    """Let the field of the row that the action names have any value."""
    change_wants(edit, lambda wants: rows.with_any_value(wants, edit.value), undo=noted("Any value passes now."))


def add(edit: Edit, goal: Goal) -> None:
    """Add a goal that the author has described."""
    change_wants(edit, lambda wants: wants if goal in wants else [*wants, goal])
    _keep(edit, "added", [*_kept(edit, "added"), goal])


def proposed_for(edit: Edit, recorded: Recording, text: str, *, is_repair: bool = False) -> list[Goal]:
    """Return the goals of the open part after a recording, and offer the optional ones. The author's own goals stay."""
    earlier = [subject_of(goal) for goal in _kept(edit, "proposed")]
    added = _kept(edit, "added")
    own = [goal for goal in wants_of(edit.folder, edit.key) if goal in added or subject_of(goal) not in earlier]
    proposed = proposing.propose(
        edit.request,
        recorded.cluster,
        recorded.mark,
        recorded.script,
        text=text,
        namespace=_namespace(edit),
        is_repair=is_repair,
    )
    own_subjects = [subject_of(goal) for goal in own if goal not in added]
    offered = [*proposed.goals, *proposed.optional]
    _keep(edit, "offered", offered)
    _keep(edit, "proposed", [goal for goal in offered if subject_of(goal) not in own_subjects])
    return [*own, *(goal for goal in proposed.goals if subject_of(goal) not in own_subjects and goal not in own)]


def loosen(edit: Edit, recorded: Recording) -> None:
    """Keep of the goals only what a second solution also meets. Raises Refused if that is nothing."""
    wants = wants_of(edit.folder, edit.key)
    shared = loosening.loosened(
        edit.request, recorded.cluster, recorded.mark, recorded.script, wants, namespace=_namespace(edit)
    )
    if shared == wants:
        edit.notice = tr("This solution passes too. The goals stay as they are.")
    else:
        change_wants(edit, lambda _: shared, undo=noted("The goals now accept both solutions."))


def forget(edit: Edit) -> None:
    """Drop what the editor's state has for the open part. A new part can have the key of a deleted one."""
    for name in ("offered", "proposed", "added"):
        if _kept(edit, name):
            _keep(edit, name, [])


def _namespace(edit: Edit) -> str:
    namespace = str(edit.part.fields.get("namespace") or edit.folder.card.get("namespace") or "*")
    return "default" if namespace == "*" else namespace


def _kept(edit: Edit, name: str) -> list[Goal]:
    return list(edit.state(name).get(edit.key, []))


def _keep(edit: Edit, name: str, goals: list[Goal]) -> None:
    edit.set_state(**{name: edit.state(name) | {edit.key: goals}})
