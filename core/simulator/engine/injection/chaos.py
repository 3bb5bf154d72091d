"""Runs chaos experiments in a cluster's virtual time. The driver of the control plane performs their steps.

An experiment's remaining steps are stored in its row. It therefore continues after a restart, pauses with the clock,
and is copied into forks. If a process dies after it performs a step but before it records that, the repeated step is
rejected.
"""

from collections.abc import Callable
from contextlib import suppress

import orjson

from core.journal import announce
from core.journal.actors import TEACHER
from core.journal.events import ExperimentChanged
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import Group, group_status
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import labels_of
from core.lib.kube.requests import ADMIN, PatchType, Request
from core.lib.kube.wellknown import ZONE
from core.lib.language import noted, translate_noted
from core.models import ChaosExperiment, Cluster, ClusterObject, Component, EtcdMember, TimedFault
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.files import normalize_text
from core.simulator.engine.injection import timed_faults
from core.simulator.engine.injection.chaos_mesh import files
from core.simulator.engine.injection.node_drain import drain, sent_by
from core.simulator.engine.lifecycle.status import Status
from core.simulator.faults import NothingToDo, UnknownTarget, act, pods
from core.simulator.faults.experiments import Plan, parse
from core.simulator.faults.experiments.parsing import API_VERBS
from core.simulator.faults.experiments.selectors import Candidates
from core.simulator.faults.experiments.steps import (
    CHAOS_MESH,
    ROUND,
    Step,
    recovery_step,
    steps_of,
    steps_of_round,
    targets,
)
from core.simulator.faults.manual_roles import NOT_OFFERED, offers_manual_roles

ONE_AT_A_TIME = noted("the chaos experiment “{title}” is still running; stop it first")
NONE_RUNS = noted("no chaos experiment is running in {cluster}")
FOUND = noted("{target} is correct. Wrong answers before that: {guesses}")
FOUND_AT_ONCE = noted("{target} is correct, on the first try")
NOT_FOUND = noted("the fault is not in {target}; try again")
NOTHING_HIDDEN = noted("{cluster} has no hidden fault")
STOPPED = noted("“{title}” was stopped")
STOPPED_AND_HEALED = noted("“{title}” was stopped; faults undone: {count}")
HAD_BROKEN = noted("the hidden fault was in {targets}")

NEXT_MAX = 4  # steps that are shown

Now = Callable[[Cluster], float]


def start(cluster: Cluster, text: str, *, by: str = "", now: Now | None = None) -> str:
    """Start an experiment, and return a message. `now` replaces the wall clock. Raises InvalidExperiment and NothingToDo."""
    text = normalize_text(text)
    plan = parse(text)
    cluster.refresh_from_db()
    if any(action.verb == "take-over" for action in plan.acts) and (plan.is_blind or not offers_manual_roles(cluster)):
        raise NothingToDo(NOT_OFFERED)
    now = now or WallClock().now
    at = now(cluster)
    steps, warnings = files.first_steps(cluster, plan, at) if plan.documents else (steps_of_round(plan, 0, at), [])
    agenda = [step._replace(is_instructors=by == TEACHER) for step in steps]
    with Group(cluster.pk, now).transaction():
        if running := ChaosExperiment.running(cluster.pk):
            raise NothingToDo(ONE_AT_A_TIME.format(title=running.title))
        ChaosExperiment.objects.create(cluster=cluster, title=plan.title, text=text, began=at, agenda=agenda)
    _publish(cluster, ExperimentChanged(plan.title, runs=True, by=by), now)
    return "; ".join([noted("“{title}” was started", title=plan.title), *warnings])


