"""Doing what was planned: the one place that calls the container runtime and says Events for a pod.

Each action is done on the records as they are now, since a plan may have several. What must outlive the kubelet (pulls,
what was told) is noted on the pod's sandbox.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import assert_never

from core.kubernetes.client.recorder import Recorder
from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.addresses import Addresses
from core.kubernetes.kubelet.pod.actions import (
    Action,
    CreateContainer,
    CreateSandbox,
    PullImage,
    RunHook,
    StartContainer,
    StartProbes,
    StopContainer,
    StopSandbox,
    Tell,
    UpdateContainer,
    Wait,
    WriteVolume,
)
from core.kubernetes.kubelet.pod.allocation import resources_in
from core.kubernetes.kubelet.pod.look import Look
from core.kubernetes.kubelet.pod.pull_secrets import logins_for
from core.kubernetes.kubelet.pod.rules.end import loses_containers
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.descriptions.configmaps import refuses_unknown_images
from core.kubernetes.runtime.images import INVALID_IMAGE_NAME, PullError, find_description, require_known
from core.kubernetes.runtime.records import Container, Pull, Said, Sandbox, State
from core.kubernetes.runtime.signals import signal_named
from core.kubernetes.runtime.tasks import START_ERROR


class Performer:
    """The hands of one kubelet."""

    def __init__(self, runtime: Runtime, addresses: Addresses, events: Recorder) -> None:
        self.runtime = runtime
        self.disk = runtime.disk
        self.addresses = addresses
        self.events = events
        self._said: dict[str, tuple[str, Mapping[str, Said]]] = {}
        """By pod, its uid and what was told while it had no sandbox to note it on. Lost with the process, and told again."""

    def perform(self, look: Look, action: Action) -> None:
        """Do one action of a plan that was made from `look`."""
        now = look.now
        match action:
            case Tell():
                self._tell(look, action)
            case WriteVolume():
                self.runtime.write_volume(action.key, action.files, now, is_fixed=action.is_fixed)
            case CreateSandbox():
                self._create_sandbox(look)
            case StopSandbox():
                self.stop_sandbox(self._sandbox(look), now)
            case PullImage():
                self._pull(look, action)
            case CreateContainer():
                self._create_container(look, action)
            case StartContainer():
                self._start_container(look, action.container)
            case RunHook():
                container, spec = self._container(look, action.container), look.slot(action.container).spec
                prober.start_hook(self.runtime.tasks, container, spec, action.hook, now)
            case StartProbes():
                container, spec = self._container(look, action.container), look.slot(action.container).spec
                for kind in action.kinds:
                    prober.start_prober(self.runtime.tasks, container, spec, kind, now)
            case UpdateContainer():
                self.runtime.update_container(self._container(look, action.container), action.config, now)
            case StopContainer():
                self._stop_container(look, action)
            case Wait():
                pass
            case _:
                assert_never(action)

    def report(self, look: Look) -> None:
        """The pod's status is written from this look: the ends in it are known from now on."""
        for slot in look.slots:
            if slot.record is not None and not slot.record.reported and slot.state(look.now) is State.EXITED:
                self.disk.containers.put(replace(slot.record, reported=True))
        if loses_containers(look):
            for container in self.disk.containers.of_pod(look.key):
                if container.state(look.now) is State.EXITED and not container.is_removed:
                    self.disk.containers.put(replace(container, is_removed=True))

    def said_of(self, key: str, uid: str) -> Mapping[str, Said]:
        """What was told of this very pod before it had a sandbox."""
        known, said = self._said.get(key, ("", {}))
        return said if known == uid else {}

    def forget(self, key: str) -> None:
        """The pod has a sandbox now, or is gone."""
        self._said.pop(key, None)

    def stop_sandbox(self, sandbox: Sandbox, now: float) -> None:
        """Take a pod's network down, and give its address back."""
        self.addresses.release(sandbox.ip)
        self.runtime.stop_pod_sandbox(sandbox, now)

    def _tell(self, look: Look, what: Tell) -> None:
        say = self.events.warning if what.type == "Warning" else self.events.normal
        say(look.pod, what.reason, what.message, look.slot(what.container).path if what.container else "")
        if not what.topic:
            return
        known = self.said_of(look.key, look.uid) if look.sandbox is None else self._sandbox(look).said
        times = known[what.topic].times if what.topic in known else 0
        said = {**known, what.topic: Said(what.at, times + 1)}
        if look.sandbox is None:
            self._said[look.key] = (look.uid, said)
        else:
            self.disk.sandboxes.put(replace(self._sandbox(look), said=said))

    def _create_sandbox(self, look: Look) -> None:
        """Of the containers in a sandbox that is dead only the latest attempts are kept: they are the pod's past."""
        dead = look.sandbox
        self.forget(look.key)
        ip = self.addresses.take(look.pod)
        self.runtime.run_pod_sandbox(look.key, look.uid, ip, look.now, dead, resources_in(look.pod["spec"]))
        if dead is not None:
            for slot in look.slots:
                if slot.previous is not None:
                    self.runtime.remove_container(slot.previous, look.now)
            self.runtime.remove_pod_sandbox(dead)

    def _pull(self, look: Look, what: PullImage) -> None:
        """Begin a pull; how it goes is noted on the sandbox."""
        sandbox, now = self._sandbox(look), look.now
        answered = now + self.runtime.latencies.resolve
        try:
            logins = logins_for(what.image, look.pod, look.find)
            description = find_description(what.image, look.find, look.find_shared)
            if refuses_unknown_images(look.find_shared) and not look.registry.is_own(what.image):
                require_known(what.image, description)
            image = self.runtime.pull_image(what.image, now, description, logins)
            pull = Pull(what.image, now, max(image.done_at, answered))
        except PullError as error:
            before = sandbox.pulls.get(what.container)
            failures = before.failures + 1 if before is not None and before.image == what.image else 1
            if error.reason == INVALID_IMAGE_NAME:
                answered = now  # nobody was asked
            pull = Pull(what.image, now, answered, failures, error.reason, error.message)
        self.disk.sandboxes.put(replace(sandbox, pulls={**sandbox.pulls, what.container: pull}))

    def _create_container(self, look: Look, what: CreateContainer) -> None:
        """Of the dead attempts only the latest is kept; the pull is the past, and so is what was told of the older ones."""
        sandbox, slot = self._sandbox(look), look.slot(what.container)
        self.runtime.create_container(
            sandbox, what.container, what.config, look.now, attempt=what.attempt, backoff=what.backoff
        )
        if slot.previous is not None:
            self.runtime.remove_container(slot.previous, look.now)
        if sandbox.applied is not None:
            applied = sandbox.applied | {slot.name: slot.spec.get("resources") or {}}
            sandbox = self.disk.sandboxes.put(replace(sandbox, applied=applied))
        if sandbox.pulls or sandbox.said:
            pulls = {name: pull for name, pull in sandbox.pulls.items() if name != what.container}
            said = {topic: said for topic, said in sandbox.said.items() if topic.partition(" ")[0] != what.container}
            self.disk.sandboxes.put(replace(sandbox, pulls=pulls, said=said))

    def _start_container(self, look: Look, name: str) -> None:
        started = self.runtime.start_container(self._container(look, name), look.now)
        if started.reason == START_ERROR:
            self._tell(look, Tell("Warning", "Failed", f"Error: {started.message}", name))
        else:
            self._tell(look, Tell("Normal", "Started", "Container started", name))

    def _stop_container(self, look: Look, what: StopContainer) -> None:
        container, spec = self._container(look, what.container), look.slot(what.container).spec
        prober.stop_probers(self.runtime.tasks, container, look.now)
        replaced = container.replaced or what.replaced
        container = replace(container, grace=what.grace, deadline=what.deadline, replaced=replaced)
        if what.kill_after is None:
            self.disk.containers.put(container)
        else:
            signal = signal_named((spec.get("lifecycle") or {}).get("stopSignal") or "")
            self.runtime.stop_container(container, look.now, what.kill_after, signal)

    def _sandbox(self, look: Look) -> Sandbox:
        """The pod's sandbox as it is now."""
        assert look.sandbox is not None
        return self.disk.sandboxes.records[look.sandbox.id]

    def _container(self, look: Look, name: str) -> Container:
        """The newest attempt of a container as it is now."""
        attempts = [each for each in self.disk.containers.of_pod(look.key) if each.name == name]
        return next(each for each in reversed(attempts) if each.pod_uid == look.uid)
