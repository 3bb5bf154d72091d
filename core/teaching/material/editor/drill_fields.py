"""The text fields of a drill. Pure."""

import re

from core.teaching.material.editor.fields import TextField, list_in, part_field
from core.teaching.material.folders.folder import ExerciseFolder, Part

CLUE = {"run": "", "shows": "", "say": ""}
CLUE_FIELD = re.compile(rf"path\.([0-9]{{1,2}})\.({'|'.join(CLUE)})")


def lines_of(part: Part, name: str) -> str:
    """Return a list with one entry on each line."""
    return "\n".join(" ".join(str(entry).split()) for entry in list_in(part.fields, name))


def clues_of(part: Part) -> list[dict[str, object]]:
    """Return the commands of a debrief's path."""
    return [each if isinstance(each, dict) else {"run": each} for each in list_in(part.fields, "path")]


def drill_field(name: str) -> TextField | None:
    """Return the field that a template calls `name`, if only drills have it."""
    if found := CLUE_FIELD.fullmatch(name):
        return _clue_field(int(found[1]), found[2])
    return FIELDS.get(name)


def _list_field(name: str, *, if_empty: list[str] | None = None) -> TextField:
    def write(folder: ExerciseFolder, key: str, text: str) -> ExerciseFolder:
        entries = [line.strip() for line in text.splitlines() if line.strip()]
        return folder.with_field(key, name, entries or if_empty)

    return TextField(read=lambda folder, key: lines_of(folder.part(key), name), write=write)


def _clue_field(index: int, name: str) -> TextField:
    """The entry after the last is empty, and writing it extends the path."""

    def read(folder: ExerciseFolder, key: str) -> object:
        clues = clues_of(folder.part(key))
        return clues[index].get(name) if index < len(clues) else ""

    def write(folder: ExerciseFolder, key: str, text: str) -> ExerciseFolder:
        clues = clues_of(folder.part(key))
        old = clues[index] if index < len(clues) else CLUE
        clues[index : index + 1] = [{**old, name: text}]
        while clues and not any(clues[-1].values()):
            clues.pop()
        return folder.with_field(key, "path", clues)

    return TextField(read, write)


FIELDS = {
    "script": TextField(
        read=lambda folder, key: folder.part(key).script,
        write=lambda folder, key, text: folder.with_script(key, text),
    ),
    "cause": part_field("cause", is_line=True),
    "prevention": part_field("prevention"),
    "object": _list_field("object", if_empty=[]),
    "others": _list_field("others"),
    "allow": _list_field("allow"),
    "changes": _list_field("changes"),
}
