"""The kubelet's Pod workers, which make the container runtime match the Pods that are bound to the node.

A key is a Pod's `namespace/name`. Its worker plans and executes actions until only waiting is left (see `pod/`), writes
the status if it has changed, and requeues the Pod for the end of the earliest wait. All durable state is in the API
server and on the node's disk, so a restarted kubelet continues where it stopped.

The worker of a static Pod never calls the API server, which may be down. The key `mirror:namespace/name` publishes it.

Upstream: `pkg/kubelet/pod_workers.go`, and `SyncPod`, `SyncTerminatingPod` and `SyncTerminatedPod` in `kubelet.go`.
Ours uses one work queue instead of a goroutine for each Pod.
"""

from collections.abc import Mapping
from typing import ClassVar

from core.journal.events import Reconciled, RuntimeCalled
from core.kubernetes.client import Phase, Reconciler, Result, again
from core.kubernetes.client.calls import delete_request, update_request
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.kubelet.admission import (
    REJECTED,
    AdmittedPods,
    PodRequests,
    Rejection,
    admit,
    pod_requests,
)
from core.kubernetes.kubelet.admit_handlers import refuse_by_node_state
from core.kubernetes.kubelet.eviction.manager import EvictionManager
from core.kubernetes.kubelet.eviction.thresholds import MONITORING_INTERVAL, allocatable
from core.kubernetes.kubelet.ipam import IPAllocator
from core.kubernetes.kubelet.node import (
    BY_NAME,
    NETWORK_DOWN,
    by_name,
    node_capacity,
    node_reference,
    pod_cidr_changed,
)
from core.kubernetes.kubelet.pod.actions import Action, StartContainer, UpdateContainer, Wait, WriteVolume
from core.kubernetes.kubelet.pod.allocation import as_allocated
from core.kubernetes.kubelet.pod.context import SyncContext, sync_context
from core.kubernetes.kubelet.pod.executor import Executor
from core.kubernetes.kubelet.pod.plan import has_work, plan
from core.kubernetes.kubelet.pod.projected import refers_to
from core.kubernetes.kubelet.pod.rules.termination import termination_of
from core.kubernetes.kubelet.pod.stand_ins import settings_source
from core.kubernetes.kubelet.pod.status import pod_status, rejected_status
from core.kubernetes.kubelet.pod_network import check_cni, check_resolv_conf, missing_network, needs_sandbox
from core.kubernetes.kubelet.resizes import ResizeManager
from core.kubernetes.kubelet.starvation import STALLED, delay
from core.kubernetes.kubelet.static.mirror import MirrorPods
from core.kubernetes.kubelet.static.source import StaticPods
from core.kubernetes.kubelet.volumemanager import VolumeManager
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.descriptions.configmaps import SHARED_NAMESPACE
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.systemd.journal import UnitJournal
from core.kubernetes.runtime.systemd.records import KUBELET
from core.kubernetes.runtime.volumes import Content
from core.lib.kube import unreadable
from core.lib.kube.errors import ApiError, Conflict, NotFound
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_mirror, is_updated, runtime_uid
from core.lib.kube.requests import node_user
from core.lib.kube.storage import CLAIMS, attached_to, claims_of, is_bound, mounted_on
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

RETRY = 2.0  # seconds until the next attempt while the API server does not answer
REJECT_AFTER = 1.0
"""The minimum age in seconds at which a Pod is rejected. A ReplicaSet replaces a rejected Pod immediately, so without
this delay, a template with an unsuitable `nodeName` would keep virtual time from advancing."""
PASSES_MAX = 10_000  # in one sync of a Pod; more indicate a bug in the rules
FILES, MIRROR = "files:", "mirror:"  # the key that reads the node's files, and the prefix of the keys of mirror Pods
VOLUMES_IN_USE = "volumes:"  # the key that corrects that field of the Node
BY_NODE = "spec.nodeName"  # as the field selector of a real kubelet's watch
BY_KEY = "metadata.name"  # of one object in its namespace


