"""The policy of a route: who may use it, when it is closed, its limits and its help page. `guards/` enforces it.

Declare each route with `route()` in place of Django's `path()`. Only hosts can use a route without a policy.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.urls import ResolverMatch, URLPattern, URLResolver, path, re_path, register_converter

from core.web.common import body_limits
from core.web.common.access.rights import Permission
from core.web.common.access.staff import StaffRole
from core.web.common.converters import ClusterName

register_converter(ClusterName, "cluster")
CLUSTER = "clusters/<cluster:name>"  # the prefix of a cluster's pages


@dataclass(frozen=True, slots=True)
class RoutePolicy:
    """What the guards check before a route's view runs.

    permission             what the visitor needs, site-wide or in each cluster that the path names
    by_method              other permissions for single HTTP methods
    read_role, write_role  the role that an instructor needs in the path's class or upload; GET and HEAD read
    student_only           an instructor may not do this in a student's place
    opens_assignment       the parameter `number` is an assignment, which may require a campus login
    open_during_exam       it shows no other work, so a student can use it during a closed-book exam
    closed_in_drill        it would reveal the cause of a drill or an exam task
    closed_in_exam         it is a button for work that an exam requires in the terminal
    closed_in_pause        a paused exam also refuses reads; it always refuses writes
    pause_redirect         the route to which a student is sent while the exam `exam_id` is paused
    moves_clock            a POST can start, step or set back the clock, so a paused class refuses it
    clock_actions          the same, but only for these values of the parameter `action_name`
    open_to_teams          a team can write to its cluster while its live drill runs; other writes are refused
    team_actions           the same, but only for these values of the parameter `action_name`
    debrief_actions        the values of `action_name` that a team can send only after the end of its live drill
    deletes_cluster        a POST deletes the cluster, which a live drill still needs
    reveals_seed           a student cannot download it while the seed is worth points
    is_terminal            it is a socket that runs commands, so it counts as a write
    is_costly              it takes noticeable CPU time and needs no login, so each client has a rate limit
    is_polled              it does not record a student's presence, which would wait for the write lock
    body_limit             the largest request body
    help_page              the address below /manual/ to which *Help for this page* links
    """

    permission: Permission | None
    by_method: Mapping[str, Permission] = field(default_factory=dict)
    read_role: StaffRole = StaffRole.CO_TEACHER
    write_role: StaffRole = StaffRole.CO_TEACHER
    student_only: bool = False
    opens_assignment: bool = False
    open_during_exam: bool = False
    closed_in_drill: bool = False
    closed_in_exam: bool = False
    closed_in_pause: bool = False
    pause_redirect: str = ""
    moves_clock: bool = False
    clock_actions: tuple[str, ...] = ()
    open_to_teams: bool = False
    team_actions: tuple[str, ...] = ()
    debrief_actions: tuple[str, ...] = ()
    deletes_cluster: bool = False
    reveals_seed: bool = False
    is_terminal: bool = False
    is_costly: bool = False
    is_polled: bool = False
    body_limit: body_limits.BodyLimit = body_limits.DEFAULT
    help_page: str = ""


CLOSED = RoutePolicy(None)  # to everyone but hosts
ENTER, MAKE, TEACH = RoutePolicy(Permission.ENTER), RoutePolicy(Permission.MAKE), RoutePolicy(Permission.TEACH)
LOOK, WORK, KEEP = RoutePolicy(Permission.LOOK), RoutePolicy(Permission.WORK), RoutePolicy(Permission.KEEP)
LOOK_UNLESS_DRILL = replace(LOOK, closed_in_drill=True)
WORK_UNLESS_DRILL = replace(WORK, closed_in_drill=True)
KEEP_UNLESS_DRILL = replace(KEEP, closed_in_drill=True)
ASSISTANTS_READ = replace(TEACH, read_role=StaffRole.ASSISTANT)
EXPORT = replace(WORK_UNLESS_DRILL, reveals_seed=True)
MOVE_CLOCK = replace(WORK, moves_clock=True)
ALWAYS_OPEN = replace(ENTER, open_during_exam=True)
COSTLY = replace(ALWAYS_OPEN, is_costly=True)
POLLED = replace(ALWAYS_OPEN, is_polled=True)

declared: dict[tuple[str | None, object], RoutePolicy] = {}
"""The policies of the routes that are loaded, by name and view. An application has its namespace and no view."""


def route(pattern: str, view: Callable[..., Any], name: str, policy: RoutePolicy, help_page: str = "") -> URLPattern:
    """Return a URL pattern that has the policy. A `pattern` that starts with `^` is a regular expression."""
    policy = replace(policy, help_page=help_page or policy.help_page)
    if declared.setdefault((name, view), policy) != policy:
        raise ImproperlyConfigured(f"the route {name!r} already has another policy; choose another name")
    return re_path(pattern, view, name=name) if pattern.startswith("^") else path(pattern, view, name=name)


def include_app(prefix: str, urls: tuple[list[URLResolver | URLPattern], str, str], policy: RoutePolicy) -> URLResolver:
    """Include the routes of a Django application, such as the admin site, with one policy for all of them."""
    resolver = path(prefix, urls)
    declared[resolver.namespace, None] = policy
    return resolver


def route_policy(found: ResolverMatch | None) -> RoutePolicy:
    """Return the policy of a request's route, or `CLOSED` if it has none."""
    if found is None:
        return CLOSED
    return declared.get((found.url_name, found.func)) or declared.get((found.namespace, None), CLOSED)
