"""Reconciles a Schedule, which creates one experiment for each run. Reference: Chaos Mesh `controllers/schedule`."""

from math import inf

from core.lib.chaos_mesh import check
from core.lib.chaos_mesh.experiment import Experiment, is_paused
from core.lib.chaos_mesh.kinds import API_VERSION, FROM_INSTRUCTOR, PAUSE, RESOURCES, TEMPLATES
from core.lib.chaos_mesh.schedules import Schedule
from core.lib.chaos_mesh.status import is_finished
from core.lib.kube.objects import Obj, annotations_of, controller_of, is_deleting, key_of, owner_reference
from core.lib.kube.times import is_timestamp, parse_timestamp, timestamp
from core.simulator.engine.injection.chaos_mesh.api import Api


def reconcile(api: Api, obj: Obj, experiment: Experiment, schedule: Schedule, now: float) -> float:
    """Return when to reconcile the Schedule again. Raises ApiError."""
    if is_deleting(obj):
        return inf
    runs = [_set_paused(api, run, is_wanted=experiment.is_paused) for run in _runs(api, obj)]
    active = [run for run in runs if not is_finished(run, now)]
    for run in runs[: max(0, len(runs) - schedule.history_limit)]:
        if run not in active:
            api.write("delete", run)
    last = _last_start(obj)
    due = schedule.next_start(parse_timestamp(last or obj["metadata"]["creationTimestamp"]), now)
    is_due = due <= now and not experiment.is_paused
    if is_due and len(active) < schedule.active_max:
        api.set_status(obj, _status(runs, timestamp(now)))  # first, so that a failure cannot repeat the run
        created = api.write("create", _new_run(obj, experiment))
        api.events.normal(obj, "Spawned", f"Create new object: {key_of(created).name}")
        return schedule.next_start(now, now)
    if is_due:
        api.events.warning(obj, "Forbid", f"Forbid spawning new job because: {key_of(active[0]).name} is still running")
    api.set_status(obj, _status(runs, last))
    return due if due > now else inf


def _runs(api: Api, obj: Obj) -> list[Obj]:
    """Return the experiments of a Schedule, oldest first."""
    found = (each for kind in TEMPLATES for each in api.server.cache.all(RESOURCES[kind], key_of(obj).namespace))
    own = (each for each in found if (controller_of(each) or {}).get("uid") == obj["metadata"]["uid"])
    valid = (each for each in own if not is_deleting(each) and not check(each))
    return sorted(valid, key=lambda each: each["metadata"]["creationTimestamp"])


def _set_paused(api: Api, run: Obj, *, is_wanted: bool) -> Obj:
    if is_paused(run) == is_wanted:
        return run
    annotations = annotations_of(run) | {PAUSE: str(is_wanted).lower()}
    return api.write("update", run | {"metadata": run["metadata"] | {"annotations": annotations}})


def _last_start(obj: Obj) -> str:
    match obj.get("status"):
        case {"time": str(time)} if is_timestamp(time):
            return time
    return ""


def _status(runs: list[Obj], last: str) -> Obj:
    references = [{"apiVersion": API_VERSION, "kind": run["kind"], **key_of(run)._asdict()} for run in runs]
    return {name: value for name, value in (("active", references), ("time", last)) if value}


def _new_run(obj: Obj, experiment: Experiment) -> Obj:
    namespace, name = key_of(obj)
    metadata = {
        "namespace": namespace,
        "generateName": f"{name}-",
        "labels": {"managed-by": name},
        "annotations": {key: value for key, value in annotations_of(obj).items() if key == FROM_INSTRUCTOR},
        "ownerReferences": [owner_reference(obj)],
    }
    return {"apiVersion": API_VERSION, "kind": experiment.kind, "metadata": metadata, "spec": experiment.spec}
