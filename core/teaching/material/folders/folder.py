"""The files of an exercise as the editor sees them: a card, and a list of parts."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from types import MappingProxyType
from typing import Any, ClassVar, Self

from core.lib.language import tr
from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.text_files import decoded, encoded
from core.teaching.material.folders.translated import is_translated, translated_messages
from core.teaching.parsing.fields import BYTES_MAX
from core.teaching.parsing.translations import FILES, Text

type Files = Mapping[str, bytes]

CARD_KEY = ""  # stands for the card among the keys of parts


class CannotEdit(ValueError):
    """The edit is refused, and nothing has changed. The message is for the author."""


class UnknownPart(CannotEdit, KeyError):
    """No part has this key, for example because the author removed it in another tab."""

    def __str__(self) -> str:
        return tr("This part of the exercise no longer exists. Reload the page.")


@dataclass(frozen=True, slots=True)
class Part:
    """A step or a scene. The `key` of a lab's step is its id. Each line of `script` ends with a line feed."""

    key: str
    kind: str
    fields: dict[str, Any]
    text: str = ""
    script: str = ""


class ExerciseFolder(ABC):
    """Immutable: each edit returns a new folder, or raises CannotEdit."""

    kind: ClassVar[str]

    def __init__(self, files: Files) -> None:
        self.files: Files = MappingProxyType(dict(files))

    @classmethod
    @abstractmethod
    def new_files(cls, name: str, title: str, start: Capture) -> Files:
        """Return the files of a new exercise that begins with the cluster `start`."""

    @property
    @abstractmethod
    def card(self) -> dict[str, Any]:
        """The fields of the whole exercise."""

    @property
    @abstractmethod
    def parts(self) -> list[Part]:
        """The steps or scenes, in their order."""

    @abstractmethod
    def key_at(self, file: str, line: int) -> str | None:
        """Return the key of the part that a line of a file belongs to. Lines count from 1."""

    @abstractmethod
    def with_card_field(self, name: str, value: Any) -> Self:
        """Set a field of the card. None removes it."""

    @abstractmethod
    def with_field(self, key: str, name: str, value: Any) -> Self:
        """Set a field of a part. None removes it."""

    @abstractmethod
    def with_text(self, key: str, text: str) -> Self:
        """Set the Markdown of a part. Empty lines around it are not stored."""

    @abstractmethod
    def with_script(self, key: str, script: str) -> Self:
        """Set the commands of a part."""

    @abstractmethod
    def with_new_part(self, part_kind: str, after: str | None = None) -> tuple[Self, str]:
        """Add a part after the part `after`, or at the end. Also return its key."""

    @abstractmethod
    def without(self, key: str) -> Self:
        """Remove a part."""

    @abstractmethod
    def moved(self, key: str, offset: int) -> Self:
        """Move a part by `offset` places, but not beyond the first or the last."""

    @abstractmethod
    def _translatable(self, fields: Mapping[str, Any]) -> Iterable[Text]:
        """Return the texts to translate among the fields of the card or of a part."""

    def _text_of(self, part: Part) -> Text:
        """Return the text of a part as its translator sees it."""
        return Text(part.key, part.text)

    @property
    def title(self) -> str:
        """The title of the exercise, or an empty string."""
        return str(self.card.get("title") or "")

    def part(self, key: str) -> Part:
        """Raises UnknownPart."""
        return self.parts[self.index_of(key)]

    def index_of(self, key: str) -> int:
        """Return the place of a part, counted from 0. Raises UnknownPart."""
        for index, part in enumerate(self.parts):
            if part.key == key:
                return index
        raise UnknownPart(key)

    @cached_property
    def outdated_translations(self) -> frozenset[str]:
        """The keys of the parts, and CARD_KEY, with a text that one of the folder's translations lacks."""
        catalogs = [translated_messages(text) for text in map(self.file_text, FILES.values())]
        texts = {part.key: [self._text_of(part), *self._translatable(part.fields)] for part in self.parts}
        texts[CARD_KEY] = list(self._translatable(self.card))
        return frozenset(
            key
            for key, own in texts.items()
            for catalog in catalogs
            if catalog and not all(is_translated(text, catalog) for text in own)
        )

    def file_text(self, name: str) -> str:
        """Return the text of a file, or an empty string if it is missing."""
        return decoded(self.files.get(self._stored_name(name), b""))

    def with_file_text(self, name: str, text: str) -> Self:
        """Change a file. Its other lines keep their bytes."""
        if text == self.file_text(name):
            return self
        original = self.files.get(self._stored_name(name), b"")
        data = encoded(text, original)
        if len(data) > max(BYTES_MAX, len(original)):
            size = BYTES_MAX // 1024
            raise CannotEdit(
                tr("This change would make {file} larger than {size} KiB. Shorten it.", file=name, size=size)
            )
        return type(self)({**self.files, self._stored_name(name): data})

    def _stored_name(self, name: str) -> str:
        """As for the loader, a file's name may be in any case."""
        if name in self.files:
            return name
        return min((each for each in self.files if each.lower() == name), default=name)


def reordered[T](items: Iterable[T], index: int, offset: int) -> list[T]:
    """Return the items with the one at `index` moved by `offset` places."""
    result = list(items)
    item = result.pop(index)
    result.insert(max(index + offset, 0), item)
    return result
