"""Executes the planned actions of a Pod sync, by calling the container runtime and recording Events.

Each action reads the runtime's current records, because an earlier action may have changed them. Image pulls and
recorded Events are stored on the Pod's sandbox, so they survive a restart of the kubelet.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import assert_never

from core.kubernetes.client.recorder import Recorder
from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.ipam import IPAllocator
from core.kubernetes.kubelet.pod.actions import (
    Action,
    CreateContainer,
    CreateSandbox,
    EmitEvent,
    PullImage,
    RunHook,
    StartContainer,
    StartProbes,
    StopContainer,
    StopSandbox,
    UpdateContainer,
    Wait,
    WriteVolume,
)
from core.kubernetes.kubelet.pod.allocation import resources_in
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.pull_secrets import logins_for
from core.kubernetes.kubelet.pod.rules.termination import loses_containers
from core.kubernetes.kubelet.pod.stand_ins import is_assumed
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.descriptions.configmaps import refuses_unknown_images
from core.kubernetes.runtime.images import INVALID_IMAGE_NAME, PullError, find_description, require_known, resolve
from core.kubernetes.runtime.records import Container, Pull, RecordedEvent, Sandbox, State, StoredImage
from core.kubernetes.runtime.signals import signal_named
from core.kubernetes.runtime.tasks import START_ERROR


class Executor:
    """Executes the actions of Pod syncs on one node's container runtime."""

    def __init__(self, runtime: Runtime, addresses: IPAllocator, events: Recorder) -> None:
        self.runtime = runtime
        self.disk = runtime.disk
        self.addresses = addresses
        self.events = events
        self._early_events: dict[str, tuple[str, Mapping[str, RecordedEvent]]] = {}
        """The UID and the recorded Events of each Pod without a sandbox. After a restart, these Events repeat."""

    def execute(self, sync: SyncContext, action: Action) -> None:
        """Execute one action that was planned from the snapshot `sync`."""
        now = sync.now
        match action:
            case EmitEvent():
                self._emit(sync, action)
            case WriteVolume():
                self.runtime.write_volume(action.key, action.files, now, is_fixed=action.is_fixed)
            case CreateSandbox():
                self._create_sandbox(sync)
            case StopSandbox():
                self.stop_sandbox(self._sandbox(sync), now)
            case PullImage():
                self._pull(sync, action)
            case CreateContainer():
                self._create_container(sync, action)
            case StartContainer():
                self._start_container(sync, action.container)
            case RunHook():
                container, spec = self._container(sync, action.container), sync.container(action.container).spec
                prober.start_hook(self.runtime.tasks, container, spec, action.hook, now)
            case StartProbes():
                self._start_probes(sync, action)
            case UpdateContainer():
                self.runtime.update_container(self._container(sync, action.container), action.config, now)
            case StopContainer():
                self._stop_container(sync, action)
            case Wait():
                pass
            case _:
                assert_never(action)

    def mark_reported(self, sync: SyncContext) -> None:
        """Mark a Pod's exited containers as reported in its status, and remove them if the Pod was evicted."""
        for info in sync.containers:
            if info.record is not None and not info.record.reported and info.state(sync.now) is State.EXITED:
                self.disk.containers.put(replace(info.record, reported=True))
        if loses_containers(sync):
            for container in self.disk.containers.of_pod(sync.key):
                if container.state(sync.now) is State.EXITED and not container.is_removed:
                    self.disk.containers.put(replace(container, is_removed=True))

    def early_events(self, key: str, uid: str) -> Mapping[str, RecordedEvent]:
        """Return the Events that were recorded for a Pod before it had a sandbox, by deduplication key."""
        known, events = self._early_events.get(key, ("", {}))
        return events if known == uid else {}

    def forget(self, key: str) -> None:
        """Drop a Pod's in-memory Event history, because it now has a sandbox or was deleted."""
        self._early_events.pop(key, None)

    def stop_sandbox(self, sandbox: Sandbox, now: float) -> None:
        """Stop a Pod's sandbox, and release its IP address."""
        self.addresses.release(sandbox.ip)
        self.runtime.stop_pod_sandbox(sandbox, now)

    def _emit(self, sync: SyncContext, action: EmitEvent) -> None:
        emit = self.events.warning if action.type == "Warning" else self.events.normal
        emit(sync.pod, action.reason, action.message, sync.container(action.container).path if action.container else "")
        if not action.topic:
            return
        known = self.early_events(sync.key, sync.uid) if sync.sandbox is None else self._sandbox(sync).said
        times = known[action.topic].times if action.topic in known else 0
        events = {**known, action.topic: RecordedEvent(action.at, times + 1)}
        if sync.sandbox is None:
            self._early_events[sync.key] = (sync.uid, events)
        else:
            self.disk.sandboxes.put(replace(self._sandbox(sync), said=events))

    def _create_sandbox(self, sync: SyncContext) -> None:
        """Create a Pod's sandbox. Remove any stopped one, and keep only the latest instance of each of its containers."""
        dead = sync.sandbox
        self.forget(sync.key)
        ip = self.addresses.take(sync.pod)
        self.runtime.run_pod_sandbox(sync.key, sync.uid, ip, sync.now, dead, resources_in(sync.pod["spec"]))
        if dead is not None:
            for info in sync.containers:
                if info.previous is not None:
                    self.runtime.remove_container(info.previous, sync.now)
            self.runtime.remove_pod_sandbox(dead)

    def _pull(self, sync: SyncContext, action: PullImage) -> None:
        """Start an image pull, and record its completion time or its error on the Pod's sandbox."""
        sandbox, now = self._sandbox(sync), sync.now
        resolved_at = now + self.runtime.latencies.resolve
        if action.is_loaded:
            self.runtime.assume_image(resolve(action.image), now, is_loaded=True)
            pulls = {name: pull for name, pull in sandbox.pulls.items() if name != action.container}
            self.disk.sandboxes.put(replace(sandbox, pulls=pulls))
            return
        try:
            image = self._pulled_image(sync, action.image)
            pull = Pull(action.image, now, max(image.done_at, resolved_at))
        except PullError as error:
            before = sandbox.pulls.get(action.container)
            failures = before.failures + 1 if before is not None and before.image == action.image else 1
            if error.reason == INVALID_IMAGE_NAME:
                resolved_at = now  # the registry was not contacted
            pull = Pull(action.image, now, resolved_at, failures, error.reason, error.message)
        self.disk.sandboxes.put(replace(sandbox, pulls={**sandbox.pulls, action.container: pull}))

    def _pulled_image(self, sync: SyncContext, reference: str) -> StoredImage:
        """Return the image whose pull begins. Raises PullError."""
        if is_assumed(sync, reference):
            return self.runtime.assume_image(resolve(reference), sync.now, is_loaded=False)
        logins = logins_for(reference, sync.pod, sync.find)
        description = find_description(reference, sync.find, sync.find_shared)
        if refuses_unknown_images(sync.find_shared) and not sync.registry.is_own(reference):
            require_known(reference, description)
        return self.runtime.pull_image(reference, sync.now, description, logins)

    def _create_container(self, sync: SyncContext, action: CreateContainer) -> None:
        """Create a container, keep only its latest dead instance, and clear its pull and Event history."""
        sandbox, info = self._sandbox(sync), sync.container(action.container)
        self.runtime.create_container(
            sandbox, action.container, action.config, sync.now, attempt=action.attempt, backoff=action.backoff
        )
        if info.previous is not None:
            self.runtime.remove_container(info.previous, sync.now)
        if sandbox.applied is not None:
            applied = sandbox.applied | {info.name: info.spec.get("resources") or {}}
            sandbox = self.disk.sandboxes.put(replace(sandbox, applied=applied))
        if sandbox.pulls or sandbox.said:
            pulls = {name: pull for name, pull in sandbox.pulls.items() if name != action.container}
            events = {
                topic: event for topic, event in sandbox.said.items() if topic.partition(" ")[0] != action.container
            }
            self.disk.sandboxes.put(replace(sandbox, pulls=pulls, said=events))

    def _start_container(self, sync: SyncContext, name: str) -> None:
        started = self.runtime.start_container(self._container(sync, name), sync.now)
        if started.reason == START_ERROR:
            self._emit(sync, EmitEvent("Warning", "Failed", f"Error: {started.message}", name))
        else:
            self._emit(sync, EmitEvent("Normal", "Started", "Container started", name))

    def _start_probes(self, sync: SyncContext, action: StartProbes) -> None:
        container, info = self._container(sync, action.container), sync.container(action.container)
        for kind in action.kinds:
            prober.start_prober(self.runtime.tasks, container, info.spec, kind, sync.now, previous=info.previous)

    def _stop_container(self, sync: SyncContext, action: StopContainer) -> None:
        container, spec = self._container(sync, action.container), sync.container(action.container).spec
        prober.stop_probers(self.runtime.tasks, container, sync.now)
        replaced = container.replaced or action.replaced
        container = replace(container, grace=action.grace, deadline=action.deadline, replaced=replaced)
        if action.kill_after is None:
            self.disk.containers.put(container)
        else:
            signal = signal_named((spec.get("lifecycle") or {}).get("stopSignal") or "")
            self.runtime.stop_container(container, sync.now, action.kill_after, signal)

    def _sandbox(self, sync: SyncContext) -> Sandbox:
        """Return the current record of the Pod's sandbox, which may be newer than the one in `sync`."""
        assert sync.sandbox is not None
        return self.disk.sandboxes.records[sync.sandbox.id]

    def _container(self, sync: SyncContext, name: str) -> Container:
        """Return the current record of the latest instance of the container `name`."""
        attempts = [each for each in self.disk.containers.of_pod(sync.key) if each.name == name]
        return next(each for each in reversed(attempts) if each.pod_uid == sync.uid)
