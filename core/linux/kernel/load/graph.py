"""Builds the graph of steady load, from the flows down to the last server that they reach."""

from collections.abc import Iterable, Sequence

from core.linux.kernel import capacity, sockets
from core.linux.kernel.clock import SECOND
from core.linux.kernel.interfaces import ANSWERED, CLOSED, REFUSED, TCP, UDP, outcome_of
from core.linux.kernel.limits import CALL_DEPTH_MAX, CALLS_PER_REQUEST, EDGES_MAX, LOOP_DETECTED, TOO_MANY_CALLS
from core.linux.kernel.load.destinations import Destinations, destinations_of
from core.linux.kernel.load.kept import KeptLoad, Part
from core.linux.kernel.load.lookups import query_of
from core.linux.kernel.load.model import NOWHERE, Destination, Edge, Graph, Handler, Lookup, Server, Source, Step
from core.linux.kernel.load.profiles import Key, Profiles, key_of
from core.linux.kernel.load.system_edges import SystemEdges
from core.linux.kernel.load_state import Call, Flow, Load
from core.linux.kernel.system_servers import BUILTIN_API
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task
from core.linux.kernel.traces import SERVER_ERROR

OWN_CALLS = frozenset({"responses", "stand_in_calls", "database"})  # settings of a server that calls, and is no proxy
WALKS_AT_ONCE = 200
TOO_MANY_PATHS = f"steady load can take {EDGES_MAX} paths between Pods in the simulator"

Routes = dict[tuple[str, Call], Destinations]
"""By the client's Pod and the call."""


