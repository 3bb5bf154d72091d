"""Attributes failures to workloads, and adds those that stand-ins cannot show: of stores and of assumed calls."""

from collections import defaultdict

from core.analysis.resilience.measuring.application import Application, Target
from core.analysis.resilience.measuring.availability import PodState, Sample, failing_share
from core.analysis.resilience.measuring.requests import RequestCounter, Series, figures_of_shares
from core.analysis.resilience.measuring.safeguards import has_unknown_hook, ignores_readiness, pre_stop_hooks
from core.analysis.resilience.results import Figures
from core.lib.kube.pods import container_statuses, node_of
from core.lib.kube.services import selects

LAG = 2  # seconds between a failed call and the failure of the request that made it


class Outages:
    """`shares` has the failing share of each workload and Service by second. See `Measurement` for the other sets."""

    def __init__(self, application: Application, target: Target, first: Sample) -> None:
        self.application = application
        self.target = target
        self.shares: defaultdict[str, dict[int, float]] = defaultdict(dict)
        self.without_majority: set[str] = set()  # the stores and their Services, now
        self.lost_majority: set[str] = set()
        self.lost_data: set[str] = set()
        self.lost_copies: set[str] = set()
        self.uncertain: set[str] = set()
        self.unknown_hooks: set[str] = set()
        self._first = self._sample = first
        self._workloads = [name for name in application.workloads if name not in application.unhealthy]
        self._copies = {name: set(self._data_of(name)) for name in application.stores}
        self._current: dict[str, float] = {}
        self._stopped: list[PodState] = []

    def add(self, second: int, sample: Sample) -> None:
        """Note what fails in this second."""
        if sample.has_changed or self._stopped:
            self._stopped = sample.stopped_since(self._sample)
            self._sample = sample
            self.without_majority = set()
            for name in self._workloads:
                self._check_members(name)
                self._check_data(name)
            self._current = {name: share for name, share in self._shares().items() if share}
        lost = {self.target.ignored: 1.0} if second < self.target.lost_s else {}
        for name, share in (self._current | lost).items():
            self.shares[name][second] = share

    def fail_requests(self, counter: RequestCounter) -> None:
        """Count the users' requests that needed a failing Service. A request fails only once."""
        for entry, series in counter.services.items():
            for service in self.application.reached_from(entry):
                for second, share in self.shares[service].items():
                    if (failed := round(share * series.requests[second])) > series.failed[second]:
                        series.failed[second] = failed

    def own_figures(self, counter: RequestCounter, end: int) -> dict[str, Figures]:
        """Return the outage that each workload has caused itself."""
        found = {}
        for name in self._workloads:
            called = self.application.calls.get(name, set())
            failing = {second for each in called for second in counter.received[each].failed}
            if failing and not self.target.ignored and self._is_untouched(name):
                continue
            own = Series()
            excused = {second + offset for second in failing for offset in range(-LAG, LAG + 1)}
            for service in self.application.services_of(name) - {self.target.ignored}:
                own.requests += counter.received[service].requests
                if self.target.ignored not in called and self._may_have_failed(name, service):
                    failed = counter.received[service].failed
                    own.failed.update({second: failed[second] for second in failed.keys() - excused})
            if self.shares[name] or own.failed:
                found[name] = figures_of_shares(own, self.shares[name], end)
        return {name: figures for name, figures in found.items() if figures.outage_s}

    def _may_have_failed(self, name: str, service: str) -> bool:
        """Of the workloads that share a Service, suspect those that the fault has hit."""
        if f"Service/{service}" in self.application.unhealthy or (name in self.unknown_hooks and not self.shares[name]):
            return False
        hit = [each for each in self.application.backends[service] if self.shares[each] or not self._is_untouched(each)]
        return name in hit or not hit

    def _is_untouched(self, name: str) -> bool:
        pods = {uid: pod for uid, pod in self._first.pods.items() if pod.workload == name}
        return all(
            uid in self._sample.pods and node_of(pod.obj) in self._sample.live_nodes for uid, pod in pods.items()
        )

    def _shares(self) -> dict[str, float]:
        """A Service has a share only if real requests cannot show it."""
        application, sample = self.application, self._sample
        stopped = [pod for pod in self._stopped if application.services_of(pod.workload)]
        may_kill = self.target.experiment and self.target.experiment.text and not self.target.drain
        if not may_kill:  # a Pod that is killed runs no hook
            deleted = [pod for pod in sample.pods.values() if pod.is_deleting and application.services_of(pod.workload)]
            hooked = {pod.workload for pod in stopped + deleted if has_unknown_hook(pod.obj)}
            self.unknown_hooks.update(filter(application.stand_ins.get, hooked))
        dead = [pod for pod in stopped if pod.workload not in application.stores and not pre_stop_hooks(pod.obj)]
        shares = {}
        for name in self._workloads:
            services = application.services_of(name)
            unseen = [pod for pod in dead if pod.workload == name and services & application.assumed]
            if services:
                shares[name] = max(self._failing_share(each, sample.pods_of(name) + unseen) for each in services)
            else:
                shares[name] = float(not sample.is_available(name, application.workloads[name]))
        for name in application.assumed:
            pods = [pod for each in application.backends[name] for pod in sample.pods_of(each)]
            shares[name] = self._failing_share(
                name, [pod for pod in pods + dead if selects(application.services[name], pod.obj)]
            )
        return shares | dict.fromkeys(self.without_majority, 1.0)

    def _failing_share(self, service: str, pods: list[PodState]) -> float:
        if ignores_readiness(self.application.services[service]):
            pods = [pod._replace(is_ready=True, is_deleting=False) for pod in pods if pod.obj["status"].get("podIP")]
        return failing_share(pods)

    def _check_members(self, name: str) -> None:
        store = self.application.stores.get(name)
        members = len(self._first.pods_of(name))
        serving = sum(pod.is_serving for pod in self._sample.pods_of(name))
        if members < 2 or serving >= members:
            return
        may_elect = name.startswith("StatefulSet/") and self.application.stand_ins[name]
        is_minority = 2 * serving <= members
        if store and store.needs_majority and is_minority:
            self.lost_majority.add(name)
            self.without_majority |= {name, *self.application.services_of(name)}
        elif (store and not store.needs_majority) or (may_elect and is_minority) or self._is_controller(name):
            self.uncertain.add(name)

    def _is_controller(self, name: str) -> bool:
        """Of the replicas that only work on the Kubernetes API, usually one holds a lease and the others wait."""
        is_client = any(image in self.application.api_clients for image in self.application.stand_ins[name])
        return is_client and name.startswith("Deployment/") and not self.application.services_of(name)

    def _check_data(self, name: str) -> None:
        """A ready member of a StatefulSet may have copied the data from the others. Any other Pod has the only copy."""
        is_replicated = name.startswith("StatefulSet/") and len(self._first.pods_of(name)) > 1
        lost = self.lost_copies if is_replicated else self.lost_data
        if name in self.application.host_paths:
            nodes = {node_of(pod.obj) for pod in self._first.pods_of(name)}
            if any(pod.is_serving and node_of(pod.obj) not in nodes for pod in self._sample.pods_of(name)):
                lost.add(name)
        if name not in self._copies or not self.application.stores[name].is_ephemeral:
            return
        present = self._data_of(name)
        if self._copies[name].isdisjoint(present):
            self.lost_data.add(name)
        elif self._copies[name].difference(present):
            lost.add(name)
        self._copies[name] |= {key for key, pod in present.items() if pod.is_serving}

    def _data_of(self, name: str) -> dict[str, PodState]:
        """Return the Pods by the ID of what holds their data. An emptyDir outlasts a container."""
        store = self.application.stores[name]
        pods = (pod for pod in self._sample.pods_of(name) if node_of(pod.obj) in self._sample.live_nodes)
        if store.volume:
            return {pod.obj["metadata"]["uid"]: pod for pod in pods}
        return {container_statuses(pod.obj).get(store.container, {}).get("containerID", ""): pod for pod in pods}
