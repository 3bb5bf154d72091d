"""The connection of kube-apiserver to `--etcd-servers`, with the error messages of gRPC."""

from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.control_plane import credentials
from core.linux.programs.control_plane.etcd import HANDSHAKE
from core.linux.programs.http import HttpError, Request, read_response
from core.linux.programs.servers import web

TIMEOUT = 3
FAILED = (
    'grpc: addrConn.createTransport failed to connect to {{Addr: "{address}", }}. Err: connection error: desc = "{why}"'
)


class EtcdError(Exception):
    """There is no usable connection."""


class Connection(NamedTuple):
    """An open connection, and the certificate that the server showed."""

    fd: int
    certificate: str


def connect(system: System, url: str, certificate: str, authority: str) -> Connection:
    """Connect to an etcd member as the client `certificate`. Raises EtcdError."""
    host, port, _, is_tls = web.split_url(url)
    try:
        fd = web.dial(system, host, port, TIMEOUT, tls=host if is_tls else None)
    except web.FetchError as error:
        why = f"transport: Error while dialing: {error}"
    else:
        shown, why = _handshake(system, fd, certificate, is_tls=is_tls)
        if not why and is_tls and (rejection := credentials.rejection(shown, authority, system.time(), "server", host)):
            why = f"transport: authentication handshake failed: tls: failed to verify certificate: {rejection}"
        if not why:
            return Connection(fd, shown if is_tls else "")
        system.close(fd)
    raise EtcdError(FAILED.format(address=f"{host}:{port}", why=why))


def _handshake(system: System, fd: int, certificate: str, *, is_tls: bool) -> tuple[str, str]:
    """Return the server's certificate, and the error."""
    if is_tls and system.handshake(fd) is None:
        return "", "transport: authentication handshake failed: tls: first record does not look like a TLS handshake"
    if not is_tls and system.handshake(fd) is not None:
        return "", "error reading server preface: EOF"
    try:
        system.write(Request("POST", HANDSHAKE, (("Host", "etcd"),), certificate).encode(), fd)
        response = read_response(system, fd, TIMEOUT)
    except HttpError, SystemCallError:
        response = None
    if response is None or response.status != 200:
        return "", f"error reading server preface: {response.body if response and response.status == 400 else 'EOF'}"
    return response.body, ""
