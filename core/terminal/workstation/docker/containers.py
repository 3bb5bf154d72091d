"""Containers on the workstation, for RUN and `docker run`. They live in memory, and end with the workstation.

Each is a task of the workstation's kernel, described as a node's runtime would. Use its methods only in a slice.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from core.kubernetes.runtime import records
from core.kubernetes.runtime.accounts import accounts_of, user_of
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.built.manifest import digest_of
from core.kubernetes.runtime.built.registry import Registry
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.specs import command_line, spec_of
from core.kubernetes.runtime.tasks import create_working_directory
from core.kubernetes.runtime.trees import is_within, real_path, subtree
from core.kubernetes.runtime.volumes import volumes_of
from core.lib.kube.errors import ApiError
from core.linux.kernel import outside, processes
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.clock import SECOND
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import SIGNALED, Errno, Signal, SystemCallError
from core.linux.kernel.inodes import Tree
from core.linux.kernel.interfaces import Route
from core.linux.kernel.spec import Mount, Spec
from core.linux.kernel.state import TaskState
from core.linux.kernel.task import Pod, Task
from core.linux.programs.kubelet.runc import exec_error
from core.linux.programs.tool import CANNOT_EXECUTE, NOT_FOUND
from core.simulator.engine.streams.kinds import SocketStream
from core.simulator.engine.streams.page_sessions import PageAttachStream
from core.terminal.workstation.docker.connection import LocalConnection
from core.terminal.workstation.docker.copying import view_of
from core.terminal.workstation.docker.errors import DockerError, daemon_error
from core.terminal.workstation.image import HOSTNAME
from core.terminal.workstation.kernel import WorkstationKernel
from core.terminal.workstation.limits import RUNNING_CONTAINERS_MAX
from core.terminal.workstation.process import Host

ADDRESS, GATEWAY = "172.17.0.2", "172.17.0.1"
NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]{1,127}")
VOLUME = "volume"  # the name of a named volume's mount
LOG_MAX = 256 << 10
CANNOT_START = "runc run failed: unable to start container process: {why}"


class LocalContainer:
    """`ports` maps ports of the workstation to its own. `status` is None until it has exited. Raises DockerError."""

    def __init__(self, host: Host, registry: Registry, config: records.Config, mounts: Sequence[Mount] = ()) -> None:
        self.kernel, self.runner = host.kernel, host.runner
        self.id = digest_of(str(self.kernel.task.random().random() + self.kernel.now)).partition(":")[2]
        self.image = container_image(config)
        if (user := user_of(self.image, {})) is None and self.image.known:
            raise DockerError(f"unable to find user {self.image.user}: no matching entries in passwd file")
        if (group := self.image.user.partition(":")[2]) and accounts_of(self.image).gid_of(group) is None:
            raise DockerError(f"unable to find group {group}: no matching entries in group file")
        hostname = config.hostname or self.id[:12]
        self.config = replace(
            config, user=user, hostname=hostname, resolv_conf=f"nameserver {GATEWAY}\noptions attempts:1\n"
        )
        self.command = command_line(self.image, config)
        self.created = self.changed = self.kernel.now / SECOND
        self.name, self.log, self.is_temporary = "", "", False
        self.ports: dict[int, int] = {}
        self.status: int | None = None
        self._registry, self._mounts = registry, mounts
        self.task = self._new_task({})

    def start(self) -> None:
        """Start the container, or start it again with the files that it has written. Raises DockerError."""
        kernel = self.kernel
        if len(kernel.tasks) > RUNNING_CONTAINERS_MAX:
            raise DockerError(f"cluster-viz: a workstation can run {RUNNING_CONTAINERS_MAX} containers at a time")
        if taken := [port for port in self.ports if port in kernel.forwarded]:
            raise daemon_error(f"Bind for 0.0.0.0:{taken[0]} failed: port is already allocated")
        if not self.command:
            raise daemon_error("no command specified")
        task = self.task = self._new_task(self.task.state.files)
        argv = [from_text(word) for word in self.command]
        try:
            create_working_directory(task)
            outside.start(
                kernel,
                task,
                argv,
                kernel.now / SECOND,
                stdin=self.config.stdin,
                tty=self.config.tty,
                trusted=kernel.trusted_locate,
            )
        except SystemCallError as error:
            raise start_error(self.command[0], error) from None
        self.status, self.changed = None, kernel.now / SECOND
        kernel.exit_handlers[task.id, task.state.init] = self._exited
        if self.name:
            kernel.containers[self.name] = self
        kernel.forwarded |= {port: partial(self._connect, own) for port, own in self.ports.items()}
        outside.attach(kernel, task, self._write_log)

    def start_attached(self) -> LocalConnection:
        """Start the container, and return its standard streams."""
        self.start()
        session = PageAttachStream(self.kernel, self.task, self.config, stdin=True)
        self.kernel.add_container_session(session)
        return LocalConnection(self.runner, session)

    def signal(self, number: int) -> None:
        """Send a signal to the main process."""
        if (process := self.task.processes.get(self.task.state.init)) is not None:
            processes.send_signal(self.kernel, self.task, process, number, from_outside=True)

    def kill(self) -> None:
        """End all processes."""
        processes.end_task(self.kernel, self.task, SIGNALED + Signal.KILL)

    def wait(self) -> int:
        """Return the exit status. Raises Blocked until there is one."""
        if self.status is None:
            raise Blocked
        return self.status

    def changes(self) -> Tree:
        """Return the writable layer, without the files that the runtime provides."""
        mounted = ["/dev", *self.task.overlay.mounts]
        files = self.task.state.files
        return {path: files[path] for path in files if not any(is_within(path, each) for each in mounted)}

    def has_mounted(self, files: Tree) -> bool:
        """Return whether the container uses a volume, even if it has exited."""
        return any(each.tree() is files for each in self._mounts)

    def populate_volumes(self) -> None:
        """Copy the image's files into each empty named volume that hides them. Kubernetes does not do this."""
        image_files = view_of(self.task.spec.layers)
        for mount in self.task.spec.mounts:
            if mount.name == VOLUME and len(mount.tree()) == 1 and image_files.get(mount.path):
                mount.tree().update(subtree(dict(image_files.walk(mount.path)), mount.path))

    def _new_task(self, files: Tree) -> Task:
        return Task(self.id, Pod(self.id, "", HOSTNAME, ADDRESS), TaskState(files=files), self._spec)

    def _spec(self, task: Task) -> Spec:
        disk = Disk(HOSTNAME, registry=self._registry)
        record = records.Container(
            id=self.id,
            sandbox_id=self.id,
            pod="",
            pod_uid=self.id,
            name=self.name,
            attempt=0,
            image=self.image.name,
            image_id=self.image.id,
            boot=disk.boot,
            created_at=self.created,
            config=self.config,
            started_at=self.created,
            task=task.state,
        )
        spec = spec_of(disk.containers.put(record), task, volumes_of(disk), self.kernel)
        image_files = view_of(spec.layers)
        mounts = (replace(each, path=real_path(image_files.get, each.path) or each.path) for each in self._mounts)
        return replace(spec, mounts=(*spec.mounts, *mounts))

    def _write_log(self, channel: int, data: str) -> None:
        self.log = (self.log + data)[-LOG_MAX:]

    def _exited(self, status: int) -> None:
        self.status, self.changed = status, self.kernel.now / SECOND
        for port in self.ports:
            del self.kernel.forwarded[port]
        if self.is_temporary:
            self.kernel.containers.pop(self.name, None)

    async def _connect(self, port: int, typed: str) -> LocalConnection:
        route = Route(pod=self.id, address=ADDRESS, port=port, source=GATEWAY)
        try:
            socket = await self.runner.call(lambda: outside.connect(self.kernel, route))
        except SystemCallError as error:
            raise ApiError(str(error)) from None
        return LocalConnection(self.runner, SocketStream("", socket))


def start_error(command: str, error: SystemCallError) -> DockerError:
    """Return the error for a command that cannot start."""
    status = NOT_FOUND if error.errno == Errno.ENOENT else CANNOT_EXECUTE
    return DockerError(CANNOT_START.format(why=error.notice or exec_error(command, error)), status)


def remove_stopped(kernel: WorkstationKernel) -> list[str]:
    """Delete the containers that have exited, and return their IDs."""
    stopped = [name for name, each in kernel.containers.items() if each.status is not None]
    return [kernel.containers.pop(name).id for name in stopped]
