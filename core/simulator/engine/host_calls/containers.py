"""The host calls behind `crictl`: containerd's CRI service on the caller's node. Times are virtual seconds."""

from dataclasses import replace

from core import models
from core.kubernetes.runtime import logs
from core.kubernetes.runtime.built.images import built_image
from core.kubernetes.runtime.cri import UNKNOWN, UNKNOWN_CODE, Runtime
from core.kubernetes.runtime.images import PullError, full_name, resolve
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.mounts import source_path
from core.kubernetes.runtime.oci import host_pid, process_fields
from core.kubernetes.runtime.records import Container, Sandbox, State
from core.kubernetes.runtime.specs import process_of
from core.kubernetes.runtime.stats import usage
from core.kubernetes.runtime.systemd.records import ACTIVE, CONTAINERD, UnitStates, socket_of
from core.lib.kube.podlogs import LogCursor, LogOptions
from core.linux.kernel import outside
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.interfaces import Wait
from core.linux.kernel.state import Json
from core.linux.kernel.version import CONTAINERD_VERSION
from core.linux.programs.kubelet.runc import exec_error
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.nodes.image_store import ImageStore, Kind

SANDBOX_IMAGE = "registry.k8s.io/pause:3.10.1"
CANNOT_CONNECT = 'validate service connection: validate CRI v1 runtime API for endpoint "{endpoint}": rpc error: {why}'
UNAVAILABLE = (
    'code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix {socket}: '
    'connect: no such file or directory"'
)
NO_CRI = "code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
NO_ANSWER = "code = DeadlineExceeded desc = context deadline exceeded"
NOT_FOUND = 'rpc error: code = NotFound desc = an error occurred when try to find {kind} "{id}": not found'
NOT_RUNNING = "rpc error: code = Unknown desc = container is in CONTAINER_{state} state"
POLL = 0.5  # seconds
EXEC = "node/crictl-exec"


def connect(call: Call, endpoint: str) -> str:
    """Return containerd's version, if it serves the CRI at `endpoint`."""
    units, settings, socket = call.disk.note(UnitStates), call.disk.settings, socket_of(endpoint)
    if units is None or units.units[CONTAINERD].active != ACTIVE or socket != socket_of(settings.socket):
        why = UNAVAILABLE.format(socket=socket)
    elif call.engine.network.sources.states.get(f"runtime/{call.node}") == models.State.PAUSED:
        why = NO_ANSWER
    elif not settings.has_cri:
        why = NO_CRI
    else:
        return CONTAINERD_VERSION
    raise HostCallError(CANNOT_CONNECT.format(endpoint=endpoint, why=why))


def list_all(call: Call) -> Json:
    """Return the node's sandboxes, containers and images."""
    disk = call.disk
    pause = resolve(SANDBOX_IMAGE)
    images = {each.name: (each.id, each.size) for each in disk.images if each.done_at <= call.now}
    images[pause.name] = pause.id, pause.size
    return {
        "pods": [_describe_sandbox(call, each) for each in disk.sandboxes if not each.is_removed],
        "containers": [_describe(call, each) for each in disk.containers if not each.is_removed],
        "images": [
            {"name": name, "id": _digest(id), "size": size, "pinned": name == pause.name}
            for name, (id, size) in images.items()
        ],
    }


def inspect(call: Call, id: str) -> Json:
    """Return what `list_all` omits about a container."""
    container = _container(call, id)
    config, process = container.config, process_of(container)
    mounts = (
        {
            "containerPath": each.path,
            "hostPath": source_path(container, each),
            "readonly": each.read_only,
        }
        for each in config.volume_mounts
    )
    return {
        **process_fields(process),
        "hostname": process.hostname,
        "mounts": list(mounts),
        "pid": host_pid(container.id, container.task.init) if container.task and container.task.processes else 0,
    }


def read_log(call: Call, id: str, tail: int | None, since: float, timestamps: bool, after: list[Json] | None) -> Json:
    """Return a container's log, or what follows the cursor `after`; the new cursor; and whether the container has exited."""
    container, tasks = call.disk.containers.get(id) if after else _container(call, id), call.engine.tasks
    if container is not None and container is not call.container:
        tasks.running(container, call.now)
    tasks.flush()
    options = LogOptions(timestamps=timestamps, tail=tail, since=since, after=LogCursor(*after) if after else None)
    text, cursor = logs.read(call.disk, call.engine.volumes, id, options, call.now)
    return [text, list(cursor), container is None or _state(call, container) is State.EXITED]


def stop(call: Call, id: str, grace: float) -> Wait | None:
    """Stop a container, and wait until it has exited."""
    container = _container(call, id)
    if _state(call, container) is State.EXITED:
        return None
    container = _runtime(call).stop_container(container, call.now, grace)
    _wake_kubelet(call, container.pod)
    return None if _state(call, container) is State.EXITED else Wait(POLL)


def remove(call: Call, id: str) -> None:
    """Kill a container and delete it."""
    container = _container(call, id)
    _kill(call, container, remove=True)
    _wake_kubelet(call, container.pod)


