"""Writes the text of a saved demo."""

from collections.abc import Iterator
from dataclasses import replace

import yaml

from core.lib.kube.cluster_options import OPTION_FLAGS
from core.lib.language import tr
from core.lib.releases import CURRENT_RELEASE
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.scenes import ASSIGNMENTS, Scene, omission_notes, script_lines


def join_assignments(scenes: list[Scene]) -> Iterator[Scene]:
    """Move each line that only sets variables or aliases to the next scene, if there is one."""
    before: list[str] = []
    fallbacks: dict[str, list[str]] = {}
    last = next((scene for scene in reversed(scenes) if not scene.omission), None)
    for scene in scenes:
        before += scene.before
        fallbacks |= scene.fallbacks
        if scene.omission or scene is last or not ASSIGNMENTS.fullmatch(scene.command):
            yield replace(scene, before=before, fallbacks=fallbacks)
            before, fallbacks = [], {}
        else:
            before += [scene.command, *scene.after]
            if scene.status != 0:
                fallbacks[scene.command] = [f"{scene.command.rstrip('; ')} || true"]


def script_text(start: Capture, scenes: list[Scene], notes: list[str]) -> str:
    """Return the script. What it omits is listed in comments of its manifest, which no audience sees."""
    notes = [*(f"{scene.summary}: {scene.omission}" for scene in scenes if scene.omission), *notes]
    comments = "".join(f"# {note}\n" for note in omission_notes(notes))
    head = f"# {tr('My demo')}\n# {tr('Saved from the commands and faults of a cluster.')}\n"
    return "\n".join([head, cluster_paragraph(start, comments), *_scenes(scenes)])


def cluster_paragraph(start: Capture, comments: str = "") -> str:
    """Return the `cluster` command, whose input is the comments and the manifest."""
    shape = f"--members {start.members} --workers {start.workers} --profile {start.profile} --layout {start.layout}"
    shape += "".join(f" {OPTION_FLAGS[name]} {value}".lower() for name, value in start.options.items())
    manifest = yaml.safe_dump_all(start.objects, sort_keys=False)
    return script_lines(f"cluster {shape} --release {CURRENT_RELEASE}\n{comments}{manifest}")


def _scenes(scenes: list[Scene]) -> Iterator[str]:
    """The next scene takes over the files, names and waits of an omitted one."""
    pending: list[str] = []
    for scene in scenes:
        pending += scene.before
        if scene.omission:
            pending += scene.after
            continue
        caption = (
            tr("`{command}` fails.", command=scene.summary)
            if scene.error
            else tr("Run `{command}`.", command=scene.summary)
        )
        yield f"{script_lines(*pending, scene.command)}{scene.error}{script_lines(*scene.after)}# {caption}\n"
        pending = []