class Builder:
    """One attempt to build the graph. It adds to `routes` and `profiles`, so the next attempt gets further."""

    def __init__(self, kernel: KernelTables, profiles: Profiles, routes: Routes) -> None:
        self.kernel, self.profiles, self.routes = kernel, profiles, routes
        self.graph = Graph()
        self.handlers: dict[Key, Handler] = {}
        self.used_routes: Routes = {}
        self.pods: set[str] = set()  # that a call leads to, whether or not they listen
        self.kept = KeptLoad(kernel)
        self._system = SystemEdges(kernel, self.graph, self.server, self.pods)
        self._lookups: dict[tuple[str, str, str], Lookup] = {}
        self._open: list[Key] = []
        self._walks = self._retries = 0
        self._started = profiles.started

    @property
    def is_complete(self) -> bool:
        """If not, let the processes run, and build again."""
        return self._walks < WALKS_AT_ONCE and self.profiles.started == self._started

    def add_sources(self, flows: Iterable[tuple[Task, Flow]]) -> None:
        """Add flows, and everything that they reach."""
        for task, flow in flows:
            if flow.clients and len(flow.calls) == 1 and flow.calls[0].connections:
                self._add_clients(task, flow)
                continue
            handler = Handler(task, None, ANSWERED, steps=self._steps(task, flow.calls))
            self.graph.handlers.append(handler)
            self.graph.sources.append(Source(flow, handler))

    def server(self, task: Task) -> Server:
        """Return a container's server, with the queue that it has now."""
        if task.id not in self.graph.servers:
            load = task.state.load or Load()
            cores = capacity.cores_of(self.kernel, task)
            self.graph.servers[task.id] = Server(
                task=task,
                cores=cores,
                has_quota=capacity.is_quota(task, cores),
                workers=capacity.workers_of(task),
                waiting=load.waiting_at(self.kernel.now),
                before=load,
                wait=load.wait_at(load.at + SECOND),
                refused=load.refused,
                random_wait=load.random_wait,
                delayed=load.delayed,
            )
        return self.graph.servers[task.id]

    def _add_clients(self, task: Task, flow: Flow) -> None:
        call = flow.calls[0]
        siblings: list[Source] = []
        for part in self.kept.parts(task, call, self._destinations, flow):
            step = Step(call, self._kept_edges(task, part._replace(share=1.0)), lookup=self._lookup(task, part.call))
            handler = Handler(task, None, ANSWERED, steps=[step])
            self.graph.handlers.append(handler)
            siblings.append(Source(flow, handler, share=part.share, siblings=siblings))
        self.graph.sources += siblings

    def _steps(self, task: Task, calls: Sequence[Call]) -> list[Step]:
        return [self._step(task, call) for call in calls]

    def _step(self, task: Task, call: Call, pause: float = 0.0) -> Step:
        if not call.connections:
            return Step(call, self._routed_edges(task, call), pause, lookup=self._lookup(task, call))
        parts = self.kept.parts(task, call, self._destinations)
        edges = [edge for part in parts for edge in self._kept_edges(task, part)]
        return Step(call, edges, pause, lookup=self._lookup(task, parts[0].call))  # none if a connection is open

    def _lookup(self, task: Task, call: Call) -> Lookup | None:
        if not call.name_server or self.graph.edges >= EDGES_MAX:
            return None
        if (name := (task.id, call.name_server, call.question)) not in self._lookups:
            key = task.pod.id, query_of(call.name_server, call.question)
            if key not in self.routes:
                if self._walks >= WALKS_AT_ONCE:
                    return None
                self.routes[key] = destinations_of(self.kernel, task.pod, key[1], UDP)
                self._walks += len(self.routes[key])
            found = self.used_routes[key] = self.routes[key]
            self._lookups[name] = self._system.lookup(task, call.question, found)
        return self._lookups[name]

    def _kept_edges(self, task: Task, part: Part) -> list[Edge]:
        return [
            Edge(share * part.share, destination._replace(seconds=destination.seconds + part.seconds), handler)
            for share, destination, handler in self._routed_edges(task, part.call)
        ]

    def _routed_edges(self, task: Task, call: Call) -> list[Edge]:
        if self.graph.edges + self._retries >= EDGES_MAX:
            return [self._over_limit(task, 1.0, Destination(NOWHERE), TOO_MANY_PATHS)]
        found = self._destinations(task, call)
        self._retries += call.retries  # each costs as much to solve as an edge
        edges = []
        for destination, share in found.items():
            reaches_api = destination.route.builtin == BUILTIN_API and destination.outcome == ANSWERED
            if reaches_api and call.data and not destination.status:
                edges += self._system.to_api(task, call, destination, share)
            else:
                edges.append(self._edge(task, call, destination, share))
        return edges

    def _destinations(self, task: Task, call: Call) -> Destinations:
        if self.graph.edges >= EDGES_MAX:
            return {}
        if (key := (task.pod.id, call)) not in self.routes:
            if self._walks >= WALKS_AT_ONCE:
                return {}
            self.routes[key] = destinations_of(self.kernel, task.pod, call)
            self._walks += len(self.routes[key])
        found = self.used_routes[key] = self.routes[key]
        self.graph.edges += len(found)
        return found

    def _edge(self, client: Task, call: Call, destination: Destination, share: float) -> Edge:
        route = destination.route
        self.pods.add(route.pod)
        if destination.outcome:
            return Edge(share, destination)
        pod = self.kernel.pods.get(route.pod)
        found = sockets.find_listener(self.kernel, pod, TCP, route.address, route.port) if pod is not None else None
        if found is None or found[0].state.refusal:
            outcome = REFUSED if found is None else outcome_of(found[0].state.refusal)
            seconds = destination.seconds if outcome == REFUSED else call.connect_timeout
            return Edge(
                share, destination._replace(outcome=ANSWERED if destination.status else outcome, seconds=seconds)
            )
        task, tls = found[0], None if destination.status else call.tls  # a proxy ends TLS
        if task.pod is not client.pod or route.service:
            destination = destination._replace(route=route._replace(pod_name=task.pod.name))
        if not destination.data:
            return Edge(share, destination._replace(outcome=ANSWERED if tls is None or found[1].tls else CLOSED))
        key = key_of(task, destination, tls)
        if key in self._open or len(self._open) > CALL_DEPTH_MAX:
            return self._over_limit(client, share, destination, TOO_MANY_CALLS)
        return Edge(share, destination, self.handlers.get(key) or self._handler(key, task, destination, tls))

    def _handler(self, key: Key, task: Task, destination: Destination, tls: str | None) -> Handler:
        profile, server = self.profiles.get(key, task, destination, tls), self.server(task)
        failure = 0 if OWN_CALLS.isdisjoint(task.spec.application) else SERVER_ERROR
        handler = Handler(task, server, profile.outcome, profile.status, failure, profile.cpu, profile.delay)
        self._open.append(key)
        for call, pause in zip(profile.calls, profile.pauses, strict=True):
            step = self._step(task, call, pause)
            handler.calls += 1 + max((edge.handler.calls for edge in step.edges if edge.handler), default=0)
            if handler.calls > CALLS_PER_REQUEST:
                handler.status = LOOP_DETECTED
                self.kernel.warn(task, TOO_MANY_CALLS)
                break
            handler.steps.append(step)
        self._open.pop()
        self.handlers[key] = handler
        server.handlers.append(handler)
        self.graph.handlers.append(handler)
        return handler

    def _over_limit(self, client: Task, share: float, destination: Destination, message: str) -> Edge:
        if client is not self.kernel.outside:
            self.kernel.warn(client, message)
        return Edge(share, destination._replace(outcome=ANSWERED, status=LOOP_DETECTED))
