"""The text fields of the editor, and how a save is merged with one from another tab. Pure.

Each save has the texts that the browser believes to be stored. If another text is stored, the field keeps both.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from core.lib.language import tr
from core.teaching.material.editor.edit import EditRefused
from core.teaching.material.folders.folder import ExerciseFolder

TEXT_MAX = 50_000  # characters


@dataclass(frozen=True, slots=True)
class TextField:
    """Reads and writes one text of the part with a given key. Both functions can raise EditRefused."""

    read: Callable[[ExerciseFolder, str], object]
    write: Callable[[ExerciseFolder, str, str], ExerciseFolder]
    is_line: bool = False

    def normalized(self, value: object) -> str:
        """Return a text without the differences that a form or a file adds."""
        text = "" if value is None else str(value)
        lines = text.replace("\r\n", "\n").replace("\r", "\n").rstrip().lstrip("\n")
        return lines.replace("\n", " ").strip() if self.is_line else lines


def saved(
    folder: ExerciseFolder, key: str, field: TextField, text: str, known: Sequence[str]
) -> tuple[ExerciseFolder, str]:
    """Return the folder with `text`, and what the field keeps before it after a conflict. Raises EditRefused.

    `known` starts with the text that the author began to edit. The texts of saves that got no response follow.
    """
    if len(text) > TEXT_MAX:
        raise EditRefused(tr("A text can have at most {limit} characters.", limit=TEXT_MAX))
    stored = field.normalized(field.read(folder, key))
    text = field.normalized(text)
    known = [field.normalized(each) for each in known]
    if text == stored or known == [text]:
        return folder, ""
    if stored in known or not stored:
        return field.write(folder, key, text), ""
    separator = " / " if field.is_line else "\n\n"
    is_merged = any(each and stored.endswith(separator + each) for each in [text, *known[1:]])
    other = _without_own_text(stored, separator, [text, *known[1:]]) if is_merged else stored
    kept = other + separator if text else other
    return field.write(folder, key, kept + text), kept


def _without_own_text(stored: str, separator: str, sent: Sequence[str]) -> str:
    """An earlier attempt of this save has merged the texts, but its response was lost."""
    return min((stored.removesuffix(separator + each) for each in sent), key=len)


TEXT = TextField(
    read=lambda folder, key: folder.part(key).text,
    write=lambda folder, key, text: folder.with_text(key, text),
)


def part_field(name: str, *, is_line: bool = False, is_optional: bool = False) -> TextField:
    """Return a field of a part. An optional one is removed when it is empty."""
    return TextField(
        read=lambda folder, key: folder.part(key).fields.get(name),
        write=lambda folder, key, text: folder.with_field(key, name, None if is_optional and not text else text),
        is_line=is_line,
    )


def card_field(name: str) -> TextField:
    """Return a one-line field of the whole exercise."""
    return TextField(
        read=lambda folder, key: folder.card.get(name),
        write=lambda folder, key, text: folder.with_card_field(name, text),
        is_line=True,
    )


def card_number(name: str) -> TextField:
    """Return a field of the whole exercise that has a whole number. The proof reports any other text."""

    def write(folder: ExerciseFolder, key: str, text: str) -> ExerciseFolder:
        is_number = text.isascii() and text.isdigit() and len(text) < 10
        return folder.with_card_field(name, int(text) if is_number else text)

    return TextField(read=lambda folder, key: folder.card.get(name), write=write, is_line=True)


def list_item(name: str, index: int) -> TextField:
    """Return an item of a part's list. The one after the last is empty, and writing it extends the list."""

    def read(folder: ExerciseFolder, key: str) -> object:
        items = list_in(folder.part(key).fields, name)
        return items[index] if index < len(items) else ""

    def write(folder: ExerciseFolder, key: str, text: str) -> ExerciseFolder:
        items = list_in(folder.part(key).fields, name)
        items[index : index + 1] = [text]
        while items and not items[-1]:
            items.pop()
        return folder.with_field(key, name, items or None)

    return TextField(read, write)


def list_in(fields: dict[str, Any], name: str) -> list[Any]:
    """Return a copy of a list. An uploaded file can have any type there."""
    value = fields.get(name)
    if isinstance(value, list):
        return list(value)
    return [] if value is None else [value]
