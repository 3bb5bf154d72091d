"""A Pod's sandbox and containers, as the node's disk has them. For the past, as the kubelet reported them."""

from collections.abc import Iterator, Sequence
from posixpath import basename

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.saturation import BUSY
from core.journal.terms import term
from core.kubernetes.kubelet.stats import MIB
from core.kubernetes.runtime import Disk, records
from core.kubernetes.runtime.records import State
from core.kubernetes.runtime.stats import usage
from core.kubernetes.runtime.volume_mounts import BLOCK, DISK, LOCAL, SERVICE_ACCOUNT
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import container_statuses, is_finished, is_sidecar, runtime_uid
from core.lib.kube.quantities import write_size
from core.lib.language import tr, trn
from core.linux.kernel.inodes import DIRECTORY
from core.linux.programs.node.crictl_output import SHORT_ID
from core.web.dashboard.marks.pods import is_off
from core.web.dashboard.parts.node.images import NodeImages, short_name
from core.web.dashboard.parts.node_model import Container, Limit, Sandbox, Volume

VOLUME_KINDS = {"configMap": "ConfigMap", "secret": "Secret"} | dict.fromkeys((DISK, BLOCK, LOCAL), "PersistentVolume")


class NodeRuntime:
    """What the container runtime of a node has now. Nothing from before the node's last boot runs."""

    def __init__(self, view: ClusterView, disk: Disk) -> None:
        self.view, self.disk = view, disk
        self.images = NodeImages(disk, view.now)
        self.is_off = is_off(view, disk.node)

    def live_sandboxes(self) -> list[records.Sandbox]:
        """Return the sandboxes whose pause containers run or are starting."""
        return [each for each in self.disk.sandboxes if self._is_live(each)]

    def sandbox_record(self, key: str, uid: str) -> records.Sandbox | None:
        """Return a Pod's newest sandbox."""
        own = [each for each in self.disk.sandboxes.of_pod(key) if each.pod_uid == uid and not each.is_removed]
        return own[-1] if own else None

    def container_records(self, key: str, uid: str) -> dict[str, records.Container]:
        """Return the newest instance of each container of a Pod, by name."""
        newest = {each.name: each for each in self.disk.containers.of_pod(key) if each.pod_uid == uid}
        return {name: each for name, each in newest.items() if not each.is_removed}

    def sandbox_of(self, pod: Obj) -> Sandbox:
        """Return the sandbox of a Pod that the API assigns to the node."""
        if self.is_off:
            return Sandbox(tr("Nothing runs, because the node is powered off."), tone="bad")
        key, uid = str(key_of(pod)), runtime_uid(pod)
        if (record := self.sandbox_record(key, uid)) is None:
            return Sandbox(tr("No sandbox")) if is_finished(pod) else Sandbox(tr("No sandbox yet"), tone="wait")
        created = self.container_records(key, uid)
        containers = [
            self._container(created[spec["name"]], role) if spec["name"] in created else self._due(key, spec, role)
            for role, spec in _specs(pod)
        ]
        sandbox = self._sandbox(record, containers, is_on_host=bool(pod["spec"].get("hostNetwork")))
        return sandbox._replace(id=record.id[:SHORT_ID])

    def sandbox_without_pod(self, record: records.Sandbox) -> Sandbox:
        """Return a sandbox whose Pod is not in the API."""
        created = self.container_records(record.pod, record.pod_uid).values()
        containers = [self._container(each, "") for each in created]
        return self._sandbox(record, containers, is_on_host=any(each.config.host_network for each in created))

    def _is_live(self, record: records.Sandbox) -> bool:
        return not self.is_off and record.boot == self.disk.boot and record.stopped_at is None

    def _sandbox(self, record: records.Sandbox, containers: Sequence[Container], *, is_on_host: bool) -> Sandbox:
        if not self._is_live(record):
            return Sandbox(tr("Sandbox: stopped"), containers=containers)
        if not record.is_ready(self.view.now):
            return Sandbox(tr("Sandbox: being created"), containers=containers, tone="wait")
        if is_on_host:
            return Sandbox(tr("Sandbox: its pause container uses the node's network"), True, record.ip, containers)
        return Sandbox(tr("Sandbox: its pause container holds the network namespace"), True, record.ip, containers)

    def _due(self, key: str, spec: Obj, role: str) -> Container:
        """Return a container that the runtime has not created, with the layers that the node has of its image."""
        found = Container(spec["name"], f"container/{key}/{spec['name']}", role, tr("not created"), exists=False)
        stored = self.images.find(spec["image"])
        if stored and stored.done_at > self.view.now:
            found = found._replace(status=tr("pulling"), tone="wait")
        if self.view.hidden:
            return found
        return found._replace(image=short_name(spec["image"]), layers=self.images.layers(stored) if stored else ())

    def _container(self, record: records.Container, role: str) -> Container:
        state = record.state(self.view.now) if record.boot == self.disk.boot else State.EXITED
        has_failed = state is State.EXITED and record.code != 0
        found = Container(
            record.name,
            f"container/{record.pod}/{record.name}",
            role,
            _status(state, record.code if record.state(self.view.now) is State.EXITED else None),
            tone="bad" if has_failed else "",
            is_done=state is State.EXITED and not has_failed,
        )
        if self.view.hidden:  # an image, a limit or a mount can be the cause that an exercise asks for
            return found
        stored, runs = self.images.find(record.image_id, record.image), state is State.RUNNING
        return found._replace(
            id=record.id[:SHORT_ID],
            image=short_name(record.image),
            process=_process(record) if runs and self.view.shows_commands else "",
            writable_layer=_writable_layer(record),
            layers=self.images.layers(stored) if stored else (),
            limits=list(_limits(record, self.view.now)) if runs else (),
            volumes=_volumes(record),
        )


