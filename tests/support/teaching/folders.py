"""Opens exercises for the tests of the editor's folders."""

from pathlib import Path

from core.teaching import catalog
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.material.folders.on_disk import written
from core.teaching.material.folders.opening import open_folder

CATALOG = Path(catalog.__file__).parent
AWKWARD_TEXTS = [
    *("", " ", "---", "a: b", "a #b", "# a", 'it\'s "so"', "{{app}}", "{{ .x }}", "🚀 größer", "> quoted", "| a"),
    *("yes", "null", "3", "1.20", "2026-01-01", "- a", "[a", "*a", "&a b", "!a", "%a", "...", "a\\", " a ", "a\tb"),
    *("a\nb", "a\n\nb\n", "a\n---\nb", "a \nb", "  a\nb", "a\n# b\n", "---\nkind: act\ntitle: a\n---\nb"),
    *("a\n---\ntitle: b", "a\n ---\nkind: act", "```\n---\nkind: explain\n```", "```\nopen", "a\n> next\n- b"),
    "```\nkind: Pod\n---\napiVersion: v1\nkind: Pod\n```",
]


def files_in(path):
    return {file.relative_to(path).as_posix(): file.read_bytes() for file in path.rglob("*") if file.is_file()}


def built_in(name):
    return open_folder("lab", files_in(CATALOG / "labs" / name))


def loaded(folder):
    with written("sample", folder.files) as path:
        return read_lab(path)


def saved_unchanged(folder):
    for name, value in folder.card.items():
        folder = folder.with_card_field(name, value)
    for part in folder.parts:
        folder = folder.with_text(part.key, part.text).with_script(part.key, part.script).moved(part.key, 0)
        for name, value in part.fields.items():
            folder = folder.with_field(part.key, name, value)
    return folder
