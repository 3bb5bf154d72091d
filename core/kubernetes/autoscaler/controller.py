"""The autoscaler's control loop, which carries out the decisions of `scale_up` and `scale_down`.

It skips a scan unless an object has changed or a delay has ended. Taints follow the timers, and a restart clears
those, so it also cancels every drain.

Upstream: `cluster-autoscaler/core/static_autoscaler.go`.
"""

from collections import Counter
from contextlib import suppress
from math import inf
from pathlib import Path

import yaml

from core.kubernetes.autoscaler import scale_up
from core.kubernetes.autoscaler.flags import NAME, NAMESPACE
from core.kubernetes.autoscaler.scale_down import BUDGETS, Plan, removal_time
from core.kubernetes.autoscaler.snapshot import Pool, Snapshot
from core.kubernetes.autoscaler.status import status_map
from core.kubernetes.autoscaler.timers import STATUS, Timers, stored_timers
from core.kubernetes.client import Reconciler
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.scheduler.scheduler import STORAGE
from core.lib.kube.errors import ApiError
from core.lib.kube.go.duration import format_duration
from core.lib.kube.node_pools import CANDIDATE, NODE_POOLS, TO_BE_DELETED
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import grace_period
from core.lib.kube.requests import service_account
from core.lib.kube.taints import NO_SCHEDULE, PREFER_NO_SCHEDULE, is_tainted, taints_of

EVENTS = yaml.load(Path(__file__).with_name("events.yaml").read_bytes(), yaml.CSafeLoader)
WATCHED = ("pods", "nodes", "namespaces", "configmaps", "daemonsets.apps", NODE_POOLS, BUDGETS, *STORAGE)
EVICTION = {"apiVersion": "policy/v1", "kind": "Eviction"}
NEW_POD_SECONDS = 2  # in which more Pods are likely to follow


