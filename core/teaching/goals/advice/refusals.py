"""Quotes the error with which the API server has rejected a write of the student, or with which a command has failed."""

from http import HTTPStatus

from core.journal.events import RequestAnswered
from core.lib.kube.manual_roles import BY_HAND_AGENT
from core.lib.language import noted
from core.teaching.attribution.authors import student_requests
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, stored_name
from core.teaching.expressions.mismatch import excerpt
from core.teaching.goals.advice.near_misses import Advice
from core.teaching.goals.advice.targets import depends_on

REJECTED = noted("The API server rejected your request: “{verbatim}”")
FAILED = noted("Your command failed: “{verbatim}”")
COMPARED_LENGTH = 60  # characters at the start of a message, because kubectl can print the rest on other lines


def open_refusal(context: CelContext, goals: list[Expression]) -> RequestAnswered | None:
    """Return the newest rejected write of this step that no later write has made up for.

    After a successful write to another object, it counts only if one of the `goals` depends on its own object.
    """
    context.inputs.has_requests = True
    accepted: list[RequestAnswered] = []
    for request in student_requests(context.view.cluster, context.since.seq):
        if HTTPStatus.OK <= request.code < HTTPStatus.MULTIPLE_CHOICES:
            accepted.append(request)
        if not _is_mistake(request) or any(_is_same_object(request, each) for each in accepted):
            continue
        if not accepted or any(_concerns(request, goal, context.namespace) for goal in goals):
            return request
    return None


def refusal_advice(request: RequestAnswered) -> Advice:
    """The student has already received the error, so it reveals nothing."""
    return Advice(REJECTED.format(verbatim=excerpt(request.message)), is_mistake=False)


def failure_advice(error: str) -> Advice:
    """`error` is a line that the student's terminal has shown."""
    return Advice(FAILED.format(verbatim=excerpt(error)), is_mistake=False)


def is_reported_in(request: RequestAnswered, error: str) -> bool:
    """Return whether the error of a command is the API server's response to this request."""
    return request.message[:COMPARED_LENGTH] in error


def _is_mistake(request: RequestAnswered) -> bool:
    """A role's card reports its own errors. A missing or existing object, and a blocked drain, have their own advice."""
    if request.client == BY_HAND_AGENT:
        return False
    if request.code == HTTPStatus.NOT_FOUND:
        return request.verb == "create" and not request.subresource  # its namespace does not exist
    return request.code in (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)


def _concerns(request: RequestAnswered, goal: Expression, namespace: str) -> bool:
    if not request.name and request.resource in map(stored_name, goal.resources):
        return True
    return depends_on(goal, namespace, (request.resource, request.namespace, request.name))


def _is_same_object(one: RequestAnswered, other: RequestAnswered) -> bool:
    """A request to create an object can lack its name."""
    return one.resource == other.resource and (one.name == other.name or not (one.name and other.name))
