"""Selects the API server that receives the requests in the `kubeadm` layout, and so the etcd member that serves them."""

from collections.abc import Mapping, Sequence

from django.db.models import QuerySet

from core.kubernetes.etcd import Transaction, health
from core.lib.kube.controlplane import APISERVER, CLIENT_ERROR, ETCD, ETCD_MEMBER, node_of, number_of, target_on
from core.lib.kube.health import Problem
from core.models import Component, State
from core.models.prepared import prepared


@prepared
def _running(cluster_id: int) -> QuerySet[Component]:
    return Component.objects.filter(cluster_id=cluster_id, kind=APISERVER, state=State.RUNNING)


def running_servers(cluster_id: int) -> list[Component]:
    """Return the API servers that run, in the order in which the load balancer prefers them."""
    rows = _running(cluster_id)
    return sorted(rows, key=lambda row: (CLIENT_ERROR in row.settings, number_of(node_of(row.target))))


def member_of(server: Component) -> str:
    """Return the member that an API server is connected to, or an empty string."""
    return str(server.settings.get(ETCD_MEMBER, target_on(ETCD, node_of(server.target))))


def etcd_problem(server: Component, problems: Mapping[str, Problem]) -> Problem:
    """Return why an API server's check of etcd fails, given the problems of the members."""
    problem = problems.get(member_of(server), Problem.UNREACHABLE)
    return Problem.UNREACHABLE if problem is Problem.FROZEN else problem


def select(servers: Sequence[Component], problems: Mapping[str, Problem]) -> Component:
    """Return the first server that is ready. If none is, prefer one whose member is only slow."""

    def rank(server: Component) -> tuple[bool, bool]:
        problem = etcd_problem(server, problems)
        return problem.blocks_requests, bool(problem)

    return min(servers, key=rank)


class LoadBalancer:
    """Selects the kube-apiserver instance for requests. It reloads the instances only when the topology changes."""

    def __init__(self) -> None:
        self._topology = -1
        self._servers: list[Component] = []
        self._is_healthy = False

    def route(self, transaction: Transaction, *, is_external: bool = False) -> Problem:
        """Send the requests of a transaction through the selected server's member, and return that server's problem.

        Only clients outside the cluster wait for a slow member: a control loop needs a response before its watch event.
        """
        cluster = transaction.cluster
        if not cluster.is_kubeadm or (cluster.topology == self._topology and self._is_healthy):
            return Problem.NONE
        if cluster.topology != self._topology:
            self._topology, self._servers = cluster.topology, running_servers(cluster.pk)
        self._is_healthy = False
        if not self._servers:  # only the simulator itself sends requests, such as those that create the cluster
            return Problem.NONE
        conditions = transaction.transport.conditions
        problems = health.problems(transaction.members, conditions)
        server = select(self._servers, problems)
        problem = etcd_problem(server, problems)
        self._is_healthy = not (problem or conditions.cut or conditions.is_timed)
        transaction.is_unreachable = problem.blocks_requests
        transaction.endpoint = member_of(server) if is_external else ""
        return problem
