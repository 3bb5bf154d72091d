"""Relays a program's connection to a forwarded port, or through the cluster's simulated network. No socket is opened."""

import asyncio
from contextlib import closing, suppress
from dataclasses import replace
from functools import partial

import orjson

from core.lib.kube.errors import ApiError
from core.lib.kube.failed_calls import Cause
from core.lib.kube.stops import Stop
from core.lib.kube.streams import NO_FAILURE, Connection, DialResult, End, ExternalDial, Open
from core.linux.kernel import outside, sockets
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes
from core.linux.kernel.errors import Errno
from core.linux.network.addresses import INTERNAL_RANGE, MINIKUBE_ADDRESS, is_in_cluster, is_within
from core.simulator.engine.streams.opening import LOCALHOST
from core.terminal.workstation.kernel import NewConnection, WorkstationKernel
from core.terminal.workstation.runner import Runner

INTERNAL = (
    "Pod addresses and cluster IPs are reachable only inside the cluster; "
    "use kubectl port-forward, a node port, or kubectl exec in a Pod"
)
NO_INTERNET = "the workstation has no internet access"


async def relay(open_stream: Open, kernel: WorkstationKernel, runner: Runner, new: NewConnection) -> None:
    """Open the far end of a connection, and pass data in both directions until either end closes."""

    def establish(result: DialResult) -> None:
        new.connection.result = list(result)
        kernel.notify(kernel.task, new.key)

    far, result = await _open(open_stream, kernel, new)
    if far is None:
        await runner.call(partial(establish, result) if result else partial(_await_close, new.stream))
    else:
        with closing(far):
            await runner.call(partial(establish, result or DialResult()))
            directions = [asyncio.create_task(each(runner, new.stream, far)) for each in (_upload, _download)]
            try:
                await asyncio.wait(directions, return_when=asyncio.FIRST_COMPLETED)
            finally:
                for each in directions:
                    each.cancel()
                await asyncio.gather(*directions, return_exceptions=True)
    await runner.call(new.stream.close)


async def _open(
    open_stream: Open, kernel: WorkstationKernel, new: NewConnection
) -> tuple[Connection | None, DialResult | None]:
    """Return the far end, and what the program is told. It is told nothing if its packets are dropped."""
    address, _, number = new.connection.remote.rpartition(":")
    port, typed = int(number), new.connection.typed
    is_local = sockets.local_route(kernel.task.pod, address, port) is not None
    is_forwarded = is_local and port in kernel.forwarded and new.connection.report is None
    if is_forwarded and new.connection.tls is not None:
        await _report(open_stream, ExternalDial(LOCALHOST, port, None, Cause.NO_TLS, _stop_of_tls(kernel, port)))
        return None, DialResult()
    if is_forwarded:
        return await _open_forwarded(open_stream, kernel, port, typed), DialResult()
    forwarded = ", ".join(map(str, sorted(kernel.forwarded)))
    dial = ExternalDial(LOCALHOST if is_local else address, port, new.connection.tls, detail=forwarded, request=typed)
    dial = replace(dial, seed=new.connection.seed)
    try:
        far = await open_stream(new.connection.report or dial)
    except ApiError as error:
        return None, DialResult(Errno.ECONNREFUSED, from_text(error.message.removeprefix("cluster-viz: ")))
    try:
        first = await far.read()
    except BaseException:
        far.close()
        raise
    result = DialResult(Errno.ECONNRESET) if isinstance(first, End) else DialResult(*orjson.loads(first.data))
    if not result.errno:
        return far, result
    far.close()
    return None, _explain_timeout(address) if result.errno == Errno.ETIMEDOUT and not is_local else result


async def _open_forwarded(open_stream: Open, kernel: WorkstationKernel, port: int, typed: str) -> Connection | None:
    """Connect through kubectl or docker. The cluster does not see a call to a container of docker, so report it."""
    published = _container_port(kernel, port)
    try:
        far, report = await kernel.forwarded[port](typed), ExternalDial(LOCALHOST, port, failure=NO_FAILURE)
    except ApiError:  # kubectl accepts the connection, reports the error itself, and closes it
        far, report = None, ExternalDial(LOCALHOST, port, None, Cause.REFUSED, Stop.CLOSED_DOCKER_PORT, str(published))
    if published is not None:
        await _report(open_stream, report)
    return far


def _container_port(kernel: WorkstationKernel, port: int) -> int | None:
    """Return the port of a container that docker publishes at this one, if any."""
    running = (each for each in kernel.containers.values() if each.status is None)
    return next((each.ports[port] for each in running if port in each.ports), None)


def _stop_of_tls(kernel: WorkstationKernel, port: int) -> Stop:
    if port in kernel.proxy_ports:
        return Stop.PROXY_TLS
    return Stop.FORWARDED_TLS if _container_port(kernel, port) is None else Stop.DOCKER_TLS


async def _report(open_stream: Open, report: ExternalDial) -> None:
    with suppress(ApiError):
        (await open_stream(report)).close()


def _explain_timeout(address: str) -> DialResult | None:
    if is_within(address, INTERNAL_RANGE):
        return DialResult(Errno.ENETUNREACH, INTERNAL)
    return None if is_in_cluster(address) or address == MINIKUBE_ADDRESS else DialResult(Errno.ENETUNREACH, NO_INTERNET)


async def _upload(runner: Runner, near: outside.Stream, far: Connection) -> None:
    def read() -> str:
        if not (near.file.buffer or near.file.eof):
            raise Blocked
        return near.read()

    while data := await runner.call(read):
        await far.write(to_bytes(data))
    far.close_input()
    await runner.call(partial(_await_close, near))


async def _download(runner: Runner, near: outside.Stream, far: Connection) -> None:
    def write(data: bytes) -> None:
        if near.is_full:
            raise Blocked
        near.write(from_bytes(data))

    while not isinstance(piece := await far.read(), End):
        await runner.call(partial(write, piece.data))


def _await_close(near: outside.Stream) -> None:
    if near.file.peer is not None:
        raise Blocked
