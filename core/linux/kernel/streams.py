"""Pipes and sockets. Each end is an open file with its own buffer, and a write appends to the buffer of the peer.

The peer can be in the same task, in another Pod, or outside the cluster (`outside.py`).
"""

from functools import partial

from core.lib.kube.failed_calls import Cause, FailedCall, request_path
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.kube.stops import Stop
from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel import previews, traces
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import ANSWERED, CLOSED, ICMP, TCP, TIMED_OUT, UDP, Exchange
from core.linux.kernel.limits import PIPE_CAPACITY, STRING_MAX
from core.linux.kernel.load_state import EXAMPLE, ORDINARY, PREVIEW, PROFILE, UNLOGGED, Trace
from core.linux.kernel.state import OUTSIDE, Connection, OpenFile
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

STATUS_LINE = len("HTTP/1.1 200")
INTERNAL_PATHS = "/cluster-viz/"  # requests that stand for another protocol, such as a database login
DETAILED = (ORDINARY, PREVIEW)  # the modes whose every error is reported, with its path


def join(one: Task, one_key: str, other: Task, other_key: str) -> None:
    """Make two open files the ends of one stream."""
    one.state.open_files[one_key].peer = [other.id, other_key]
    other.state.open_files[other_key].peer = [one.id, one_key]


def peer_of(kernel: KernelTables, file: OpenFile) -> tuple[Task, str, OpenFile] | None:
    """Return the task, key and open file of the other end, unless it is closed."""
    if file.peer is None:
        return None
    task_id, key = file.peer
    task = kernel.outside if task_id == OUTSIDE else kernel.tasks.get(task_id)
    other = task.state.open_files.get(key) if task is not None else None
    return (task, key, other) if task is not None and other is not None else None


def server_trace(kernel: KernelTables, file: OpenFile) -> Trace | None:
    """Return the trace of the thread at the other end of a client's socket."""
    found = peer_of(kernel, file)
    if found is None or (accepted := found[2].connection) is None or accepted.is_client:
        return None
    thread = found[0].processes.get(accepted.owner)
    return thread.trace if thread is not None else None


def is_full(kernel: KernelTables, file: OpenFile) -> bool:
    """Return whether a writer has to wait for the reader."""
    found = peer_of(kernel, file)
    return found is not None and len(found[2].buffer) >= PIPE_CAPACITY


def send(kernel: KernelTables, task: Task, key: str, data: str) -> None:
    """Pass data to the peer. It is lost if the network between them is down. Raises SystemCallError."""
    file = task.state.open_files[key]
    if (client := file.connection) is not None and client.is_client:
        if client.owner and client.answered is None:
            client.request = (client.request + data)[: traces.REQUEST_MAX + 1]
        if client.typed and not client.path:
            _describe_request(client, data)
        client.path = client.path or request_path(data)
        if client.mode != PROFILE and _is_intercepted(kernel, task, key, data):
            return
    if file.connection is not None and file.connection.builtin and not file.eof:
        if len(file.connection.sent) + len(data) > STRING_MAX:
            raise SystemCallError(Errno.EPIPE)
        file.connection.sent += data
        kernel.requests[task.id, key] = task
    elif (found := peer_of(kernel, file)) is not None:
        if not _is_linked(kernel, task, found[0]):
            _note_partition(task, found[0], file, found[2])
        elif _reaches_client(kernel, task, found[0], found[2], len(data)):
            deliver(kernel, found[0], found[1], data)
    elif file.connection is None or file.eof:  # a socket does not notice that the peer's node is gone
        raise SystemCallError(Errno.EPIPE)


def _note_partition(one: Task, other: Task, *ends: OpenFile) -> None:
    """Tell the client's socket why its data or the response is lost."""
    for connection in (end.connection for end in ends if end.connection is not None):
        if connection.is_client:
            connection.stop, connection.stop_detail = Stop.PARTITION, f"node/{one.pod.node} node/{other.pod.node}"


