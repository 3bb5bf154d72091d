"""Which language is spoken now, and a message in it.

A message is a whole sentence with named places, as `str.format` has them: `tr("{member} leads", member=name)`.
One without values is not formatted, so its braces are only braces. What a catalogue lacks is said in English.
"""

import gettext
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from pathlib import Path

ENGLISH = "en"
LANGUAGES = {ENGLISH: "English", "de": "Deutsch"}
"""Code → what those who speak it call it."""
LOCALE = Path(__file__).parents[3] / "cluster_viz" / "locale"

_spoken: ContextVar[str] = ContextVar("language", default=ENGLISH)


def language() -> str:
    """The code of the language that is spoken now: English, but while somebody who wants another is answered."""
    return _spoken.get()


@contextmanager
def speaking(code: str) -> Iterator[None]:
    """Speak one of LANGUAGES, in this thread or task."""
    before = _spoken.set(code)
    try:
        yield
    finally:
        _spoken.reset(before)


def compiled(code: str) -> Path:
    """The file of a language's catalogue; templates read the same one through Django."""
    return LOCALE / code / "LC_MESSAGES" / "django.mo"


@cache
def catalogue(code: str) -> gettext.NullTranslations:
    """All messages of a language."""
    if code == ENGLISH:
        return gettext.NullTranslations()
    with compiled(code).open("rb") as file:
        return gettext.GNUTranslations(file)


def tr(message: str, /, **values: object) -> str:
    """The message, translated and filled in."""
    return message and _filled(catalogue(language()).gettext(message), values)  # under "" a catalogue has its header


def trn(one: str, many: str, count: int, /, **values: object) -> str:
    """The form that the language has for `count`, which is the value `{count}`, too."""
    return _filled(catalogue(language()).ngettext(one, many, count), {"count": count, **values})


def trc(context: str, message: str, /, **values: object) -> str:
    """A message that means several things in English: `trc("of a quota", "left")`."""
    return _filled(catalogue(language()).pgettext(context, message), values)


def marked(message: str, /) -> str:
    """A message in a constant or a table, which are made before anybody asks: `tr` translates it where it is said."""
    return message


def capitalized(text: str) -> str:
    """Return text with a capital first letter. Unlike `str.capitalize`, this keeps the case of the names in it."""
    return text[:1].upper() + text[1:]


def decimal(number: str) -> str:
    """A number that was written with a point, as the language writes it: `1,5`."""
    return number.replace(".", trc("between a number and its tenths", "."))


class _Fraction(float):
    def __format__(self, spec: str) -> str:
        return decimal(format(float(self), spec))


def _filled(message: str, values: Mapping[str, object]) -> str:
    if not values:
        return message
    return message.format_map({name: _Fraction(one) if type(one) is float else one for name, one in values.items()})
