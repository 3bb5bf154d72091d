"""Finds a fix for an incident or any other explanation, and applies it.

The page holds a fix as an encrypted token, so that any web process can apply it, and no client can read or alter it.
"""

import os
import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Iterable
from dataclasses import replace
from hashlib import sha256
from typing import TYPE_CHECKING

import orjson
from django.core import signing
from django.http import HttpResponse
from django.shortcuts import render
from django.utils.crypto import salted_hmac

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.lib.kube.objects import Key
from core.lib.kube.requests import PatchType
from core.lib.kubeadm import keys
from core.lib.language import tr
from core.models import Cluster
from core.simulator.faults import NothingToDo
from core.simulator.jobs import positions
from core.simulator.processes.shared_state import shared
from core.terminal.kubectl.client import Client
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.pages import is_connected, waits_for_job
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.views.commands import command

if TYPE_CHECKING:
    from core.analysis.incidents.fixes.model import Fix, Progress, SearchResult

NONCE_BYTES = 12
TOKEN_SECONDS = 3600
TEMPLATE = "dashboard/incident_fix.html"


@waits_for_job
@command
def find(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Search on copies of the cluster, for the incident `target` or the explanation of `subject`, and render the result."""
    from core.analysis.incidents.fixes.client import (
        find_fix,
        find_fix_for,
        incident_of,
    )  # on first use, like the panels
    from core.analysis.incidents.story import story_of
    from core.web.dashboard.fix_offers import mismatches_to_fix
    from core.web.dashboard.incident_reports import fixable_incident, mismatch_fields

    view = ClusterView.of(cluster_named(name))
    if address := request.POST.get("subject"):
        mismatches, incident = mismatches_to_fix(view, address), incident_of(view, address)
        result = _result_of(find_fix_for(view, address, is_connected))
    else:
        incident = fixable_incident(view, request.POST.get("target", ""))
        mismatches = list(story_of(view, incident).mismatches)
        result = _result_of(find_fix(view, incident, is_connected))
    fix = result.fix or result.first_step
    context = {"cluster": view.cluster, "result": result, "fix": fix, "token": "", "undo": ""}
    if fix is None:
        context["mismatches"] = [mismatch_fields(view, each) for each in mismatches]
    elif fix.operations:
        context |= {"token": _token_of(view.cluster, fix), "script": "\n".join(fix.commands)}
        if edit := next((each for each in fix.edits if each.before and each.after), None):
            context["object"] = f"{edit.resource}/{Key(edit.namespace, edit.name)}"
    elif incident and fix.undo and fix.undo == incident.cause and not fix.undo.edit:
        context["undo"] = fix.undo.id
    return render(request, TEMPLATE, context)


def _result_of(search: Iterable[Progress | SearchResult]) -> SearchResult:
    """Run a search to its end, and publish its progress for the page."""
    from core.analysis.incidents.fixes.model import Progress

    try:
        for value in search:
            if isinstance(value, Progress):
                positions.publish(value.number, positions.ATTEMPT)
            else:
                result = value
    finally:
        positions.publish(0, positions.ATTEMPT)
    return result


@command
def apply(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Apply the fix in the token `fix`, with the visitor's own name and permissions."""
    from core.analysis.incidents.fixes.applying import apply_fix

    cluster, token = cluster_named(name), request.POST.get("fix", "").encode()
    if ClusterView.of(cluster).hidden:
        raise NothingToDo(tr(CAUSE_HIDDEN))
    fix = _fix_in(cluster, token)
    client = replace(Client.of(cluster, person(request)), offset=0)  # a fix's objects are in cluster time
    claim = f"fix:{sha256(token).hexdigest()}"
    if not shared().claim(claim):
        raise NothingToDo(tr("this fix is already being applied"))
    try:
        apply_fix(fix, client.send)
    finally:
        shared().release(claim)
    message = tr("You applied the change. It can take a moment to have an effect.")
    return with_notification(HttpResponse(message), message)


def _cipher(cluster: Cluster) -> keys.Cipher:
    key = salted_hmac("incident-fix", f"{cluster.pk}/{cluster.created_at}", algorithm="sha256")
    return keys.Cipher(key.digest())


def _token_of(cluster: Cluster, fix: Fix) -> str:
    nonce = os.urandom(NONCE_BYTES)
    sealed = _cipher(cluster).encrypt(nonce, zlib.compress(orjson.dumps(fix.operations, default=list)), None)
    return signing.TimestampSigner(salt="incident-fix").sign(urlsafe_b64encode(nonce + sealed).decode())


def _fix_in(cluster: Cluster, token: bytes) -> Fix:
    from core.analysis.incidents.fixes.model import Edit, Fix, Operation, Verb

    try:
        sealed = urlsafe_b64decode(signing.TimestampSigner(salt="incident-fix").unsign(token.decode(), TOKEN_SECONDS))
        rows = orjson.loads(zlib.decompress(_cipher(cluster).decrypt(sealed[:NONCE_BYTES], sealed[NONCE_BYTES:], None)))
    except (signing.BadSignature, *keys.MALFORMED):
        raise NothingToDo(tr("this fix is no longer valid; find a fix again")) from None
    operations = (Operation(Verb(verb), Edit(*edit), body, kind and PatchType(kind)) for verb, edit, body, kind in rows)
    return Fix("", (), operations=tuple(operations))
