"""Gives the processes of the control plane the facts that their health endpoints report (`core.kubernetes.etcd.health`).

A process reads them from its own state, which changes only when they do. So the probes of a healthy cluster stay lazy.
"""

from collections.abc import Mapping

from core.kubernetes.apiserver.load_balancer import etcd_problem
from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.etcd import health
from core.kubernetes.etcd.conditions import conditions_now
from core.kubernetes.etcd.member_store import members_of, read_rows
from core.lib.kube.controlplane import APISERVER, ETCD, STATIC_PODS, is_control_plane, target_on
from core.lib.kube.health import PROBLEM, Problem
from core.linux.kernel.calls.replay import UPDATED
from core.linux.programs.servers.lifecycle import RUNNING
from core.models import Component, State
from core.simulator.engine.nodes.control_plane import ControlPlane

CHECK_EVERY = 2.0  # virtual seconds, while links or disks are impaired: an election can then change the facts


class ControlPlaneHealth:
    """Belongs to the process that drives the nodes of a cluster."""

    def __init__(self, cluster_id: int, control_plane: ControlPlane, agenda: Agenda[Reconciler]) -> None:
        self._cluster_id, self._control_plane, self._agenda = cluster_id, control_plane, agenda
        self._rows: Mapping[str, Component] = {}
        self._has_timer = False

    def follow(self, rows: Mapping[str, Component]) -> None:
        """Update the processes after a change of the topology."""
        self._rows = rows
        members = members_of(read_rows(self._cluster_id), seed=0)
        conditions = conditions_now(self._cluster_id, members)
        problems = health.problems(members, conditions)
        for row in rows.values():
            if row.kind == "node" and row.state == State.RUNNING and is_control_plane(row.node):
                for kind in STATIC_PODS:
                    self._publish(row.node, kind, self._problem_of(kind, target_on(kind, row.node), problems))
        if (conditions.cut or conditions.is_timed) and not self._has_timer:
            self._has_timer = True
            self._agenda.at(self._agenda.now + CHECK_EVERY, self._check_again)

    def _check_again(self) -> None:
        self._has_timer = False
        self.follow(self._rows)

    def _problem_of(self, kind: str, target: str, problems: Mapping[str, Problem]) -> Problem:
        if kind == ETCD:
            return problems.get(target, Problem.UNREACHABLE)
        if (row := self._rows.get(target)) is None:
            return Problem.NONE
        if row.state == State.PAUSED:
            return Problem.FROZEN
        return etcd_problem(row, problems) if kind == APISERVER else Problem.NONE

    def _publish(self, node: str, kind: str, problem: Problem) -> None:
        if (server := self._control_plane.server(node, kind)) is None:
            return
        kernel = self._control_plane.tasks.kernel
        task = kernel.tasks[server.container]
        for process in list(task.processes.values()):
            if RUNNING in process.state and process.state.get(PROBLEM, "") != problem:
                kernel.enter(task.pod, self._control_plane.now())
                kernel.note_change(task)
                process.state[PROBLEM] = problem.value
                kernel.notify(task, UPDATED)