def reported_sandbox(view: ClusterView, pod: Obj) -> Sandbox:
    """Return a sandbox from the status of its Pod, which is all that the past has."""
    statuses, containers = container_statuses(pod), []
    for role, spec in _specs(pod):
        reported = statuses.get(spec["name"], {}).get("state", {})
        found = Container(spec["name"], f"container/{key_of(pod)}/{spec['name']}", role, _status(State.RUNNING, None))
        if "terminated" in reported:
            code = reported["terminated"].get("exitCode")
            found = found._replace(status=_status(State.EXITED, code), tone="bad" if code else "")
        elif "running" not in reported:
            found = found._replace(status=reported.get("waiting", {}).get("reason") or tr("waiting"), exists=False)
        containers.append(found._replace(image="" if view.hidden else short_name(spec["image"])))
    if not (address := pod.get("status", {}).get("podIP", "")):
        return Sandbox(tr("The kubelet has not reported a sandbox."))
    return Sandbox(tr("Sandbox, as the kubelet last reported it"), not is_finished(pod), address, containers)


def _limits(record: records.Container, now: float) -> Iterator[Limit]:
    """Yield the CPU and the memory of a running container, against the limits of its cgroup."""
    used, config = usage(record, now), record.config
    cpu, memory = f"CPU {round(used.cpu_millis)}m", f"{tr('Memory')} {max(1, round(used.memory_bytes / MIB))}Mi"
    if limit := config.cpu_limit:
        yield _limit(cpu, tr("throttled at {limit}", limit=f"{limit}m"), used.cpu_millis / limit)
    else:
        yield Limit(cpu, tr("no limit"))
    if limit := config.memory_limit:
        yield _limit(memory, tr("killed at {limit}", limit=write_size(limit)), used.memory_bytes / limit)
    else:
        yield Limit(memory, tr("no limit"))


def _limit(amount: str, consequence: str, share: float) -> Limit:
    return Limit(amount, consequence, round(share, 2), "wait" if share > BUSY else "")


def _specs(pod: Obj) -> Iterator[tuple[str, Obj]]:
    """Yield the role and the spec of each container, in the order of their start."""
    spec = pod["spec"]
    yield from (("sidecar" if is_sidecar(each) else "init", each) for each in spec.get("initContainers") or ())
    yield from (("", each) for each in spec["containers"])
    yield from (("ephemeral", each) for each in spec.get("ephemeralContainers") or ())


def _status(state: State, code: int | None) -> str:
    if state is State.EXITED:
        return tr("exited") if code is None else tr("exited with code {code}", code=code)
    return term(State.RUNNING) if state is State.RUNNING else tr("starting")


def _process(record: records.Container) -> str:
    """Name only the program, because its arguments can hold the value of a Secret."""
    task = record.task
    own = [each for each in task.processes if each.pid == task.init and each.argv] if task else []
    return f"PID {own[0].pid} {basename(own[0].argv[0])}" if own else ""


def _writable_layer(record: records.Container) -> str:
    if record.config.read_only:
        return tr("read-only root file system")
    count = sum(inode.kind != DIRECTORY for inode in record.task.files.values()) if record.task else 0
    return trn("writable layer · {count} file", "writable layer · {count} files", count)


def _volumes(record: records.Container) -> list[Volume]:
    """List no volume's name, which is often that of its Secret, and omit the token that every Pod gets."""
    mounts = (each for each in record.config.volume_mounts if each.kind != SERVICE_ACCOUNT)
    return [Volume(VOLUME_KINDS.get(each.kind, each.kind), each.path) for each in mounts]
