"""A student's pages: the join form, the assignments, the instructor's notices, and the student's own data."""

from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST
from django_htmx.http import HttpResponseClientRedirect

from core.lib.language import ENGLISH, marked, speaking, tr
from core.models import Assignment, AssignmentWork, Cluster, Enrollment, LiveDrill
from core.models.running_exams import closing_exam, running_exams
from core.simulator.engine.clock import WallClock
from core.teaching.classes import forms
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.enrollment.roster import NotJoined
from core.teaching.classes.expiry.retention import kept_until
from core.teaching.classes.grading import scores
from core.teaching.classes.grading.grade_labels import work_of
from core.teaching.classes.grading.week_grades import student_url
from core.teaching.classes.grading.week_labels import overview_of
from core.teaching.classes.live_drills import teams
from core.teaching.classes.live_drills.students import memberships
from core.teaching.classes.lookup import enrollment_in, find_work
from core.teaching.classes.student_work import runs
from core.teaching.classes.student_work.next_assignment import next_assignment
from core.teaching.classes.waiting_line import waiting
from core.teaching.classes.watching import notice
from core.teaching.labs.forms import parse_index
from core.teaching.learning_path.continue_views import redirect_to_review
from core.teaching.runs.policy import policy_of
from core.web.common.access import student_sessions
from core.web.common.errors import BadRequest
from core.web.common.guards import closed_book, exam_access
from core.web.common.guards.attempts import Tries
from core.web.common.pages import for_arrivals
from core.web.common.routes import route_of
from core.web.common.security import HtmxHttpRequest

TOO_MANY = marked("too many attempts; wait a minute and try again")
_tries = Tries(60, name="join")  # failed joins from one address, and successful ones from one browser
_joins = Tries(600, name="joined")  # successful joins from one address, which several classes may share
_browser_failures = Tries(20, name="browser-join")  # so that one browser cannot use up the attempts of its address


@for_arrivals(waiting.STARTS_MAX)
@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def join(request: HtmxHttpRequest, code: str = "") -> HttpResponse:
    """Take a class code and a name or student ID, and redirect to the student's work."""
    problem = name = ""
    if request.method == "POST":
        try:
            fields = forms.JoinForm.read({"code": code} | request.POST.dict())
            code, name = fields["code"], fields["name"]
            enrollment = _admit(request, code, name, fields["word"])
            if "notice" in request.POST:  # a script has not shown it
                notice.explain(enrollment)
            return _enter(request, enrollment)
        except (BadRequest, NotJoined) as error:
            problem = str(error)
    context = {"code": code, "name": name, "problem": problem}
    return render(request, "classroom/join.html", context, status=400 if problem else 200)


def _admit(request: HtmxHttpRequest, code: str, name: str, word: str) -> Enrollment:
    """Sign the browser in. Raises NotJoined.

    A repeated join counts against its browser, and a correct access word against nobody, so a class can share an address.
    """
    browser = student_sessions.browser_key(request)
    joined = Enrollment.objects.filter(browser=browser).exclude(browser="").values_list("course__code", "name")
    client = browser if (code.strip().upper(), name.strip()) in joined else request.META.get("REMOTE_ADDR", "")
    course = courses.find(code)
    is_limited = _tries.are_spent(client) or _tries.are_spent(browser) or _joins.are_spent(client)
    if _browser_failures.are_spent(browser) or (is_limited and not (course and roster.needs_access_word(course, name))):
        raise NotJoined(tr(TOO_MANY))
    enrollment = None
    try:
        if course is None:
            raise NotJoined(tr(courses.UNKNOWN, code=code))
        signed_in = [each.pk for each in student_sessions.enrollments_of(request.session)]
        enrollment = roster.admit(course, name, word, browser=browser, signed_in=signed_in)
    except NotJoined:
        _browser_failures.note(browser)
        if is_limited:  # the reason would confirm a guessed code
            raise NotJoined(tr(TOO_MANY)) from None
        raise
    finally:
        if not is_limited and enrollment is None:
            _tries.note(client)
    if not is_limited and not enrollment.is_on_roster:
        _joins.note(client)
        _tries.note(browser)
    student_sessions.sign_in(request.session, enrollment)
    return enrollment


def _enter(request: HtmxHttpRequest, enrollment: Enrollment) -> HttpResponse:
    """A live drill or a class's only lab opens at once. Nothing else starts by itself, because an exam has a time limit."""
    if not student_sessions.exams_of(request.session):
        if live := memberships.joinable_drill(enrollment):
            with suppress(LiveDrill.DoesNotExist):  # an instructor has just canceled it
                teams.join(live, enrollment)
        if memberships.is_in_current_drill(enrollment):
            return redirect("live-drill", enrollment.course.code)
    found = list(enrollment.course.assignments.all()[:2])
    if len(found) == 1 and found[0].kind == "lab" and runs.is_open(found[0], WallClock().wall()):
        return open_or_wait(request, found[0], enrollment)
    return redirect("my-labs")


