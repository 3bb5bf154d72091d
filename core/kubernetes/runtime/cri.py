"""The container runtime's verbs, as the kubelet calls them over CRI: RuntimeService and ImageService.

A call writes records (`records.py`) to the node's disk and answers at once; what takes time carries the virtual moment it is
done. Simplified: pulls run side by side, however many; an image's layers come one after the other; a pod's address is given
by the caller, which asks the network plug-in.
"""

import hashlib
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from math import inf

from core.kubernetes.runtime.base_layers import base_of_size
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.cpu_totals import keep_cpu_time
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.images import Image
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.processor import counted_rate, with_rate
from core.kubernetes.runtime.records import Config, Container, Row, Sandbox, State, StoredImage, StoredLayer
from core.kubernetes.runtime.tasks import ERROR, SIGKILLED, Tasks
from core.kubernetes.runtime.volumes import Content, Volumes, volumes_of
from core.lib.language import noted, noted_n
from core.linux.kernel.inodes import Tree

Note = Callable[[str, str, str, float], None]

STATIC_UID_LENGTH = 32  # a hash, which is shorter than a UUID
UNKNOWN = "Unknown"
UNKNOWN_CODE = 255  # containerd's answer for a process it finds no trace of


class Runtime:
    """containerd of one node. `note(call, subject, detail, took)` hears of every call that changes something, and in
    how many virtual seconds it is done."""

    def __init__(
        self, disk: Disk, profile: str, note: Note, volumes: Volumes | None = None, tasks: Tasks | None = None
    ) -> None:
        """`volumes`: of all nodes; without them this one is alone."""
        self.disk = disk
        self.volumes = volumes or volumes_of(disk)
        self.tasks = tasks or Tasks(self.volumes)
        self.latencies = PROFILES[profile]
        self.note = note

    def recover(self, now: float) -> None:
        """After the node's reboot: what ran under an older boot is dead, and nobody saw how it ended."""
        boot = self.disk.boot
        for sandbox in self.disk.sandboxes:
            if sandbox.boot != boot and sandbox.stopped_at is None:
                self.disk.sandboxes.put(replace(sandbox, stopped_at=now))
                self.volumes.clear_memory(sandbox.pod_uid)
        for container in self.disk.containers:
            if container.boot != boot and container.state(now) is not State.EXITED:
                dead = replace(container, exits_at=now, code=UNKNOWN_CODE, reason=UNKNOWN)
                self.disk.containers.put(dead)

    # RuntimeService: sandboxes

    def run_pod_sandbox(
        self,
        pod: str,
        uid: str,
        ip: str,
        now: float,
        before: Sandbox | None = None,
        allocated: dict[str, Row] | None = None,
    ) -> Sandbox:
        """Namespaces for a pod, held open by the pause container, with a network of their own.

        before   the pod's sandbox that is dead; what was noted on it goes on
        """
        attempt = 0 if before is None else before.attempt + 1
        sandbox = Sandbox(
            id=_id(uid, "", attempt, now),
            pod=pod,
            pod_uid=uid,
            attempt=attempt,
            ip=ip,
            boot=self.disk.boot,
            created_at=now,
            ready_at=now + self.latencies.sandbox,
            pulls={} if before is None else before.pulls,
            said={} if before is None else before.said,
            allocated=allocated,
        )
        self.note("RunPodSandbox", pod, ip, self.latencies.sandbox)
        return self.disk.sandboxes.put(sandbox)

    def stop_pod_sandbox(self, sandbox: Sandbox, now: float) -> None:
        """End the pause container and take the network down. Stopping what is stopped changes nothing."""
        if sandbox.stopped_at is None:
            self.disk.sandboxes.put(replace(sandbox, stopped_at=now))
            self.note("StopPodSandbox", sandbox.pod, "", 0.0)

    def remove_pod_sandbox(self, sandbox: Sandbox) -> None:
        """Forget a sandbox."""
        self.disk.sandboxes.delete(sandbox)
        self.note("RemovePodSandbox", sandbox.pod, "", 0.0)

    # RuntimeService: containers

    def create_container(
        self, sandbox: Sandbox, name: str, config: Config, now: float, *, attempt: int = 0, backoff: float = 0.0
    ) -> Container:
        """A snapshot on top of the image's layers and a bundle with its `config.json`; nothing runs yet."""
        image = container_image(config)
        container = Container(
            id=_id(sandbox.pod_uid, name, attempt, now),
            sandbox_id=sandbox.id,
            pod=sandbox.pod,
            pod_uid=sandbox.pod_uid,
            name=name,
            attempt=attempt,
            image=image.name,
            image_id=image.id,
            boot=self.disk.boot,
            created_at=now,
            config=config,
            backoff=backoff,
        )
        self.volumes.mount(container, self.disk.node, now, lambda key: self._will_change(key, now))
        self._note("CreateContainer", container, image.name)
        return self.disk.containers.put(container)

    def start_container(self, container: Container, now: float) -> Container:
        """Run the container's process."""
        self._note("StartContainer", container, took=self.latencies.start)
        self.tasks.start(self.disk, container, now, now + self.latencies.start)
        return self.disk.containers.records[container.id]

    def update_container(self, container: Container, config: Config, now: float) -> Container:
        """Change the limits and annotations of a running container. A lower memory limit can kill it."""
        self._note("UpdateContainerResources", container)
        container = with_rate(container, counted_rate(container), now)
        self.tasks.update(self.disk.containers.put(replace(container, config=config)), now)
        return self.disk.containers.records[container.id]

    def stop_container(self, container: Container, now: float, grace: float, signal: int = 0) -> Container:
        """Send the stop signal, by default the image's, and SIGKILL after `grace` seconds.

        Another call can only bring SIGKILL forward.
        """
        self._note("StopContainer", container, noted("grace period {grace:g} s", grace=grace))
        kills_at = min(now + max(grace, 0.0), container.kills_at or inf)
        container = self.disk.containers.put(replace(container, kills_at=kills_at))
        if container.state(now) is State.RUNNING and kills_at > now:
            signal = signal or container_image(container.config).stop_signal
            self.tasks.stop(container, now, signal, now + self.latencies.stop, kills_at)
        else:
            self.kill_container(container, now)
        return self.disk.containers.records[container.id]

    def kill_container(self, container: Container, now: float, reason: str = "") -> None:
        """Kill a container's processes at once. One that has not started never does."""
        self.tasks.kill(container, now, reason)
        container = self.disk.containers.records[container.id]
        if container.state(now) is not State.EXITED:
            ended = replace(container, started_at=min(container.started_at or now, now), exits_at=now)
            self.disk.containers.put(ended if ended.reason else replace(ended, code=SIGKILLED, reason=reason or ERROR))

    def remove_container(self, container: Container, now: float) -> None:
        """Forget a container and its writable layer; what it wrote into volumes stays there."""
        keep_cpu_time(self.disk, container, now)
        self.tasks.remove(self.disk, container, now)
        self.disk.containers.delete(container)
        self._note("RemoveContainer", container)

    # Volumes, which the kubelet mounts and the runtime binds into containers

    def write_volume(self, key: str, files: Tree, now: float, *, is_fixed: bool = False) -> None:
        """Replace the files of a volume that the kubelet writes."""
        self._will_change(key, now)
        self.volumes.put(Content(key, self.disk.node, files, is_fixed))

    def resize_volume(self, key: str, capacity: int, now: float) -> None:
        """Enlarge the file system of a mounted disk."""
        for user in self.volumes.users(key, self.disk.node):
            mounts = (replace(m, capacity=capacity) if m.key == key else m for m in user.config.volume_mounts)
            config = replace(user.config, volume_mounts=tuple(mounts))
            self.tasks.update(self.disk.containers.put(replace(user, config=config)), now)

    def _will_change(self, key: str, now: float) -> None:
        self.tasks.will_change_volume(key, self.disk.node, now)

    def _note(self, call: str, container: Container, detail: str = "", took: float = 0.0) -> None:
        self.note(call, f"{container.pod}/{container.name}", detail, took)

    # ImageService

    def pull_image(self, image: str, now: float, description: str = "", logins: Iterable[str] = ()) -> StoredImage:
        """Begin a pull, or join the one under way; its `done_at` tells when it is through. Raises PullError.

        Only layers that no image on the node has are fetched, one after the other.
        """
        return self.store_image(self.disk.registry.pull(image, description, logins), now)

    def assume_image(self, wanted: Image, now: float, *, is_loaded: bool) -> StoredImage:
        """Add an image that no registry has. If it `is_loaded` into the node, as by `kind load`, that takes no time."""
        stored = replace(self.store_image(wanted, now), is_assumed=True)
        return self.disk.images.put(replace(stored, done_at=now) if is_loaded else stored)

    def store_image(self, wanted: Image, now: float) -> StoredImage:
        """Add an image to the node. One that had its tag stays there under its digest.

        A base layer adds no time if the node has another release of that base. Exercises rely on this timing.
        """
        manifest = wanted.manifest.text if wanted.manifest else ""
        if (known := self.disk.images.get(wanted.name)) is not None:
            if known.manifest == manifest:
                return self.disk.images.put(replace(known, is_assumed=False)) if known.is_assumed else known
            self.disk.images.put(replace(known, name=known.id))
        present = {layer.digest: layer for stored in self.disk.images for layer in stored.layers}
        bases = {layer.size: layer for stored in self.disk.images for layer in stored.layers[:1]}
        done, layers = now + self.latencies.resolve, list[StoredLayer]()
        for layer in wanted.layers:
            there = present.get(layer.digest)
            is_base = not layers and base_of_size(layer.size)
            if similar := there or (bases.get(layer.size) if is_base else None):
                done = max(done, similar.done_at)
            elif self.latencies.bandwidth:
                done += layer.size / self.latencies.bandwidth
            layers.append(there or StoredLayer(layer.digest, layer.size, done))
        detail = noted_n("{count} layer, {size} bytes", "{count} layers, {size} bytes", len(layers), size=wanted.size)
        self.note("PullImage", wanted.name, detail, done - now)
        return self.disk.images.put(
            StoredImage(wanted.name, wanted.id, wanted.size, now, done, tuple(layers), manifest)
        )

    def remove_image(self, image: StoredImage) -> None:
        """Delete it; layers that other images have stay."""
        self.disk.images.delete(image)
        self.note("RemoveImage", image.name, "", 0.0)