def stop(cluster: Cluster, *, by: str = "") -> str:
    """Stop the running experiment, and recover from the faults that it would have ended later. Raises NothingToDo."""
    row = ChaosExperiment.running(cluster.pk)
    if row is None:
        raise NothingToDo(NONE_RUNS.format(cluster=cluster.name))
    cluster.refresh_from_db()
    recoveries = [step for step in steps_of(row.agenda) if step.ends]
    hidden = ", ".join(row.hides)
    _finish(cluster, row, WallClock().now, by=by)
    for step in recoveries:
        _apply_verb(cluster, step, step.target, by, WallClock().now)
    message = (STOPPED_AND_HEALED if recoveries else STOPPED).format(title=row.title, count=len(recoveries))
    return f"{message}; {HAD_BROKEN.format(targets=hidden)}" if hidden else message


def cancel(cluster: Cluster, row: ChaosExperiment, now: Now) -> None:
    """End an experiment without undoing its faults."""
    _finish(cluster, row, now)


def guess(cluster: Cluster, target: str) -> str:
    """End a blind drill if its fault is in `target`, and return a message. Otherwise, raise NothingToDo."""
    row = ChaosExperiment.running(cluster.pk)
    if row is None or not row.hides:
        raise NothingToDo(NOTHING_HIDDEN.format(cluster=cluster.name))
    if target not in row.hides:
        row.guesses += 1
        _save(row, "guesses")
        raise NothingToDo(NOT_FOUND.format(target=target))
    row.hides = []
    _save(row, "hides")
    _finish(cluster, row, WallClock().now)
    return (FOUND if row.guesses else FOUND_AT_ONCE).format(target=target, guesses=row.guesses)


def experiment_status(cluster_id: int) -> Status | None:
    """Describe the running experiment for the dashboard, with the next steps that it announces."""
    row = ChaosExperiment.running(cluster_id)
    if row is None:
        return None
    plan = parse(row.text)
    upcoming = steps_of(row.agenda)[:NEXT_MAX] if plan.shows_next_steps else []
    steps = [(step.at, str(step)) for step in upcoming]
    return {"title": translate_noted(row.title), "next": steps, "is_blind": plan.is_blind, "guesses": row.guesses}


class ExperimentRunner:
    """Runs the experiments and the timed faults of one cluster in its driver, with a timer for the next step."""

    def __init__(self, server: ApiServer, agenda: Agenda[Reconciler], now: Now) -> None:
        self._server = server
        self._cluster_id = server.cluster_id
        self._agenda = agenda
        self._now = now
        self._due: float | None = None
        self.has_acted = False  # since the host last read the cluster's row

    def follow(self) -> None:
        """Set the timer for the next step of the running experiment or of a timed fault, if there is one."""
        times = [fault.due for fault in TimedFault.unfinished(self._cluster_id) if fault.due is not None]
        row = ChaosExperiment.running(self._cluster_id)
        if row is not None and row.agenda:
            times.append(steps_of(row.agenda)[0].at)
        due = min(times, default=None)
        if due is not None and (self._due is None or due < self._due):
            self._due = due
            self._agenda.at(due, self._on_timer)

    def _on_timer(self) -> None:
        self._due = None
        row, cluster = ChaosExperiment.running(self._cluster_id), Cluster.read(self._cluster_id)
        if row is not None:
            run_due_steps(self._server, cluster, row, self._now)
        timed_faults.run_due(cluster, self._now)
        self.has_acted = True
        self._agenda.at(self._agenda.now, self.follow)  # after the driver has applied the faults


def run_due_steps(server: ApiServer, cluster: Cluster, row: ChaosExperiment, now: Now) -> None:
    """Perform the steps that are due, and save the remaining ones after each."""
    plan = parse(row.text)
    agenda = steps_of(row.agenda)
    while agenda and agenda[0].at <= now(cluster):
        step = agenda.pop(0)
        if step.verb == ROUND:
            agenda += steps_of_round(plan, step.turn, step.at)
        else:
            agenda += _run_step(server, cluster, row, plan, step, now)
        agenda = sorted(each._replace(is_instructors=step.is_instructors) for each in agenda)
        row.agenda = agenda
        _save(row, "agenda")
    if not agenda and not row.hides:
        _finish(cluster, row, now)


