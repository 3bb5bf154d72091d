"""Who may open what: the keeper of all pages, commands and the control API; `sockets.py` keeps the sockets by the same rule.

What each door asks for is in `doors.py`, who may do that in `core.dashboard.people.rights`. A browser that joined a class
has a student in its session, and gets that student's cluster and nothing of anybody else's, by any address.
"""

from collections.abc import Callable
from contextlib import suppress
from urllib.parse import quote

from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser, User
from django.contrib.sessions.backends.base import SessionBase
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import Resolver404, ResolverMatch, resolve, reverse

from core.classroom import pace
from core.classroom.doors import asked
from core.dashboard.people.rights import LOOKS_ON, Act
from core.dashboard.people.visitor import Visitor
from core.dashboard.security import HtmxHttpRequest
from core.dashboard.views.commands import said
from core.engine.clock import WallClock
from core.language import marked, tr
from core.models import Cluster, Student, maker
from core.models.prepared import prepared
from core.models.refusals import NotWritable
from core.models.turns import turn

KEY = "student"  # in the session
STRANGER = marked("others can reach this machine, so log in first")
NOT_YOURS = marked("this is somebody else's")
SEEN = 25.0  # wall seconds between two notes of when somebody was here
AT_THE_MACHINE = (Act.ENTER, Act.MAKE, Act.TEACH)


def is_open(visitor: Visitor, found: ResolverMatch, method: str = "GET") -> bool:
    """Whether somebody may open a door."""
    if visitor.is_host:
        return True
    act, clusters = asked(found, method)
    if act in AT_THE_MACHINE:
        return act in visitor.rights()
    return bool(clusters) and all(act in visitor.rights(name) for name in clusters)


def student_of(session: SessionBase) -> Student | None:
    """Whose session it is; None when nobody joined a class with it."""
    number = session.get(KEY)
    student = next(iter(_numbered(number)), None) if number else None
    if student is not None and student.cluster_id is not None:
        try:
            student.cluster = Cluster.read(student.cluster_id)
        except Cluster.DoesNotExist:
            student.cluster = None
    return student


@prepared
def _numbered(number: int) -> QuerySet[Student]:
    return Student.objects.filter(pk=number)


def visitor_with(session: SessionBase, user: AbstractBaseUser | AnonymousUser) -> Visitor:
    """Whoever has this session. Who joined a class is a student until they leave it."""
    if student := student_of(session):
        return Visitor(student=student)
    return Visitor(user if isinstance(user, User) else None)


def doorkeeper(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HtmxHttpRequest], HttpResponse]:
    """Middleware: a student's browser is led back to its desk, a stranger's to the login, and everybody is told why not.
    Whoever comes in owns what they make."""

    def middleware(request: HtmxHttpRequest) -> HttpResponse:
        visitor = visitor_with(request.session, request.user)
        request.visitor = visitor
        if visitor.student is not None:
            _note(visitor.student)
            if too_many := pace.refusal(visitor.student):
                return too_many
        if not visitor.is_host and not _is_open(visitor, request):
            return refusal(request, visitor)
        before = maker.set(visitor.user.pk if visitor.user else None)
        try:
            return get_response(request)
        finally:
            maker.reset(before)

    return middleware


def refusal(request: HtmxHttpRequest, visitor: Visitor) -> HttpResponse:
    """Why not, in the form that was asked for."""
    is_stranger = visitor == Visitor()
    why = tr(STRANGER if is_stranger else LOOKS_ON if visitor.link else NOT_YOURS)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why}, status=401 if is_stranger else 403)
    if request.htmx:
        return said(HttpResponse(why, "text/plain", 403), why, "wait")
    if is_stranger:
        return redirect(f"{reverse('login')}?next={quote(request.get_full_path())}")
    own = visitor.student.cluster if visitor.student else None
    if request.path == "/" and own:
        return redirect("lab", own.name)
    context = {"own": own, "looks_on": visitor.link is not None}
    return render(request, "classroom/not-yours.html", context, status=403)


def _is_open(visitor: Visitor, request: HttpRequest) -> bool:
    """What is no address at all is told to who may look around."""
    try:
        return is_open(visitor, resolve(request.path_info), request.method or "")
    except Resolver404:
        return Act.MAKE in visitor.rights()


def _note(student: Student) -> None:
    now = WallClock().wall()
    if now - student.seen > SEEN:
        with suppress(NotWritable), turn():
            Student.objects.filter(pk=student.pk).update(seen=now)
