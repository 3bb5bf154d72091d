"""The choices of a prediction, and the right one."""

from itertools import count
from string import ascii_lowercase
from typing import Any

from core.lib.language import noted, tr
from core.teaching.exercise_format.answer_types import key_of
from core.teaching.material.editor.edit import Edit, EditRefused
from core.teaching.material.editor.fields import TextField
from core.teaching.material.folders.folder import ExerciseFolder, Part


def choices_of(part: Part) -> dict[str, Any]:
    """Return the texts by their keys. A question with another type of answer has none."""
    return _mapping(part, "choices")


def choice_field(choice: str) -> TextField:
    """Return the text of a choice. Writing it restores a choice that another tab has deleted."""

    def write(folder: ExerciseFolder, key: str, text: str) -> ExerciseFolder:
        return folder.with_field(key, "choices", choices_of(folder.part(key)) | {choice: text})

    return TextField(lambda folder, key: choices_of(folder.part(key)).get(choice), write, is_line=True)


def add_choice(edit: Edit) -> None:
    """Add an empty choice."""

    def add(folder: ExerciseFolder) -> ExerciseFolder:
        choices = choices_of(folder.part(edit.key))
        return folder.with_field(edit.key, "choices", choices | {_free_key(choices): ""})

    edit.change(add)


def delete_choice(edit: Edit) -> None:
    """Delete a choice, and the fields that name it."""

    def delete(folder: ExerciseFolder) -> ExerciseFolder:
        part = folder.part(edit.key)
        for name in ("choices", "misled"):
            texts = _mapping(part, name)
            if texts.pop(edit.value, None) is not None:
                folder = folder.with_field(edit.key, name, texts or None)
        if answer_of(part) == edit.value:
            folder = folder.with_field(edit.key, "answer", None)
        return folder

    edit.change(delete, undo=noted("You deleted a choice."))


def choose_answer(edit: Edit) -> None:
    """Make a choice the right one."""

    def choose(folder: ExerciseFolder) -> ExerciseFolder:
        if edit.value not in choices_of(folder.part(edit.key)):
            raise EditRefused(tr("This choice no longer exists."))
        return folder.with_field(edit.key, "answer", edit.value)

    edit.change(choose)


def delete_shown_by(edit: Edit) -> None:
    """Delete the goal that confirms the answer."""
    edit.change(lambda folder: folder.with_field(edit.key, "shown_by", None), undo=noted("You deleted the test."))


def answer_of(part: Part) -> str:
    """Return the key of the right choice, or an empty string."""
    return key_of(part.fields["answer"]) if "answer" in part.fields else ""


def _mapping(part: Part, name: str) -> dict[str, Any]:
    value = part.fields.get(name)
    return {key_of(key): text for key, text in value.items()} if isinstance(value, dict) else {}


def _free_key(choices: dict[str, Any]) -> str:
    keys = (ascii_lowercase[number] if number < len(ascii_lowercase) else f"choice-{number}" for number in count())
    return next(key for key in keys if key not in choices)
