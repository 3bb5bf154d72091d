"""The HTML of a marked term. static/js/glossary.js shows its definition as a tooltip."""

from html import escape

from core.lib.glossary.terms import Term
from core.lib.language import tr


def term_link(term: Term, words: str, page_url: str) -> str:
    """Return `words` as a link to the term's entry on the glossary page at `page_url`.

    Screen readers announce `aria-description`, and the tooltip displays the same attribute.
    """
    name = tr("{term} (simulator term)", term=term.local_name) if term.is_simulator else term.local_name
    return (
        f'<a class="glossary-term" href="{escape(page_url)}#{escape(term.slug)}" target="_blank" '
        f'data-term="{escape(name)}" aria-description="{escape(term.local_definition)}">{escape(words)}</a>'
    )
