"""Filters and tags for translated text. Templates also have `{% translate %}` and `{% blocktranslate %}` as built-ins."""

from django import template
from django.template.defaultfilters import stringfilter

from core.journal.terms import term
from core.lib import language

register = template.Library()
register.filter("tr", stringfilter(language.tr))
register.filter("translate_noted", stringfilter(language.translate_noted))
register.filter("decimal", stringfilter(language.decimal))
register.filter("term", stringfilter(term))
register.simple_tag(language.language, name="spoken_language")


@register.filter
def hundredths(number: float | None) -> str:
    """Write a number with at most two decimals, in the reader's language. Anything else gives an empty string."""
    return language.decimal(f"{round(number, 2):g}") if isinstance(number, int | float) else ""


@register.simple_tag
def other_languages() -> dict[str, str]:
    """Return the languages that the reader can switch to: code → the language's own name."""
    return {code: name for code, name in language.LANGUAGES.items() if code != language.language()}
