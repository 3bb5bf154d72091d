"""The pages of a class: the teacher's console, the projector, the door for students, and what is kept about each."""

import csv
import io
from dataclasses import asdict

import segno
from django.contrib import messages
from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.classroom import answers, progress, roster
from core.classroom.access import KEY, student_of
from core.classroom.acts import ACTS, Overtaken, act, last_act
from core.classroom.retention import forget_the_old, kept_until
from core.classroom.roster import NotJoined
from core.classroom.tries import Tries
from core.dashboard.api.faults import person
from core.dashboard.origins import absolute_url
from core.dashboard.security import BOTH, HtmxHttpRequest, framed
from core.engine.clock import WallClock
from core.labs.questions import Say
from core.labs.report import harmless
from core.labs.shelf import lab_named, shelf
from core.language import ENGLISH, marked, speaking, tr
from core.models import Classroom, Student

TOO_MANY = marked("too many tries; wait a minute")
_tries = Tries(60)  # at the door, right or wrong, from one address: a class may share one


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def classes(request: HtmxHttpRequest) -> HttpResponse:
    """Every class, and a new one."""
    if request.method == "POST":
        user = request.user if request.user.is_authenticated else None
        return redirect("class", roster.open_class(lab_named(request.POST.get("lab", "")), user).code)
    forget_the_old()
    kept = [(classroom, kept_until(classroom)) for classroom in Classroom.objects.order_by("-opened")]
    context = {"classes": kept, "labs": shelf().labs.values()}
    return render(request, "classroom/classes.html", context)


@ensure_csrf_cookie
@require_GET
def console(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """All students at once; by htmx the part that changes."""
    classroom, now = _class(code), WallClock().wall()
    lab = lab_named(classroom.lab)
    context = {
        "classroom": classroom,
        "lab": lab,
        "said": last_act(classroom),
        "since": now - classroom.acted,
        "rows": progress.rows(classroom, now),
        "polls": answers.polls(classroom, lab.translations.say),
        "misconceptions": answers.misconceptions(classroom),
    }
    if request.htmx:
        return render(request, "classroom/grid.html", context)
    address = absolute_url(request, reverse("join-class", args=[classroom.code]))
    picture = segno.make(address).svg_inline(scale=5, border=2, omitsize=True, svgclass="code", lineclass=None)
    context |= {"address": address, "picture": picture}
    return render(request, "classroom/console.html", context)


@require_POST
def do(request: HtmxHttpRequest, code: str, deed: str) -> HttpResponse:
    """One of the teacher's acts; what came of it is said on the console."""
    classroom = _class(code)
    if deed not in ACTS:
        raise Http404(f"there is no {deed!r}; there are: {', '.join(ACTS)}")
    try:
        messages.info(request, act(classroom, deed, request.POST.dict(), person(request)))
    except Overtaken as error:
        messages.warning(request, str(error))
    return redirect("classes") if classroom.pk is None else redirect("class", classroom.code)


@require_GET
def projector(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """The stage of the student that was chosen, large, and whose it is if that may be said."""
    shown = _class(code).mirrored
    if shown is not None and (shown.cluster is None or shown.shown == Student.Shown.NOT):
        shown = None
    context = {"code": code, "shown": shown, "is_named": shown is not None and shown.shown == Student.Shown.NAMED}
    part = "classroom/mirror.html" if request.htmx else "classroom/projector.html"
    return framed(render(request, part, context), BOTH)


@require_GET
@speaking(ENGLISH)
def results(request: HtmxHttpRequest, code: str, form: str) -> HttpResponse:
    """Everybody's answers, as CSV or JSON; in JSON also what the class thought as a whole. The same for whoever asks."""
    classroom = _class(code)
    rows = list(answers.table(classroom))
    if form == "json":
        return JsonResponse(
            {
                "class": classroom.code,
                "lab": classroom.lab,
                "answers": rows,
                "polls": [asdict(poll) for poll in answers.polls(classroom)],
                "misconceptions": [asdict(each) for each in answers.misconceptions(classroom)],
            }
        )
    text = io.StringIO()
    writer = csv.DictWriter(text, answers.FIELDS)
    writer.writeheader()
    writer.writerows({name: harmless(value) for name, value in row.items()} for row in rows)
    headers = {"Content-Disposition": f'attachment; filename="{classroom.code}.csv"'}
    return HttpResponse(text.getvalue(), "text/csv; charset=utf-8", headers=headers)


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def join(request: HtmxHttpRequest, code: str = "") -> HttpResponse:
    """The door: a code and a name, and off to the desk."""
    problem = ""
    if request.method == "POST":
        code = request.POST.get("code", code)
        try:
            _knock(request.META.get("REMOTE_ADDR", ""))
            student = roster.join(roster.class_of(code), request.POST.get("name", ""), request.POST.get("word", ""))
        except NotJoined as error:
            problem = str(error)
        else:
            request.session[KEY] = student.pk
            assert student.cluster is not None, "whoever joins has a cluster"
            return redirect("lab", student.cluster.name)
    context = {"code": code, "name": request.POST.get("name", ""), "problem": problem}
    return render(request, "classroom/join.html", context, status=400 if problem else 200)


@require_http_methods(["GET", "POST"])
def word(request: HtmxHttpRequest) -> HttpResponse:
    """What the teacher has to say to a student, on the student's desk; and the answer to it."""
    student = student_of(request.session)
    if student is None:
        return HttpResponse()
    if (answer := request.POST.get("answer", "")) in Student.Shown:
        student.shown = answer
        student.save(update_fields=["shown"])
    is_mirrored = student.classroom.mirrored_id == student.pk
    context = {"student": student, "is_mirrored": is_mirrored, "wishes": Student.Shown.choices}
    return render(request, "classroom/word.html", context)


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def me(request: HtmxHttpRequest) -> HttpResponse:
    """What is kept about a student: to see, to take along, to delete."""
    student = student_of(request.session)
    if student is None:
        return redirect("join")
    if request.POST.get("deed") == "forget":
        request.session.flush()
        roster.forget(student)
        return redirect("join")
    if request.POST.get("deed") == "leave":
        request.session.flush()
        return redirect("home")
    if request.GET.get("as") == "json":
        with speaking(ENGLISH):
            return JsonResponse({"name": student.name, "joined": student.joined, "answers": _kept(student)})
    kept = _kept(student, lab_named(student.classroom.lab).translations.say)
    context = {"student": student, "kept": kept, "until": kept_until(student.classroom)}
    return render(request, "classroom/me.html", context)


def _kept(student: Student, say: Say = str) -> list[dict[str, object]]:
    return [row for row in answers.table(student.classroom, say) if row["student"] == student.name]


def _class(code: str) -> Classroom:
    found = Classroom.objects.filter(code=code.upper()).first()
    if found is None:
        raise Http404(tr(roster.UNKNOWN, code=code))
    return found


def _knock(address: str) -> None:
    """Raises NotJoined."""
    if _tries.are_spent(address):
        raise NotJoined(tr(TOO_MANY))
    _tries.note(address)
