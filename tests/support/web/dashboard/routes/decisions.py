"""Asks the real guards about every route, role, method and state, and formats their decisions as a table."""

import re
from collections import defaultdict
from contextlib import ExitStack, contextmanager
from functools import cache
from itertools import product
from textwrap import fill
from types import SimpleNamespace
from unittest.mock import Mock, patch

from asgiref.sync import async_to_sync, sync_to_async
from django.conf import settings
from django.contrib.auth import get_user
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.test import Client, RequestFactory, override_settings
from django.urls import resolve

from core.analysis.readmodel.secrecy import BUTTONS, CLOSED, EXPLANATIONS, TERMINAL_ONLY
from core.hosting import bodies
from core.models import Cluster, Course, Exam, LabRun, Upload
from core.teaching.classes import access_views
from core.web.common import hooks
from core.web.common.access import links, student_sessions, visitor
from core.web.common.access.visitor import EDITING, Visitor
from core.web.common.guards import (
    class_pause,
    closed_book,
    downloads,
    drill_routes,
    exam_access,
    middleware,
    rate_limits,
    staff_routes,
    team_routes,
)
from core.web.dashboard import socket_guard
from core.web.dashboard.routing import SOCKETS
from core.web.dashboard.templatetags.navigation import help_url
from tests.support.teaching.classroom.people import student_in
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES
from tests.support.world import World

CLUSTER = "ada-task-1"
METHODS = ("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE")
INSTRUCTORS = ("other-instructor", "assistant", "co-teacher", "class-owner")
ROLES = ("anonymous", "viewer", "classmate", "student", "user", "owner", *INSTRUCTORS)
ANY_VIEW = SimpleNamespace(get=lambda name: view)
REASONS = {
    CLOSED: "hidden",
    TERMINAL_ONLY: "terminal only",
    class_pause.FROZEN: "paused",
    closed_book.CLOSED: "in an exam",
    downloads.HELD: "held",
    staff_routes.READ_ONLY: "read-only",
    exam_access.LOGIN_REQUIRED: "campus login",
}
LEGEND = f"""\
# What the guards decide, before any view runs. To update this file, run test_decisions.py with --rewrite.
#
# Roles: {" ".join(ROLES)}
# A block lists routes with the same decisions. Its columns are the state, the methods, and the decision for each role.
# The state `class` is a student's cluster in a private class on a shared server; roles that it omits are denied.
# Every other state lists only how it differs from `class`. `unseen` means that the student's presence is not recorded.
"""


def view(request, **parameters):
    return HttpResponse()


def render(request, template, context, status):
    return HttpResponse(context.get("why", ""), status=status)


def once_per_route(guard):
    """Cache a guard that treats all visitors alike."""
    responses = {}

    def cached(request, found):
        key = request.path_info, request.method
        if key not in responses:
            responses[key] = guard(request, found)
        return responses[key]

    return cached


def decision_in(response):
    if response.status_code == 302:
        return "denied" if response.url.startswith("/login/") else f"redirect to {resolve(response.url).url_name}"
    reason = next((f" {short}" for message, short in REASONS.items() if message in response.text), "")
    decision = f"{response.status_code}{reason}"
    return {"200": "allowed", "401": "denied", "403": "denied"}.get(decision, decision)


