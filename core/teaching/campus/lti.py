"""LTI 1.3: what a resource link launch says about the person, the assignment or week, and its grade column."""

from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import parse_qsl

from django.db import transaction
from django.utils.crypto import constant_time_compare, salted_hmac

from core.lib.language import tr
from core.models import Assignment, IdentityProvider, ResourceLink, Week
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.campus import remedies
from core.teaching.campus.endpoints import EndpointError
from core.teaching.campus.grade_service import access_token, host_problem
from core.teaching.campus.id_tokens import Claims, LoginRefused, expect, person_in, placeholder_name, text_at

SALT = "core.campus.lti"
CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
GRADE_SERVICE = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"
PARAMETER = "assignment"
WEEK_PREFIX = "w"
URL_MAX = 2000


@dataclass(frozen=True, slots=True)
class Launch:
    """A verified launch. `context` names the deployment and the platform's course."""

    person: Claims
    is_student: bool
    target: Assignment | Week
    context: str
    key: str
    line_item: str


def platform_of(parameters: Mapping[str, str]) -> IdentityProvider:
    """Return the platform that begins a launch. Raises LoginRefused."""
    for each in IdentityProvider.objects.filter(kind=IdentityProvider.Kind.LTI).order_by("pk"):
        if each.issuer == parameters.get("iss") and parameters.get("client_id") in (None, each.client_id):
            return each
    issuer, client = (text_at(dict(parameters), name) or "?" for name in ("iss", "client_id"))
    raise LoginRefused(
        tr(
            "the platform {issuer} with the client ID {client} is not registered here; tell your instructor",
            issuer=issuer,
            client=client,
        )
    )


def authorization_query(parameters: Mapping[str, str], callback: str) -> Claims:
    """Return the parameters of the authentication request."""
    hints = {name: parameters[name] for name in ("login_hint", "lti_message_hint") if name in parameters}
    fixed = {"scope": "openid", "response_type": "id_token", "response_mode": "form_post", "prompt": "none"}
    return fixed | hints | {"redirect_uri": callback}


def assignment_key(target: Assignment | Week) -> str:
    """Return the value that links an assignment or a week. Other instructors on the platform cannot guess it."""
    name = f"{WEEK_PREFIX}{target.pk}" if isinstance(target, Week) else str(target.pk)
    digest = salted_hmac(SALT, f"{target.course.code}/{name}", algorithm="sha256").hexdigest()
    return f"{name}-{digest[:20]}"


def read_launch(provider: IdentityProvider, claims: Claims) -> Launch:
    """Check the LTI claims of a verified token. Raises LoginRefused."""
    lti = {name.removeprefix(CLAIM): value for name, value in claims.items() if name.startswith(CLAIM)}
    deployment, key = text_at(lti, "deployment_id"), text_at(lti, "resource_link", "id")
    expect(provider, "deployment_id", is_valid=bool(deployment))
    if deployment not in provider.options["deployments"]:
        raise LoginRefused(
            tr(
                "the deployment ID {id} is not registered here; the operator can add it with --deployment",
                id=deployment,
            )
        )
    expect(provider, "version", is_valid=lti.get("version") == "1.3.0")
    expect(provider, "message_type", is_valid=lti.get("message_type") == "LtiResourceLinkRequest")
    expect(provider, "resource_link", is_valid=bool(key))
    expect(provider, "roles", is_valid=isinstance(lti.get("roles"), list))
    return Launch(
        person_in(claims, _filled(lti, *provider.options["student_id_claim"].split("."))),
        _is_student([str(role) for role in lti["roles"]]),
        _target(lti),
        f"{deployment} {text_at(lti, 'context', 'id')}",
        key,
        text_at(claims, GRADE_SERVICE, "lineitem", most=URL_MAX),
    )


def store_link(provider: IdentityProvider, launch: Launch) -> None:
    """Record where the scores go. A link with a new target or column gets all its scores again."""
    with turn(), transaction.atomic():
        week = launch.target if isinstance(launch.target, Week) else None
        fields = {"assignment": None if week else launch.target, "week": week, "line_item": launch.line_item}
        link, is_new = provider.links.get_or_create(context=launch.context, key=launch.key, defaults=fields)
        if is_new or link.target != launch.target or launch.line_item not in ("", link.line_item):
            ResourceLink.objects.filter(pk=link.pk).update(**fields)
            link.scores.update(retry_at=0, accepted_hand_in=None)
            IdentityProvider.objects.filter(pk=provider.pk).update(last_resync=0)
        IdentityProvider.objects.filter(pk=provider.pk, next_delivery=None).update(next_delivery=0)


def setup_problems(provider: IdentityProvider, launch: Launch) -> list[str]:
    """Return what the launch, and a request for an access token, show to be missing from the settings."""
    problems = []
    if not launch.line_item:
        problems.append(
            tr("this link has no grade column; to get scores, make it a graded activity and allow the grade service")
        )
    elif problem := host_problem(provider, launch.line_item):
        problems.append(problem)
    if launch.person["name"] == placeholder_name(launch.person["subject"]):
        problems.append(tr("the platform sent no name; let it share names with this tool"))
    if launch.target.course.holds_scores:
        problems.append(
            tr("this class was restored from a backup, and sends no scores until you decide on its Campus page")
        )
    if launch.target.course.has_unconfirmed_totals:
        problems.append(tr("this class sends no scores until you confirm the new totals in its gradebook"))
    try:
        access_token(provider, WallClock().wall())
    except EndpointError as error:
        cause = remedies.cause_of(error, is_token_request=True)
        problems.append(f"{error}. {remedies.remedy_for(cause)}")
    return problems


def _filled(lti: Claims, *path: str) -> str:
    """A platform sends a variable that it cannot fill as it is, such as `$Person.sourcedId`."""
    text = text_at(lti, *path).strip()
    return "" if text.startswith("$") else text


def _is_student(roles: list[str]) -> bool:
    """A role in the course counts before one in the institution, where a student can also be an instructor."""
    in_course = [role for role in roles if "/membership" in role or "#" not in role]
    return any(role.rpartition("#")[2] in ("Learner", "Student") for role in in_course or roles)


def _target(lti: Claims) -> Assignment | Week:
    query = dict(parse_qsl(text_at(lti, "target_link_uri", most=URL_MAX).partition("?")[2]))
    key = _filled(lti, "custom", PARAMETER) or query.get(PARAMETER, "").strip()
    number = key.partition("-")[0].removeprefix(WEEK_PREFIX)
    rows = Week.objects if key.startswith(WEEK_PREFIX) else Assignment.objects
    target = rows.filter(pk=int(number)).first() if number.isdecimal() else None
    if target is None or not constant_time_compare(key, assignment_key(target)):
        raise LoginRefused(
            tr("this link names no assignment; your instructor finds its URL or custom parameter on the Campus page")
        )
    return target
