"""The contents of the dialog that copies a link: to a cluster as it is now, or to its exercise."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.links import access
from core.teaching.links.description import FILE, VIEWS
from core.teaching.links.fragments import cluster_fragment
from core.teaching.scripts import jobs
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.found import cluster_named
from core.web.dashboard.portable_links import link_address, site_address


@require_GET
def cluster_link(request: HttpRequest, name: str) -> HttpResponse:
    """Show the link to the cluster's objects and faults, with its text and what it omits. It takes a `view`."""
    from core.teaching.history_scripts.original import (
        read_original,  # these import all of Why?, which would delay the start
    )
    from core.teaching.links.setup import JOB
    from core.teaching.links.trial import copy_of

    cluster, view = cluster_named(name), request.GET.get("view", "")
    if refusal := access.copy_refusal(cluster):
        return _dialog(request, cluster, "", refusal=refusal)
    try:
        with jobs.using(JobClient(JOB, requester_for(visitor_of(request)))):
            original = read_original(cluster)
            copy = jobs.call(copy_of, original, view if view in VIEWS else "", confidential_values(cluster.pk).values)
    except JobFailed as error:
        refusal = tr("Cannot write a link: {reason}", reason=translate_noted(str(error)))
        return _dialog(request, cluster, "", refusal=refusal, offers_export=True)
    return _dialog(request, cluster, cluster_fragment(copy.text), copy=copy, file=FILE)


@require_GET
def exercise_link(request: HttpRequest, name: str) -> HttpResponse:
    """Show the link to the cluster's exercise or demo."""
    cluster = cluster_named(name)
    fragment = access.exercise_fragment(cluster)
    return _dialog(request, cluster, fragment, refusal="" if fragment else tr("This page has no link to copy."))


def _dialog(request: HttpRequest, cluster: Cluster, fragment: str, **context: object) -> HttpResponse:
    address = fragment and link_address(request, fragment)
    context |= {"cluster": cluster, "address": address, "can_embed": bool(site_address())}
    status = HTTPStatus.CONFLICT if context.get("refusal") else HTTPStatus.OK
    response = render(request, "links/dialog.html", context, status=status)
    response.headers["Cache-Control"] = "no-store"
    return response
