"""Looks up the well-known images in `catalogue.toml`."""

import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from core.kubernetes.runtime.references import BadReference, Reference, parse_reference

CATALOGUE = Path(__file__).with_name("catalogue.toml")

Entry = Mapping[str, Any]


@cache
def read_catalog() -> dict[str, Any]:
    """Return the tables of the file."""
    return tomllib.loads(CATALOGUE.read_text(encoding="utf-8"))


def repository_of(reference: Reference) -> str:
    """Return the full name of a repository, or its current name if it has moved."""
    name = reference.repository_name
    renamed = (new + name[len(old) :] for old, new in read_catalog()["renamed"].items() if name.startswith(old))
    return next(renamed, name)


def catalog_entry(repository: str) -> Entry | None:
    """Return the table of a repository or of the one that it mirrors, with the keys that it inherits."""
    images = read_catalog()["images"]
    found = images.get(repository) or next((e for e in images.values() if repository in e.get("mirrors", ())), None)
    return found and {**(catalog_entry(found["like"]) or {} if "like" in found else {}), **found}


def repository_named(name: str) -> str:
    """Return the repository of an image's name, or nothing if the name is invalid or has a tag."""
    try:
        return "" if ":" in name.rpartition("/")[2] else repository_of(parse_reference(name))
    except BadReference:
        return ""


def entry_named(name: str) -> Entry | None:
    """Return the table of an image by its name without a tag."""
    return catalog_entry(repository_named(name))
