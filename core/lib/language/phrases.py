"""Words that are worked out once and may be read in any language: the verdict on a student's program.

A phrase is its English text, so code that compares or caches it knows of no language. Unlike a note it remembers what it was
made of, so its values may be anything; and unlike a note it does not outlive being stored.
"""

from collections.abc import Callable, Mapping

from core.lib.language.speech import tr, trn


class Quote(str):
    """A value of a phrase that has translations of its own, as the texts of a lab have."""


class Phrase(str):
    """Made by `phrase` or `phrase_n`. `forms` is the message, or that for one and that for many."""

    forms: tuple[str, ...]
    values: Mapping[str, object]

    def format(self, *args: object, **values: object) -> Phrase:
        """Filled in, and still a phrase. A value may be one itself."""
        return phrase(self.forms[0], **values)

    def cut(self, length: int) -> Phrase:
        """Neither it nor a text in it is longer."""
        values = {name: value[:length] if type(value) is str else value for name, value in self.values.items()}
        return _made(self[:length], self.forms, values)

    def translated(self, quoted: Callable[[str], str] = str) -> str:
        """In the language that is spoken now; `quoted` translates each Quote in it."""
        values = {
            name: value.translated(quoted)
            if isinstance(value, Phrase)
            else quoted(value)
            if isinstance(value, Quote)
            else value
            for name, value in self.values.items()
        }
        one, *many = self.forms
        count = values.get("count")
        return trn(one, many[0], count, **values) if many and isinstance(count, int) else tr(one, **values)


def phrase(message: str, /, **values: object) -> Phrase:
    """The message filled in; one in a constant is filled later, by `format`."""
    return _made(message.format_map(values) if values else message, (message,), values)


def phrase_n(one: str, many: str, count: int, /, **values: object) -> Phrase:
    """The same in the form for `count`."""
    values["count"] = count
    return _made((one if count == 1 else many).format_map(values), (one, many), values)


def _made(text: str, forms: tuple[str, ...], values: Mapping[str, object]) -> Phrase:
    made = Phrase(text)
    made.forms, made.values = forms, values
    return made
