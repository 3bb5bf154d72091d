"""Loads the terms of `terms.yaml` and looks them up by name."""

from dataclasses import dataclass
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from core.lib.language import trc

SOURCE = Path(__file__).with_name("terms.yaml")
CONTEXT = "glossary"  # of its messages in the translation catalog


@dataclass(frozen=True, slots=True)
class Term:
    """A glossary entry. `name` and `definition` are English; `aliases` are other names that mark the same term."""

    name: str
    definition: str
    link: str
    aliases: tuple[str, ...]
    is_simulator: bool

    @property
    def slug(self) -> str:
        """The term's anchor on the glossary page."""
        return self.name.lower().replace(" ", "-")

    @property
    def site(self) -> str:
        """The host name of the link."""
        return urlsplit(self.link).netloc

    @property
    def local_name(self) -> str:
        """The name in the reader's language. Kubernetes and etcd terms stay English, as they do at work."""
        return trc(CONTEXT, self.name) if self.is_simulator else self.name

    @property
    def local_definition(self) -> str:
        """The definition in the reader's language."""
        return trc(CONTEXT, self.definition)


def parse_terms(source: str) -> list[Term]:
    """Return the terms in the text of `terms.yaml`, in alphabetical order."""
    entries = yaml.load(source, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    terms = (
        Term(
            name,
            entry["definition"],
            entry.get("link", ""),
            tuple(entry.get("also", ())),
            entry.get("simulator", False),
        )
        for name, entry in entries.items()
    )
    return sorted(terms, key=lambda term: term.name.casefold())


@cache
def all_terms() -> tuple[Term, ...]:
    """Return every term, in alphabetical order."""
    return tuple(parse_terms(SOURCE.read_text(encoding="utf-8")))


def find_term(name: str) -> Term | None:
    """Return the term with this name or alias. Case and line breaks do not matter."""
    return _index().get(_key(name))


def similar_names(name: str) -> list[str]:
    """Return the names of up to three terms that a misspelled `name` may refer to."""
    return list(dict.fromkeys(_index()[key].name for key in get_close_matches(_key(name), _index())))


@cache
def _index() -> dict[str, Term]:
    return {_key(name): term for term in all_terms() for name in (term.name, *term.aliases)}


def _key(name: str) -> str:
    return " ".join(name.casefold().split())
