"""The eviction manager, which monitors a node's usage, reports pressure, reclaims resources and evicts Pods.

It records an eviction on the Pod's sandbox, so that it survives a restart of the kubelet. The Pod's worker then
terminates the Pod.

Upstream: `pkg/kubelet/eviction/eviction_manager.go`. After an eviction, upstream checks again as soon as the Pod is
gone, and ours at the next interval. `evictionMinimumReclaim` has no effect: eviction stops as soon as no threshold is met.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace

from core.journal.events import NodeStarved
from core.kubernetes.client import Recorder
from core.kubernetes.kubelet import starvation
from core.kubernetes.kubelet.eviction import reasons, reclaiming
from core.kubernetes.kubelet.eviction.oom import victim_of
from core.kubernetes.kubelet.eviction.ranking import Candidate, ranked
from core.kubernetes.kubelet.eviction.thresholds import (
    INODES,
    MONITORING_INTERVAL,
    PODS_MEMORY,
    STORAGE,
    MetThreshold,
    most_urgent,
    observe,
    thresholds_met,
)
from core.kubernetes.kubelet.stats import NEVER, NodeStats, node_stats, peak_stats
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.oci import pid_of
from core.kubernetes.runtime.records import Eviction, Pressures, RecordedEvent, State
from core.kubernetes.runtime.specs import process_of
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of
from core.linux.kernel.processes import OOM_KILLED

IDLE_PERIODS = (3600.0, 600.0, 60.0)  # seconds for which checks are skipped if no threshold can be met
PRECISION = 0.05  # seconds; of the moment at which memory runs out
REPORT_EVERY = 60.0  # seconds between the journal entries of a starved node
EVICTED = "Evicted"
RECLAIMING = "Attempting to reclaim {resource}"
SYSTEM_OOM = "System OOM encountered, victim process: {process}, pid: {pid}"


class EvictionManager:
    """Performs node-pressure eviction on one node. `pods` returns the node's active Pods."""

    def __init__(self, runtime: Runtime, events: Recorder, node: Obj, pods: Callable[[], list[Obj]]) -> None:
        self.runtime = runtime
        self.disk = runtime.disk
        self.volumes = runtime.volumes
        self.events = events
        self.node = node
        self.pods = pods
        self.reported_at = 0.0

    def check_starvation(self, now: float, record: Callable[[NodeStarved], object]) -> bool:
        """Update and record the node's starvation. Return whether the node thrashes, so that nothing frees memory."""
        stats, before = self._stats(now), self.disk.starvation
        state = starvation.observe(self.disk, stats, now)
        if state != before:
            self.disk.notes.put(state)
        starvation.log_symptoms(self.disk, now)
        if state.stage != before.stage or (state.stage and now - self.reported_at >= REPORT_EVERY):
            self.reported_at = now
            users = starvation.consumers(self.disk, self._candidates(stats, now)) if state.stage else ()
            since = state.since.get(state.resource, now)
            record(NodeStarved(self.disk.node, state.resource, state.stage, since, users))
        return starvation.MEMORY in state.since and now - state.since[starvation.MEMORY] < starvation.THRASHING

    def synchronize(self, now: float) -> list[Obj]:
        """Check the eviction thresholds and storage limits, and act on them. Return the evicted or OOM-killed Pods."""
        self._catch_up_logs(now)
        stats = self._stats(now)
        candidates = list(self._candidates(stats, now))
        if not self._has_memory(stats):
            return self._oom_kill(candidates, stats, now)
        met = self._record_pressure(thresholds_met(stats, self.disk.settings), now)
        over_limit = [(each.pod, why) for each in candidates if not each.is_critical and (why := _exceeded_limit(each))]
        for pod, why in over_limit:
            self._evict(pod, Eviction(why), now)
        if over_limit or not met:
            self._collect_images(stats, now)
            return [pod for pod, _ in over_limit]
        return self._reclaim(most_urgent(met), candidates, now)

    def next_check(self, now: float) -> float | None:
        """Return the seconds until the next eviction check, or None if none is needed until a container's usage changes."""
        if self._is_safe_until(now, NEVER):
            return None
        wait = MONITORING_INTERVAL - now % MONITORING_INTERVAL
        for longer in IDLE_PERIODS:
            if self._is_safe_until(now, now + wait + longer):
                return wait + longer
        return wait if self._has_memory(self._stats(now + wait)) else self._time_to_oom(now, wait)

    def _is_safe_until(self, now: float, until: float) -> bool:
        """Return whether even the worst-case usage until `until` causes no eviction, OOM kill or image collection."""
        worst = peak_stats(self.disk, self.volumes, until)
        settings = self.disk.settings
        if (
            thresholds_met(worst, settings)
            or reclaiming.bytes_to_free(worst.disk, *settings.image_gc)
            or not self._has_memory(worst)
        ):
            return False
        return not any(map(_exceeded_limit, self._candidates(worst, now)))

    def _catch_up_logs(self, now: float) -> None:
        """Bring the lazily simulated logs up to date for each Pod whose logs could exceed its storage limit."""
        for each in self._candidates(peak_stats(self.disk, self.volumes, now), now):
            for container in self.disk.containers.of_pod(str(key_of(each.pod))) if _exceeded_limit(each) else ():
                self.runtime.tasks.running(container, now)

    def _stats(self, now: float) -> NodeStats:
        return node_stats(self.disk, self.volumes, now)

    def _has_memory(self, stats: NodeStats) -> bool:
        """Report whether both the machine and the cgroup of all Pods have memory left."""
        pods = observe(PODS_MEMORY, stats, self.disk.settings)
        return stats.memory.available > 0 and pods.used <= pods.capacity

    def _time_to_oom(self, now: float, most: float) -> float:
        """Return the seconds until the node runs out of memory, by bisection between 0 and `most`."""
        least = 0.0
        while most - least > PRECISION:
            middle = (least + most) / 2
            least, most = (middle, most) if self._has_memory(self._stats(now + middle)) else (least, middle)
        return most

    def _candidates(self, stats: NodeStats, now: float) -> Iterator[Candidate]:
        """Yield the running Pods that are not already being evicted, with their usage."""
        for pod in self.pods():
            key, uid = str(key_of(pod)), pod["metadata"]["uid"]
            sandboxes = [each for each in self.disk.sandboxes.of_pod(key) if each.pod_uid == uid]
            if not sandboxes or sandboxes[-1].evicted is not None or sandboxes[-1].stopped_at is not None:
                continue
            running = (each for each in self.disk.containers.of_pod(key) if each.state(now) is State.RUNNING)
            used = {each.name: stats.containers[each.id] for each in running if each.pod_uid == uid}
            yield Candidate(pod, used, {name: size for name, size in stats.volumes.items() if f"/{uid}/" in name})

    def _record_pressure(self, met: list[MetThreshold], now: float) -> list[MetThreshold]:
        """Record the node's pressure conditions, and return the met thresholds whose grace period is over."""
        known = self.disk.note(Pressures) or Pressures({})
        soft = [each.threshold.signal for each in met if each.threshold.grace is not None]
        since = {signal: known.since.get(signal, now) for signal in soft}
        if met or known.since:
            self.disk.notes.put(Pressures(known.seen | {each.threshold.condition: now for each in met}, since))
        return [each for each in met if now - since.get(each.threshold.signal, now) >= (each.threshold.grace or 0)]

    def _collect_images(self, stats: NodeStats, now: float) -> None:
        """If disk usage has reached the high image GC threshold, remove unused images down to the low one."""
        if wanted := reclaiming.bytes_to_free(stats.disk, *self.disk.settings.image_gc):
            reclaiming.remove_unused_images(self.runtime, now, wanted)

    def _reclaim(self, met: MetThreshold, candidates: list[Candidate], now: float) -> list[Obj]:
        """Reclaim unused disk space, or else evict the top-ranked Pod that is not critical or static. Return any
        evicted Pod.
        """
        resource = met.threshold.resource
        self.events.warning(self.node, "EvictionThresholdMet", RECLAIMING.format(resource=resource))
        if resource in (STORAGE, INODES) and self._reclaim_disk(now):
            return []
        grace = 0 if met.threshold.grace is None else self.disk.settings.eviction_pod_grace
        for each in ranked(candidates, resource):
            if not each.is_critical:
                self._evict(
                    each.pod, Eviction(reasons.eviction_message(met, each), is_disruption=True, grace=grace), now
                )
                return [each.pod]
        return []

    def _reclaim_disk(self, now: float) -> bool:
        """Remove dead containers and unused images, and return whether no eviction threshold is met afterward."""
        living = {pod["metadata"]["uid"] for pod in self.pods()}
        reclaiming.remove_dead_containers(self.runtime, living, now)
        reclaiming.remove_unused_images(self.runtime, now)
        return not thresholds_met(self._stats(now), self.disk.settings)

    def _evict(self, pod: Obj, eviction: Eviction, now: float) -> None:
        """Record an Evicted Event and mark the Pod's sandbox, so that the Pod's worker terminates it."""
        self.events.warning(pod, EVICTED, eviction.message)
        sandbox = self.disk.sandboxes.of_pod(str(key_of(pod)))[-1]
        self.disk.sandboxes.put(replace(sandbox, evicted=eviction, said={**sandbox.said, EVICTED: RecordedEvent(now)}))

    def _oom_kill(self, candidates: list[Candidate], stats: NodeStats, now: float) -> list[Obj]:
        """Kill the container with the highest OOM score, as the kernel would. Return a list with its Pod, if any."""
        found = victim_of(candidates, self.disk, stats, now)
        if found is None:
            return []
        pod, victim = found
        self.runtime.kill_container(victim, now, OOM_KILLED)
        program = (process_of(victim).args or ("",))[0].rpartition("/")[2]
        if not stats.memory.available:
            self.events.warning(self.node, "SystemOOM", SYSTEM_OOM.format(process=program, pid=pid_of(victim.id)))
        return [pod]


def _exceeded_limit(candidate: Candidate) -> str:
    """A Pod whose limits are unreadable exceeds none."""
    try:
        return reasons.exceeded_limit(candidate)
    except Exception as error:
        unreadable.report(error, candidate.pod)
        return ""
