"""Repeats a typed call in a container or on a node of a copy of the cluster, whichever clients its image has."""

import json

from core.lib.kube.streams import DialResult
from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.clients.connecting import connect_any, look_up
from core.linux.programs.http import HttpError, read_response

PROGRAM = "client/repeat"
CONNECT_SECONDS = 2
RESPONSE_SECONDS = 15  # a server can wait for 10 seconds for its database before it responds


def main(system: System) -> int:
    """Make the lookup and the connection of the encoded request in the argument, and send standard input.

    As with an `ExternalDial`, standard error gets a `DialResult`, and standard output the response.
    """
    request, message = TypedRequest.decode(system.argv[1]), system.read_all()
    if request is None:
        return 1
    system.note_request(request)
    addresses = [request.address] if request.address else look_up(system, request.host)[0]
    if not (addresses and request.port):
        return int(not addresses)
    tls = request.host if request.is_tls else None
    try:
        fd, _ = connect_any(system, addresses, request.port, timeout=CONNECT_SECONDS, tls=tls)
        certificate = system.handshake(fd) if tls else None
        system.write(json.dumps(DialResult(certificate=None if certificate is None else list(certificate))), 2)
        if message and (certificate or not tls):
            system.write(message, fd)
            if response := read_response(system, fd, RESPONSE_SECONDS, request.method):
                system.write(response.encode("HEAD"))
    except SystemCallError, HttpError:
        return 1
    return 0
