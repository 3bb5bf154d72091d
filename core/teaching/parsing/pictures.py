"""Finds the pictures of a lesson in the lab's folder, and recognizes their format by their content."""

import os
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from unicodedata import normalize
from xml.parsers import expat

from django.urls import reverse
from django.utils.crypto import salted_hmac

SALT = "core.labs.parsing.pictures"
PICTURE_MAX = 1024 * 1024  # bytes
SUFFIXES = (".png", ".jpg", ".jpeg", ".gif", ".webp", ".svg")
SIGNATURES = {
    "image/png": re.compile(rb"\x89PNG\r\n\x1a\n....IHDR.*IEND", re.DOTALL),
    "image/jpeg": re.compile(rb"\xff\xd8\xff.*\xff\xd9", re.DOTALL),
    "image/gif": re.compile(rb"GIF8[79]a"),
    "image/webp": re.compile(rb"RIFF....WEBPVP8", re.DOTALL),
}
SVG, SVG_ROOT = "image/svg+xml", "http://www.w3.org/2000/svg svg"
ELSEWHERE = re.compile(r"^/|^[a-z][a-z0-9+.-]*:|(^|/)\.\.(/|$)")

NOT_IN_FOLDER = "must be a file in the lab's folder"
NO_PICTURE = "is not a complete PNG, JPEG, GIF, WebP or SVG file; an SVG needs its xmlns attribute, and no entities"


class BadPicture(ValueError):
    """The message continues the sentence "the picture NAME …"."""


@dataclass(frozen=True, slots=True)
class Picture:
    """A file that the lesson gives as `source`."""

    folder: Path
    source: str

    @property
    def key(self) -> str:
        """The last segment of its URL. Nobody can guess it, because a picture in a hint can give an answer away."""
        return salted_hmac(SALT, f"{self.folder.name}/{self.source}", algorithm="sha256").hexdigest()[:32]

    def read(self) -> tuple[bytes, str]:
        """Return the content and its media type. Raises BadPicture."""
        try:
            with self._find().open("rb") as file:
                content = file.read(PICTURE_MAX + 1)
        except OSError as error:
            raise BadPicture(f"cannot be read: {error.strerror}") from None
        if len(content) > PICTURE_MAX:
            raise BadPicture(f"is too large; the limit is {PICTURE_MAX // 1024} KiB")
        return content, media_type(content)

    def _find(self) -> Path:
        path, typed = self.folder, self.source.replace("\\", "/")
        if ELSEWHERE.search(typed.lower()):
            raise BadPicture(NOT_IN_FOLDER)
        if not typed.lower().endswith(SUFFIXES):
            raise BadPicture(f"must have one of these extensions: {', '.join(SUFFIXES)}")
        for part in (each for each in typed.split("/") if each not in ("", ".")):
            names = [name for name in os.listdir(path) if comparable(name) == comparable(part)]
            if not names:
                raise BadPicture("is not in the lab's folder")
            path /= part if part in names else min(names)
        if not path.is_file() or not path.resolve().is_relative_to(self.folder.resolve()):
            raise BadPicture(NOT_IN_FOLDER)
        return path


def comparable(name: str) -> str:
    """Return a file name without the differences that macOS and Windows ignore: case and Unicode form."""
    return normalize("NFC", normalize("NFD", name).casefold())


def media_type(content: bytes) -> str:
    """Return the media type of a picture. Raises BadPicture."""
    for name, signature in SIGNATURES.items():
        if signature.match(content):
            return name
    if _is_svg(content):
        return SVG
    raise BadPicture(NO_PICTURE)


def _is_svg(content: bytes) -> bool:
    def refuse(*_: object) -> None:
        raise ValueError("entities can expand without limit")

    elements: list[str] = []
    parser = expat.ParserCreate(namespace_separator=" ")
    parser.StartElementHandler, parser.EntityDeclHandler = lambda name, _: elements.append(name), refuse
    with suppress(expat.ExpatError, ValueError, LookupError):
        parser.Parse(content, True)
        return elements[0] == SVG_ROOT
    return False


def picture_urls(pictures: Mapping[str, Picture], cluster_name: str) -> dict[str, str]:
    """Return the URL of each picture on the lab page of a cluster."""
    return {source: reverse("lab-picture", args=[cluster_name, each.key]) for source, each in pictures.items()}
