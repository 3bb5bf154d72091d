"""Performs the steps of a chaos experiment that was started from a Chaos Mesh file. It creates no objects."""

from collections.abc import Callable
from contextlib import suppress
from math import inf

import orjson

from core.kubernetes.apiserver.server import ApiServer
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.chaos_mesh.selection import CannotSelect, check_targets
from core.lib.chaos_mesh.warnings import warnings_for
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN
from core.lib.language import noted
from core.models import Cluster, ClusterObject
from core.simulator.engine.injection.chaos_mesh.injector import Injector
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments.parsing import DAY, ROUNDS_MAX, Plan
from core.simulator.faults.experiments.steps import CHAOS_MESH, Step


def first_steps(cluster: Cluster, plan: Plan, now: float) -> tuple[list[Step], list[str]]:
    """Return the first run of each object, and the warnings. Raises NothingToDo if no object can run."""
    pods, nodes = _stored(cluster, "pods"), _stored(cluster, "nodes")
    steps: list[Step] = []
    warnings: list[str] = []
    for index, document in enumerate(plan.documents):
        experiment = Experiment.of(document)
        try:
            check_targets(experiment, pods, nodes)
            at = _first_start(experiment, now)
        except (CannotSelect, NothingToDo) as error:
            warnings.append(noted("{title} cannot start: {why}", title=experiment.title, why=str(error)))
            continue
        steps.append(Step(at, CHAOS_MESH, experiment.title, line=index))
        warnings += warnings_for(document)
    if not steps:
        raise NothingToDo("; ".join(warnings))
    return sorted(steps), list(dict.fromkeys(warnings))


def start_run(
    server: ApiServer, cluster: Cluster, plan: Plan, step: Step, by: str, now: Callable[[Cluster], float]
) -> list[Step]:
    """Start one run. Return the step that ends it, and the next run of a Schedule."""
    experiment = Experiment.of(plan.documents[step.line])
    injector = Injector(server, now, experiment, owner_of(step), by, ADMIN)
    duration = min(experiment.duration, DAY)
    steps = []
    with suppress(CannotSelect, NothingToDo):  # as with any step whose target is gone
        injector.inject(injector.select(_seed(cluster, step.line, step.turn)))
        if not experiment.is_one_shot:
            steps.append(step._replace(at=step.at + duration, ends=True))
    if (schedule := experiment.schedule) and step.turn + 1 < ROUNDS_MAX:
        at = schedule.next_start(step.at, step.at + duration / schedule.active_max)
        steps.append(step._replace(at=at, turn=step.turn + 1))
    return [each for each in steps if each.at < inf]


def owner_of(step: Step) -> str:
    """Return the owner of the faults of a run. It differs from the owner for any object in the cluster."""
    return "/".join(("experiment", *step.target.split(), f"{step.line + 1}.{step.turn + 1}"))


def _first_start(experiment: Experiment, now: float) -> float:
    at = experiment.schedule.next_start(now, now) if experiment.schedule else now
    if at == inf:
        raise NothingToDo(noted("its schedule matches no date"))
    return at


def _seed(cluster: Cluster, index: int, turn: int) -> str:
    return f"{cluster.seed}:{index}:{turn}"


def _stored(cluster: Cluster, resource: str) -> list[Obj]:
    rows = ClusterObject.objects.filter(cluster=cluster, resource=resource)
    return [orjson.loads(value) for value in rows.values_list("value", flat=True)]