@never_cache
@require_GET
def my_assignments(request: HtmxHttpRequest) -> HttpResponse:
    """List the assignments of each class that this browser has joined, with their due dates and grades."""
    classes = []
    for enrollment in student_sessions.enrollments_of(request.session):
        for started in enrollment.students.filter(submissions=[]).exclude(joined=None).select_related("classroom"):
            scores.record(started)  # an exam ends without a request
        overview = overview_of(enrollment, work_of(enrollment))
        week = overview.week_with(parse_index(request.GET.get("week", ""))) or overview.current
        works = sorted(overview.others, key=lambda work: (work.grade.due is None, work.grade.due or 0))
        pending = [work for work in works if work.is_pending]
        to_do = [work for work in pending if work.is_open]
        later = [work for work in pending if not work.is_open]
        done = [work for work in works if not work.is_pending]
        classes.append((enrollment, overview, week, to_do, later, done, memberships.past_drills(enrollment)))
    exams = student_sessions.exams_of(request.session)
    only_open = [exam.assignment_id for exam in exams] if closing_exam(exams) else []
    context = {"classes": classes, "only_open": only_open}
    return render(request, "classroom/my-labs.html", context) if classes else redirect("join")


@for_arrivals()
@require_POST
def open_assignment(request: HtmxHttpRequest, number: int) -> HttpResponse:
    """Redirect to the student's run of an assignment, and start it if necessary. `after` names an attempt to end first."""
    assignment, enrollment = _own_assignment(request, number)
    if attempt := parse_index(request.POST.get("after", "")):
        try:
            runs.end_attempt(runs.work_in(assignment, enrollment), attempt)
        except runs.NotStarted as error:
            messages.error(request, str(error))
            return redirect("my-labs")
    return open_or_wait(request, assignment, enrollment)


@for_arrivals()
@require_POST
def open_next_assignment(request: HtmxHttpRequest) -> HttpResponse:
    """Open the assignment that follows the one with the ID `assignment`, or else the first that is to do."""
    after = parse_index(request.POST.get("assignment", ""))
    enrollment = _own_assignment(request, after)[1] if after else _enrollment(request)
    if enrollment is None:
        return redirect("join")
    if (review := redirect_to_review(request)) is not None:
        return review
    if assignment := next_assignment(work_of(enrollment), after):
        return open_or_wait(request, assignment, enrollment)
    messages.info(request, tr("No other exercise is open right now. This list shows your exams and what opens later."))
    return redirect("my-labs")


def open_or_wait(request: HtmxHttpRequest, assignment: Assignment, enrollment: Enrollment) -> HttpResponse:
    """Redirect to the student's run, or to the line for a cluster."""
    exams = student_sessions.exams_of(request.session)  # the guards ran before a join or a campus login
    if (exam := closing_exam(exams)) and all(each.assignment_id != assignment.pk for each in exams):
        return closed_book.refusal(request, exam)
    try:
        return redirect(runs.url_of(runs.open_run(assignment, enrollment)) or "my-labs")
    except runs.MustWait as error:
        return _in_line(request, assignment, enrollment, error.place)
    except runs.NotStarted as error:
        messages.error(request, str(error))
        return redirect("my-labs")


@for_arrivals()
@never_cache
@require_GET
def wait(request: HtmxHttpRequest, number: int) -> HttpResponse:
    """Show the student's place in line, or redirect to the run when the turn has come. It adds no student to the line."""
    enrollments = student_sessions.enrollments_of(request.session)
    work = AssignmentWork.objects.filter(classroom=number, enrollment__in=enrollments).first()
    if work is not None and waiting.is_waiting(work):
        response = open_or_wait(request, work.classroom, work.enrollment)
    else:
        response = redirect((work and runs.url_of(work)) or "my-labs")
    return HttpResponseClientRedirect(response["Location"]) if request.htmx and "Location" in response else response


def resume_in_turn(
    get_response: Callable[[HtmxHttpRequest], HttpResponse],
) -> Callable[[HtmxHttpRequest], HttpResponse]:
    """Middleware: a student who loads the lab page of a suspended cluster goes through the line."""

    def middleware(request: HtmxHttpRequest) -> HttpResponse:
        work, route = request.visitor.work, route_of(request)
        if work and work.cluster and work.cluster.asleep and route and route.url_name == "lab":
            try:
                runs.resume(work)
            except runs.MustWait:
                return redirect("wait-for-cluster", work.classroom_id)
        return get_response(request)

    return middleware