def _describe_request(client: Connection, data: str) -> None:
    """Take a typed call's HTTP request from its first data, if its client has not described it."""
    path = request_path(data)
    request = TypedRequest.decode(client.typed) if path and not path.startswith(INTERNAL_PATHS) else None
    if request and not request.method:
        client.typed = request._replace(is_tls=client.tls is not None).with_message(data).encode()


def _is_intercepted(kernel: KernelTables, task: Task, key: str, data: str) -> bool:
    """Apply the injected faults to what a client sends. Return whether the server gets none of it."""
    file = task.state.open_files[key]
    found, client = peer_of(kernel, file), file.connection
    assert client is not None
    chance = partial(previews.generator_for, task, client)
    if file.eof or (transit := kernel.network.transit(task.pod, found and found[0].pod, client, data, chance)) is None:
        return False
    client.stop_detail = transit.faults
    if transit.lag is None or transit.response:
        client.stop = Stop.IMPAIRMENT
    if transit.response and client.protocol == UDP:  # the resolver reports the lookup, and this says why it failed
        previews.report(kernel, client, _call_of(task, client, Cause.NONE)._replace(is_exec=False), 0)
    if transit.lag is None:
        return True
    server = found[2].connection if found is not None else None
    reader = client if server is None or transit.response else server
    sent = max(kernel.now, reader.opened)
    client.lag += max(sent + transit.lag - max(reader.arrives, sent), 0)  # pieces in transit wait at the same time
    reader.arrives = max(reader.arrives, sent + transit.lag)
    if not transit.response:
        return False
    if found is not None:
        shut_down(kernel, task, file)
        found[2].peer = None
    file.peer, file.eof = None, True
    deliver(kernel, task, key, transit.response)
    return True


def _reaches_client(kernel: KernelTables, sender: Task, receiver: Task, file: OpenFile, size: int) -> bool:
    """Apply the injected faults to what a server sends to the socket `file`. Return False if they drop it."""
    if (client := file.connection) is None or not client.is_client or client.mode == PROFILE:
        return True
    if lag := kernel.network.response_lag(receiver.pod, sender.pod, client, size):
        client.arrives = max(client.arrives, kernel.now) + lag
        client.lag += lag
    return lag is not None


def arrival(kernel: KernelTables, file: OpenFile) -> int | None:
    """Return when the received data can be read, or None unless an injected fault still delays it."""
    connection = file.connection
    return connection.arrives if connection is not None and connection.arrives > kernel.now else None


def is_readable(kernel: KernelTables, file: OpenFile) -> bool:
    """Return whether data or the end of the file has arrived."""
    return bool(file.buffer or file.eof) and arrival(kernel, file) is None


def first_of(*times: int | None) -> int | None:
    """Return the earliest of the times that are set."""
    return min((time for time in times if time is not None), default=None)


def deliver(kernel: KernelTables, task: Task, key: str, data: str) -> None:
    """Add data to what an open file has received."""
    file = task.state.open_files[key]
    if (connection := file.connection) is not None and connection.suspended is not None:
        _end_subrequest(kernel, task, key, data)
        return
    if connection is not None and connection.access_log is not None:
        _log_access(kernel, connection, data)
    if connection is not None and connection.header_changes is not None:
        data, connection.header_changes = _with_headers(data, *connection.header_changes), None
    file.buffer += data
    if connection is not None and connection.is_client and len(connection.head) < STATUS_LINE:
        connection.head = (connection.head + data[:STATUS_LINE])[:STATUS_LINE]
        connection.answered = connection.answered or max(kernel.now, connection.arrives)
    kernel.notify(task, key)


