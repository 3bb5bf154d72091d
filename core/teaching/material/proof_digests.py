"""Hashes all that the replay of a draft depends on, so that an edit of only prose keeps the earlier result."""

from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import Any

from core.lib.releases import CURRENT_RELEASE
from core.teaching.authoring.checking import check_lab
from core.teaching.authoring.mistakes import unfinished_steps
from core.teaching.demos.script_registry import load_script
from core.teaching.material.folders.folder import ExerciseFolder
from core.teaching.parsing.problems import BadLab

CARD_PROSE = frozenset({"title", "about", "minutes", "concepts"})
STEP_PROSE = frozenset({"ask", "hints", "result", "if_skipped"})  # not the title, which results quote


def replay_digest(folder: ExerciseFolder, path: Path) -> str:
    """Return the hash, or "" if the draft needs a proof after any edit. `path` has the same files as `folder`.

    That applies to a draft with a mistake, and to a drill, whose ticket decides which files a student gets.
    """
    inputs = {"lab": _lab_inputs, "demo": _demo_inputs}[folder.kind](path) if folder.kind != "drill" else None
    if inputs is None:
        return ""
    parts = [(part.key, part.kind, _without(part.fields, STEP_PROSE), part.script) for part in folder.parts]
    everything = CURRENT_RELEASE, _without(folder.card, CARD_PROSE), parts, inputs
    return sha256(repr(everything).encode()).hexdigest()


def _lab_inputs(path: Path) -> object:
    """A task stays open while an object that its text names has a broken reference."""
    lab, mistakes = check_lab(path, is_trusted=True)
    if lab is None or mistakes or any(unfinished_steps(lab)):
        return None
    solutions = [each.read_bytes() for each in sorted(path.glob("solution.txt", case_sensitive=False))]
    return lab.beginning, [step.subjects for step in lab.steps], solutions


def _demo_inputs(path: Path) -> object:
    try:
        script = load_script(path)
    except BadLab:
        return None
    return None if script.translations.problems else (script.beginning, script.pauses_scenes)


def _without(fields: Mapping[str, Any], names: frozenset[str]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if name not in names}
