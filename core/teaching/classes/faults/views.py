"""The fields of *Apply to all clusters*, which the console loads when the instructor opens them."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.teaching.classes.faults.assignment_faults import clusters_of
from core.teaching.classes.faults.choices import DURATIONS
from core.teaching.classes.faults.offers import offers_in
from core.teaching.classes.lookup import current_assignment


@require_GET
def fields(request: HttpRequest, code: str) -> HttpResponse:
    """Return the list of faults for the clusters of the current assignment, for htmx."""
    assignment = current_assignment(code)
    context = {
        "assignment": assignment,
        "groups": offers_in(clusters_of(assignment), is_live=False),
        "durations": DURATIONS,
    }
    return render(request, "classroom/faults/assignment-fields.html", context)