def _end_subrequest(kernel: KernelTables, task: Task, key: str, response: str) -> None:
    """Disconnect the server, and give the client's request back to the built-in proxy."""
    file = task.state.open_files[key]
    connection = file.connection
    assert connection is not None
    assert connection.suspended is not None
    if (found := peer_of(kernel, file)) is not None:
        shut_down(kernel, task, file)
        found[2].peer = None
    file.peer, file.eof = None, False
    connection.builtin, connection.sent = connection.suspended
    connection.suspended, connection.subresponse = None, response[: traces.REQUEST_MAX] or "\n"
    kernel.requests[task.id, key] = task


def _log_access(kernel: KernelTables, connection: Connection, response: str) -> None:
    parts, connection.access_log = connection.access_log or [], None
    proxy = kernel.tasks.get(connection.accepted_by[0]) if connection.accepted_by else None
    if proxy is not None and connection.mode not in UNLOGGED:
        size = len(response.partition("\r\n\r\n")[2])
        kernel.write_log(proxy, 1, f" {traces.status_of(response)} {size} ".join(parts) + "\n")


def _with_headers(data: str, removed: list[str], added: list[str]) -> str:
    """Change the headers in the first piece of a response. Headers that the server writes later stay."""
    head, end, body = data.partition("\r\n\r\n")
    status, *lines = head.split("\r\n")
    if not status.startswith("HTTP/") or not (lines or end):
        return data
    kept = [line for line in lines if line.partition(":")[0].lower() not in removed]
    return "\r\n".join([status, *kept, *added] if end else [status, *added, *kept]) + end + body


def take(kernel: KernelTables, file: OpenFile, size: int) -> str:
    """Remove up to `size` received bytes, and let the writer go on."""
    was_full = len(file.buffer) >= PIPE_CAPACITY
    data, file.buffer = file.buffer[:size], file.buffer[size:]
    if was_full and (found := peer_of(kernel, file)) is not None:
        kernel.notify(found[0], found[1])
    return data


def shut_down(kernel: KernelTables, task: Task, file: OpenFile) -> None:
    """Tell the peer that no more data will come."""
    if (found := peer_of(kernel, file)) is not None and _is_linked(kernel, task, found[0]):
        found[2].eof = True
        kernel.notify(found[0], found[1])


def release(kernel: KernelTables, task: Task, key: str) -> None:
    """Drop one descriptor's reference to an open file. The last one closes it."""
    file = task.state.open_files[key]
    file.references -= 1
    if file.references <= 0:
        close(kernel, task, key)


def close(kernel: KernelTables, task: Task, key: str) -> None:
    """Close an open file."""
    file = task.state.open_files[key]
    shut_down(kernel, task, file)
    if (found := peer_of(kernel, file)) is not None:
        for end in (file, found[2]):
            if end.connection is not None and (trace := server_trace(kernel, end)) is not None:
                end.connection.spans = [*trace.spans]
        found[2].peer = None
        kernel.notify(found[0], found[1])
    del task.state.open_files[key]
    if (connection := file.connection) is not None and connection.is_client:
        if connection.timed_out and connection.stop_detail and _is_late_by_lag(connection, kernel.now):
            connection.stop = connection.stop or Stop.IMPAIRMENT
        if (connection.answered or 0) > kernel.now and connection.timed_out:
            connection.answered, connection.head = None, ""
        if connection.reason and not connection.pod and traces.status_of(connection.head) >= traces.FIRST_ERROR:
            task.local_reason = kernel.now, connection.reason
        is_answered = connection.answered is not None or not (connection.timed_out or file.eof)
        count(kernel, task, connection, ANSWERED if is_answered else TIMED_OUT if connection.timed_out else CLOSED)
        is_typed = connection.is_exec and connection.protocol == TCP and connection.mode in DETAILED
        if connection.is_exec and connection.protocol == ICMP:
            kernel.network.count_failure(_call_of(task, connection, Cause.NONE)._replace(protocol=ICMP), 0)
        elif is_typed and connection.path and connection.answered is None:
            count_rejection(kernel, task, connection, Cause.NO_RESPONSE)
        elif connection.reason and connection.head.startswith(("-", "+")):  # Redis
            count_rejection(kernel, task, connection, Cause.REJECTED)
        elif is_typed and is_answered and traces.status_of(connection.head) < traces.FIRST_ERROR:
            previews.report(kernel, connection, _call_of(task, connection, Cause.NONE), 0)


