"""Proves a demo by playing its scenes."""

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from core.simulator.jobs.client import JobClient
from core.teaching.authoring.mistakes import reworded
from core.teaching.demos.script import Script, normalized, parse_script
from core.teaching.demos.script_registry import load_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.parsing.fields import BadLab, text_of
from core.teaching.scripts.proof import Note, command_message, split_place
from core.teaching.scripts.virtual_cluster import ScriptFailed

SCENE = re.compile(r"(?:scene (\d+): )?(.*)", re.DOTALL)


def proof_notes(path: Path, client: JobClient) -> Iterator[Note]:
    """Run `prove` as a job. Raises JobFailed."""
    return client.results(lambda: (prove, path.resolve()))


def prove(path: Path) -> Iterator[Note]:
    """Yield the result of each scene. The scenes before the script's first mistake are played."""
    script: Script | None
    try:
        script = load_script(path)
        yield from (Note.failed(str(problem)) for problem in script.translations.problems)
    except BadLab as error:
        scene, problem = _split_scene(str(error))
        yield Note.failed(str(error), reworded(problem), step=scene)
        script = _scenes_before(path, error.line) if scene else None
    if script is None:
        return
    try:
        with VirtualDemo(script) as demo:
            for scene, _ in enumerate(filter(None, demo.steps())):
                yield Note.proven(script.file, script.acts[scene].line, scene)
    except ScriptFailed as error:
        scene, problem = _split_scene(str(error))
        yield Note.failed(str(error), command_message(problem), step=scene)


def _split_scene(error: str) -> tuple[int | None, str]:
    """Return the index of the scene that an error names, and the rest of the error."""
    found = SCENE.fullmatch(split_place(error)[2])
    assert found is not None, "the pattern matches any text"
    return int(found[1]) - 1 if found[1] else None, found[2]


def _scenes_before(path: Path, line: int) -> Script | None:
    """Return the script up to the paragraph that has this line."""
    lines = normalized(text_of(path)).split("\n")[:line]
    with suppress(BadLab):
        return parse_script(path, "\n".join(lines).rpartition("\n\n")[0])
    return None
