"""Decides when steady load is solved and counted.

The graph is solved right after a change, and then once a virtual second until no queue changes. In between, its rates
hold, and only the counts are reported. A fast clock makes only the reports and the examples rarer.
"""

from collections.abc import Hashable, Iterator

from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.rates import constant_for
from core.linux.kernel import sockets
from core.linux.kernel.capacity import can_fail_probe
from core.linux.kernel.clock import SECOND
from core.linux.kernel.interfaces import Route
from core.linux.kernel.limits import SAMPLE_PERIOD
from core.linux.kernel.load import records
from core.linux.kernel.load.counts import Counts, failure_rates
from core.linux.kernel.load.examples import Examples
from core.linux.kernel.load.graph import Builder, Routes
from core.linux.kernel.load.model import Graph, Server
from core.linux.kernel.load.profiles import Profiles
from core.linux.kernel.load.solver import solve
from core.linux.kernel.load.system_rates import ApiRate, api_rates, warn_of_unlimited_servers
from core.linux.kernel.load_state import Flow
from core.linux.kernel.streams import first_of
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task
from core.linux.kernel.traces import is_failure

REPORT_EVERY, SOLVE_EVERY = 5 * SECOND, 30 * SECOND  # while nothing changes
PAUSE_MIN, PAUSE_PER_EDGE = SECOND // 10, 2_000  # microseconds from one solution to the next
FAILED = "steady load was interrupted by an internal error of the simulator"


