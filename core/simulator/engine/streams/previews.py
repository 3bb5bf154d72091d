"""The stream of a `Preview`: one HTTP request from outside the cluster that nothing counts or logs."""

import orjson

from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.server_reasons import ReasonKind
from core.lib.kube.streams import PREVIEW_BYTES_MAX, STDERR, STDOUT, End, Preview, PreviewResult
from core.linux.kernel import outside, sockets
from core.linux.kernel.clock import SECOND
from core.linux.kernel.encoding import from_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.load_state import PREVIEW
from core.linux.kernel.previews import PreviewRandom
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import SOCKET, Connection, OpenFile
from core.linux.programs.http import HttpError, parse_response
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.streams.kinds import SocketStream

FIRST_PORT, PORTS = 61000, 4500  # above the source ports of other clients
CHAIN_MAX = 6


class PreviewStream(SocketStream):
    """Sends the request, and has no output until the response is complete. `address` replaces that of the target."""

    needs_api_server = False

    def __init__(self, kernel: Kernel, network: ClusterNetwork, target: Preview, address: str) -> None:
        route = network.route(kernel.outside.pod, TCP, address, target.port, PreviewRandom(target.seed))
        local, remote = f"{route.source}:{FIRST_PORT + target.seed % PORTS}", f"{route.address}:{route.port}"
        if (pod := kernel.pods.get(route.pod)) is not None:
            kernel.enter(pod, network.now())
        self._connection = Connection(TCP, local, remote, kernel.now, True, tls=target.tls, mode=PREVIEW, is_exec=True)
        super().__init__("", outside.Stream(kernel, OpenFile(SOCKET, connection=self._connection), f"{id(self)}"))
        self._network, self._received, self._certificate = network, "", None
        network.previews[self._connection] = []
        try:
            sockets.establish(kernel, kernel.outside, self.socket.key, route)
        except sockets.ConnectError as error:
            sockets.count_failure(kernel, kernel.outside, self._connection, error, 1)
            del kernel.outside.state.open_files[self.socket.key]
            self._respond(error)
            return
        self._certificate = sockets.handshake(kernel, kernel.outside, self.socket.file)
        if not self.socket.at_end:
            self.socket.write(target.message)

    def transfer(self) -> bool:
        """Collect the response, up to its limit."""
        data = self.socket.read(PREVIEW_BYTES_MAX - len(self._received))
        self._received += data
        is_over = self.socket.at_end or len(self._received) >= PREVIEW_BYTES_MAX
        if is_over or (data and _is_complete(self._received)):
            self._respond()
        elif self._is_input_closed:
            self._connection.timed_out = True
            self._respond()
        return bool(data)

    def _respond(self, error: SystemCallError | None = None) -> None:
        client = self._connection
        self.socket.close()  # which reports an error status
        elapsed = (client.answered or self.socket.kernel.now) - client.opened + client.delay
        result = PreviewResult(
            errno=error.errno if error else 0,
            pod=client.pod,
            service=client.service,
            seconds=elapsed / SECOND,
            has_certificate=self._certificate is not None,
            failures=[list(call) for call in _chain_in(self._network.previews[client])],
            is_late=client.timed_out,
        )
        self._add_output(STDERR, from_bytes(orjson.dumps(list(result))))
        self._add_output(STDOUT, self._received)
        self.finish(End())

    def _release(self) -> None:
        super()._release()
        self._network.previews.pop(self._connection, None)


def _chain_in(failures: list[FailedCall]) -> list[FailedCall]:
    """Return the preview's own failure, followed by the error that each server on its way has received."""
    chain = [call for call in failures if not call.client][-1:]
    received = {call.client: call for call in failures if call.client and call.cause == Cause.HTTP_ERROR}
    while chain and chain[-1].reason == ReasonKind.CALL_FAILED and chain[-1].pod in received:
        chain.append(received.pop(chain[-1].pod))
    return chain[:CHAIN_MAX]


def _is_complete(data: str) -> bool:
    try:
        return parse_response(data) is not None
    except HttpError:
        return True