class Site:
    """A class with an exam, an upload and a share link, and a session for each role."""

    def __init__(self):
        cluster = World(CLUSTER, workers=0).cluster
        self.student, self.link = student_in(cluster, "Ada"), links.share(cluster)
        self.course = self.student.enrollment.course
        self.exam = Exam.objects.create(name="cka", seed=1, student=self.student, started=0, deadline=1)
        self.exam.tasks.create(number=1, seed=1, run=LabRun.objects.create(cluster=cluster, lab="why-three"))
        self.users = {role: User.objects.create(username=role, is_staff=role in INSTRUCTORS) for role in ROLES[4:]}
        for resource in (self.course, Upload.objects.create(name="x")):
            resource.teacher, resource.is_private = self.users["class-owner"], True
            resource.save()
            resource.co_teachers.add(self.users["co-teacher"])
            resource.assistants.add(self.users["assistant"])
        classmate = self.course.enrollments.create(name="Bob", word="red elm", joined=0)
        self.student.classroom.students.create(enrollment=classmate, joined=0)
        self.browsers = {role: Client() for role in ROLES}
        for role, user in self.users.items():
            self.browsers[role].force_login(user)
        self.store(["student"], student_sessions.KEY, self.student.enrollment_id)
        self.store(["classmate"], student_sessions.KEY, classmate.pk)
        self.is_held = self.is_limited = self.was_seen = False

    def store(self, roles, key, value):
        for role in roles:
            session = self.browsers[role].session
            session[key] = value
            session.save()

    def paths(self, routes):
        values = dict.fromkeys(("name", "one", "other"), CLUSTER) | {
            "code": self.course.code,
            "number": self.student.classroom_id,
            "exam_id": self.exam.pk,
            "door": self.link.door,
            "key": links.key_of(self.link.door),
        }

        def value(match):
            return str(values.get(match[2], 1 if match[1] == "int:" else "x"))

        return {route.name: "/" + re.sub(r"<(\w+:)?(\w+)>", value, str(route.pattern)) for route in routes}

    def http_paths(self):
        paths = self.paths(HTTP_ROUTES)
        paths |= {"nowhere": f"/clusters/{CLUSTER}/inspect/", "nothing-here": "/api/x"}
        assert [name for name, path in paths.items() if resolve(path).url_name != name] == []
        for action in ("over", "prepare", "supply", "rewind", "start-experiment"):
            paths[f"do-lab:{action}"] = paths["do-lab"].removesuffix("x") + action
        admin = {f"/admin/{rest}": f"/admin/{rest}" for rest in ("", "logout/", "auth/user/", "unknown")}
        return paths | admin | {"/unknown": "/unknown"}

    def states(self):
        """Map the name of each state to the function that sets it up."""
        assignments = self.course.assignments
        return {
            "class": lambda: None,
            "public class": lambda: [model.objects.update(is_private=False) for model in (Course, Upload)],
            "changes allowed": lambda: self.store(INSTRUCTORS, EDITING, self.student.pk),
            "owner's cluster": self.give_to_owner,
            "private server": lambda: setattr(settings, "IS_SHARED", False),
            "staff's cluster": self.give_to_instructor,
            "drill": lambda: LabRun.objects.update(fog=[EXPLANATIONS]),
            "exam": lambda: LabRun.objects.update(fog=[EXPLANATIONS, BUTTONS]),
            "class paused": lambda: assignments.update(frozen=True),
            "exam paused": lambda: Exam.objects.update(is_paused=True),
            "own exam runs": lambda: Exam.objects.update(deadline=2**40),
            "other exam runs": self.start_other_exam,
            "campus login": lambda: assignments.update(requires_campus_login=True),
            "graded lab": lambda: setattr(self, "is_held", True),
            "allowance spent": lambda: setattr(self, "is_limited", True),
            "no logins": self.remove_logins,  # last, because it ends the users' sessions
        }

    def start_other_exam(self):
        work = self.course.assignments.create(kind="exam", lab="cka").students.create(
            enrollment=self.student.enrollment
        )
        Exam.objects.create(name="cka", seed=1, student=work, started=0, deadline=2**40)

    def give_to_owner(self):
        self.student.classroom.students.update(cluster=None)
        Cluster.objects.update(owner=self.users["owner"])
        Exam.objects.update(student=None, owner=self.users["owner"])

    def give_to_instructor(self):
        self.give_to_owner()
        Cluster.objects.update(owner=self.users["class-owner"])

    def remove_logins(self):
        settings.IS_SHARED = False
        User.objects.all().delete()

    @contextmanager
    def temporary_state(self):
        """Roll back afterward. For speed, skip the templates, and cache the lookups."""
        lookups = [
            (middleware, "identify"),
            (middleware, "exams_of"),
            (Visitor, "role"),
            (visitor, "ownership_named"),
            (staff_routes, "ownership_named"),
            (team_routes, "ownership_named"),
            (staff_routes, "role_in"),
            (staff_routes, "_resource_of"),
            (exam_access, "admit"),
            (middleware, "reverse"),
            (middleware, "redirect"),
            (class_pause, "is_in_paused_exam"),
        ]
        replacements = [
            *((owner, name, cache(getattr(owner, name))) for owner, name in lookups),
            *((module, "render", render) for module in (middleware, closed_book, drill_routes, exam_access)),
            (access_views, "resolve", cache(resolve)),
            (drill_routes, "refusal", once_per_route(drill_routes.refusal)),
            (class_pause, "messages", Mock()),
            (middleware, "record_seen", lambda *_: setattr(self, "was_seen", True)),
            (hooks, "holds_download", lambda _: self.is_held),
            (rate_limits.rates, "allow", lambda *_: True),
            (rate_limits.allowances, "take", lambda *_: self.is_limited),
            (socket_guard, "in_thread", lambda function, _: sync_to_async(function)()),
        ]
        self.is_held = self.is_limited = False
        with transaction.atomic(), override_settings(IS_SHARED=True), ExitStack() as stack:
            for replacement in replacements:
                stack.enter_context(patch.object(*replacement))
            yield
            transaction.set_rollback(True)

    def ask_http(self, role, paths):
        request, guard = HttpRequest(), middleware.check_permissions(view)
        request.session, request.htmx, request.META["CONTENT_LENGTH"] = self.browsers[role].session, False, "0"
        request.user = get_user(request)
        for (name, path), method in product(paths.items(), METHODS):
            request.path, request.path_info, request.method, self.was_seen = path, path, method, False
            if role == "viewer":
                response = access_views._page(request, Visitor(link=self.link), CLUSTER, ANY_VIEW)
            else:
                response = guard(request)
                del request.visitor
            yield name, method, decision_in(response) + (", unseen" if role == "student" and not self.was_seen else "")

    def ask_sockets(self, role):
        cookies = {name: each.value for name, each in self.browsers[role].cookies.items()}
        if role == "viewer":
            cookies[links.COOKIE] = links.key_of(self.link.door)
        for name, path in self.paths(SOCKETS).items():
            scope = {"path": path, "cookies": cookies}
            if admitted := socket_guard.admitted(scope):
                can_pause = async_to_sync(socket_guard._pausable)(scope, admitted, None)
                yield name, "WebSocket", "allowed, input can pause" if can_pause else "allowed"
            else:
                yield name, "WebSocket", "denied"