class SteadyLoad:
    """The steady load of one cluster.

    outside    the flows from outside the cluster;  task_ids  the tasks that may have flows or a `Load`
    count_at   a time at which a reader needs the counts;  is_overloaded  the load can fail a probe
    """

    def __init__(self, kernel: KernelTables) -> None:
        self.kernel = kernel
        self.outside: list[Flow] = []
        self.task_ids: set[str] = set()
        self.graph = Graph()
        self.profiles, self.counts, self.examples = Profiles(kernel), Counts(), Examples(kernel)
        self._api_rates: list[ApiRate] = []
        self._failure_rates: list[tuple[FailedCall, float]] = []
        self._routes: Routes = {}
        self._accepting: dict[Route, bool] = {}
        self._version: tuple[Hashable, int] | None = None
        self._pods: set[str] = set()
        self._nodes: set[str] = set()
        self._work: dict[str, tuple[int, int]] = {}  # by task: since when, and the microseconds of CPU time
        self._solve_at: int | None = None
        self._report_at: int | None = None
        self._solved = self._counted = self._examples_sent = self.count_at = 0
        self._is_building = self.is_overloaded = False

    @property
    def due(self) -> int | None:
        """When `step` has to run."""
        if self._solve_at is None:
            return None
        return first_of(self._solve_at, self._report_at, self.count_at if self.count_at > self._counted else None)

    def invalidate(self, now: int) -> None:
        """Solve again soon, because something has changed at the time `now`."""
        pause = min(max(PAUSE_MIN, PAUSE_PER_EDGE * self.graph.edges), SECOND) if self.graph.sources else 0
        if self._solve_at is None:
            self._report_at, self._counted = None, max(now, self._counted)
        self._solve_at = first_of(self._solve_at, max(now, self._counted, self._solved + pause))

    def resume(self, now: int) -> None:
        """Go on with the flows and queues of tasks that were loaded."""
        if self.task_ids and self._solve_at is None:
            self.invalidate(now)

    def check_network(self, now: int) -> None:
        """Solve again if routes or names have changed."""
        if self.graph.sources and not self._is_building and self.kernel.network.version() != self._version:
            self.invalidate(now)
            if now == self._solved:  # that solution saw only part of what changed at this instant
                self._solve_at = first_of(self._solve_at, now + 1)

    def is_accepting(self, route: Route) -> bool:
        """Tell a proxy whether an endpoint listens. The routes through that proxy hold until the answer changes."""
        is_listening = sockets.is_accepting(self.kernel, route)
        if self._is_building:
            self._accepting.setdefault(route, is_listening)
        return is_listening

    def pod_changed(self, task: Task) -> None:
        """A Pod's files, sockets or processes have changed."""
        if task.pod.id in self._pods:
            self.invalidate(self.kernel.now)

    def usage_changed(self, task: Task) -> None:
        """A container leaves its neighbors another amount of CPU."""
        if task.pod.node in self._nodes:
            self.invalidate(self.kernel.now)

    def add_work(self, task: Task, microseconds: int) -> None:
        """Put the CPU time of a single request into the queue of a server that is under steady load."""
        if task.state.load is not None:
            since, work = self._work.get(task.id, (self.kernel.now, 0))
            self._work[task.id] = since, work + microseconds
            self.invalidate(max(self.kernel.now + PAUSE_MIN, self._solved + SECOND))

    def step(self) -> None:
        """Do what is due at the kernel's time."""
        now = self.kernel.now
        self.count()
        closed = self.examples.close_finished()
        if self._solve_at is not None and self._solve_at <= now:
            if closed + self.profiles.close_finished():
                return  # the processes run first, because a loop around `nc -l` only then listens again
            self._solve()
        period = REPORT_EVERY * self.kernel.sample_period // SAMPLE_PERIOD
        every = max(period // 2, REPORT_EVERY)
        self._report_at = (now // every + 1) * every
        if now % period == 0 and now > self._examples_sent and not self._is_building:
            self._examples_sent = now
            self.examples.send(self.graph, period / SECOND, now // period)
            for server in self.graph.servers.values():
                records.log_overload(self.kernel, server)

    def count(self) -> None:
        """Report the requests up to the kernel's time."""
        start, now = self._counted, self.kernel.now
        if now <= start:
            return
        self._counted = now
        for source in self.graph.sources:
            records.add_totals(self.kernel, source, (now - start) / SECOND)
        for _, data, status, rate in self._api_rates:
            self.kernel.network.count_api(data, status, rate * (now - start) / SECOND)
        for call, rate in self._failure_rates:
            self.kernel.network.count_failure(call, rate * (now - start) / SECOND, (now - start) / SECOND)
        while self.graph.sources and start < now:
            end = min((start // SECOND + 1) * SECOND, now)
            for exchange in self.counts.during(start / SECOND, (end - start) / SECOND):
                self.kernel.network.count(exchange)
            start = end

    def suspend(self) -> None:
        """Drop the rates and queues after an error, and try again later."""
        kernel = self.kernel
        for task in [each for each in kernel.tasks.values() if each.state.flows or each.state.load is not None]:
            task.state.load, kernel.dirty[task.id] = None, task
            kernel.supervisor.usage_changed(task)
            kernel.warn(task, FAILED)
        self.graph, self._pods, self._nodes = Graph(), set(), set()
        self._api_rates, self._failure_rates = [], []
        self.profiles.keep_only(set())
        self._is_building = self.is_overloaded = False
        self._solve_at, self._report_at = kernel.now + SOLVE_EVERY, None

    def _solve(self) -> None:
        kernel = self.kernel
        builder = self._build()
        self._is_building = not builder.is_complete
        if self._is_building:
            return
        graph = self.graph = builder.graph
        for id in self._work.keys() & graph.servers.keys():
            self._queue_work(graph.servers[id], *self._work[id])
        for source in graph.sources:
            records.start_timing(source.flow, kernel.now)
        solve(graph, kernel.now)
        self.counts.set_rates(graph)
        self._api_rates = list(api_rates(graph))
        self._failure_rates = list(failure_rates(kernel, graph))
        warn_of_unlimited_servers(kernel, graph, self._api_rates)
        changes = [records.store_load(kernel, server) for server in graph.servers.values()]
        self._remember(builder)
        self._solved = kernel.now
        self._solve_at = first_of(self._next_solution(is_changing=any(changes)), builder.kept.set_closing_rates(graph))
        self.is_overloaded = any(
            each.task.state.load and can_fail_probe(each.task.state.load) for each in graph.servers.values()
        )

    def _queue_work(self, server: Server, since: int, microseconds: int) -> None:
        """Queue the part of the single requests' work that the server has not already done with its spare capacity."""
        load = server.before
        requests = microseconds / SECOND / server.cores * load.capacity
        spare = max(load.capacity - load.arrivals + min(load.growth, 0.0), 0.0)
        server.waiting += max(requests - spare * (self.kernel.now - since) / SECOND, 0.0)

    def _build(self) -> Builder:
        if not self._is_building:
            self._drop_stale_routes()
        self._is_building = True
        tasks = [self.kernel.tasks[id] for id in sorted(self.task_ids) if id in self.kernel.tasks]
        builder = Builder(self.kernel, self.profiles, self._routes)
        builder.add_sources((self.kernel.outside, flow) for flow in self.outside)
        for task in tasks:
            builder.add_sources((task, flow) for flow in _running_flows(task))
            if task.state.load is not None:
                builder.server(task)
        return builder

    def _drop_stale_routes(self) -> None:
        version = self.kernel.network.version()
        if version != self._version or any(self.is_accepting(each) != was for each, was in self._accepting.items()):
            self._version, self.profiles.names = version, version[1]
            self._routes, self._accepting = {}, {}

    def _remember(self, builder: Builder) -> None:
        """Keep what the graph depends on, and forget the rest."""
        tasks = self.kernel.tasks
        known = (tasks[id] for id in self.task_ids | self.graph.servers.keys() if id in tasks)
        active = [task for task in known if task.state.flows or task.state.load is not None]
        self.task_ids = {task.id for task in active}
        self._pods = builder.pods | {task.pod.id for task in active} | {route.pod for route in self._accepting}
        self._nodes = {server.task.pod.node for server in self.graph.servers.values()}
        self._routes, self._work = builder.used_routes, {}
        self.profiles.keep_only(set(builder.handlers))
        for key, handler in builder.handlers.items():
            is_unresolved = not all(step.call.address for step in handler.steps)
            failed = sum(each.share for each in handler.results if is_failure(each.outcome, each.status))
            if is_unresolved or failed > 0.99:
                self.profiles.note_failure(key)

    def _next_solution(self, *, is_changing: bool) -> int | None:
        now = self.kernel.now
        if not (self.outside or self.task_ids or self.examples.open):
            return None
        times = [now + (SECOND if is_changing else SOLVE_EVERY), self.profiles.next_due()]
        if self.graph.api_costs:  # objects and permissions change without a change of the network
            times.append(now + REPORT_EVERY)
        for source in self.graph.sources:
            times.append(records.end_of(source, now))
            if (seconds := constant_for(source.flow.stages, (now - source.flow.since) / SECOND)) is not None:
                times.append(now + (round(seconds * SECOND) or SECOND))
        return max(first_of(*times) or now, now + 1)


def _running_flows(task: Task) -> Iterator[Flow]:
    for pid, flows in task.state.flows.items():
        if not task.processes[int(pid)].stopped:
            yield from (flow for flow in flows if not flow.ended)
