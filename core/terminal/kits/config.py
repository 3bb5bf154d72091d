"""Reads and checks `kit.toml`. docs/reference/kits.md describes its tables."""

import json
import posixpath
import re
import tomllib
import zlib
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from core.kubernetes.runtime.catalog import repository_named
from core.kubernetes.runtime.descriptions.configmaps import check_description, name_in
from core.kubernetes.runtime.descriptions.parser import dotted, line_of
from core.kubernetes.runtime.descriptions.values import InvalidValue
from core.lib.apimachinery.pasting import toml_message
from core.lib.kube.aliases import Aliases
from core.lib.language import marked, tr, translate_noted
from core.simulator.engine.files import TOO_LARGE, BadText, decode_text
from core.terminal.kits.addresses import address_of, remote_of
from core.terminal.kits.aliases import read_aliases
from core.terminal.kits.entries import BadFiles

FILE_NAME = "kit.toml"
SIZE_MAX = 512 << 10
TABLES = ("git", "urls", "helm", "images", "aliases")
URL = re.compile(r"(?:(?:https?|oci|ssh|git)://|[\w.-]+@)\w\S*", re.IGNORECASE)

NOT_A_TABLE = marked("{key} is not one of the tables {tables}")
NOT_A_MAPPING = marked('write a URL and a path, both in quotation marks: "https://example.com/app.yaml" = "app.yaml"')
NO_PATH = marked("the kit has no file or directory {path}")
NO_DIRECTORY = marked("{path} must be a directory")
TWICE = marked("{key} is listed twice")
NO_DESCRIPTION = marked("the image {name} needs a table of keys, or the path of a file in the kit")


@dataclass(slots=True)
class Config:
    """Paths in the kit by address; the root is the empty path. `git` is by remote and branch, which can be empty.

    `images` has the text of each description, by the last part of the image's name. If descriptions share that part,
    each gets a suffix, and only `aliases.described` leads to it.
    """

    git: dict[tuple[str, str], str] = field(default_factory=dict)
    urls: dict[str, str] = field(default_factory=dict)
    helm: dict[str, str] = field(default_factory=dict)
    images: dict[str, str] = field(default_factory=dict)
    aliases: Aliases = field(default_factory=Aliases)


def read_config(files: Mapping[str, bytes], directories: Collection[str]) -> Config:
    """Also read the files `image.NAME.toml` in the kit's root. Raises BadFiles, which names the file and the line."""
    config, text = Config(), text_of(files, FILE_NAME)
    for path in filter(_is_root_description, files):
        description = text_of(files, path)
        try:
            _add_image(config, name_in(path), description)
        except ValueError as error:
            raise BadFiles(f"{path}: {error}") from None
    tables = _parse(text)
    for table, rows in tables.items():
        if table not in TABLES or not isinstance(rows, dict):
            raise _error(text, table, tr(NOT_A_TABLE, key=repr(table[:100]), tables=", ".join(TABLES)))
        if table == "aliases":
            continue
        contested = _contested_names(config, rows, files) if table == "images" else set()
        for key, value in rows.items():
            try:
                if table == "images":
                    _add_listed_image(config, key, value, files, contested)
                else:
                    _add_mapping(config, table, key, value, files, directories)
            except (ValueError, RecursionError) as error:
                raise _error(text, key, str(error)) from None
    try:
        config.aliases = read_aliases(tables.get("aliases", {}), config.aliases)
    except InvalidValue as error:
        keys = ("aliases", *error.path)
        raise BadFiles(f"{FILE_NAME}:{line_of(text, keys)}: {dotted(keys)}: {error.problem}") from None
    return config


def text_of(files: Mapping[str, bytes], path: str) -> str:
    """Return the text of a TOML file, or nothing if it is missing. Raises BadFiles."""
    if len(content := files.get(path, b"")) > SIZE_MAX:
        raise BadFiles(f"{path}: {translate_noted(TOO_LARGE.format(most=SIZE_MAX >> 10))}")
    try:
        return decode_text(content)
    except BadText as error:
        raise BadFiles(f"{path}:{error.line}: {translate_noted(str(error))}") from None


