"""Sends a sample of the `load` fault's requests as real connections, so that they are counted by outcome and latency.

A few connections stand for all requests since the last sample. They enter at a running node and follow its iptables
rules. `traffic.py` has already charged the servers for the CPU time of the load, so the samples add none.
"""

import random
from collections.abc import Callable, Mapping
from functools import partial
from math import inf

from core.client import Agenda, Reconciler
from core.engine.nodes.network import ClusterNetwork
from core.kernel import outside
from core.kernel.clock import SECOND
from core.kernel.errors import Errno, SystemCallError
from core.kernel.interfaces import REFUSED, TIMED_OUT, UNREACHABLE, Exchange, Route
from core.kernel.scheduler import Kernel
from core.kube.objects import Key
from core.programs.http import Request

SAMPLES = 4  # connections to a Service in one period
TIMEOUT = 1.0  # virtual seconds that the clients wait
PERIODS_PER_SECOND = 3  # of wall time, at most
PERIOD_MIN, PERIOD_INLINE, PERIOD_MAX = 1.0, 5.0, 20.0  # virtual seconds
NOT_HTTP = frozenset({53, 3306, 5432, 5672, 6379, 9092, 11211, 27017})  # ports to which a sample only connects
OUTCOMES = {Errno.ECONNREFUSED: REFUSED, Errno.ETIMEDOUT: TIMED_OUT}


class LoadSamples:
    """`speed` returns the pace of the cluster's clock, or 0 if it does not advance by itself."""

    def __init__(
        self, kernel: Kernel, network: ClusterNetwork, agenda: Agenda[Reconciler], speed: Callable[[], float]
    ) -> None:
        self.kernel = kernel
        self.network = network
        self.agenda = agenda
        self.speed = speed
        self.inline_period = PERIOD_INLINE

    @property
    def period(self) -> float:
        """The virtual seconds from one sample to the next."""
        speed = self.speed()
        return min(max(PERIOD_MIN, speed // PERIODS_PER_SECOND), PERIOD_MAX) if speed else self.inline_period

    def send(self, loads: Mapping[Key, float], seconds: float) -> None:
        """Open the connections that stand for `seconds` of each Service's requests per second."""
        now = self.agenda.now
        for service, rate in sorted(loads.items()):
            draw, requests = random.Random(f"{service}:{now}"), round(rate * seconds)
            for i in range(samples := min(SAMPLES, requests)):
                self._request(service, self.network.route_to_service(*service, 0, draw), (requests + i) // samples)

    def _request(self, service: Key, route: Route, weight: int) -> None:
        now = self.agenda.now
        self.kernel.enter(self.kernel.pods.get(route.pod, self.kernel.outside.pod), now)
        try:
            stream = outside.connect(self.kernel, route._replace(is_prepaid=True), weight=weight)
        except SystemCallError as error:
            outcome = OUTCOMES.get(error.errno, UNREACHABLE)
            took = TIMEOUT if outcome == TIMED_OUT else route.delay / SECOND
            failed = Exchange(now, "", route.pod_name, str(service), outcome, 0, took, weight, policy=route.policy)
            self.network.count(failed)
            return
        if route.port in NOT_HTTP:
            stream.close()
            return
        stream.write(Request(headers=(("Host", service.name), ("User-Agent", "cluster-viz-load"))).encode())
        self.agenda.at(now + TIMEOUT, partial(self._finish, stream, now + TIMEOUT))

    def _finish(self, stream: outside.Stream, deadline: float) -> None:
        """Close a connection, which counts it. On a busy host, wait until the processes have run up to the deadline."""
        if not stream.file.eof and (self.kernel.next_due() or inf) < deadline:
            self.agenda.at(self.agenda.now + TIMEOUT, partial(self._finish, stream, deadline))
            return
        self.kernel.enter(self.kernel.outside.pod, self.agenda.now)
        assert stream.file.connection is not None
        stream.file.connection.timed_out = not stream.file.eof
        stream.close()
