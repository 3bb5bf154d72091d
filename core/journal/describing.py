"""Generates the journal's reference page and the browser's constants from the classes of the journal events."""

from collections.abc import Iterable, Mapping
from dataclasses import fields
from enum import Enum, EnumType

from core.journal.events.base import JournalEvent, wire_name

DOCUMENT = """# The journal

The journal records what happens in a cluster other than changes to objects, which are revisions. Entries are numbered per
cluster, under the cluster's lock. `make docs` generates this page from the classes in `core.journal.events`. *Fine* kinds
are recorded only while the cluster is being viewed. An empty field may be omitted.

Fields that hold a sentence (`message`, `note`, `did`, `then` and the like) are for display, and their wording can change
between versions. In a lab's expressions, match on `kind`, `verb`, `target` and the other structured fields instead.

| kind | fine | description | fields |
|---|---|---|---|
{journaled}

The dashboard also receives the following kinds, which are derived from revisions and numbered by revision. An event that
results from a user's write names the revision of that write as its `root`.

| kind | fine | description | fields |
|---|---|---|---|
{derived}
"""
ROW = "| `{kind}` | {fine} | {text} | {fields} |"

MODULE = """// The words of the journal: written by `make docs` from core/journal/events/, not by hand.
import {{ tr }} from './language.js';

{constants}

{lists}
"""


def document(journaled: Iterable[type[JournalEvent]], derived: Iterable[type[JournalEvent]]) -> str:
    """Return the Markdown of docs/reference/journal.md, with one table row for each kind of event."""
    return DOCUMENT.format(journaled=_rows(journaled), derived=_rows(derived))


def _rows(kinds: Iterable[type[JournalEvent]]) -> str:
    return "\n".join(
        ROW.format(
            kind=each.kind,
            fine="yes" if each.fine else "no",
            text=" ".join((each.__doc__ or "").split()),
            fields=", ".join(f"`{wire_name(one)}`" for one in fields(each)),
        )
        for each in kinds
    )


class Translated(dict[str, str]):
    """A dictionary whose values are UI messages, which the generated JavaScript translates into the user's language."""


def module(kinds: Iterable[type[JournalEvent]], words: Mapping[str, Iterable[str]]) -> str:
    """Return the source of static/js/events.gen.js, with a constant for each kind of event.

    Each item of `words` becomes a frozen object if it is an Enum or a mapping, and otherwise a frozen array.
    """
    constants = (f"export const {each.kind.upper().replace('.', '_')} = '{each.kind}';" for each in kinds)
    lists = (f"export const {name} = Object.freeze({_frozen(of)});" for name, of in words.items())
    return MODULE.format(constants="\n".join(constants), lists="\n".join(lists))


def _frozen(words: Iterable[str]) -> str:
    if isinstance(words, EnumType):
        named: Iterable[Enum] = words
        return f"{{ {', '.join(f'{one.name}: {str(one)!r}' for one in named)} }}"
    if isinstance(words, Translated):
        return f"{{ {', '.join(f'{name!r}: tr({word!r})' for name, word in words.items())} }}"
    if isinstance(words, Mapping):
        return f"{{ {', '.join(f'{name!r}: {word!r}' for name, word in words.items())} }}"
    return f"[{', '.join(map(repr, map(str, words)))}]"
