"""The editor of labs. It has forms for tasks, predictions and explanations, and the title and text of any other step."""

from hashlib import sha256
from typing import Any, ClassVar

from core.lib.language import marked, noted, tr
from core.teaching.exercise_format.declared_goals.sentences import describe
from core.teaching.material.editor import fields, goal_forms, goals, positions, predictions
from core.teaching.material.editor.commands import commands_of, without_command
from core.teaching.material.editor.edit import Edit
from core.teaching.material.editor.editor import Action, Editor
from core.teaching.material.editor.fields import TextField, list_in
from core.teaching.material.editor.recording import Recording
from core.teaching.material.editor.step_views import VIEW_FIELDS, posted_view, stored_view
from core.teaching.material.folders.folder import CARD_KEY, ExerciseFolder, Part
from core.teaching.parsing.text import html

TASKS = ("act", "make")
ANOTHER_WAY = "another-way"
"""The purpose of a recording that loosens the goals."""
FIELDS = {
    "ask": fields.part_field("ask"),
    "result": fields.part_field("result", is_optional=True),
}


class LabEditor(Editor):
    """Each part is a step, and its script is its share of the solution."""

    template = "material/editor/step.html"
    card_template = "material/editor/lab_card.html"
    new_parts: ClassVar[dict[str, str]] = {
        "act": marked("Task"),
        "predict": marked("Prediction"),
        "explain": marked("Explanation"),
    }

    def field(self, name: str) -> TextField | None:
        """A step also has a result, and a prediction has a question and choices."""
        if name.startswith("choices."):
            return predictions.choice_field(name.removeprefix("choices."))
        return FIELDS.get(name) or super().field(name)

    def actions(self) -> dict[str, Action]:
        """Add the actions for views, set-ups and predictions."""
        return super().actions() | {
            "keep-view": _keep_view,
            "delete-setup-command": _delete_setup_command,
            "add-choice": predictions.add_choice,
            "delete-choice": predictions.delete_choice,
            "choose-answer": predictions.choose_answer,
            "delete-shown-by": predictions.delete_shown_by,
        }

    def context(self, edit: Edit) -> dict[str, Any]:
        """Return the form of the open step."""
        if edit.key == CARD_KEY:
            return {}
        part = edit.part
        context = {
            "part": part,
            "preview": html(part.text),
            "hints": list_in(part.fields, "hints"),
            "setup": commands_of(_setup_of(part)),
            "is_task": part.kind in TASKS,
        }
        if part.kind in TASKS:
            return context | _task_context(edit, part)
        if part.kind == "predict":
            return context | _prediction_context(part)
        return context

    def view(self, edit: Edit) -> dict[str, Any]:
        """A step's fields replace those of the lab. A step without a level keeps that of the step before it."""
        card, level = stored_view(edit.folder.card), "application"
        view = card
        for part in edit.folder.parts[: edit.folder.index_of(edit.key) + 1] if edit.key else ():
            view = card | stored_view(part.fields)
            level = view.get("level", level)
        return {"level": level} | view

    def position(self, edit: Edit) -> str:
        """Steps have the same start if no command lies between them."""
        return _position(edit.folder, edit.key, is_solved=False)

    def keep_recording(self, edit: Edit, recorded: Recording) -> None:
        """Store the solution with its proposed goals and the author's view, or loosen the goals."""
        if recorded.purpose == ANOTHER_WAY:
            goals.loosen(edit, recorded)
            return
        wants = goals.proposed_for(edit, recorded, _stated(edit.part))

        def store(folder: ExerciseFolder) -> ExerciseFolder:
            folder = folder.with_script(edit.key, recorded.script).with_field(edit.key, "wants", wants)
            step = folder.part(edit.key)
            if step.kind == "act" and "layout" not in step.fields | folder.card:
                folder = folder.with_field(edit.key, "layout", "terminal")
            return folder if stored_view(step.fields) else _with_view(folder, edit)

        edit.change(store, undo=noted("You replaced the recording.") if edit.part.script.strip() else "")
        if not edit.notice:  # otherwise, the script lacks something that the cluster has
            positions.remember(edit, _position(edit.folder, edit.key, is_solved=True))

    def add_goal(self, edit: Edit) -> None:
        """In a prediction, the goal confirms the right answer."""
        if edit.part.kind != "predict":
            super().add_goal(edit)
            return
        goal = goal_forms.goal_from(edit.request.POST)
        edit.change(lambda folder: folder.with_field(edit.key, "shown_by", goal))


def _stated(part: Part) -> str:
    """Return what a student reads without a hint."""
    texts = (part.fields.get("title"), part.text, part.fields.get("manifest"))
    return "\n".join(str(text) for text in texts if text)


def _task_context(edit: Edit, part: Part) -> dict[str, Any]:
    return {
        "commands": commands_of(part.script),
        "rows": goals.rows_of(edit, _stated(part)),
        "goal_forms": goal_forms.empty_forms(),
    }


def _prediction_context(part: Part) -> dict[str, Any]:
    shown_by = part.fields.get("shown_by")
    return {
        "choices": list(predictions.choices_of(part).items()),
        "answer": predictions.answer_of(part),
        "shown_by": describe(shown_by) if isinstance(shown_by, dict) else "",
        "goal_forms": goal_forms.empty_forms()[:2],
    }


def _position(folder: ExerciseFolder, key: str, *, is_solved: bool) -> str:
    commands: list[str] = []
    for part in folder.parts:
        is_last = key in (part.key, CARD_KEY)
        scripts = [_setup_of(part), part.script if is_solved or not is_last else ""]
        commands += [each.text + each.input for script in scripts for each in commands_of(script)]
        if is_last:
            break
    changes = [command for command in commands if not command.startswith("answer ")]
    return sha256(repr(changes).encode()).hexdigest()


def _setup_of(part: Part) -> str:
    return str(part.fields.get("setup") or "")


def _delete_setup_command(edit: Edit) -> None:
    def delete(folder: ExerciseFolder) -> ExerciseFolder:
        setup = without_command(_setup_of(folder.part(edit.key)), edit.value)
        if commands_of(setup):
            return folder.with_field(edit.key, "setup", setup)
        return folder.with_field(edit.key, "setup", None).with_field(edit.key, "hide_setup", None)

    edit.change(delete, undo=noted("You deleted a command."))


def _keep_view(edit: Edit) -> None:
    edit.change(lambda folder: _with_view(folder, edit))
    edit.notice = tr("Students see this view when the step opens.")


def _with_view(folder: ExerciseFolder, edit: Edit) -> ExerciseFolder:
    view, step = posted_view(edit.request), folder.part(edit.key)
    for name in VIEW_FIELDS:
        if view.get(name) != step.fields.get(name):
            folder = folder.with_field(edit.key, name, view.get(name))
    return folder
