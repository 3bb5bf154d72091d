"""Applies each fault to the designs on a real cluster, and measures the outcomes."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from http import HTTPStatus
from itertools import pairwise

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from tests.support.compare.nodes.case_files import resource_of
from tests.support.compare.nodes.runner import evict
from tests.support.compare.resilience import client
from tests.support.compare.resilience.agreement import Outcome
from tests.support.compare.resilience.deployment import Designs, is_available
from tests.support.compare.resilience.recordings import DESIGNS

STABLE_S = 5
MAX_GAP_S = 8  # At a low rate, several requests in a row can miss the one Pod that fails.
DRAIN_S = 60
EVICTION_RETRY_S = 5
LOST_NODE_S = 400  # The default tolerations end after about 350 seconds.


class Measurement:
    """The requests and the new Pods of each design since the start of a fault."""

    def __init__(self, designs: Designs, requests: dict[str, list[client.Request]]) -> None:
        self.designs, self.requests = designs, requests
        designs.wait(lambda: all(map(self.is_served, requests)))
        self.began = designs.cluster.now()
        self.pods = designs.pods()
        self.old = {pod["metadata"]["uid"] for pods in self.pods.values() for pod in pods}
        self.created: dict[str, float] = {}
        self.starts: dict[str, dict[str, int]] = {design: {} for design in requests}
        self.deleted: dict[str, float] = {}
        self.stops: dict[str, int] = {}
        self.unavailable: set[str] = set()

    def is_served(self, design: str) -> bool:
        count = STABLE_S * client.RATE
        return [request.error for request in self.requests[design][-count:]] == [""] * count

    def is_new(self, pod: Obj) -> bool:
        return pod["metadata"]["uid"] not in self.old

    def run(self, seconds: float) -> None:
        cluster = self.designs.cluster
        end = cluster.now() + seconds
        while cluster.now() < end:
            self.sample()
            cluster.sleep(1)

    def sample(self) -> None:
        self.pods = self.designs.pods()
        now = self.designs.cluster.now()
        for design in self.requests:
            if not any(map(is_available, self.pods[design])):
                self.unavailable.add(design)
            if any("deletionTimestamp" in pod["metadata"] for pod in self.pods[design]):
                self.deleted.setdefault(design, now)
            for pod in filter(self.is_new, self.pods[design]):
                self.stops.setdefault(design, round(now - self.deleted.get(design, now)))
                uid = pod["metadata"]["uid"]
                created = self.created.setdefault(uid, now)
                if pod["status"]["phase"] == "Running":
                    self.starts[design].setdefault(uid, round(now - created))

    def run_until_complete(self, *, only_new_pods: bool = False) -> None:
        def is_complete(design: str) -> bool:
            pods = self.pods[design]
            if only_new_pods and not all(map(self.is_new, pods)):
                return False
            return self.designs.is_complete(design, pods) and self.is_served(design)

        def is_done() -> bool:
            self.sample()
            return all(map(is_complete, self.requests))

        self.designs.wait(is_done)
        self.run(STABLE_S)
        self.designs.wait(is_done)

    def outcome(self, design: str) -> Outcome:
        requests = [(int(sent - self.began), error) for sent, error in self.requests[design] if sent >= self.began]
        failures = [second for second, error in requests if error]
        outage = set(failures)
        for earlier, later in pairwise(sorted(outage)):
            if later - earlier <= MAX_GAP_S:
                outage.update(range(earlier, later))
        sent_in_outage = sum(second in outage for second, _ in requests)
        return Outcome(
            failed=len(failures),
            outage_s=len(outage),
            outage_share=round(len(failures) / max(sent_in_outage, 1), 2),
            has_recovered=self.is_served(design),
            had_no_ready_pod=design in self.unavailable,
            starts_s=list(self.starts[design].values()),
            stop_s=self.stops.get(design, 0),
        )


@contextmanager
def measuring(designs: Designs) -> Iterator[Measurement]:
    with ExitStack() as stack:
        requests = {name: stack.enter_context(client.sending(*designs.address(name))) for name in DESIGNS}
        yield Measurement(designs, requests)


def rollout(designs: Designs) -> dict[str, Outcome]:
    patch = {"spec": {"template": {"metadata": {"annotations": {"version": "2"}}}}}
    with measuring(designs) as measurement:
        for design, workload in designs.workloads.items():
            designs.cluster.api("patch", resource_of(workload), designs.namespace, design, patch)
        measurement.run_until_complete(only_new_pods=True)
        return {design: measurement.outcome(design) for design in DESIGNS}


def drain(designs: Designs) -> dict[str, Outcome]:
    """Cordon the next node, and evict one Pod of each design from it, with the retries of `kubectl drain`."""
    designs.remove_lost_node()
    with measuring(designs) as measurement, designs.cordoned([designs.node]):
        left = {design: designs.on_node(pods)[0] for design, pods in designs.pods().items()}
        for _ in range(DRAIN_S // EVICTION_RETRY_S):
            left = {design: pod for design, pod in left.items() if not _try_to_evict(designs, pod)}
            measurement.run(EVICTION_RETRY_S)
        measurement.run_until_complete()
        return {design: replace(measurement.outcome(design), is_blocked=design in left) for design in DESIGNS}


def _try_to_evict(designs: Designs, pod: Obj) -> bool:
    try:
        evict(designs.cluster, designs.namespace, pod["metadata"]["name"])
    except ApiError as error:
        if error.code != HTTPStatus.TOO_MANY_REQUESTS:
            raise
        return False
    return True


def lost_node(designs: Designs) -> dict[str, Outcome]:
    """Power off the node. The replacements avoid the node that receives the requests."""
    designs.place()
    with measuring(designs) as measurement, designs.cordoned(designs.other_nodes[:1]):
        designs.cluster.power_off(designs.node)
        measurement.run(LOST_NODE_S)
        return {design: measurement.outcome(design) for design in DESIGNS}


FAULTS = {
    "node": lost_node,
    "drain": drain,
    "rollout": rollout,
}  # Each one needs the state that the previous one leaves.
