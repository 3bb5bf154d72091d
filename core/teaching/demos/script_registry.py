"""The demo scripts: the built-in ones, those in an instructor's folder (`up --labs DIR`), and the uploaded ones."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from functools import cache, lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory

from django.conf import settings
from django.http import Http404, HttpRequest

from core.lib.language import phrase, tr
from core.models import DemoRun, ExerciseDraft
from core.teaching.catalog import CATALOG
from core.teaching.demos.script import Script, read_script
from core.teaching.exercise_format.loading.demo_files import has_script_name, script_name, scripts_in
from core.teaching.exercise_format.loading.private_uploads import check_visible
from core.teaching.exercise_format.loading.registry import added_homes, modified
from core.teaching.parsing.fields import BadLab, find_file
from core.teaching.parsing.translations import FILES, Text, read_translations, translate_in
from core.teaching.topics.topics import topics

SHIPPED = CATALOG / "demos"
ORDER = ("election", "quorum", "rollout", "node", "packet")
"""The first scripts of `demo_scripts`. Other scripts follow alphabetically."""
NAME_TAKEN = phrase("{file}: a demo named {name!r} already exists; rename the file")
IN_SUBFOLDER = phrase("{file}: demos in subfolders are not read; move the file up, beside the lab folders")


class UnknownScript(Http404):
    """The script does not exist or is invalid. The message lists no uploads, which can be private."""


def offered() -> list[Script]:
    """Return the built-in scripts, with titles and descriptions in the reader's language."""
    return [
        replace(each, title=translate_in(each.title, each), about=translate_in(each.about, each))
        for each in demo_scripts()
    ]


def by_topic() -> list[tuple[str, list[Script]]]:
    """Return the title of each topic that has demos, with its `offered` scripts."""
    left = {script.name: script for script in offered()}
    groups = [(tr(topic.title), [left.pop(name) for name in topic.demos if name in left]) for topic in topics()]
    groups.append((tr("Other demos"), list(left.values())))
    return [(title, scripts) for title, scripts in groups if scripts]


def load_script(path: Path) -> Script:
    """Read a script, with the translations in its folder. Raises BadLab."""
    script = read_script(path)
    return replace(script, translations=read_translations(path.parent, captions_of([script])))


def scripts_beside(path: Path) -> list[Script]:
    """Return a script and the valid ones in its folder, which share its translations. Raises BadLab."""
    others = sorted(set(filter(has_script_name, path.parent.glob("*"))) - {path})
    return [read_script(path), *_valid_scripts(others)]


def _valid_scripts(paths: Iterable[Path]) -> list[Script]:
    scripts = []
    for path in paths:
        with suppress(BadLab):
            scripts.append(read_script(path))
    return scripts


def script_files() -> dict[str, Path]:
    """Return the file of each built-in script by name."""
    return {path.stem: path for path in sorted(SHIPPED.glob("*.txt"))}


@cache
def demo_scripts() -> tuple[Script, ...]:
    """Return the valid built-in scripts in order. They are part of the program, so each process reads them once."""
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


def added_files(name: str | None = None) -> list[Path]:
    """Return the scripts that are not built in, or only those with this name."""
    return [path for home in added_homes() for path in scripts_in(home, name)]


def misplaced_scripts() -> list[str]:
    """Return a message for each script in a subfolder of an instructor's folder, where it is not read."""
    homes = [Path(folder) for folder in settings.LABS]
    messages: list[str] = []
    for home in homes:
        for folder in sorted([*home.glob("[!.]*/"), *home.glob("[!.]*/[!.]*/")]):
            if folder not in homes:
                messages += (IN_SUBFOLDER.format(file=path.relative_to(home)) for path in scripts_in(folder))
    return messages


def script_file(name: str) -> Path:
    """Return the file of a built-in or added demo, even if it is invalid, or else `name` as a path."""
    return script_files().get(name) or next(iter(added_files(name)), Path(name))


def read_added(paths: Iterable[Path]) -> tuple[list[Script], list[str]]:
    """Return the valid scripts as their files are now, and the errors. A name belongs to its first file."""
    scripts: list[Script] = []
    problems: list[str] = []
    for path in paths:
        if script_file(script_name(path)) != path:
            problems.append(NAME_TAKEN.format(file=path.name, name=script_name(path)))
            continue
        files = [path, *(find_file(path.parent, name) for name in FILES.values())]
        try:
            scripts.append(_read_added(path, tuple(modified(str(file)) for file in files)))
            problems += map(str, scripts[-1].translations.problems[:1])
        except BadLab as error:
            problems.append(str(error))
    return scripts, list(dict.fromkeys(problems))


@lru_cache(256)
def _read_added(path: Path, times: tuple[int, ...]) -> Script:
    """`times` is part of the cache key, so a changed script is read again."""
    return replace(load_script(path), name=script_name(path))


def script_named(name: str, request: HttpRequest | None = None) -> Script:
    """Return one script. Raises UnknownScript, or UnknownLab if it is hidden from the sender of `request`."""
    found = {script.name: script for script in demo_scripts()}
    if name in found:
        return found[name]
    added, _ = read_added(added_files(name))
    if not added:
        raise UnknownScript(tr("unknown demo script {name!r}; choose from: {names}", name=name, names=", ".join(found)))
    if request:
        check_visible(request, added[0].file)
    return added[0]


def script_of_run(run: DemoRun) -> Script:
    """Return the script of a running demo, which can be a draft that its author is trying. Raises UnknownScript."""
    draft = ExerciseDraft.objects.filter(trial_cluster=run.cluster_id).only("name", "archive").first()
    try:
        return script_of_draft(draft) if draft else script_named(run.script)
    except BadLab as error:
        raise UnknownScript(str(error)) from None


def script_of_draft(draft: ExerciseDraft) -> Script:
    """Return the script of a demo's draft. Raises BadLab."""
    return _read_files(draft.name, tuple(draft.files.items()))


@lru_cache(16)
def _read_files(name: str, files: tuple[tuple[str, bytes], ...]) -> Script:
    with TemporaryDirectory(prefix="demo-") as folder:
        for file, content in files:
            Path(folder, Path(file).name).write_bytes(content)
        return load_script(Path(folder, f"{name}.txt"))