class ClusterAutoscaler(Reconciler):
    """Sets the sizes of node pools."""

    name = component = NAME
    user = service_account(NAMESPACE, NAME)
    interval = 1.0  # seconds, until the first scan has read the flags

    def start(self) -> None:
        """Watch everything that a scan reads. Keep the stored timers unless the process has restarted."""
        self.listers = {resource: self.watch(resource, self._on_change) for resource in WATCHED}
        stored = stored_timers(self._get("configmaps", NAMESPACE, STATUS))
        self.timers = stored if stored.starts == self.context.starts else Timers(self.context.starts)

    def _on_change(self, event: WatchEvent) -> None:
        if event.resource != "configmaps" or event.key.name in (NAME, STATUS):
            delay = 0 if event.key == (NAMESPACE, NAME) else self.interval - self.now % self.interval
            self.queue.add_after("scan", delay, event.revision)

    async def reconcile(self, key: str) -> None:
        """Scan the cluster once."""
        snapshot = Snapshot(self._get, lambda resource: list(self.listers[resource]), self.now, self.timers)
        self.interval = snapshot.flags["scan-interval"]
        self.timers.daemon_requests = snapshot.daemon_pods.requests
        stored = self._get("configmaps", NAMESPACE, STATUS)
        self.status = stored or status_map(snapshot)
        with suppress(ApiError):  # a scan does not depend on its report
            self.status = stored or await self.client.create("configmaps", self.status)
        for error in snapshot.errors.values():
            self._event("invalid flag", self._get("configmaps", NAMESPACE, NAME) or self.status, error)
        if not snapshot.errors:
            await self._scan(snapshot)
        status = status_map(snapshot)
        if status["data"] != self.status.get("data") or stored_timers(self.status) != self.timers:
            with suppress(ApiError):  # the next scan tries again
                await self.client.patch("configmaps", NAMESPACE, STATUS, status)
        for name in snapshot.pool_of:
            await self._update_taints(name)
        if snapshot.wake_at < inf:
            self.queue.add_after(key, snapshot.wake_at + -snapshot.wake_at % self.interval - self.now)

    async def _scan(self, snapshot: Snapshot) -> None:
        self.timers.draining = {name: at for name, at in self.timers.draining.items() if name in snapshot.nodes}
        for pool in snapshot.pools:
            if pool.name in self.timers.requested:
                self._check_scale_up(snapshot, pool)
            await self._delete_machines(snapshot, pool)
        if snapshot.is_healthy():
            await self._scale_up(snapshot)
            self._scale_down(snapshot)
        else:
            self.timers.unneeded.clear()
            self._event("unhealthy", self.status)

    def _check_scale_up(self, snapshot: Snapshot, pool: Pool) -> None:
        """Finish a scale-up that has succeeded, failed or timed out."""
        timeout = snapshot.flags["max-node-provision-time"]
        if pool.refused:
            error = pool.refused[0]["reason"], pool.refused[0].get("message", "")
            self._event("refused", self.status, len(pool.refused), pool.name, *error)
            scale_up.back_off(snapshot, pool, *error)
        elif (pool.upcoming or pool.overdue) and snapshot.has_passed(self.timers.requested[pool.name] + timeout):
            self._event("timed out", self.status, pool.name, format_duration(timeout))
            scale_up.back_off(snapshot, pool, "timeout", f"Scale-up timed out for node group {pool.name}")
        if pool.is_backed_off or not pool.upcoming:
            del self.timers.requested[pool.name]

    async def _delete_machines(self, snapshot: Snapshot, pool: Pool) -> None:
        """Delete drained and failed machines. A rollout's surge machines are not part of the target size."""
        tainted = [name for name in pool.nodes if is_tainted(snapshot.nodes[name], TO_BE_DELETED)]
        drained = [name for name in tainted if name in self.timers.draining and await self._drain(snapshot, name)]
        size = pool.spec["replicas"]
        failed = [each["name"] for each in pool.failed[: max(0, size - len(pool.nodes))]]
        names = (drained + failed)[: max(0, size - pool.spec["minSize"])]
        if names:
            await self._resize(pool, replicas=size - len(names), deleteMachines=[*pool.deleted, *names])
        for name in drained:
            if name in names:
                self._event("removed", snapshot.nodes[name])
                pool.nodes.remove(name)
            else:  # minSize was raised during the drain
                del self.timers.draining[name]
        for name in (each["name"] for each in pool.overdue if each["name"] in names):
            self._event("unregistered", self.status, name)

    async def _drain(self, snapshot: Snapshot, name: str) -> bool:
        """Evict a node's Pods, and return whether they are gone. Give up if an eviction is refused for too long."""
        pods = snapshot.pods_to_evict(name)
        deadline = self.timers.draining[name] + snapshot.flags["max-pod-eviction-time"]
        for pod in (each for each in pods if not is_deleting(each)):
            grace = min(grace_period(pod["spec"]), snapshot.flags["max-graceful-termination-sec"])
            body = {"metadata": key_of(pod)._asdict(), "deleteOptions": {"gracePeriodSeconds": grace}}
            try:
                await self.client.create("pods", EVICTION | body, name=key_of(pod).name, subresource="eviction")
                self._event("evicting", pod)
            except ApiError:
                if snapshot.has_passed(deadline):
                    self._event("not evicted", pod)
                    self.timers.last["failure"] = snapshot.now
                    self.timers.draining.pop(name, None)
        return not pods

    async def _scale_up(self, snapshot: Snapshot) -> None:
        """Grow the pool that wastes the least, and report the Pods that no pool can help."""
        pods = [pod for pod in scale_up.place_waiting_pods(snapshot)[0] if not scale_up.is_delayed(snapshot, pod.pod)]
        if not any(snapshot.is_older(pod.pod, NEW_POD_SECONDS) for pod in pods):
            return
        reasons = {pool: scale_up.rejections(snapshot, pool, pods) for pool in snapshot.pools}
        for pod in pods:
            if all(each[pod] for each in reasons.values()):
                counted = Counter(reason for each in reasons.values() for reason in each[pod])
                self._event("not triggered", pod.pod, ", ".join(f"{count} {text}" for text, count in counted.items()))
        fitting = {pool: [pod for pod in pods if not reasons[pool][pod]] for pool in reasons}
        if options := [(*scale_up.estimate(snapshot, pool, each), pool) for pool, each in fitting.items() if each]:
            _, count, helped, pool = min(options, key=lambda each: (each[0], self.random.random()))
            sizes = pool.spec["replicas"], pool.spec["replicas"] + count, pool.spec["maxSize"]
            await self._resize(pool, replicas=sizes[1])
            self.timers.requested[pool.name] = self.timers.last["add"] = snapshot.now
            self._event("scaled up", self.status, pool.name, *sizes)
            for pod in helped:
                self._event("triggered", pod.pod, pool.name, *sizes)

    def _scale_down(self, snapshot: Snapshot) -> None:
        """Start to remove the nodes that have been unneeded for long enough."""
        plan, timers, flags = Plan(snapshot), self.timers, snapshot.flags
        timers.unneeded = {name: timers.unneeded.get(name, snapshot.now) for name in plan.unneeded}
        for name in [each for each in plan.unneeded if snapshot.has_passed(removal_time(snapshot, each)[0])]:
            pods = ",".join(key_of(pod).name for pod in snapshot.pods_to_evict(name))
            drains = sum(bool(snapshot.pods_to_evict(each)) for each in timers.draining) if pods else 0
            if len(timers.draining) < flags["max-scale-down-parallelism"] and drains < flags["max-drain-parallelism"]:
                timers.draining[name] = timers.last["delete"] = snapshot.now
                self._event("marked", snapshot.nodes[name])
                self._event("removing" if pods else "removing empty", self.status, name, plan.utilization[name], pods)

    async def _update_taints(self, name: str) -> None:
        """Taint an unneeded node, taint and cordon a draining one, and undo both for any other."""
        node = self._get("nodes", "", name)
        rows = (CANDIDATE, PREFER_NO_SCHEDULE, self.timers.unneeded), (TO_BE_DELETED, NO_SCHEDULE, self.timers.draining)
        if node and any(is_tainted(node, key) != (name in times) for key, _, times in rows):
            own = [{"key": key, "value": str(at[name]), "effect": effect} for key, effect, at in rows if name in at]
            others = [each for each in taints_of(node) if each["key"] not in (CANDIDATE, TO_BE_DELETED)]
            spec: Obj = {"taints": others + own or None}
            if name in self.timers.draining or is_tainted(node, TO_BE_DELETED):
                spec["unschedulable"] = name in self.timers.draining or None
            await self._patch_spec("nodes", node, spec)

    async def _resize(self, pool: Pool, **spec: object) -> None:
        pool.obj = await self._patch_spec(NODE_POOLS, pool.obj, spec)
        pool.spec = pool.obj["spec"]

    async def _patch_spec(self, resource: str, obj: Obj, spec: Obj) -> Obj:
        """If the object has changed since it was read, the write fails and the scan is repeated."""
        metadata = {"resourceVersion": obj["metadata"]["resourceVersion"]}
        return await self.client.patch(resource, *key_of(obj), {"metadata": metadata, "spec": spec})

    def _get(self, resource: str, namespace: str, name: str) -> Obj | None:
        return self.informers(resource).get(namespace, name)

    def _event(self, name: str, obj: Obj, *values: object) -> None:
        kind, reason, message = EVENTS[name]
        (self.events.warning if kind == "Warning" else self.events.normal)(obj, reason, message.format(*values))