def progress(image: StoredImage, now: float) -> list[tuple[StoredLayer, float]]:
    """How far a pull is: each layer, and the fraction of it that is fetched."""
    result, began = [], image.started_at
    for layer in image.layers:
        span = layer.done_at - began
        fraction = 1.0 if now >= layer.done_at else max(0.0, (now - began) / span) if span > 0 else 0.0
        result.append((layer, fraction))
        began = max(began, layer.done_at)
    return result


def kill_pod(tasks: Tasks, disk: Disk, pod: str, pod_uid: str, now: float, names: Collection[str] = ()) -> list[str]:
    """A fault: kill the named containers of a Pod, or all of them, with SIGKILL. Return the names of those that ran."""
    running = [
        each for each in disk.containers.of_pod(pod) if each.pod_uid == pod_uid and (not names or each.name in names)
    ]
    running = [each for each in running if each.id in tasks.kernel.tasks and each.state(now) is State.RUNNING]
    for container in running:
        tasks.kill(container, now)
    return [container.name for container in running]


def _id(uid: str, name: str, attempt: int, now: float) -> str:
    """A static Pod has the same UID each time its manifest returns, so its IDs also depend on the time."""
    salt = now if len(uid) == STATIC_UID_LENGTH else ""
    return hashlib.sha256(f"{uid}/{name}/{attempt}{salt}".encode()).hexdigest()