def _run_step(
    server: ApiServer, cluster: Cluster, row: ChaosExperiment, plan: Plan, step: Step, now: Now
) -> list[Step]:
    """Apply a step to each of its targets. Return the steps that end the new faults."""
    selected = targets(plan, step, candidates_of(cluster))
    if plan.is_blind and not step.ends:
        row.hides += [*selected, *_restarted_by(cluster, selected)]
        _save(row, "hides")  # before the dashboard can show the fault
    by = "" if plan.is_blind else noted("“{title}”", title=row.title)
    if step.is_instructors:
        by = TEACHER
    if step.verb == CHAOS_MESH and not step.ends:
        return files.start_run(server, cluster, plan, step, by, now)
    recoveries = []
    for target in selected:
        if step.verb in API_VERBS:
            _send_request(server, step, target, by)
        elif _apply_verb(cluster, step, target, by, now) and (recovery := recovery_step(plan, step, target, step.at)):
            recoveries.append(recovery)
    return recoveries


def _restarted_by(cluster: Cluster, targets: list[str]) -> list[str]:
    """Return the processes whose restart would give away a fault on one of their controllers."""
    if not any(target.startswith(CONTROLLER_PREFIX) for target in targets):
        return []
    return list(cluster.components.filter(kind=CONTROLLER_MANAGER).values_list("target", flat=True))


def candidates_of(cluster: Cluster) -> Candidates:
    """Return the current targets that a selector can select."""
    nodes = ClusterObject.objects.filter(cluster=cluster, resource="nodes").order_by("name")
    labels = {name: labels_of(orjson.loads(value)) for name, value in nodes.values_list("name", "value")}
    return Candidates(
        members=dict(EtcdMember.objects.filter(cluster=cluster).order_by("node_id").values_list("name", "state")),
        components=dict(Component.objects.filter(cluster=cluster).order_by("id").values_list("target", "state")),
        leader=group_status(cluster.pk)["leader"] or "",
        zones={name: found[ZONE] for name, found in labels.items() if ZONE in found},
    )


def _apply_verb(cluster: Cluster, step: Step, target: str, by: str, now: Now) -> bool:
    """Return False if the target no longer exists, or is already in that state."""
    if step.verb == CHAOS_MESH:
        return pods.end(cluster, files.owner_of(step), by=by, now=now) > 0
    try:
        act(cluster, step.verb, target, step.peer, by=by, now=now)
    except NothingToDo, UnknownTarget:
        return False
    return True


def _send_request(server: ApiServer, step: Step, target: str, by: str) -> None:
    """Drain a node, or set a Deployment's replicas or first image. A request that fails is not repeated."""
    if step.verb == "drain":
        with suppress(ApiError):
            drain(server, target.removeprefix("node/"), by)
        return
    _, namespace, name = target.split("/")
    if step.verb == "scale":
        patch = [{"op": "replace", "path": "/spec/replicas", "value": int(step.peer)}]
    else:
        patch = [{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": step.peer}]
    request = Request("patch", "deployments.apps", namespace, name, body=patch, patch_type=PatchType.JSON, user=ADMIN)
    sent_by(by, server.execute)([request])


def _finish(cluster: Cluster, row: ChaosExperiment, now: Now, *, by: str = "") -> None:
    row.ended, row.agenda, row.hides = now(cluster), [], []
    _save(row, "ended", "agenda", "hides")
    _publish(cluster, ExperimentChanged(row.title, runs=False, by=by), now)


def _save(row: ChaosExperiment, *fields: str) -> None:
    with turn():
        row.save(update_fields=fields)


def _publish(cluster: Cluster, event: ExperimentChanged, now: Now) -> None:
    """Write the event to the journal, and notify the dashboards and the cluster's drivers."""
    with Group(cluster.pk, now).transaction() as transaction:
        transaction.cluster.increment_topology()
        transaction.record(event)
    announce(transaction, topology=True)
