"""A report as one HTML file. It has no scripts, and loads nothing."""

import re

from django.template.loader import render_to_string
from django.utils import translation

from core.analysis.resilience.results import Report
from core.lib.instance.paths import STATIC
from core.lib.language import language
from core.web.reports.table import Column, context_of

STYLES = ("css/tokens.css", "css/resilience.css")
FONT_FACE = re.compile(r"@font-face \{[^}]*\}")


def html(report: Report, earlier: Report | None = None, numbers: tuple[int, int] = (1, 2)) -> str:
    """Return the file in the current language. In a comparison, `numbers` label the two runs."""
    context = context_of(Column(numbers[1], report), Column(numbers[0], earlier) if earlier else None)
    styles = "".join((STATIC / path).read_text(encoding="utf-8") for path in STYLES)
    context |= {"is_file": True, "styles": FONT_FACE.sub("", styles)}
    with translation.override(language()):
        return render_to_string("resilience/document.html", context).lstrip()
