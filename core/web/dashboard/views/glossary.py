"""The glossary page."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.lib.glossary import all_terms


@require_GET
def glossary(request: HttpRequest) -> HttpResponse:
    """List every term with its definition. The simulator's own terms have a section of their own."""
    terms = sorted(all_terms(), key=lambda term: term.local_name.casefold())
    context = {
        "standard_terms": [term for term in terms if not term.is_simulator],
        "simulator_terms": [term for term in terms if term.is_simulator],
    }
    return render(request, "glossary/page.html", context)
