"""The page after a verified login. It asks a person who comes for the first time, and passes all others through."""

from collections.abc import Iterable

from django.contrib import auth, messages
from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.http import require_http_methods

from core.lib.language import tr
from core.models import Enrollment, VerifiedLogin
from core.teaching.campus import identities, login_state
from core.teaching.campus.id_tokens import LoginRefused
from core.teaching.campus.login_views import shows_refusals
from core.teaching.classes import forms
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.enrollment.roster import NotJoined
from core.teaching.classes.grading import week_grades
from core.teaching.classes.student_work import student_views
from core.web.common.access import student_sessions
from core.web.common.errors import BadRequest
from core.web.common.guards.attempts import Tries
from core.web.common.security import HtmxHttpRequest

_tries = Tries(10, name="campus-join")  # wrong codes and words of one verified person


@require_http_methods(["GET", "POST"])
@shows_refusals
def enter(request: HtmxHttpRequest) -> HttpResponse:
    """Sign the verified person in."""
    login = login_state.verified(request)
    if login is None:
        if request.visitor.enrollment or request.visitor.user:  # a double click, or the back button
            return redirect("home")
        raise LoginRefused(tr(login_state.EXPIRED))
    identities.refresh(login)
    if login.claims.get("is_staff"):
        login_state.finish(login)
        context = {"code": login.claims["code"], "problems": login.claims.get("problems"), "platform": login.provider}
        return render(request, "campus/linked.html", context)
    if not login.claims["code"] and "code" not in request.POST and (response := _without_class(request, login)):
        return response
    return _join(request, login)


def _without_class(request: HtmxHttpRequest, login: VerifiedLogin) -> HttpResponse | None:
    known = identities.identities_of(login)
    if user := User.objects.filter(pk__in=known.values("user"), is_active=True).first():
        login_state.finish(login)
        student_sessions.sign_out(request)
        auth.login(request, user)
        target = login.claims["next"]
        return redirect(target if target.startswith("/") and url_has_allowed_host_and_scheme(target, None) else "home")
    if user := request.visitor.user:
        if request.method == "GET":
            return render(request, "campus/connect.html", {"login": login})
        identities.connect_user(login, user)
        login_state.finish(login)
        messages.info(request, tr("You can now log in with {provider}.", provider=login.provider.name))
        return redirect("login")
    asks_for_code = login.claims["next"] == "join" and "own" not in request.GET
    if not asks_for_code and (enrollments := [each.enrollment for each in known if each.enrollment]):
        _sign_in(request, login, enrollments)
        return redirect("my-labs")
    return None


def _join(request: HtmxHttpRequest, login: VerifiedLogin) -> HttpResponse:
    is_launch, problem = "context" in login.claims, ""
    code = login.claims["code"] if is_launch else request.POST.get("code", login.claims["code"])[:16]
    person = (login.provider_id, login.claims["subject"])
    try:
        if _tries.are_spent(person):
            code = ""
            raise NotJoined(tr(student_views.TOO_MANY))
        if code and (enrollment := _admit(request, login, code)):
            return _open(request, login, enrollment)
    except (BadRequest, NotJoined) as error:
        _tries.note(person)
        problem = str(error)
    has_classes = identities.identities_of(login).exclude(enrollment=None).exists()
    context = {"login": login, "has_classes": has_classes, "course": courses.find(code), "problem": problem}
    return render(request, "campus/join.html", context, status=400 if problem else 200)


def _admit(request: HtmxHttpRequest, login: VerifiedLogin, code: str) -> Enrollment | None:
    """Return None if the person has to say more. Raises NotJoined or BadRequest."""
    if (course := courses.find(code)) is None:
        raise NotJoined(tr(courses.UNKNOWN, code=code))
    has_word = bool(request.POST.get("word", "").strip())
    if enrollment := identities.admit(login, course, is_new="new" in request.POST, has_word=has_word):
        return enrollment
    if not has_word:
        return None
    fields = forms.JoinForm.read(request.POST)
    return identities.connect(login, roster.admit(course, fields["name"], fields["word"]))


def _open(request: HtmxHttpRequest, login: VerifiedLogin, enrollment: Enrollment) -> HttpResponse:
    """An exam has a time limit, so the student starts it from the list."""
    others = [each.enrollment for each in identities.identities_of(login) if each.enrollment]
    _sign_in(request, login, [*others, enrollment])
    if week := enrollment.course.weeks.filter(pk=login.claims.get("week", 0)).first():
        return redirect(week_grades.student_url(week))
    assignment = enrollment.course.assignments.filter(pk=login.claims.get("assignment", 0)).exclude(kind="exam").first()
    return student_views.open_or_wait(request, assignment, enrollment) if assignment else redirect("my-labs")


def _sign_in(request: HtmxHttpRequest, login: VerifiedLogin, enrollments: Iterable[Enrollment]) -> None:
    """The browser's earlier user may have been another person, so nothing of that session stays."""
    login_state.finish(login)
    if not identities.identities_of(login).filter(enrollment=request.visitor.enrollment, user=None).exists():
        student_sessions.sign_out(request)
        auth.logout(request)
    for enrollment in enrollments:
        student_sessions.sign_in(request.session, enrollment, until_reset=True, is_campus_login=True)
    student_sessions.record_accounts(request.session, identities.identities_of(login).exclude(enrollment=None))