def by_node(pod: Obj) -> list[str]:
    """Index a Pod by the node that it is bound to."""
    node = pod["spec"].get("nodeName")
    return [node] if node else []


def by_key(obj: Obj) -> list[str]:
    """Index an object by its `namespace/name`."""
    return [str(key_of(obj))]


def _sources_of(pod: Obj) -> list[tuple[str, str]]:
    return [*refers_to(pod), *settings_source(pod)]


class PodWorkers(Reconciler):
    """The control loop that admits, runs and terminates the Pods of one node, and reports their status."""

    context: NodeContext
    name: ClassVar[str] = "pod-workers"
    component = "kubelet"

    def __init__(self, context: NodeContext) -> None:
        self.node = context.node
        self.user = node_user(context.node)
        super().__init__(context)
        self.disk = context.disk
        self.runtime = Runtime(self.disk, context.profile, self._record_runtime_call, context.volumes, context.tasks)
        self.allocatable = allocatable(node_capacity(self.disk), self.disk.settings)
        self.occupancy = AdmittedPods()
        self.resizes = ResizeManager(self.disk, self.occupancy, self.allocatable, self.events, self.wake)
        self.volumes = VolumeManager(self.node, self.client, self.events, self.informers)
        self.causes: dict[str, int] = {}  # by Pod, the last revision that another component wrote
        self.watches_claims = False
        self.sources: set[tuple[str, str]] = set()
        self.files = NodeFiles(context.volumes, self.node)
        journal = UnitJournal(self.disk, KUBELET)
        self.static = StaticPods(self.files, self.disk.settings.static_pod_path, journal)
        self.mirrors = MirrorPods(self.client, journal, lambda: self.now)
        self.has_api = not self.disk.settings.api_error
        if not self.has_api:
            self.events.send = lambda request, on_failure: None

    def start(self) -> None:
        """Restore the kubelet's state from the node's disk, declare its watches, and enqueue every Pod with a sandbox."""
        self.runtime.recover(self.now)
        self.nodes = self.watch("nodes", self._on_node, among=(BY_NAME, self.node), **{BY_NAME: by_name})
        self.addresses = IPAllocator(self.disk, lambda: self.nodes.get("", self.node))
        self.executor = Executor(self.runtime, self.addresses, self.events)
        self.evictions = EvictionManager(self.runtime, self.events, node_reference(self.node), self._active_pods)
        self.enqueue(self.node)
        self.runtime.tasks.usage_watchers[self.node] = self._on_usage
        self.pods = self.watch("pods", self._on_pod, among=(BY_NODE, self.node), **{BY_NODE: by_node})
        self.listen(lambda: self.files.watch(lambda: self.enqueue(FILES)))
        self._read_files()
        for pod in self._unfinished_pods():
            if self.disk.sandboxes.of_pod(str(key_of(pod))):
                try:
                    self.occupancy.take(pod, pod_requests(pod))
                except Exception as error:
                    unreadable.report(error, pod)
        for sandbox in self.disk.sandboxes:
            self.enqueue(sandbox.pod)

    def wake(self, key: str) -> None:
        """Enqueue a Pod whose containers have changed, with the Pod's last update as the recorded cause."""
        self.enqueue(key, self.causes.get(key, 0))

    async def reconcile(self, key: str) -> Result | None:
        """Sync one Pod. Special keys run the eviction check, read the node's files, or update mirror Pods and volumes."""
        if key == FILES:
            return self._read_files()
        if key == VOLUMES_IN_USE:
            await self._update_volumes_in_use()
            return None
        if key.startswith(MIRROR):
            return await self._sync_mirror(key.removeprefix(MIRROR))
        pod, state = self._bound(key), self.disk.starvation
        can_stall = pod is not None and not (is_deleting(pod) or is_mirror(pod))  # a user must be able to end the load
        wait = 0.0 if key == self.node else delay(state, self.now, is_stalled=can_stall and state.stage == STALLED)
        if wait or not self.disk.serving:
            return again(wait or RETRY, noted("the container runtime is not responding"))
        if key == self.node:
            return self._run_eviction()
        if pod is None or is_mirror(pod):
            if pod is not None or key in self.static:
                self.enqueue(MIRROR + key, self.causes.get(key, 0))
            if key in self.static:
                return self._sync_static(key, pod)
            pod = None
        elif not self.has_api:
            return None
        elif key in self.static:
            self.mirrors.log_refusal(key, f'pods "{pod["metadata"]["name"]}" already exists')
        self._remove_orphans(key, pod["metadata"]["uid"] if pod is not None else "")
        if pod is None or (is_finished(pod) and not is_deleting(pod)):
            waits = [] if pod is None else self._stop_finished(pod)
            await self._update_volumes_in_use()
            return self._requeue(waits)
        if (waiting := self._wait_for_network(pod)) is not None:
            return waiting
        try:
            return await self._sync_pod(pod)
        except Conflict, NotFound:
            raise  # the cache has the newer state by the time of the retry
        except ApiError as error:
            return again(RETRY, error.message)

    async def _sync_pod(self, pod: Obj) -> Result | None:
        uid = pod["metadata"]["uid"]
        if uid not in self.occupancy.pods:
            demand = pod_requests(as_allocated(pod, self.disk))
            is_new = not is_deleting(pod) and not self._has_sandbox(pod)
            if is_new and (rejection := self._check_admission(pod, demand)) is not None:
                return await self._reject(pod, rejection)
            self.occupancy.take(pod, demand)
        is_torn_down = is_deleting(pod) and not self._has_sandbox(pod)  # a finalizer can keep such a Pod
        if claims_of(pod) and not is_torn_down:
            await self._sync_claims(pod)
        self._watch_sources(pod)
        tokens = await self.volumes.tokens(pod, self._content, self.now)
        if is_updated(pod):
            sync, waits = self._run_actions(self.resizes.admit(pod, self.now), tokens)
            sync, waits = self.resizes.track(sync, waits)
        else:
            sync, waits = self._run_actions(pod, tokens)
        end = None if waits else termination_of(sync)  # nothing runs any more
        status = pod_status(sync, waits, end)
        self.executor.mark_reported(sync)
        if end is not None:
            self.occupancy.release(uid)
            if is_deleting(pod):
                self._remove_orphans(str(key_of(pod)), "")
                self.context.volumes.forget_pod(uid)
                await self._update_volumes_in_use()
                is_unseen = sync.sandbox is None and not pod["metadata"].get("finalizers")
                return await self._delete(pod, None if is_unseen or is_finished(pod) else status)
        if status != pod.get("status"):
            await self.client.update_status("pods", {**pod, "status": status})
        if end is not None:
            await self._update_volumes_in_use()
        return self._requeue(waits)

    def _stop_finished(self, pod: Obj) -> list[Action]:
        """Stop any containers that still run in a Succeeded or Failed Pod, and return the remaining waits."""
        if all(sandbox.stopped_at is not None for sandbox in self.disk.sandboxes.of_pod(str(key_of(pod)))):
            return []
        _, waits = self._run_actions(pod, {})
        if not waits:
            self.occupancy.release(pod["metadata"]["uid"])
        return waits

    def _sync_static(self, key: str, mirror: Obj | None) -> Result | None:
        """Sync a static Pod, which skips admission and keeps its status in memory."""
        wanted = self.static.wanted.get(key)
        is_same = mirror and wanted and runtime_uid(mirror) == runtime_uid(wanted) and self._has_sandbox(wanted)
        pod = self.static.current(key, self.now, mirror.get("status") if mirror and is_same else None)
        assert pod is not None
        self._remove_orphans(key, uid := pod["metadata"]["uid"])
        if is_finished(pod) and not is_deleting(pod):
            return None
        if (waiting := self._wait_for_network(pod)) is not None:
            return waiting
        self.occupancy.take(pod, pod_requests(pod))
        sync, waits = self._run_actions(pod, {})
        end = None if waits else termination_of(sync)
        self.static.running[key] = {**pod, "status": pod_status(sync, waits, end)}
        self.executor.mark_reported(sync)
        if end is not None:
            self.occupancy.release(uid)
            if is_deleting(pod):
                self._remove_orphans(key, "")
                del self.static.running[key]
                return again(0.0)
        return self._requeue(waits)

    async def _sync_mirror(self, key: str) -> Result | None:
        """Make the mirror Pod of this name match its static Pod."""
        pod = self.static.running.get(key)
        if not self.has_api or (pod is None and key in self.static):
            return None
        return await self.mirrors.sync(key, pod, self._bound(key), self.nodes.get("", self.node))

    def _read_files(self) -> Result | None:
        """Reload the static Pod manifests, the CNI configuration and `resolv.conf`, and enqueue the affected Pods."""
        wait = self.static.settles_in(self.now) if self.phase is Phase.RUNNING else 0.0
        changed = [] if wait else self.static.scan(self.now)
        is_repaired = check_resolv_conf(self.disk, self.files)
        if check_cni(self.disk, self.files, self.now, is_reload=self.phase is Phase.RUNNING) or is_repaired:
            changed += [*(str(key_of(pod)) for pod in self._active_pods()), *self.static.wanted]
        for key in changed:
            self.enqueue(key)
        return again(wait) if wait else None

    def _wait_for_network(self, pod: Obj) -> Result | None:
        if why := missing_network(pod, self.disk, self.addresses.range):
            self.events.warning(pod, "NetworkNotReady", f"network is not ready: {NETWORK_DOWN}")
            return Result(note=why)
        if self.disk.resolv_conf is None and needs_sandbox(pod, self.disk):
            why = f"Failed to create pod sandbox: open {self.disk.settings.resolv_conf}: no such file or directory"
            self.events.warning(pod, "FailedCreatePodSandBox", why)
            return Result(note=why)
        return None

    def _bound(self, key: str) -> Obj | None:
        """Return the API server's Pod of this name, if it is bound to this node."""
        pod: Obj | None = self.pods.by_key(key)
        return pod if pod is not None and pod["spec"].get("nodeName") == self.node else None

    def _requeue(self, waits: list[Action]) -> Result | None:
        due = [wait.until for wait in waits if isinstance(wait, Wait) and wait.until is not None and wait.needs_timer]
        return again(min(due) - self.now) if due else None

    def _find_shared(self, resource: str, name: str) -> Obj | None:
        return self.informers(resource).get(SHARED_NAMESPACE, name)

    def _run_actions(self, pod: Obj, tokens: Mapping[str, str]) -> tuple[SyncContext, list[Action]]:
        """Plan and execute a Pod's actions until only waits are left. Return the final snapshot and those waits."""
        services, find, key = self.informers("services"), self.volumes.finder(pod), str(key_of(pod))
        for _ in range(PASSES_MAX):
            sync = sync_context(
                pod,
                self.disk,
                self.now,
                find,
                lambda: services,
                self.executor.early_events(key, pod["metadata"]["uid"]),
                self._content,
                tokens,
                self.context.volumes.quota.has_room,
                self._find_shared,
                self.addresses.error,
            )
            actions = plan(sync)
            if not has_work(actions):
                return sync, actions
            for action in actions:
                self.executor.execute(sync, action)
                if isinstance(action, StartContainer | UpdateContainer):
                    self._on_usage()
                if isinstance(action, WriteVolume) and sync.sandbox is not None:  # no object shows this change
                    self.context.record(Reconciled(f"kubelet/{self.node}", self.name, key, note=action.what))
            self.runtime.tasks.run_briefly(self.now, key)
        raise AssertionError(f"there is always something to do for {key}: {actions}")

    def _check_volumes(self, node: Obj) -> None:
        """Enqueue a correction if the Node's `volumesInUse` lists a volume that no Pod needs.

        This happens if a write from before a restart is committed after its Pod is gone.
        """
        reported = set(mounted_on(node))
        if reported and reported - self.volumes.needed_by(self.pods.by_index(BY_NODE, self.node)):
            self.enqueue(VOLUMES_IN_USE)

    async def _update_volumes_in_use(self) -> None:
        """Update the Node's `volumesInUse`, if it lists any, to release the volumes of terminated Pods."""
        node = self.nodes.get("", self.node)
        if node is not None and mounted_on(node) and self.has_api:
            await self.volumes.report(self.pods.by_index(BY_NODE, self.node), self.occupancy.pods)

    async def _sync_claims(self, pod: Obj) -> None:
        """Report a Pod's persistent volumes as in use, and expand their file systems. The first call starts watching
        claims.
        """
        if not self.watches_claims:
            self.watches_claims = True
            self.watch(CLAIMS, self._on_claim)
        await self.volumes.report(self.pods.by_index(BY_NODE, self.node), self.occupancy.pods)
        if self._has_sandbox(pod):
            await self.volumes.grow(pod, lambda key, size: self.runtime.resize_volume(key, size, self.now))

    def _content(self, volume: str) -> Content:
        """Return the files of the volume with this storage key."""
        return self.context.volumes.content(volume, self.node)

    def _watch_sources(self, pod: Obj) -> None:
        """Start a watch for each ConfigMap and Secret that the Pod's volumes or stand-ins use."""
        for source in _sources_of(pod):
            if source not in self.sources:
                self.sources.add(source)
                resource, key = source
                self.watch(resource, self._on_source, among=(BY_KEY, key), **{BY_KEY: by_key})

    def _run_eviction(self) -> Result | None:
        """Run the eviction manager, enqueue the Pods that it affected, and schedule its next check if one is needed."""
        interval = MONITORING_INTERVAL - self.now % MONITORING_INTERVAL
        if self.context.options.starvation and self.evictions.check_starvation(self.now, self.context.record):
            return again(interval)
        for pod in self.evictions.synchronize(self.now):
            self.enqueue(key_of(pod))
        wait = self.evictions.next_check(self.now)
        if self.context.options.starvation:
            return again(min(wait or interval, interval))
        return None if wait is None else again(wait)

    def _active_pods(self) -> list[Obj]:
        """Return the node's Pods that have not finished and are not being deleted."""
        return [pod for pod in self._unfinished_pods() if not is_deleting(pod)]

    def _unfinished_pods(self) -> list[Obj]:
        own = unreadable.select(lambda pod: not is_mirror(pod), self.pods.by_index(BY_NODE, self.node))
        bound = unreadable.read_each(lambda pod: as_allocated(pod, self.disk), own)
        return unreadable.select(lambda pod: not is_finished(pod), (*bound, *self.static.running.values()))

    def _check_admission(self, pod: Obj, demand: PodRequests) -> Rejection | None:
        node = self.nodes.get("", self.node)
        rejection = refuse_by_node_state(pod, self.disk, self.now)
        return rejection or admit(pod, demand, node, self.allocatable, self.occupancy)

    async def _reject(self, pod: Obj, rejection: Rejection) -> Result | None:
        age = self.now - parse_timestamp(pod["metadata"]["creationTimestamp"])
        if age < REJECT_AFTER:
            return again(REJECT_AFTER - age)
        self.events.warning(pod, rejection.reason, rejection.message)
        status = rejected_status(pod, rejection.reason, REJECTED + rejection.message, self.now)
        await self.client.update_status("pods", {**pod, "status": status})
        return None

    async def _delete(self, pod: Obj, status: Obj | None) -> Result | None:
        """Write a terminated Pod's final status, and delete it with no grace period. A finalizer may still keep it."""
        meta = pod["metadata"]
        requests = []
        if status is not None and status != pod.get("status"):
            unconditional = {name: value for name, value in meta.items() if name != "resourceVersion"}
            requests.append(update_request("pods", {**pod, "metadata": unconditional, "status": status}, "status"))
        if meta.get("deletionGracePeriodSeconds") != 0 or not meta.get("finalizers"):
            options = {"gracePeriodSeconds": 0, "preconditions": {"uid": meta["uid"]}}
            requests.append(delete_request("pods", meta["namespace"], meta["name"], **options))
        if not requests:
            return None
        for response in await self.client.batch(requests):
            if isinstance(response, ApiError) and not isinstance(response, NotFound):
                raise response
        return None

    def _remove_orphans(self, key: str, uid: str) -> None:
        """Remove the containers, sandboxes and volumes of deleted Pods named `key`. The Pod with `uid` is kept."""
        self.occupancy.release_others(key, uid)
        if not uid:
            self.executor.forget(key)
            self.causes.pop(key, None)
        for container in self.disk.containers.of_pod(key):
            if container.pod_uid != uid:
                self.runtime.remove_container(container, self.now)
        for sandbox in self.disk.sandboxes.of_pod(key):
            if sandbox.pod_uid != uid:
                self.occupancy.release(sandbox.pod_uid)
                self.executor.stop_sandbox(sandbox, self.now)
                self.runtime.remove_pod_sandbox(sandbox)
                self.context.volumes.forget_pod(sandbox.pod_uid)

    def _has_sandbox(self, pod: Obj) -> bool:
        """Return whether the node has a sandbox with this Pod's UID, which means that it has admitted the Pod."""
        return any(each.pod_uid == pod["metadata"]["uid"] for each in self.disk.sandboxes.of_pod(str(key_of(pod))))

    def _on_usage(self) -> None:
        """Schedule an eviction check for the next monitoring interval, because a container's usage has changed."""
        self.queue.add_after(self.node, MONITORING_INTERVAL - self.now % MONITORING_INTERVAL)

    def _on_node(self, event: WatchEvent) -> None:
        """Enqueue the affected Pods when the Node's Pod CIDR, attached volumes or volumes in use change."""
        if pod_cidr_changed(event):
            for pod in self.pods.by_index(BY_NODE, self.node):
                self.enqueue(key_of(pod), event.revision)
        if event.old is None or pod_cidr_changed(event):
            for key in self.static.wanted:
                self.enqueue(key, event.revision)
        before = event.old or {}
        if attached_to(before) != attached_to(event.object) or mounted_on(before) != mounted_on(event.object):
            self._enqueue_claim_users(event)
            self._check_volumes(event.object)

    def _on_pod(self, event: WatchEvent) -> None:
        # Ignore the kubelet's own writes, unless a deletion frees the name for a static Pod.
        is_freed = event.type == "DELETED" and str(event.key) in self.static and not is_mirror(event.object)
        if event.actor != self.user.name or is_freed:
            self.causes[str(event.key)] = event.revision
            self.enqueue(event.key, event.revision)

    def _on_claim(self, event: WatchEvent) -> None:
        """Enqueue the Pods that use a bound claim when it changes, so that they can start or expand the volume."""
        if is_bound(event.object):
            self._enqueue_claim_users(event, event.key.name)

    def _on_source(self, event: WatchEvent) -> None:
        """Enqueue the Pods whose volumes or stand-ins use a ConfigMap or Secret that has changed."""
        source = (event.resource, str(event.key))
        for pod in unreadable.select(lambda each: source in _sources_of(each), self.pods.by_index(BY_NODE, self.node)):
            self.enqueue(key_of(pod), event.revision)

    def _enqueue_claim_users(self, event: WatchEvent, claim: str = "") -> None:
        """Enqueue the node's Pods that use the PersistentVolumeClaim `claim`, or any claim if that is empty."""

        def uses_claim(pod: Obj) -> bool:
            return claim in claims_of(pod).values() if claim else bool(claims_of(pod))

        for pod in unreadable.select(uses_claim, self.pods.by_index(BY_NODE, self.node)):
            self.enqueue(key_of(pod), event.revision)

    def _record_runtime_call(self, call: str, subject: str, detail: str, took: float) -> None:
        if self.context.is_watched():
            self.context.record(RuntimeCalled(self.node, call, subject, detail, took=took))
