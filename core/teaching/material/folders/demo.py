"""Edits a demo script. A scene has no id, so its key is its number."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import accumulate
from pathlib import PurePath
from typing import Any, Self

from core.lib.language import tr
from core.teaching.demos.script import caption
from core.teaching.demos.virtual import SCENES_MAX
from core.teaching.exercise_format.loading.demo_files import has_script_name
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.demo_text import cluster_paragraph
from core.teaching.material.folders.folder import CannotEdit, ExerciseFolder, Files, Part, reordered
from core.teaching.material.folders.scene_blocks import COMMENT_MARK, Paragraph, as_comments, split_paragraphs
from core.teaching.material.folders.text_files import lines_of, terminated, typed_text
from core.teaching.parsing.translations import Text
from core.teaching.scripts.scenario import parse

SCENE = "scene"
FIRST_SCENE = 2  # the paragraphs before it have the title and the cluster
WORD_FIELDS = ("layout", "level", "browse")
LIST_FIELDS = ("focus", "highlight", "parts")
VIEW_WORDS = (*WORD_FIELDS, *LIST_FIELDS)
"""The commands that choose the view. They are also the fields of a scene."""


class DemoFolder(ExerciseFolder):
    """The card has `title` and `about`. The text of a scene is its caption."""

    kind = "demo"

    @classmethod
    def new_files(cls, name: str, title: str, start: Capture) -> Files:
        """Return a demo whose only scene has the set-up of the `start`."""
        head = _head(title, "")
        setup = "".join(f"> {command}\n" for command in start.setup)
        scene = Paragraph(commands=setup).with_text(tr("This is the cluster."))
        return {f"{name}.txt": f"{head}\n{cluster_paragraph(start)}{scene}".encode()}

    @cached_property
    def file(self) -> str:
        """The name of the script."""
        return min((name for name in self.files if has_script_name(PurePath(name))), default="demo.txt")

    @cached_property
    def card(self) -> dict[str, Any]:
        """The first line is the title, and the rest of its paragraph is the description."""
        if not self._has_header:
            return {}
        title, _, about = COMMENT_MARK.sub("", self._paragraphs[0].comments).partition("\n")
        return {"title": title, "about": about.strip("\n")}

    @cached_property
    def parts(self) -> list[Part]:
        """The scenes. If the title or the cluster is missing, there are none."""
        return [
            Part(str(number), SCENE, _view_of(scene.commands), scene.text, terminated(scene.commands))
            for number, scene in enumerate(self._scenes, 1)
        ]

    @property
    def notes(self) -> list[str]:
        """The comments before the manifest. A script of past commands lists there what it leaves out."""
        found = re.match(r".*\n((?:\| #.*\n)*)", self._paragraphs[1].commands) if self._has_header else None
        return [line.removeprefix("| #").strip() for line in lines_of(found[1])] if found else []

    def key_at(self, file: str, line: int) -> str | None:
        """Return the number of the scene at a line of the script."""
        if file != self.file or not self._scenes:
            return None
        ends = list(accumulate(len(lines_of(str(each))) for each in self._paragraphs))
        number = sum(end < line for end in ends[FIRST_SCENE - 1 : -1])
        return str(number) if number else None

    def with_card_field(self, name: str, value: Any) -> Self:
        """Set the title or the description."""
        self._check_header()
        if name not in self.card:
            raise CannotEdit(tr("A demo has no field {name}.", name=name))
        if value == self.card[name]:
            return self
        head, *others = self._paragraphs
        comments = _head(**self.card | {name: "" if value is None else str(value)})
        return self._with_paragraphs([replace(head, comments=comments), *others])

    def with_field(self, key: str, name: str, value: Any) -> Self:
        """Replace the commands of a scene that are called `name`, which is one of VIEW_WORDS."""
        part = self.part(key)
        if name not in VIEW_WORDS:
            raise CannotEdit(tr("A demo has no field {name}.", name=name))
        if value == part.fields.get(name):
            return self
        words = " ".join(map(str, value) if isinstance(value, list | tuple) else [str(value or "")]).split()
        others = re.sub(rf"(?m)^> {name} .*\n", "", part.script)
        commands = f"{others}> {name} {' '.join(words)}\n" if words else others
        return self._with_scene(key, replace(self._scene(key), commands=commands))

    def with_text(self, key: str, text: str) -> Self:
        """Set the caption of a scene."""
        return self._with_scene(key, self._scene(key).with_text(text))

    def with_script(self, key: str, script: str) -> Self:
        """Set all commands of a scene, with those for its view."""
        return self._with_scene(key, self._scene(key).with_commands(script))

    def with_new_part(self, part_kind: str, after: str | None = None) -> tuple[Self, str]:
        """Add an empty scene after the scene `after`, or at the end."""
        self._check_header()
        assert part_kind == SCENE, "a demo has no other parts"
        if len(self._scenes) >= SCENES_MAX:
            raise CannotEdit(tr("A demo can have at most {count} scenes.", count=SCENES_MAX))
        index = len(self._scenes) if after is None else self.index_of(after) + 1
        return self._with_scenes([*self._scenes[:index], Paragraph(), *self._scenes[index:]]), str(index + 1)

    def without(self, key: str) -> Self:
        """Remove a scene, unless it is the only one."""
        index = self.index_of(key)
        if len(self._scenes) == 1:
            raise CannotEdit(tr("A demo needs at least one scene. Add another one first."))
        return self._with_scenes([*self._scenes[:index], *self._scenes[index + 1 :]])

    def moved(self, key: str, offset: int) -> Self:
        """Move a scene by `offset` places. Its key changes with its place."""
        return self._with_scenes(reordered(self._scenes, self.index_of(key), offset))

    def playable_until(self, key: str | None) -> Self:
        """Return the commands up to the end of a scene, or none. Captions are left out, because they can be invalid."""
        scenes = self._scenes[: self.index_of(key) + 1] if key else [Paragraph()]
        return self._with_scenes([scene.with_text("") for scene in scenes])

    @cached_property
    def _split(self) -> tuple[list[Paragraph], str]:
        return split_paragraphs(self.file_text(self.file))

    @property
    def _paragraphs(self) -> list[Paragraph]:
        return self._split[0]

    @property
    def _has_header(self) -> bool:
        found = self._paragraphs
        return len(found) >= FIRST_SCENE and not found[0].commands and found[1].commands.startswith("> cluster")

    @property
    def _scenes(self) -> list[Paragraph]:
        return self._paragraphs[FIRST_SCENE:] if self._has_header else []

    def _check_header(self) -> None:
        if not self._has_header:
            raise CannotEdit(tr("The script has no title or no cluster. Download it and correct it."))

    def _scene(self, key: str) -> Paragraph:
        return self._scenes[self.index_of(key)]

    def _with_scene(self, key: str, scene: Paragraph) -> Self:
        index = self.index_of(key)
        return self._with_scenes([*self._scenes[:index], scene, *self._scenes[index + 1 :]])

    def _with_scenes(self, scenes: Sequence[Paragraph]) -> Self:
        return self._with_paragraphs([*self._paragraphs[:FIRST_SCENE], *scenes])

    def _with_paragraphs(self, paragraphs: Sequence[Paragraph]) -> Self:
        if paragraphs == self._paragraphs:
            return self
        text = "".join(terminated(str(each)) for each in paragraphs) + self._split[1]
        folder = self.with_file_text(self.file, text)
        if len(folder._paragraphs) != len(paragraphs):
            raise CannotEdit(tr("This change would join two scenes. Check that each here-document ends."))
        return folder

    def _translatable(self, fields: Mapping[str, Any]) -> Iterator[Text]:
        return (Text(name, _as_shown(fields[name])) for name in ("title", "about") if name in fields)

    def _text_of(self, part: Part) -> Text:
        return Text(part.key, _as_shown(part.text))


def _head(title: str, about: str) -> str:
    return as_comments(typed_text(title).replace("\n", " ")) + as_comments(typed_text(about))


def _as_shown(text: str) -> str:
    return caption(parse(as_comments(text)))


def _view_of(script: str) -> dict[str, Any]:
    view: dict[str, Any] = {}
    for exchange in parse(script):
        word, _, argument = exchange.command.partition(" ")
        if word in WORD_FIELDS:
            view[word] = argument.strip()
        elif word in LIST_FIELDS:
            earlier = [] if word == "parts" else view.get(word, [])
            view[word] = [*earlier, *argument.split()]
    return view
