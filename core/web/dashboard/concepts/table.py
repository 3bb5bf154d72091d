"""Loads the concepts: those of `concepts.yaml`, and one for each controller."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from core.journal.actors import OWN_CLIENTS
from core.kubernetes.cloud import REGISTRY as CLOUD
from core.kubernetes.controllers import REGISTRY as CONTROLLERS
from core.lib.glossary import Term, find_term
from core.lib.language import ENGLISH, LANGUAGES, language, speaking, tr, translate_noted
from core.web.dashboard.feed.last_work import USERS, shared_account
from core.web.dashboard.inspect.controller.facts import purpose
from core.web.dashboard.manual.pages import page_at

SOURCE = Path(__file__).with_name("concepts.yaml")
CONCEPTS_PAGE = "reference/concepts/"
ROW = re.compile(r"(?P<number>\d+b?)\W+(?P<sentence>.+?\.) ")


@dataclass(frozen=True, slots=True)
class Concept:
    """Something that you can look for. The header of `concepts.yaml` describes the fields."""

    name: str
    places: tuple[str, ...] = ()
    manual: str = ""
    rows: tuple[str, ...] = ()
    words: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by language
    term: Term | None = None
    shown_as: tuple[str, ...] = ()

    @property
    def local_name(self) -> str:
        """The name in the reader's language."""
        if self.term:
            return self.term.local_name
        return self.name if language() == ENGLISH else next(iter(self.words.get(language(), ())), self.name)

    @property
    def names(self) -> tuple[str, ...]:
        """Every name that finds it: the English ones, and those of the reader's language."""
        aliases = self.term.aliases if self.term else ()
        return self.name, self.local_name, *aliases, *self.words.get(ENGLISH, ()), *self.words.get(language(), ())


class Row(NamedTuple):
    """A row of docs/reference/concepts.md: its first sentence, and the address of its section in the manual."""

    sentence: str
    manual: str


@cache
def all_concepts() -> tuple[Concept, ...]:
    """Return every concept."""
    groups = yaml.load(SOURCE.read_text(encoding="utf-8"), getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    listed = [_concept(name, entry or {}, group) for group in groups for name, entry in group["concepts"].items()]
    return *listed, *_controllers()


@cache
def manual_rows() -> dict[str, Row]:
    """Return the rows of docs/reference/concepts.md by their number."""
    return {
        match["number"]: Row(match["sentence"], f"{CONCEPTS_PAGE}#{section.anchor}")
        for section in page_at(CONCEPTS_PAGE).sections
        for passage in section.passages
        if (match := ROW.match(passage))
    }


def _concept(name: str, entry: dict[str, Any], group: dict[str, Any]) -> Concept:
    return Concept(
        name,
        tuple(entry.get("places", group.get("places", ()))),
        entry.get("manual", group.get("manual", "")),
        tuple(map(str, entry.get("rows", ()))),
        {code: tuple(entry[code]) for code in LANGUAGES if code in entry},
        find_term(name),
        tuple(entry.get("shown_as", ())),
    )


def _controllers() -> Iterator[Concept]:
    for key, loop in (*CONTROLLERS.items(), *CLOUD.items()):
        words = {code: _controller_names(loop.name, key, code) for code in LANGUAGES}
        manual = f"{CONCEPTS_PAGE}#controller-manager"
        yield Concept(f"{loop.name} controller", (f"controller/{loop.name}",), manual, words=words)


def _controller_names(name: str, key: str, code: str) -> tuple[str, ...]:
    """Return a controller's title, its name in `--controllers`, its name in its panel, and its ServiceAccount."""
    account = "" if shared_account(name) else USERS[name].partition(OWN_CLIENTS)[2]
    with speaking(code):
        _, _, described = translate_noted(purpose(name)).partition(":")[0].partition(" ")  # without the article
        return tuple(filter(None, (tr("{name} controller", name=name), f"{key} controller", described, account)))