def _is_late_by_lag(client: Connection, now: int) -> bool:
    """Return whether injected faults explain that a client has no response by now.

    A server that has not responded might never do so. The faults then count only if they took half of the wait.
    """
    if client.answered is None:
        return 2 * client.lag >= now - client.opened
    return client.answered - client.lag <= now < client.answered


def count(kernel: KernelTables, task: Task, connection: Connection, outcome: str) -> None:
    """Add a finished connection to its trace, and report it unless it stayed inside the Pod."""
    if not (connection.service or connection.pod or connection.owner or connection.is_exec):
        return
    elapsed = (connection.answered or kernel.now) - connection.opened
    exchange = Exchange(
        time=kernel.now / SECOND,
        client=task.pod.name,
        pod=connection.pod,
        service=connection.service,
        outcome=outcome,
        status=traces.status_of(connection.head),
        seconds=(elapsed + connection.spent + connection.delay) / SECOND,
        weight=0 if connection.mode == EXAMPLE else connection.weight,
        via=connection.via,
        policy=connection.policy,
        spans=connection.spans,
        attempt=connection.attempt,
    )
    traces.add_connection(task, connection, exchange)
    if (connection.service or connection.pod) and connection.mode not in UNLOGGED:
        kernel.network.count(exchange)
    has_own_reason = connection.reason is not None and connection.reason[0] != ReasonKind.CALL_FAILED
    is_sampled = connection.mode in DETAILED or exchange.status == 404 or has_own_reason
    is_error = is_sampled and exchange.status >= traces.FIRST_ERROR
    if connection.stop == Stop.IMPAIRMENT and not connection.is_exec:  # the fault explains the Service's errors
        return
    is_reported = connection.builtin and connection.stop != Stop.IMPAIRMENT  # by the built-in server itself
    is_unreadable = connection.is_exec and connection.reason is not None  # it has a reason even without a path
    is_request = (connection.path or is_unreadable) and not connection.path.startswith(INTERNAL_PATHS)
    if is_error and is_request and not is_reported:
        count_rejection(kernel, task, connection, Cause.HTTP_ERROR)


def count_rejection(kernel: KernelTables, task: Task, client: Connection, cause: Cause) -> None:
    """Report a call that reached another Pod and failed there, and a typed one that reached any server.

    An example has no caller by which to mask its path.
    """
    if (client.pod or client.is_exec) and client.mode != PROFILE:
        call = _call_of(task, client, cause)._replace(node=task.pod.node)
        if client.builtin and not client.pod:
            call = call._replace(address=client.remote.rpartition(":")[0])
        if not (client.pod or client.builtin):
            call = call._replace(pod=call.client)
        previews.report(kernel, client, call, client.weight)


def _call_of(task: Task, client: Connection, cause: Cause) -> FailedCall:
    call = FailedCall(task.pod.name, cause, client.service, client.pod, client.port, is_exec=client.is_exec)
    if client.typed:
        call = call._replace(request=client.typed)
    if cause and client.reason:
        call = call.with_reason(ServerReason(*client.reason))
    if client.stop:
        call = call._replace(stop=client.stop, stop_detail=client.stop_detail)
    path = client.path if client.mode in DETAILED else ""
    return call._replace(via=client.via, status=traces.status_of(client.head), path=path)


def _is_linked(kernel: KernelTables, task: Task, other: Task) -> bool:
    nodes = task.pod.node, other.pod.node
    return nodes[0] == nodes[1] or not all(nodes) or kernel.network.is_linked(*nodes)
