"""Saves the form for the users of an entry point, as the annotation of its object."""

from http import HTTPStatus

from django.http import HttpResponse, QueryDict

from core.lib.kube.errors import BadRequest
from core.lib.kube.rates import RATE_MAX
from core.lib.kube.users import GROUPS_MAX, RESOURCES, USERS, users_of
from core.lib.language import tr
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.object_actions import change
from core.terminal.kubectl.target import Target
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.views.commands import command


@command
def set_users(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Set the users of `target` from the pairs of fields `rate` and `path`, as `kubectl annotate` would."""
    client = Client.of(cluster_named(name), person(request))
    target = Target.at(request.POST.get("target", ""), client.registry)
    if target.row.name not in RESOURCES:
        raise BadRequest(tr("only a Service, an Ingress or a Gateway can have users"))
    change(client, target, {"metadata": {"annotations": {USERS: _annotation(request.POST)}}}, "kubectl-annotate")
    return with_notification(HttpResponse(status=HTTPStatus.NO_CONTENT), f"{target} annotated")


def _annotation(form: QueryDict) -> str | None:
    """A path with a rate of 0, or with none, gets no users. Raises BadRequest."""
    pairs = zip(form.getlist("rate"), form.getlist("path"), strict=False)
    groups = [f"{rate.strip()} {path.strip() or '/'}" for rate, path in pairs if rate.strip("0 ")]
    value = "; ".join(groups)
    if len(users_of({"metadata": {"annotations": {USERS: value}}})) != len(groups):
        raise BadRequest(
            tr(
                "enter up to {paths} paths that start with / and have no spaces, each with a rate from 1 to {most}",
                paths=GROUPS_MAX,
                most=RATE_MAX,
            )
        )
    return value or None
