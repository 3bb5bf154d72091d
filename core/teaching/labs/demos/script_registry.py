"""The built-in demo scripts, which the home page offers."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache

from django.http import Http404

from core.lib.language import tr
from core.teaching.catalog import CATALOG
from core.teaching.labs.demos.script import Script, read_script
from core.teaching.labs.parsing.translations import Text, read_translations, said_in

SHIPPED = CATALOG / "demos"
ORDER = ("election", "quorum", "rollout", "node", "packet")
"""The order on the home page. Other scripts follow alphabetically."""


class UnknownScript(Http404):
    """The script does not exist. The message lists the available ones."""


def offered() -> list[Script]:
    """Return the scripts, with titles and descriptions in the reader's language."""
    return [replace(each, title=said_in(each.title, each), about=said_in(each.about, each)) for each in demo_scripts()]


@cache
def demo_scripts() -> tuple[Script, ...]:
    """Return the scripts in order. They are part of the program, so each process reads them once."""
    names = sorted(path.stem for path in SHIPPED.glob("*.txt"))
    names.sort(key=lambda name: ORDER.index(name) if name in ORDER else len(ORDER))
    scripts = [read_script(SHIPPED / f"{name}.txt") for name in names]
    translations = read_translations(SHIPPED, captions_of(scripts))
    return tuple(replace(script, translations=translations) for script in scripts)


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
