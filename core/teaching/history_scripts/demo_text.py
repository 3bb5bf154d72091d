"""Writes the text of a saved demo."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

import yaml

from core.lib.kube.cluster_options import OPTION_FLAGS
from core.lib.language import tr
from core.lib.releases import CURRENT_RELEASE
from core.teaching.history_scripts.capture import Capture

ASSIGNMENTS = re.compile(
    r"""(?:(?:export |alias )?\w+=(?:\$\((?:[^()]|\([^()]*\))*\)|"[^"]*"|'[^']*'|[^\s;&|])*+[; ]*)*+"""
)
QUOTED = re.compile(r""""[^"]*"|'[^']*'|\$\(.*\)""", re.DOTALL)
ASSIGNED_NAME = re.compile(r"(?:^|[; ])(\w+)=")
FIRST_WORDS = re.compile(r"(?:[\w./,:|;'~$%& -]|(?<!\$)\{my(?:member|pod|node|ip|port)[a-j]*\}){1,70}(?!\S)")


@dataclass(slots=True)
class Scene:
    """A command of the script, with the hidden commands around it. The further lines of a command are its input."""

    command: str
    before: list[str] = field(default_factory=list)
    after: list[str] = field(default_factory=list)
    fallbacks: dict[str, list[str]] = field(default_factory=dict)  # what replaces a command of `before` if it fails
    placeholders: dict[str, str] = field(default_factory=dict)  # such as LEADER, by the `let` that it can replace
    status: int | None = 0  # with which the command ended for the user, or None if that is unknown
    has_error: bool = False  # whether it printed an error of kubectl for the user
    was_retried: bool = False
    error: str = ""  # the expected output, if the command fails
    omission: str = ""  # why the script does not include the command

    @property
    def summary(self) -> str:
        """The start of the command, without anything that a caption would interpret."""
        if ASSIGNMENTS.fullmatch(self.command):
            return " ".join(f"{name}=…" for name in ASSIGNED_NAME.findall(QUOTED.sub("", self.command)))
        start = found[0] if (found := FIRST_WORDS.match(ASSIGNMENTS.sub("", self.command, count=1))) else ""
        return start if start == self.command else f"{start} …".lstrip()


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
    comments = "".join(
        f"# {tr('Not included: {what}', what=' '.join(note.split()))}\n" for note in dict.fromkeys(notes)
    )
    head = f"# {tr('My demo')}\n# {tr('Saved from the commands and faults of a cluster.')}\n"
    return "\n".join([head, cluster_paragraph(start, comments), *_scenes(scenes)])


def cluster_paragraph(start: Capture, comments: str = "") -> str:
    """Return the `cluster` command, whose input is the comments and the manifest."""
    shape = f"--members {start.members} --workers {start.workers} --profile {start.profile} --layout {start.layout}"
    shape += "".join(f" {OPTION_FLAGS[name]} {value}".lower() for name, value in start.options.items())
    manifest = yaml.safe_dump_all(start.objects, sort_keys=False)
    return _lines(f"cluster {shape} --release {CURRENT_RELEASE}\n{comments}{manifest}")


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
        yield f"{_lines(*pending, scene.command)}{scene.error}{_lines(*scene.after)}# {caption}\n"
        pending = []


def _lines(*commands: str) -> str:
    return "".join("> " + "\n| ".join(command.splitlines()) + "\n" for command in commands)
