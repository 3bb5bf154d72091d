"""Describes a step of the clock: which component wrote what, which one is next, and what triggered it.

After a step, the driver continues up to the next write and stops before it (`next_writer`). The announced next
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
from core.simulator.engine.loop.renewals import next_writer, renews_lease

NOTHING = noted("No change is due within the next hour.")
AT_ONCE = 0.05  # virtual seconds; a shorter wait is described as immediate
SHOWN = 3  # writes of one reconcile


class Verb(NamedTuple):
    """The message templates that describe one kind of write, in the past tense and as an upcoming action."""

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
    # by the version of the object that triggered the reconciliation
    0: noted("Next, {who} will {do}, because {kind} {name} was deleted."),
    1: noted("Next, {who} will {do}, because {kind} {name} was created."),
}
BECAUSE_CHANGED = noted("Next, {who} will {do}, because {kind} {name} was changed.")


class Actor(NamedTuple):
    """The message templates that name a component: inside a sentence (`named`), and as its subject (`did`).

    Each component has its own, because the article depends on the noun in some languages.
    """

    named: str
    did: str


ACTORS = {
    "kubelet": Actor(noted("the kubelet on {node}"), noted("The kubelet on {node} {did}")),
    "scheduler": Actor(noted("the scheduler"), noted("The scheduler {did}")),
    "scheduler-2": Actor(noted("the second scheduler"), noted("The second scheduler {did}")),
    "controller-manager": Actor(noted("the controller manager"), noted("The controller manager {did}")),
    "controller-manager-2": Actor(noted("the second controller manager"), noted("The second controller manager {did}")),
    "cloud-controller-manager": Actor(
        noted("the cloud controller manager"), noted("The cloud controller manager {did}")
    ),
}
CONTROLLER = Actor(noted("the {loop} controller"), noted("The {loop} controller {did}"))
ON_NODE = Actor(noted("the {component} on {node}"), noted("The {component} on {node} {did}"))


def describe_step(driven: Driven) -> str:
    """Return a sentence about what a step wrote, such as `The replicaset controller created Pod web-a`."""
    if not driven.step_writes:
        return NOTHING
    first = driven.step_writes[0].loop
    results = (_describe_result(one.request, one.answer) for one in driven.step_writes if one.loop == first)
    did = _join(list(dict.fromkeys(results)))
    return _actor(first).did.format(**first._asdict(), did=did)


def written_objects(driven: Driven) -> tuple[str, ...]:
    """Return the objects that a step wrote, each in the form `pods/default/web-a`."""
    found = ((write.request, _name(write.request, write.answer)) for write in driven.step_writes)
    paths = ("/".join(filter(None, (request.resource, request.namespace, name))) for request, name in found if name)
    return tuple(dict.fromkeys(paths))


def describe_next_step(driver: Driver) -> str:
    """Return a sentence that says which component acts in the next step, what it writes, and why."""
    one = next_writer(driver)
    if one is None:
        return _describe_next_timer(driver.host)
    who, do = _named(one.loop.id), _join([_describe_request(request) for request in one.pending_writes[:SHOWN]])
    trigger = _trigger_of(driver.host, one)
    if trigger is None:
        return noted("Next, {who} will {do}.", who=who, do=do)
    resource, key, version = trigger
    message = BECAUSE.get(version, BECAUSE_CHANGED)
    return message.format(who=who, do=do, kind=_kind(resource), name=key.rpartition("/")[2])


def _describe_next_timer(host: Host) -> str:
    """Return a sentence about the next timer that wakes a control loop, or an empty string if there is none.

    It leaves out the timers of Leases. A step stops at one only if its renewal fails or its holder changes.
    """
    first = host.agenda.next_timer(host.units.is_served)
    if first is None:
        return ""
    found = host.agenda.next_timer(lambda loop: host.units.is_served(loop) and not renews_lease(loop))
    if found is None:
        return noted("Apart from heartbeats and leader elections, no control loop has a timer.")
    due, loop = found
    wait = due - host.now()
    if first[0] < due:
        message = noted("Apart from heartbeats and leader elections, the next timer wakes {who} in {seconds:.1f} s.")
        return message.format(seconds=wait, who=_named(loop.id))
    if wait < AT_ONCE:
        return noted("Next, a timer immediately wakes {who}.", who=_named(loop.id))
    return noted("Next, in {seconds:.1f} s, a timer wakes {who}.", seconds=wait, who=_named(loop.id))


def _trigger_of(host: Host, one: Reconcile) -> tuple[str, str, int] | None:
    """Return the resource, key and version of the change that triggered a reconciliation, or None if a timer did."""
    rows = Revision.objects.filter(cluster_id=host.cluster_id, revision=one.cause)
    return rows.values_list("resource", "key", "version").first() if one.cause else None


def _actor(loop: LoopId) -> Actor:
    if loop.is_controller:
        return CONTROLLER
    other = ON_NODE if loop.node else Actor(f"the {loop.title}", f"The {loop.title} {{did}}")
    return ACTORS.get(loop.component) or ACTORS.get(kind_of(loop.component), other)


def _named(loop: LoopId) -> str:
    return _actor(loop).named.format(**loop._asdict())


def _join(phrases: list[str]) -> str:
    return noted("{one} and {other}", one=phrases[0], other=_join(phrases[1:])) if phrases[1:] else "".join(phrases)


def _describe_result(request: Request, response: Any) -> str:
    if is_awaited(response):
        return noted("asked to {do}, and is waiting for etcd to commit the write", do=_describe_request(request))
    if isinstance(response, ApiError):
        message = noted("tried to {do}, but the request was rejected: {verbatim}")
        return message.format(do=_describe_request(request), verbatim=response.message)
    return _verb(request).past.format(kind=_kind(request.resource), name=_name(request, response), node=_node(request))


def _verb(request: Request) -> Verb:
    return VERBS.get(request.subresource) or VERBS.get(request.verb, CHANGE)


def _describe_request(request: Request) -> str:
    """Describe a write that has not happened yet, such as `create Pod web-…` for one that uses `generateName`."""
    meta = (request.body or {}).get("metadata", {}) if isinstance(request.body, dict) else {}
    name = request.name or meta.get("name") or f"{meta.get('generateName', '')}…"
    return _verb(request).future.format(kind=_kind(request.resource), name=name, node=_node(request))


def _node(request: Request) -> str:
    return str(request.body["target"]["name"]) if request.subresource == "binding" else ""


def _name(request: Request, response: Any) -> str:
    """Return the name of the written object, from the request, or from the response if the request has none."""
    metadata = response.get("metadata") or {} if isinstance(response, dict) else {}
    return request.name or str(metadata.get("name", ""))


def _kind(resource: str) -> str:
    row = REGISTRY.get(resource)
    return row.kind if row else resource
