"""Filters and tags for translated text. Templates also have `{% translate %}` and `{% blocktranslate %}` as built-ins."""

from django import template
from django.template.defaultfilters import stringfilter

from core.journal.terms import term
from core.lib import language

register = template.Library()
register.filter("tr", stringfilter(language.tr))
register.filter("retold", stringfilter(language.retold))
register.filter("decimal", stringfilter(language.decimal))
register.filter("term", stringfilter(term))
register.simple_tag(language.language, name="spoken_language")


@register.simple_tag
def other_languages() -> dict[str, str]:
    """Return the languages that the reader can switch to: code → the language's own name."""
    return {code: name for code, name in language.LANGUAGES.items() if code != language.language()}
