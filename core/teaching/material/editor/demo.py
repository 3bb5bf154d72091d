"""The editor of demos. The open scene shows the cluster as the audience sees it with the caption: after its commands.

A recording adds to a scene and does not replace it, because the first scene can have the demo's set-up.
"""

import textwrap
from dataclasses import replace
from hashlib import sha256
from html import unescape
from typing import Any, ClassVar

from django.utils.html import strip_tags

from core.lib.language import marked, noted, tr
from core.models import Cluster
from core.teaching.demos.presentation import FIRST_LEVEL
from core.teaching.history_scripts.demos import demo_of
from core.teaching.material.editor import recording
from core.teaching.material.editor.commands import Command, commands_of
from core.teaching.material.editor.edit import Edit, EditRefused
from core.teaching.material.editor.editor import Action, Editor
from core.teaching.material.editor.outline import Entry
from core.teaching.material.editor.recording import Recording
from core.teaching.material.editor.step_views import VIEW_FIELDS, posted_view, stored_view
from core.teaching.material.folders.demo import SCENE, VIEW_WORDS, DemoFolder
from core.teaching.material.folders.folder import CARD_KEY, ExerciseFolder, Part
from core.teaching.parsing.text import html
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of

TITLE_MAX = 70  # characters of a caption in the list


class DemoEditor(Editor):
    """Each part is a scene, and its key is its number."""

    template = "material/editor/scene.html"
    card_template = "material/editor/demo_card.html"
    new_parts: ClassVar[dict[str, str]] = {SCENE: marked("Scene")}

    def entries(self, edit: Edit) -> list[Entry]:
        """The start of its caption stands for a scene."""
        return [Entry(part.key, _title_of(part), int(part.key)) for part in edit.folder.parts]

    def actions(self) -> dict[str, Action]:
        """Add the actions for views and past commands."""
        return super().actions() | {"keep-view": _keep_view, "past-commands": _use_past_commands}

    def context(self, edit: Edit) -> dict[str, Any]:
        """Return the form of the open scene, or the offer of past commands."""
        assert isinstance(edit.folder, DemoFolder)
        if edit.key == CARD_KEY:
            return {"source": _source_of(edit), "notes": edit.folder.notes}
        commands = list(map(_folded, _actions_of(edit.part)))
        return {"part": edit.part, "preview": html(edit.part.text), "commands": commands}

    def view(self, edit: Edit) -> dict[str, Any]:
        """A level and its open parts last until a scene sets the next level."""
        view = {"level": FIRST_LEVEL}
        for part in _scenes_until(edit.folder, edit.key):
            lasting = () if "level" in part.fields else ("level", "parts")
            view = {name: view[name] for name in lasting if name in view} | stored_view(part.fields)
        return view

    def position(self, edit: Edit) -> str:
        """Scenes have the same cluster if no command lies between them."""
        commands = [each for part in _scenes_until(edit.folder, edit.key) for each in _actions_of(part)]
        return sha256(repr([(each.text, each.input) for each in commands]).encode()).hexdigest()

    def keep_recording(self, edit: Edit, recorded: Recording) -> None:
        """Add the commands to the scene. The cluster is then already in the scene's new state."""

        def store(folder: ExerciseFolder) -> ExerciseFolder:
            return folder.with_script(edit.key, folder.part(edit.key).script + recorded.script)

        edit.change(store, undo=noted("Recorded."))
        edit.set_state(position={"at": self.position(edit), "cluster": edit.draft.cluster_id})

    def add(self, edit: Edit) -> None:
        """A new scene changes the keys of the later ones, and a recording depends on its key."""
        recording.refuse_while_recording(edit)
        super().add(edit)

    def move(self, edit: Edit) -> None:
        """The scene stays open under its new number."""
        super().move(edit)
        number = int(edit.key) + (-1 if edit.value == "up" else 1)
        edit.key = str(min(max(number, 1), len(edit.folder.parts)))


def _title_of(part: Part) -> str:
    words = unescape(strip_tags(html(part.text)))
    return textwrap.shorten(words, TITLE_MAX, placeholder=" …")


def _actions_of(part: Part) -> list[Command]:
    """Return the commands of a scene, without those that choose its view."""
    return [each for each in commands_of(part.script) if each.text.partition(" ")[0] not in VIEW_WORDS]


def _folded(command: Command) -> Command:
    """A recording looks up names with long expressions, so the list shows those only on request."""
    name, _, expression = command.text.partition(" = ")
    return replace(command, text=f"{name} = …", input=expression) if name.startswith("let ") else command


def _scenes_until(folder: ExerciseFolder, key: str) -> list[Part]:
    return [] if key == CARD_KEY else folder.parts[: folder.index_of(key) + 1]


def _keep_view(edit: Edit) -> None:
    view = posted_view(edit.request)

    def store(folder: ExerciseFolder) -> ExerciseFolder:
        for name in VIEW_FIELDS:
            folder = folder.with_field(edit.key, name, view.get(name))
        return folder

    edit.change(store)
    edit.notice = tr("Your audience sees this view in the scene.")


def _source_of(edit: Edit) -> Cluster | None:
    """Return the cluster that the draft was started from, while it exists and the author may copy it."""
    cluster = Cluster.objects.filter(pk=edit.state("source").get("cluster", 0)).first()
    return cluster if cluster and Permission.KEEP in visitor_of(edit.request).rights(cluster.name) else None


def _use_past_commands(edit: Edit) -> None:
    """Replace the start and the scenes with the history of the source, and keep the title and the description."""
    recording.refuse_while_recording(edit)
    source = _source_of(edit)
    if source is None:
        raise EditRefused(tr("The cluster that this demo was started from no longer exists."))
    script = demo_of(edit.request, source)

    def store(folder: ExerciseFolder) -> ExerciseFolder:
        assert isinstance(folder, DemoFolder)
        changed = folder.with_file_text(folder.file, script)
        for name, value in folder.card.items():
            changed = changed.with_card_field(name, value)
        return changed

    edit.change(store, undo=noted("Your past commands have replaced the scenes."))
    edit.set_state(position=None)
