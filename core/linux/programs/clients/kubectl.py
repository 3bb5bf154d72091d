"""kubectl in a container. `core.terminal.kubectl.in_pod` runs the command, and this process makes its system calls."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, HostCallError, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.kernel.state import Json
from core.linux.programs import http
from core.linux.programs.clients.connecting import connect_any, go_lookup_error, look_up, port_number
from core.linux.programs.clients.urls import Url
from core.linux.programs.node import forwarding
from core.linux.programs.options import fail, parse

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
API_NAME = "kubernetes.default.svc"
DIAL_SECONDS = 30


def main(system: System) -> int:
    """Run a command to its end."""
    if list(system.argv[1:2]) == ["proxy"]:
        _proxy(system)
    for state in system.loop(response=None):
        try:
            output, units, operation, *arguments = system.host_call("kubectl/step", response=state["response"])
        except HostCallError as error:
            system.print(str(error), 2)
            break
        system.once(partial(system.work, units))
        for data, fd in output:
            system.write(data, fd)
        if operation == "exit":
            return int(arguments[0])
        try:
            state["response"] = [0, OPERATIONS[operation](system, *arguments)]
        except SystemCallError as error:
            state["response"] = [int(error.errno), None]
    return 1


def in_cluster_server(env: Mapping[str, str]) -> str:
    """Return the API server's URL from the variables that the kubelet sets, or nothing."""
    host, port = env.get("KUBERNETES_SERVICE_HOST"), env.get("KUBERNETES_SERVICE_PORT")
    return f"https://{host}:{port}" if host and port else ""


def proxy_connection(system: System) -> None:
    """Pass one request to the API server, with the token of the Pod's ServiceAccount."""
    try:
        if (request := http.read_request(system, CONNECTION_FD)) is None:
            return
        headers = [*request.headers, ("Authorization", f"Bearer {system.read_file(f'{ACCOUNT}/token')}")]
        fd = _dial(system, in_cluster_server(system.env))
        system.write(replace(request, headers=headers).encode(), fd)
        system.write(system.read_all(fd), CONNECTION_FD)
    except (ConnectionError, SystemCallError, http.HttpError) as error:
        system.write(http.Response(500, body=f"{error}\n").encode(), CONNECTION_FD)


def _proxy(system: System) -> None:
    options = parse(system, "p:", {"port": "p:"}, arguments=system.argv[2:])
    if (port := port_number(options.get("p", "8001"))) is None:
        fail(system, f'invalid argument "{options.get("p")}" for "-p, --port" flag')
    system.listen(port, "kubectl/proxy", address="127.0.0.1")
    system.print(f"Starting to serve on 127.0.0.1:{port}")
    system.sleep(None)


def _dial(system: System, server: str) -> int:
    """Connect through the Pod's network, so that a NetworkPolicy applies. Raises ConnectionError with Go's message."""
    url = Url.parse(server)
    system.note_destination(url.host, url.port)
    addresses, problem = look_up(system, url.host)
    if not addresses:
        raise ConnectionError(go_lookup_error(url.host, problem))
    try:
        fd, _ = connect_any(system, addresses, url.port, timeout=DIAL_SECONDS, tls=url.host)
    except SystemCallError as error:
        why = "i/o timeout" if error.errno == Errno.ETIMEDOUT else f"connect: {str(error).lower()}"
        raise ConnectionError(f"dial tcp {addresses[0]}:{url.port}: {why}") from None
    certificate = system.handshake(fd)
    if certificate is None or API_NAME not in certificate.names:
        system.not_simulated("kubectl with a server other than the Service kubernetes")
    return fd


def _connection_error(system: System, server: str) -> str:
    try:
        system.close(_dial(system, server))
    except ConnectionError as error:
        return str(error)
    return ""


OPERATIONS: dict[str, Callable[..., Json]] = {
    **forwarding.OPERATIONS,
    "read": lambda system: system.read(),
    "sleep": lambda system, seconds: system.sleep(seconds),
    "connect": _connection_error,
}
