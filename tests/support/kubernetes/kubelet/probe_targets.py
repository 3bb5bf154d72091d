"""Containers and servers to probe."""

from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import Response, read_request
from tests.support.kubernetes.kubelet.containers import Worker

IDLE = {"image": "busybox", "command": ["sleep", "infinity"]}


def serving(respond, *, tls=False, **more):
    """A Pod whose server on port 80 logs each request, and sends what `respond(system, request)` returns."""

    def server(system):
        system.listen(80, "handler", tls=tls)
        system.sleep(None)

    def handler(system):
        if (request := read_request(system, CONNECTION_FD)) is not None:
            system.print(
                f"{request.target} {dict(request.headers)} {system.socket(CONNECTION_FD).remote.split(':')[0]}"
            )
            response = respond(system, request)
            system.write(response if isinstance(response, str) else response.encode(), CONNECTION_FD)

    return Worker({"sleep": server, "handler": handler}, **IDLE | more)


def ok(system, request):
    return Response()