def _in_line(request: HtmxHttpRequest, assignment: Assignment, enrollment: Enrollment, place: int) -> HttpResponse:
    """Redirect a form to the waiting page, or show that page. The status codes tell a script that it has no cluster yet."""
    seconds = waiting.retry_after(place)
    if request.method == "POST":
        response: HttpResponse = redirect("wait-for-cluster", assignment.pk)
        response.status_code = HTTPStatus.SEE_OTHER
    else:
        context = {"person": enrollment, "assignment": assignment, "place": place, "seconds": seconds}
        template = "classroom/waiting-place.html" if request.htmx else "classroom/waiting.html"
        response = render(request, template, context, status=HTTPStatus.ACCEPTED)
    response["Retry-After"] = str(seconds)
    return response


@require_POST
def hand_in(request: HtmxHttpRequest, number: int) -> HttpResponse:
    """Hand in the student's work on an assignment."""
    assignment, enrollment = _own_assignment(request, number)
    work = get_object_or_404(assignment.students.exclude(joined=None), enrollment=enrollment)
    now = WallClock().wall()
    is_closed = policy_of(work).is_closed(now)  # the points are then from before, so they are not late
    scores.hand_in(work, now=(work.scored or work.joined or now) if is_closed else now)
    messages.info(request, tr("Your work is handed in. Your best result counts."))
    return redirect(student_url(assignment.week) if assignment.week else "my-labs")


def _own_assignment(request: HtmxHttpRequest, number: int) -> tuple[Assignment, Enrollment]:
    """Raises Http404 unless the browser has joined the assignment's class."""
    for enrollment in student_sessions.enrollments_of(request.session):
        with suppress(Assignment.DoesNotExist):
            return enrollment.course.assignments.get(pk=number), enrollment
    raise Http404


@require_http_methods(["GET", "POST"])
def word(request: HtmxHttpRequest) -> HttpResponse:
    """Show the instructor's notices on the lab page, and take the student's choice about the projector."""
    enrollment = _enrollment(request)
    if enrollment is None or (work := find_work(enrollment, request.GET.get("assignment", ""))) is None:
        return HttpResponse()
    student_sessions.record_seen(enrollment, work)
    if request.method == "POST" and (answer := forms.ProjectorConsentForm.read(request.POST)["answer"]):
        work.shown = answer
        work.save(update_fields=["shown"])
    is_mirrored = work.classroom.mirrored_id == work.pk
    context = {"work": work, "is_mirrored": is_mirrored, "choices": AssignmentWork.Shown.choices}
    return render(request, "classroom/word.html", context)


@never_cache
@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def me(request: HtmxHttpRequest) -> HttpResponse:
    """Show, export or delete what is kept about a student in one class."""
    enrollment = _enrollment(request)
    if enrollment is None:
        return redirect("join")
    action = forms.MyDataForm.read(request.POST)["deed"]
    if action != "leave" and (exam := closing_exam(request.visitor.exams)):
        return closed_book.refusal(request, exam)
    if action in ("forget", "withdraw") and enrollment.is_on_roster:
        roster.request_deletion(enrollment, is_wanted=action == "forget")
        return redirect(request.get_full_path())
    is_export = request.GET.get("as") == "json"
    if (is_export or action == "forget") and exam_access.withholds_data(request.session, enrollment):
        return exam_access.refusal(request)
    if action == "forget":
        roster.forget(enrollment)
        if not student_sessions.enrollments_of(request.session):
            request.session.flush()
        return redirect("join")
    if action == "leave":
        student_sessions.sign_out(request)
        request.session.flush()
        return redirect("home")
    if is_export:
        with speaking(ENGLISH):
            return JsonResponse(personal_data.export(enrollment))
    context: dict[str, Any] = {"student": enrollment, "until": kept_until(enrollment.course)}
    context["hides_word"] = student_sessions.is_unproven(request.session, enrollment)
    context["platforms"] = ", ".join(personal_data.grade_recipients(enrollment))
    return render(request, "classroom/me.html", context | {"kept": personal_data.answers_of(enrollment)})


def _enrollment(request: HtmxHttpRequest) -> Enrollment | None:
    """Return the session's person in the class `?class=CODE`; without a code, the one who joined last."""
    return enrollment_in(request, request.GET.get("class", ""))


def home_url(enrollment: Enrollment, cluster: Cluster | None) -> str:
    """Return the URL of the student's live drill, or of their lab if it is the only assignment, or of the assignments."""
    if memberships.is_in_current_drill(enrollment) and not running_exams([enrollment.pk], WallClock().wall()):
        return reverse("live-drill", args=[enrollment.course.code])
    is_one_lab = list(enrollment.course.assignments.values_list("kind", flat=True)) == ["lab"]
    return reverse("lab", args=[cluster.name]) if cluster and is_one_lab else reverse("my-labs")
