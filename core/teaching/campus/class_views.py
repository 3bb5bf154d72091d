"""The Campus page of a class: the URLs for a platform, unsent scores, and connected accounts."""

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
from core.teaching.campus import grade_service, lti, outbox, remedies
from core.teaching.classroom import gradebook, roster
from core.teaching.classroom.lookup import course_to_edit
from core.web.common.security import HtmxHttpRequest

UNSENT_SHOWN = 200


@never_cache
@require_http_methods(["GET", "POST"])
def page(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the page, send all scores again, or disconnect an account."""
    course = course_to_edit(request, code)
    if request.method == "POST":
        _act(request, course)
        return redirect("class-campus", course.code)
    outbox.enqueue(course)
    columns, url = gradebook.columns_of(course), request.build_absolute_uri(reverse("lti-launch"))
    titles = {column.assignment.pk: column.title for column in columns}
    unsent = outbox.scores_of(course).exclude(retry_at=None).select_related("link", "identity__enrollment")
    sent = outbox.scores_of(course).filter(retry_at=None).select_related("link", "identity__enrollment")
    undated = sent.exclude(handed_in=None).exclude(accepted_hand_in=F("handed_in"))
    links = ResourceLink.objects.filter(assignment__course=course).exclude(line_item="").select_related("provider")
    causes = unsent.exclude(cause="").order_by("cause").values_list("cause", flat=True).distinct()
    context = {
        "course": course,
        "platforms": IdentityProvider.objects.filter(kind=IdentityProvider.Kind.LTI).order_by("name"),
        "remedies": [remedies.remedy_for(cause) for cause in causes],
        "problems": sorted({grade_service.host_problem(link.provider, link.line_item) for link in links} - {""}),
        "columns": [(each, f"{url}?{lti.PARAMETER}={lti.assignment_key(each.assignment)}") for each in columns],
        "sent_count": sent.count(),
        "undated": [(score, titles.get(score.link.assignment_id)) for score in undated.order_by("pk")[:UNSENT_SHOWN]],
        "unsent_count": unsent.count(),
        "unsent": [(score, titles.get(score.link.assignment_id)) for score in unsent.order_by("pk")[:UNSENT_SHOWN]],
        "people": course.enrollments.prefetch_related("identities__provider").order_by("name"),
    }
    return render(request, "campus/class.html", context)


def _act(request: HtmxHttpRequest, course: Course) -> None:
    number = request.POST.get("disconnect", "")[:18]
    with turn():
        if "resend" in request.POST:
            outbox.scores_of(course).update(retry_at=0, failures=0)
            messages.info(request, tr("The scores are queued again."))
        for identity in Identity.objects.filter(enrollment__course=course, pk=int(number) if number.isdecimal() else 0):
            roster.reset_word(course.enrollments.get(identities=identity))
            identity.delete()
            messages.info(request, tr("The account is disconnected, and the student has a new access word."))
