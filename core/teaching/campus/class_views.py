"""The Campus page of a class: the links for a platform, unsent scores, and connected accounts."""

from django.contrib import messages
from django.db.models import F
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.lib.language import tr
from core.models import Course, Identity, IdentityProvider, ResourceLink
from core.models.turns import turn
from core.teaching.campus import grade_service, lti, maximum_grades, outbox, remedies
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading import gradebook, week_grades
from core.teaching.classes.lookup import course_to_edit
from core.web.common.security import HtmxHttpRequest

UNSENT_SHOWN = 200


@never_cache
@require_http_methods(["GET", "POST"])
def page(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the page, send all scores again, resume after a restore, or disconnect an account."""
    course = course_to_edit(request, code)
    if request.method == "POST":
        _act(request, course)
        return redirect("class-campus", course.code)
    outbox.enqueue(course)
    book = gradebook.Gradebook(course, gradebook.columns_of(course), [])
    units = outbox.linkable_units(book)
    scores = outbox.scores_of(course).select_related("link__assignment", "link__week", "identity__enrollment")
    unsent, sent = scores.exclude(retry_at=None), scores.filter(retry_at=None)
    undated = sent.exclude(handed_in=None).exclude(accepted_hand_in=F("handed_in"))
    links = ResourceLink.in_course(course.pk).select_related("provider", "assignment", "week")
    host_problems = {grade_service.host_problem(link.provider, link.line_item) for link in links if link.line_item}
    listed = {unit.source: unit for unit in week_grades.units_of(book)}
    weights, outdated = maximum_grades.listed_in(book), maximum_grades.outdated_links(course)
    listed |= {link.target: units[link.target] for link in links if link.target in units}
    causes = unsent.exclude(cause="").order_by("cause").values_list("cause", flat=True).distinct()
    context = {
        "course": course,
        "platforms": IdentityProvider.objects.filter(kind=IdentityProvider.Kind.LTI).order_by("name"),
        "remedies": [remedies.remedy_for(cause) for cause in causes],
        "problems": sorted(host_problems - {""}),
        "launch_url": request.build_absolute_uri(reverse("lti-launch")),
        "units": [
            (unit, f"{lti.PARAMETER}={lti.assignment_key(target)}", weights.get(target, 0))
            for target, unit in listed.items()
        ],
        "outdated": [(link, units.get(link.target)) for link in outdated],
        "shown_maximum_grades": maximum_grades.fingerprint(outdated),
        "sent_count": sent.count(),
        "undated": [(score, units.get(score.link.target)) for score in undated.order_by("pk")[:UNSENT_SHOWN]],
        "unsent_count": unsent.count(),
        "unsent": [(score, units.get(score.link.target)) for score in unsent.order_by("pk")[:UNSENT_SHOWN]],
        "people": course.enrollments.prefetch_related("identities__provider").order_by("name"),
    }
    return render(request, "campus/class.html", context)


def _act(request: HtmxHttpRequest, course: Course) -> None:
    number = request.POST.get("disconnect", "")[:18]
    if "overwrite" in request.POST or "keep" in request.POST:
        outbox.resume(course, overwrite="keep" not in request.POST)
        messages.info(request, tr("This class sends scores again."))
    with turn():
        if "resend" in request.POST:
            outbox.scores_of(course).update(retry_at=0, failures=0)
            maximum_grades.confirm(course, request.POST.get("maximum-grades"))
            messages.info(request, tr("The scores are queued again."))
        for identity in Identity.objects.filter(enrollment__course=course, pk=int(number) if number.isdecimal() else 0):
            roster.reset_word(course.enrollments.get(identities=identity))
            identity.delete()
            messages.info(request, tr("The account is disconnected, and the student has a new access word."))
