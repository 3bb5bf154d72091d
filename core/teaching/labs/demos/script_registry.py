"""The built-in demo scripts, which the home page offers."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from functools import cache
from pathlib import Path

from django.http import Http404

from core.lib.language import tr
from core.moved.folders import find_files, locations
from core.teaching.catalog import CATALOG
from core.teaching.labs.course.topics import topics
from core.teaching.labs.demos.script import Script, read_script
from core.teaching.labs.parsing.fields import BadLab
from core.teaching.labs.parsing.translations import Text, read_translations, said_in

SHIPPED = CATALOG / "demos"
ORDER = ("election", "quorum", "rollout", "node", "packet")
"""The order on the home page. Other scripts follow alphabetically."""


class UnknownScript(Http404):
    """The script does not exist. The message lists the available ones."""


def offered() -> list[Script]:
    """Return the scripts, with titles and descriptions in the reader's language."""
    return [replace(each, title=said_in(each.title, each), about=said_in(each.about, each)) for each in demo_scripts()]


def by_topic() -> list[tuple[str, list[Script]]]:
    """Return the title of each topic that has demos, with its `offered` scripts."""
    left = {script.name: script for script in offered()}
    groups = [(tr(topic.title), [left.pop(name) for name in topic.demos if name in left]) for topic in topics()]
    groups.append((tr("Other demos"), list(left.values())))
    return [(title, scripts) for title, scripts in groups if scripts]


def load_script(path: Path) -> Script:
    """Read a script for a check or an export, with the translations in its folder. Raises BadLab."""
    script = read_script(path, is_strict=True)
    folder = SHIPPED if path.parent in locations(SHIPPED) else path.parent
    return replace(script, translations=read_translations(folder, captions_of([script])))


def scripts_beside(path: Path) -> list[Script]:
    """Return a script and the valid ones in its folder, which share its translations. Raises BadLab."""
    others = sorted(set(path.parent.glob("*.txt")) - {path})
    return [read_script(path), *_valid_scripts(others)]


def _valid_scripts(paths: Iterable[Path]) -> list[Script]:
    scripts = []
    for path in paths:
        with suppress(BadLab):
            scripts.append(read_script(path))
    return scripts


def script_files() -> dict[str, Path]:
    """Return the file of each built-in script by name."""
    return {path.stem: path for path in find_files(SHIPPED, "*.txt").values()}


@cache
def demo_scripts() -> tuple[Script, ...]:
    """Return the valid scripts in order. They are part of the program, so each process reads them once."""
    files = script_files()
    names = sorted(files)
    names.sort(key=lambda name: ORDER.index(name) if name in ORDER else len(ORDER))
    scripts = _valid_scripts(files[name] for name in names)
    translations = read_translations(SHIPPED, captions_of(scripts))
    return tuple(replace(script, translations=translations) for script in scripts)


def checked_scripts() -> tuple[Script, ...]:
    """Return `demo_scripts`. Raises BadLab for a file that it has left out."""
    valid = {script.file for script in demo_scripts()}
    for path in script_files().values():
        if path.name not in valid:
            read_script(path)
    return demo_scripts()


def captions_of(scripts: Iterable[Script]) -> list[Text]:
    """Return the translatable texts of the scripts."""
    return [
        Text(script.name, words)
        for script in scripts
        for words in (script.title, script.about, *(act.caption for act in script.acts))
    ]


def script_named(name: str) -> Script:
    """Return one script. Raises UnknownScript."""
    found = {script.name: script for script in demo_scripts()}
    if name not in found:
        raise UnknownScript(tr("unknown demo script {name!r}; choose from: {names}", name=name, names=", ".join(found)))
    return found[name]
