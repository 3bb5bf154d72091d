"""The journal described from its declarations: the page of the documentation, and the names that the browser uses."""

from collections.abc import Iterable, Mapping
from dataclasses import fields
from enum import Enum, EnumType

from core.journal.happening import Happening, wire_name

DOCUMENT = """# The journal

What happens in a cluster besides changes of objects (those are revisions), numbered per cluster under its lock. The kinds
are the classes of `core/journal/events.py`, from which `make docs` writes this page. *Fine* ones are recorded only
while somebody watches the cluster. A field that has nothing to say may be missing.

| kind | fine | what happened | fields |
|---|---|---|---|
{journaled}

The page is told of a few more kinds, which the objects' revisions have; they are numbered by revision. What follows from a
write of a person names that revision as its `root`.

| kind | fine | what happened | fields |
|---|---|---|---|
{derived}
"""
ROW = "| `{kind}` | {fine} | {text} | {fields} |"

MODULE = """// The words of the journal: written by `make docs` from core/journal/events.py, not by hand.
import {{ tr }} from './language.js';

{constants}

{lists}
"""


def document(journaled: Iterable[type[Happening]], derived: Iterable[type[Happening]]) -> str:
    """docs/journal.md"""
    return DOCUMENT.format(journaled=_rows(journaled), derived=_rows(derived))


def _rows(kinds: Iterable[type[Happening]]) -> str:
    return "\n".join(
        ROW.format(
            kind=each.kind,
            fine="yes" if each.fine else "no",
            text=" ".join((each.__doc__ or "").split()),
            fields=", ".join(f"`{wire_name(one)}`" for one in fields(each)),
        )
        for each in kinds
    )


class Said(dict[str, str]):
    """A table whose values are messages: the page has them in its reader's language."""


def module(kinds: Iterable[type[Happening]], words: Mapping[str, Iterable[str]]) -> str:
    """static/js/events.gen.js: a constant for each kind; for each name of `words` a frozen list, and of an
    Enum or a mapping a frozen object."""
    constants = (f"export const {each.kind.upper().replace('.', '_')} = '{each.kind}';" for each in kinds)
    lists = (f"export const {name} = Object.freeze({_frozen(of)});" for name, of in words.items())
    return MODULE.format(constants="\n".join(constants), lists="\n".join(lists))


def _frozen(words: Iterable[str]) -> str:
    if isinstance(words, EnumType):
        named: Iterable[Enum] = words
        return f"{{ {', '.join(f'{one.name}: {str(one)!r}' for one in named)} }}"
    if isinstance(words, Said):
        return f"{{ {', '.join(f'{name!r}: tr({word!r})' for name, word in words.items())} }}"
    if isinstance(words, Mapping):
        return f"{{ {', '.join(f'{name!r}: {word!r}' for name, word in words.items())} }}"
    return f"[{', '.join(map(repr, map(str, words)))}]"