def stop_pod(call: Call, id: str, remove: bool) -> None:
    """Kill the containers of a sandbox and stop it. With `remove`, also delete them all."""
    runtime = _runtime(call)
    if (sandbox := call.disk.sandboxes.get(id)) is None:
        raise HostCallError(NOT_FOUND.format(kind="sandbox", id=id))
    for container in call.disk.containers.of_pod(sandbox.pod):
        if container.sandbox_id == id:
            _kill(call, container, remove=remove)
    runtime.stop_pod_sandbox(sandbox, call.now)
    if remove:
        call.disk.sandboxes.put(replace(call.disk.sandboxes.records[id], is_removed=True))
    _wake_kubelet(call, sandbox.pod)


def pull(call: Call, image: str) -> Json | Wait:
    """Pull an image, and return its id."""
    try:
        stored = _runtime(call).pull_image(image, call.now)
    except PullError as error:
        raise HostCallError(f"pulling image: {error.message}") from None
    return _digest(stored.id) if stored.done_at <= call.now else Wait(stored.done_at - call.now)


def load(call: Call, image: str) -> None:
    """Add one of the workstation's images to the node at once."""
    store = ImageStore(call.engine.cluster.pk)
    if not (manifest := store.get(image, Kind.LOCAL, Kind.PULLED)):
        raise HostCallError(f"the workstation has no image {image}")
    runtime = _runtime(call)
    runtime.latencies = PROFILES["instant"]
    runtime.store_image(built_image(image, manifest), call.now)


def remove_image(call: Call, image: str) -> list[str]:
    """Delete the images with this name or id, and return their names."""
    runtime = _runtime(call)
    try:
        name = full_name(image)
    except PullError:
        name = ""
    if name == SANDBOX_IMAGE:
        raise HostCallError("cluster-viz: removing the sandbox image is not simulated")
    wanted = image.removeprefix("sha256:")
    found = [each for each in call.disk.images if each.name == name or _digest(each.id).startswith(f"sha256:{wanted}")]
    if not wanted or len({each.id for each in found}) != 1:
        raise HostCallError(f"no such image {image}")
    for each in found:
        runtime.remove_image(each)
    return [each.name for each in found]


def execute(call: Call, id: str, argv: list[str], tty: bool, first_fd: int) -> None:
    """Start a command in a container. Four descriptors of the caller get its input, output, errors and exit status."""
    container, tasks = _container(call, id), call.engine.tasks
    if (state := _state(call, container)) is not State.RUNNING or (task := tasks.running(container, call.now)) is None:
        raise HostCallError(NOT_RUNNING.format(state=state.upper()))
    try:
        outside.locate(task, argv)
        outside.start_beside(tasks.kernel, task, EXEC, argv, call.task, call.process, first_fd, tty=tty)
    except SystemCallError as error:
        why = error.notice or exec_error(argv[0], error)
        raise HostCallError(f"OCI runtime exec failed: exec failed: unable to start container process: {why}") from None


def _runtime(call: Call) -> Runtime:
    engine = call.engine
    return Runtime(call.disk, engine.cluster.profile, lambda *_: None, engine.volumes, engine.tasks)


def _container(call: Call, id: str) -> Container:
    if (found := call.disk.containers.get(id)) is None or found.is_removed:
        raise HostCallError(NOT_FOUND.format(kind="container", id=id))
    return found


def _kill(call: Call, container: Container, *, remove: bool) -> None:
    _runtime(call).kill_container(container, call.now)
    if remove:
        call.disk.containers.put(replace(call.disk.containers.records[container.id], is_removed=True))


def _digest(image_id: str) -> str:
    return image_id.rpartition("@")[2]


def _wake_kubelet(call: Call, pod: str) -> None:
    call.engine.tasks.on_change(call.node, pod)


def _state(call: Call, container: Container) -> State:
    return container.state(call.now) if container.boot == call.disk.boot else State.EXITED


def _describe(call: Call, container: Container) -> Json:
    state, used = _state(call, container), usage(container, call.now)
    if state is not container.state(call.now):  # the node has restarted, and its kubelet has not
        container = replace(container, code=UNKNOWN_CODE, reason=UNKNOWN)
    has_exited = state is State.EXITED
    return {
        **_identify(container),
        "name": container.name,
        "sandbox": container.sandbox_id,
        "image": container.image,
        "image_id": _digest(container.image_id),
        "state": state,
        "started": container.started_at if state is not State.CREATED else None,
        "finished": container.exits_at if has_exited else None,
        "code": container.code if has_exited else 0,
        "reason": container.reason if has_exited else "",
        "message": container.message if has_exited else "",
        "usage": [used.cpu_millis, used.memory_bytes, used.layer_bytes],
    }


def _describe_sandbox(call: Call, sandbox: Sandbox) -> Json:
    is_ready = sandbox.stopped_at is None and sandbox.boot == call.disk.boot
    state = "ready" if is_ready else "notready"
    return {**_identify(sandbox), "name": sandbox.pod.partition("/")[2], "ip": sandbox.ip * is_ready, "state": state}


def _identify(record: Container | Sandbox) -> dict[str, Json]:
    namespace, _, pod = record.pod.partition("/")
    return {
        "id": record.id,
        "namespace": namespace,
        "pod": pod,
        "uid": record.pod_uid,
        "attempt": record.attempt,
        "created": record.created_at,
    }