def toml_value(value: Any) -> str:
    """Return a value in TOML, on one line."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{toml_value(key)} = {toml_value(inner)}" for key, inner in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(toml_value, value)) + "]"
    return (
        json.dumps(value, ensure_ascii=False).replace("\x7f", r"\u007f")
        if isinstance(value, str | bool)
        else str(value)
    )


def _is_root_description(path: str) -> bool:
    """`image.shop.toml.toml` is a mistake, which a notice names, and does not describe an image `shop.toml`."""
    return "/" not in path and bool(name_in(path)) and not path.endswith(".toml.toml")


def _parse(text: str) -> dict[str, Any]:
    try:
        return tomllib.loads(text)
    except (ValueError, RecursionError) as error:
        raise BadFiles(f"{FILE_NAME}: {toml_message(text, error)}") from None


def _add_mapping(
    config: Config, table: str, url: str, value: Any, files: Collection[str], directories: Collection[str]
) -> None:
    if not isinstance(value, str) or not URL.fullmatch(url):
        raise ValueError(tr(NOT_A_MAPPING))
    path = _path(value)
    if path not in files and path not in directories:
        raise ValueError(tr(NO_PATH, path=repr(value[:200])))
    if table != "urls" and path not in directories:
        raise ValueError(tr(NO_DIRECTORY, path=path))
    key = (remote_of(url), url.partition("#")[2]) if table == "git" else address_of(url)
    if getattr(config, table).setdefault(key, path) != path:
        raise ValueError(tr(TWICE, key=url))


def _contested_names(config: Config, rows: Mapping[str, Any], files: Mapping[str, bytes]) -> set[str]:
    """Return the last parts of image names that have different descriptions."""
    texts = {name: {text} for name, text in config.images.items()}
    for image, value in rows.items():
        with suppress(ValueError, RecursionError):  # reported with its line when the image is added
            texts.setdefault(image.rpartition("/")[2], set()).add(_description(image, value, files))
    return {name for name in texts if len(texts[name]) > 1}


def _description(image: str, value: Any, files: Mapping[str, bytes]) -> str:
    if isinstance(value, dict):
        return "".join(f"{toml_value(key)} = {toml_value(inner)}\n" for key, inner in value.items())
    if isinstance(value, str) and _path(value) in files:
        return text_of(files, _path(value))
    raise ValueError(tr(NO_DESCRIPTION, name=image[:100]))


def _add_listed_image(
    config: Config, image: str, value: Any, files: Mapping[str, bytes], contested: Collection[str]
) -> None:
    text = _description(image, value, files)
    try:
        _add_image(config, image, text, contested)
    except ValueError as error:  # the lines of a generated text would mislead
        problem = re.sub(r"^line \d+: ", "", str(error)) if isinstance(value, dict) else f"{value}: {error}"
        raise ValueError(f"{image[:100]}: {problem}") from None


def _add_image(config: Config, image: str, text: str, contested: Collection[str] = ()) -> None:
    name, repository, described = image.rpartition("/")[2], repository_named(image), config.aliases.described
    if name in contested and name != image and repository:
        name += f"-{zlib.crc32(repository.encode()):08x}"
    if config.images.get(described.get(repository, name), text) != text:
        raise ValueError(tr(TWICE, key=image[:100]))
    check_description(name, text, config.images)
    config.images[name] = text
    if repository:
        config.aliases = replace(config.aliases, described={**described, repository: name})


def _path(written: str) -> str:
    path = posixpath.normpath(written.replace("\\", "/"))
    return "" if path == "." else path


def _error(text: str, key: str, message: str) -> BadFiles:
    """tomllib reports no positions, so this searches for the key."""
    found = re.search(rf"^[ \t\[]*(?:\w+\.)?[\"']?{re.escape(key)}[\"']?[ \t]*[=.\]]", text, re.MULTILINE)
    line = text.count("\n", 0, found.start()) + 1 if found else 1
    return BadFiles(f"{FILE_NAME}:{line}: {message}")
