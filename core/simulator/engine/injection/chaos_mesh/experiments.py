"""Reconciles a single experiment. It stores its targets before it injects a fault, so a restart keeps them."""

from dataclasses import replace
from math import inf

from core.journal.actors import TEACHER
from core.lib.chaos_mesh.experiment import Experiment, is_paused
from core.lib.chaos_mesh.kinds import CONTROLLER, FROM_INSTRUCTOR
from core.lib.chaos_mesh.selection import CannotSelect
from core.lib.chaos_mesh.status import (
    INJECTED,
    MESSAGES,
    NOT_INJECTED,
    RUN,
    STARTED,
    STOP,
    Status,
    end_time,
    phase_reason,
)
from core.lib.kube.objects import Key, Obj, annotations_of, is_deleting, key_of
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.injection.chaos_mesh.api import Api
from core.simulator.engine.injection.chaos_mesh.injector import Injector
from core.simulator.faults import NothingToDo, pods

RETRY = 10.0  # seconds after a failed selection or injection


def owner_of(kind: str, key: Key) -> str:
    """Return the owner of an object's faults."""
    return f"{kind}/{key}"


def reconcile(api: Api, obj: Obj, experiment: Experiment, now: float) -> float:
    """Return when to reconcile the object again. Raises ApiError."""
    by = TEACHER if FROM_INSTRUCTOR in annotations_of(obj) else noted("“{title}”", title=experiment.title)
    injector = Injector(api.server, api.server.now, experiment, owner_of(obj["kind"], key_of(obj)), by, CONTROLLER)
    reason = phase_reason(obj, experiment, now)
    before = Status.of(obj)
    status = replace(before, desired_phase=RUN if reason == STARTED else STOP)
    if not is_deleting(obj):
        obj = api.set_finalizer(obj, is_wanted=True)
    obj = _save(api, obj, status)
    if status != before:
        api.events.normal(obj, reason, MESSAGES[reason])
    if reason != STARTED:
        obj = _recover(api, obj, injector)
        api.set_finalizer(obj, is_wanted=not is_deleting(obj))
        return inf
    end = inf if experiment.is_one_shot else end_time(obj, experiment)
    try:
        _inject(api, obj, injector)
    except (CannotSelect, NothingToDo) as error:
        activity = "select targets" if isinstance(error, CannotSelect) else "apply chaos"
        api.events.warning(obj, "Failed", f"Failed to {activity}: {error}")
        return min(now + RETRY, end)
    return end


def _inject(api: Api, obj: Obj, injector: Injector) -> None:
    status = Status.of(obj)
    if not status.records:
        status = status.with_targets(injector.select(obj["metadata"]["uid"]))
        obj = _save(api, obj, status)
    if not status.selected(NOT_INJECTED):
        return
    ids = injector.inject(status.selected(), done=status.selected(INJECTED))
    _save(api, obj, status.with_phase(INJECTED, ids))
    for name in ids:
        api.events.normal(obj, "Applied", f"Successfully apply chaos for {name}")


def _recover(api: Api, obj: Obj, injector: Injector) -> Obj:
    cluster_id = api.server.cluster_id
    if pods.owner_label(injector.owner) in pods.owners(cluster_id):
        pods.end(Cluster.read(cluster_id), injector.owner, by=injector.by, now=injector.now)
    status = Status.of(obj)
    ids = [each.id for each in status.selected(INJECTED)]
    obj = _save(api, obj, status.with_phase(NOT_INJECTED, ids))
    for name in ids:
        api.events.normal(obj, "Recovered", f"Successfully recover chaos for {name}")
    return obj


def _save(api: Api, obj: Obj, status: Status) -> Obj:
    return api.set_status(obj, status.serialize(is_paused=is_paused(obj)))
