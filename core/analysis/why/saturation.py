"""What limits a Pod's server: its queue, its workers or its CPU. The figures are those of the usage charts."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from math import inf
from typing import NamedTuple

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, Verdict, clause, fails
from core.analysis.why.formatting import short_list
from core.analysis.why.view import Past, View
from core.journal.events import PodUsage, UsageSampled
from core.journal.traffic_text import latency_text
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.language import tr, trc, trn

LONG_WAIT = 100  # milliseconds in the queue
THROTTLED = 25  # percent of the periods
SOMETIMES_THROTTLED = 5  # percent, which shows in the slowest requests
BUSY, FULL = 0.85, 0.95  # shares of the CPU that is available
NOISY = 0.4  # share of the busiest neighbor's CPU that another uses, and of the node's that they use together
ONE_CORE = 1000
NODES_MAX = 8  # that are examined
SAMPLES_BACK = 60  # of a node, in which the time before a restart is looked for
BEFORE_EXIT = 45.0  # seconds, for the failed probes and the grace period


class Server(NamedTuple):
    """A Pod's row in a sample of its node."""

    usage: PodUsage
    node: UsageSampled

    @property
    def name(self) -> str:
        """The name of the Pod."""
        return self.usage.pod.partition("/")[2]

    @property
    def evidence(self) -> tuple[str, str]:
        """The panel that shows these figures."""
        return f"pod/{self.usage.pod}", trc("a proof", "its usage")

    @property
    def is_overloaded(self) -> bool:
        """Whether requests wait long or are refused."""
        return self.usage.wait >= LONG_WAIT or self.usage.refused > 0

    @property
    def lacks_cpu(self) -> bool:
        """Whether requests queue for the CPU, or each takes long with the CPU that the Pod gets."""
        is_slow = self.cpu_capacity < 1000 / LONG_WAIT and self.usage.cpu_available < ONE_CORE
        return is_slow or (self.is_overloaded and not self.lacks_workers)

    @property
    def is_throttled_below_limit(self) -> bool:
        """Whether bursts use up its quota. A container that is throttled all the time is at its own limit."""
        usage = self.usage
        return SOMETIMES_THROTTLED <= usage.throttled < 100 and usage.cpu < FULL * usage.cpu_limit

    @property
    def cpu_capacity(self) -> float:
        """The requests a second for which it has CPU. Infinite if that is not known."""
        usage = self.usage
        return usage.arrivals * usage.cpu_available / usage.cpu_demand if usage.arrivals and usage.cpu_demand else inf

    @property
    def lacks_workers(self) -> bool:
        """Whether requests wait for a worker although CPU is free."""
        has_spare_cpu = self.usage.capacity < BUSY * self.cpu_capacity
        return self.is_overloaded and self.usage.workers > 0 and self.usage.arrivals > 0 and has_spare_cpu


def servers(view: View, pods: Iterable[Obj]) -> Iterator[Server]:
    """Yield the newest sample of each Pod that has one."""
    nodes = {str(key_of(pod)): node_of(pod) for pod in pods if node_of(pod)}
    return (
        Server(row, past.event)
        for node in sorted(set(nodes.values()))[:NODES_MAX]
        for past in view.journal(UsageSampled, most=1, node=node)
        for row in past.event.pods
        if row.pod in nodes
    )


def busiest(view: View, pods: Iterable[Obj]) -> Server | None:
    """Return the Pod that is furthest beyond its capacity, or None if there are no samples."""
    found = servers(view, pods)
    return max(found, key=lambda each: (each.usage.refused, each.usage.wait, each.usage.throttled), default=None)


def last_overloaded(view: View, pods: Iterable[Obj]) -> Server | None:
    """Return the newest Pod that was recently overloaded, with its figures of that time."""
    newest = sorted(filter(node_of, pods), key=lambda pod: pod["metadata"].get("creationTimestamp", ""), reverse=True)
    for pod in newest[:NODES_MAX]:
        for past in _samples(view, node_of(pod)):
            rows = (Server(row, past.event) for row in past.event.pods if row.pod == str(key_of(pod)))
            if server := next((each for each in rows if each.is_overloaded and each.usage.arrivals), None):
                return server
            if past.age > BEFORE_EXIT:
                break
    return None


