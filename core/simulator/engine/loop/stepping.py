"""Describes a step of the clock: which component wrote what, which one is next, and what triggered it.

After a step, the driver continues up to the next write and stops before it (`Driver.look_ahead`). The announced next
write is therefore exactly what the next step does.
"""

from typing import Any, NamedTuple

from core.kubernetes.apiserver.processing.in_flight import is_awaited
from core.kubernetes.client import LoopId
from core.lib.kube.controlplane import kind_of
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import Request
from core.lib.kube.resources import REGISTRY
from core.lib.language import noted
from core.models import Revision
from core.simulator.engine.loop.drive import Driven, Driver
from core.simulator.engine.loop.host import Host
from core.simulator.engine.loop.reconciles import Reconcile

NOTHING = noted("No change is due within the next hour.")
AT_ONCE = 0.05  # virtual seconds that are not worth telling
SHOWN = 3  # writes of one reconcile


class Verb(NamedTuple):
    """`past` and `future` go around what the write is about."""

    past: str
    future: str


VERBS = {
    "create": Verb(noted("created {kind} {name}"), noted("create {kind} {name}")),
    "delete": Verb(noted("deleted {kind} {name}"), noted("delete {kind} {name}")),
    "deletecollection": Verb(noted("deleted {kind} {name}"), noted("delete {kind} {name}")),
    "binding": Verb(noted("bound {kind} {name} to {node}"), noted("bind {kind} {name} to {node}")),
    "status": Verb(noted("updated the status of {kind} {name}"), noted("update the status of {kind} {name}")),
}
CHANGE = Verb(noted("changed {kind} {name}"), noted("change {kind} {name}"))
BECAUSE = {
    # by the version of what woke it
    0: noted("Next, {who} will {do}, because {kind} {name} was deleted."),
    1: noted("Next, {who} will {do}, because {kind} {name} was created."),
}
BECAUSE_CHANGED = noted("Next, {who} will {do}, because {kind} {name} was changed.")


class Doer(NamedTuple):
    """`LoopId.title` with its article, which is not the same for all in every language: in a sentence, and beginning one."""

    named: str
    did: str


DOERS = {
    "kubelet": Doer(noted("the kubelet on {node}"), noted("The kubelet on {node} {did}")),
    "scheduler": Doer(noted("the scheduler"), noted("The scheduler {did}")),
    "scheduler-2": Doer(noted("the second scheduler"), noted("The second scheduler {did}")),
    "controller-manager": Doer(noted("the controller manager"), noted("The controller manager {did}")),
    "controller-manager-2": Doer(noted("the second controller manager"), noted("The second controller manager {did}")),
    "cloud-controller-manager": Doer(
        noted("the cloud controller manager"), noted("The cloud controller manager {did}")
    ),
}
CONTROLLER = Doer(noted("the {loop} controller"), noted("The {loop} controller {did}"))
ON_NODE = Doer(noted("the {component} on {node}"), noted("The {component} on {node} {did}"))


def said(driven: Driven) -> str:
    """`The replicaset controller created Pod web-a and created Pod web-b`."""
    if not driven.deeds:
        return NOTHING
    first = driven.deeds[0].loop
    did = _all([_did(one.request, one.answer) for one in driven.deeds if one.loop == first])
    return _doer(first).did.format(**first._asdict(), did=did)


def written(driven: Driven) -> tuple[str, ...]:
    """The objects that were: `pods/default/web-a`."""
    found = ((deed.request, _name(deed.request, deed.answer)) for deed in driven.deeds)
    return tuple("/".join(filter(None, (request.resource, request.namespace, name))) for request, name in found if name)


def ahead(driver: Driver) -> str:
    """Who will do what with the next step, and why."""
    one = driver.look_ahead()
    if one is None:
        return _by_timer(driver.host)
    who, do = _named(one.loop.id), _all([_wanted(request) for request in one.writes_wanted[:SHOWN]])
    woken = _woken(driver.host, one)
    if woken is None:
        return noted("Next, {who} will {do}.", who=who, do=do)
    resource, key, version = woken
    return BECAUSE.get(version, BECAUSE_CHANGED).format(
        who=who, do=do, kind=_kind(resource), name=key.rpartition("/")[2]
    )


def _by_timer(host: Host) -> str:
    """Nobody has anything to do now: time has to pass."""
    found = host.agenda.next_timer(host.units.is_served)
    if found is None:
        return ""
    due, loop = found
    wait = due - host.now()
    if wait < AT_ONCE:
        return noted("Next, a timer immediately wakes {who}.", who=_named(loop.id))
    return noted("Next, in {seconds:.1f} s, a timer wakes {who}.", seconds=wait, who=_named(loop.id))


def _woken(host: Host, one: Reconcile) -> tuple[str, str, int] | None:
    """What the revision was that woke it; nothing for who was woken by a timer alone."""
    rows = Revision.objects.filter(cluster_id=host.cluster_id, revision=one.cause)
    return rows.values_list("resource", "key", "version").first() if one.cause else None


def _doer(loop: LoopId) -> Doer:
    if loop.is_controller:
        return CONTROLLER
    other = ON_NODE if loop.node else Doer(f"the {loop.title}", f"The {loop.title} {{did}}")
    return DOERS.get(loop.component) or DOERS.get(kind_of(loop.component), other)


def _named(loop: LoopId) -> str:
    return _doer(loop).named.format(**loop._asdict())


def _all(deeds: list[str]) -> str:
    return noted("{one} and {other}", one=deeds[0], other=_all(deeds[1:])) if deeds[1:] else "".join(deeds)


def _did(request: Request, answer: Any) -> str:
    if is_awaited(answer):
        return noted("asked to {do}, and is waiting for etcd to commit the write", do=_wanted(request))
    if isinstance(answer, ApiError):
        return noted(
            "tried to {do}, but the request was rejected: {verbatim}", do=_wanted(request), verbatim=answer.message
        )
    return _verb(request).past.format(kind=_kind(request.resource), name=_name(request, answer), node=_node(request))


def _verb(request: Request) -> Verb:
    return VERBS.get(request.subresource) or VERBS.get(request.verb, CHANGE)


def _wanted(request: Request) -> str:
    """Before it is written: a name that the server will make up is told by its beginning."""
    meta = (request.body or {}).get("metadata", {}) if isinstance(request.body, dict) else {}
    name = request.name or meta.get("name") or f"{meta.get('generateName', '')}…"
    return _verb(request).future.format(kind=_kind(request.resource), name=name, node=_node(request))


def _node(request: Request) -> str:
    return str(request.body["target"]["name"]) if request.subresource == "binding" else ""


def _name(request: Request, answer: Any) -> str:
    """Who creates may have left the name to the server."""
    told = answer.get("metadata") or {} if isinstance(answer, dict) else {}
    return request.name or str(told.get("name", ""))


def _kind(resource: str) -> str:
    row = REGISTRY.get(resource)
    return row.kind if row else resource
