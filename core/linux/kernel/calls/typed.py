"""Calls with which a client says what it is about to ask for. A failed call carries that, if a user has typed it."""

from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel.calls.descriptors import DescriptorCalls
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import READ
from core.linux.kernel.interfaces import TCP

DNS_PORT = 53


class TypedCalls(DescriptorCalls):
    """These calls record no results, so a program makes them again whenever it is replayed."""

    _request = TypedRequest("")

    @property
    def is_typed(self) -> bool:
        """Whether a user has typed this process's command."""
        return self.task.is_exec(self.process)

    def note_request(self, request: TypedRequest) -> None:
        """Describe the call that the next lookup and connection are for."""
        self._request = request

    def note_destination(self, host: str, port: int = 0) -> None:
        """Like `note_request`, but keep a description that already has this host and port."""
        noted = self._request
        if noted.host.removesuffix(".") != host.removesuffix(".") or port not in (0, noted.port):
            self._request = TypedRequest(host, port)

    def peek(self, path: str) -> str:
        """Return a file's content for a description, or nothing if this process cannot read it."""
        try:
            return self.task.files_of(self.process, self.kernel.now).check(path, READ)[1].data
        except SystemCallError:
            return ""

    def typed_request(self, address: str = "", port: int = 0, protocol: str = TCP) -> str:
        """Return the encoded description of the call that a connection belongs to, or nothing unless it was typed."""
        is_own_connection = bool(address) and port != DNS_PORT
        if not self.is_typed or (is_own_connection and protocol != TCP):
            return ""
        request = self._request
        if is_own_connection and port != request.port:
            request = TypedRequest(request.host or address, port)
        return request._replace(container=self.task.spec.name).encode() if request.host else ""
