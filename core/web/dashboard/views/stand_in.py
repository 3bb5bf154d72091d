"""Saves the settings of a workload's stand-ins: from the form in its panel, or inferred from the cluster's objects."""

import re
from collections.abc import Mapping
from urllib.parse import quote

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.stand_ins import RESOURCES, infer
from core.analysis.why.subjects import address_of
from core.lib.kube import stand_ins
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Key
from core.lib.kube.requests import PatchType
from core.lib.kube.stand_ins import Call, InvalidSetting, StandIn
from core.lib.language import tr, translate_noted
from core.simulator.faults import NothingToDo
from core.terminal.kubectl.client import Client
from core.web.common.errors import BadRequest
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.actions import person
from core.web.dashboard.inspect.stand_in import (
    RESOURCE_OF,
    SECTION,
    Section,
    allows_changes,
    find_workload,
    section_of,
    settings_configmap,
)
from core.web.dashboard.views.commands import changed, command

INFER = "infer"
NUMBER = re.compile(r"[0-9]{1,9}(\.[0-9]{1,3})?")


def stand_in(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """GET opens the form of the workload `target` (`Kind/namespace/name`) in the dashboard, and POST saves it."""
    workload = request.GET.get("target")
    if request.method == "POST" or workload is None:
        return _save(request, name)
    if find_workload(ClusterView.bare(cluster_named(name)), workload) is None:
        raise Http404(tr("this workload does not exist"))
    kind, _, key = workload.partition("/")
    panel = address_of(RESOURCE_OF[kind], Key.parse(key))
    return redirect(f"{reverse('stage', args=[name])}?section={SECTION}#{quote(panel)}")


@command
def _save(request: HtmxHttpRequest, name: str) -> HttpResponse:
    cluster = cluster_named(name)
    view = ClusterView.of(cluster)
    if not allows_changes(view):
        raise NothingToDo(tr("you cannot change a stand-in during an exercise"))
    section = section_of(view, request.POST.get("target", ""))
    if section is None or not section.is_editable:
        raise BadRequest(tr("this workload has no stand-in"))
    settings = {form.name: form.settings for form in section.forms}
    if request.POST.get("verb") == INFER:
        settings |= _inferred(view, section)
    elif (container := request.POST.get("container", "")) in settings:
        settings[container] = _from_form(request.POST, settings[container])
    else:
        raise BadRequest(tr("this container runs no stand-in"))
    images = stand_ins.images_in(settings_configmap(view)).union(section.missing_images)
    _store(Client.of(cluster, person(request)), {section.workload: settings}, images)
    return with_notification(changed(request, cluster), tr("the stand-in's settings were saved"))


def _inferred(view: ClusterView, section: Section) -> dict[str, StandIn]:
    """The manifests say nothing about start-up time and memory, so those stay."""
    objects = [{**obj, "kind": kind} for resource, kind in RESOURCES.items() for obj in view.objects.all(resource)]
    found = infer(objects).settings.get(section.workload, {})
    return {
        form.name: StandIn(each.ports, each.calls, form.settings.start_seconds, form.settings.memory)
        for form in section.forms
        if (each := found.get(form.name))
    }


def _from_form(data: Mapping[str, str], before: StandIn) -> StandIn:
    """An unchanged call keeps its evidence. Raises BadRequest."""
    known = {call.url: call for call in before.calls}
    ports = dict.fromkeys(map(_number, data.get("ports", "").replace(",", " ").split()))
    calls = (known.get(url) or Call(url) for url in dict.fromkeys(data.get("calls", "").split()))
    start, memory = (data.get(field, "").strip() for field in ("start_seconds", "memory"))
    fields = tuple(ports), tuple(calls), _number(start) if start else 0, _number(memory) if memory else None
    try:
        return stand_ins.checked(StandIn(*fields))  # type: ignore[arg-type]  # `checked` refuses a fraction
    except InvalidSetting as error:
        raise BadRequest(translate_noted(str(error))) from None


def _number(text: str) -> float:
    """Return -1, which no setting accepts, for text that is no number."""
    found = NUMBER.fullmatch(text)
    return -1 if found is None else float(text) if found[1] else int(text)


def _store(client: Client, settings: stand_ins.Settings, images: frozenset[str]) -> None:
    """A merge patch keeps the entries of the other workloads."""
    [configmap] = stand_ins.configmaps_of(settings, images)
    place = "configmaps", stand_ins.NAMESPACE
    try:
        client.ask("patch", *place, stand_ins.CONFIGMAP, {"data": configmap["data"]}, patch_type=PatchType.MERGE)
    except NotFound:
        client.ask("create", *place, body=configmap)
