"""Template tags that mark glossary terms."""

from django import template
from django.urls import reverse
from django.utils.safestring import SafeString

from core.lib.glossary import find_term, term_link

register = template.Library()


@register.simple_tag
def glossary_term(name: str, words: str = "") -> SafeString:
    """Mark a term: `{% glossary_term "quorum" %}` or `{% glossary_term "Pod" _("Pods") %}`."""
    term = find_term(name)
    if term is None:
        raise template.TemplateSyntaxError(f"the glossary has no term {name!r}; add it to core/lib/glossary/terms.yaml")
    return SafeString(term_link(term, words or term.local_name, reverse("glossary")))  # term_link escapes its values