def queue_clauses(server: Server) -> Iterator[Clause]:
    """Report that a server is overloaded, if it is."""
    usage, name = server.usage, server.name
    if usage.refused:
        text = tr(
            "The queue of {pod} is full, so it refuses {percent} % of its requests", pod=name, percent=usage.refused
        )
        yield fails(text, *server.evidence)
    elif server.is_overloaded:
        text = tr("Requests wait {time} in the queue of {pod}", pod=name, time=latency_text(usage.wait))
        yield fails(text, *server.evidence)
    if server.is_overloaded and usage.arrivals > BUSY * usage.capacity:
        text = tr(
            "That Pod gets {rate} requests a second, and can serve {most}", rate=usage.arrivals, most=usage.capacity
        )
        yield fails(text, *server.evidence)
    if server.lacks_workers:
        text = trn(
            "{pod} has CPU to spare, but only {count} worker, which a request holds until it ends",
            "{pod} has CPU to spare, but only {count} workers, and each request holds one until it ends",
            usage.workers,
            pod=name,
        )
        yield fails(text, *server.evidence)


def cpu_clauses(view: View, server: Server) -> Iterator[Clause]:
    """Name what keeps CPU from a server: the other Pods of its node, or its limit."""
    usage, node = server
    if usage.arrivals and not server.lacks_cpu:
        return
    is_node_full = node.cpu >= FULL * view.capacity(node.node)["cpu"]
    ceiling = usage.cpu_limit or max(usage.cpu_demand, ONE_CORE)
    if is_node_full and (usage.cpu_available or usage.cpu) < FULL * ceiling:
        yield from _contention(server)
    elif usage.throttled >= THROTTLED or (usage.cpu_limit and usage.arrivals):
        text = tr("{pod} is throttled at its CPU limit", pod=server.name)
        yield fails(f"{text} ({usage.cpu_limit}m)" if usage.cpu_limit else text, *server.evidence)
        if server.is_throttled_below_limit:
            yield from burst_clauses(server, Verdict.FAILS)


def burst_clauses(server: Server, verdict: Verdict) -> Iterator[Clause]:
    """Explain why a Pod is throttled although its average use is below its limit."""
    usage = server.usage
    text = tr(
        "{pod} uses only {cpu}m of CPU on average, but is throttled in {percent} % of the periods",
        pod=server.name,
        cpu=usage.cpu,
        percent=usage.throttled,
    )
    yield clause(verdict, text, *server.evidence)
    text = tr(
        "Its CPU limit of {limit}m allows {quota} ms of CPU time in each period of 100 ms, and further work has to wait",
        limit=usage.cpu_limit,
        quota=f"{usage.cpu_limit / 10:g}",
    )
    yield clause(verdict, text, *server.evidence)


def _contention(server: Server) -> Iterator[Clause]:
    usage, node = server
    text = tr(
        "{node} has no idle CPU, so its Pods get shares by their CPU requests, and {pod} requests {request}m",
        node=node.node,
        pod=server.name,
        request=usage.cpu_request,
    )
    yield fails(text, f"node/{node.node}", server.evidence[1])
    others = sorted((row for row in node.pods if row.workload != usage.workload), key=lambda row: -row.cpu)
    neighbors = [Server(row, node) for row in others if row.cpu >= NOISY * others[0].cpu]
    if (cpu := sum(each.usage.cpu for each in neighbors)) >= NOISY * node.cpu:
        names = sorted({each.usage.workload.rpartition("/")[2] for each in neighbors})
        text = trn(
            "The noisy neighbor {names} uses {cpu}m of CPU on {node}",
            "The noisy neighbors {names} together use {cpu}m of CPU on {node}",
            len(names),
            names=short_list(names),
            cpu=cpu,
            node=node.node,
        )
        pods = [Field("pods", each.usage.pod.partition("/")[0], each.name) for each in neighbors]
        programs = (each._replace(path=("spec", "containers")) for each in pods)
        yield fails(text, *neighbors[0].evidence, fields=[*pods, *programs])


def probe_clauses(view: View, pod: Obj, age: float = 0.0) -> Iterator[Clause]:
    """Explain a probe that failed `age` seconds ago, if the Pod was overloaded until shortly before."""
    key, replaced = str(key_of(pod)), 0.0
    for past in _samples(view, node_of(pod)):
        if replaced > age + BEFORE_EXIT:
            return
        replaced = past.age
        server = next((Server(row, past.event) for row in past.event.pods if row.pod == key), None)
        if server is not None and server.is_overloaded and past.age >= age:
            text = tr(
                "The Pod was overloaded: probes share the queue with requests, where the wait was {time}",
                time=latency_text(server.usage.wait),
            )
            yield fails(text, *server.evidence, view.now - past.age)
            yield from cpu_clauses(view, server)
            return


def _samples(view: View, node: str) -> Iterator[Past[UsageSampled]]:
    """Yield a node's samples, newest first. The first few are usually enough, so they are read by themselves."""
    for read, most in pairwise((0, 1, 4, SAMPLES_BACK)):
        yield from view.journal(UsageSampled, most=most, node=node)[read:]