def decision_table(site):
    """Return a block for each group of routes with the same decisions."""
    paths, in_class, rows = site.http_paths(), {}, defaultdict(str)
    for state, set_up in site.states().items():
        changes = defaultdict(lambda: defaultdict(dict))
        with site.temporary_state():
            set_up()
            for role in ROLES:
                for name, method, decision in (*site.ask_http(role, paths), *site.ask_sockets(role)):
                    by_role = changes[name][method]
                    if decision != in_class.get((name, method, role), "denied"):
                        by_role[role] = decision
                    in_class.setdefault((name, method, role), decision)
        for name, by_method in changes.items():
            rows[name] += format_rows(state, by_method)
    blocks = keys_by_value(dict(sorted(rows.items())))
    return "".join(f"\n{fill(' '.join(names), 120, break_on_hyphens=False)}\n{text}" for text, names in blocks.items())


def format_rows(state, by_method):
    texts = {
        method: "; ".join(
            f"{decision}: {abbreviate(roles, ROLES)}" for decision, roles in keys_by_value(by_role).items()
        )
        for method, by_role in by_method.items()
    }
    return "".join(
        f"  {state:17}{abbreviate(methods, METHODS):25}{text}\n"
        for text, methods in keys_by_value(texts).items()
        if text
    )


def keys_by_value(mapping):
    return {value: [key for key in mapping if mapping[key] == value] for value in mapping.values()}


def abbreviate(chosen, every):
    others = [each for each in every if each not in chosen]
    if len(others) > 3:
        return " ".join(chosen)
    return "all but " + " ".join(others) if others else "all"


def limits_and_help(site):
    """Return a row for each route that has a help page, or another body limit than a path without a route."""
    site.remove_logins()  # so that an anonymous request gets the limit of each route
    rows, default = ["\n# Help pages, and body limits in bytes\n"], body_limit("/unknown")
    for name, path in sorted(site.http_paths().items()):
        if page := help_url({"request": RequestFactory().get(path)}):
            rows.append(f"{name:27}{page}\n")
        if (limit := body_limit(path)) != default:
            rows.append(f"{name:27}{limit.size} + {limit.overhead}: {limit.explain()}\n")
    return "".join(rows)


def body_limit(path):
    return bodies.limit_of({"path": path, "method": "POST", "headers": []})
