"""Chooses and opens the ports of a described server or a stand-in."""

from collections.abc import Sequence
from contextlib import suppress

from core.lib.kube.aliases import INGRESS
from core.lib.kube.ingresses import PROXY_NAME
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.sockets import BUILTIN_HANDLER
from core.linux.programs.servers.lifecycle import log, port_of

PORTS_MAX = 64


def listen(system: System, handler: str, chosen: Sequence[int] = (), taken: str = "") -> list[int]:
    """Listen, and return the ports. `chosen` replaces those of the image, and `taken` is the error for one in use."""
    own = list(chosen or _ports_of_image(system))
    for port in own:
        try:
            _listen(system, port, handler)
        except SystemCallError as error:
            log(system, taken or f"{system.name}: listen tcp :{port}: bind: {str(error).lower()}")
            system.exit(1)
    guessed = [port for port in _ports_of_pod(system, chosen) if port not in own]
    ports = own + [port for port in guessed if _try_to_listen(system, port, handler)]
    if accepts_any_port(system) and not own:
        system.listen_on_any_port(handler, system.spec.any_port_except or ())
    return ports


def listen_as_proxy(system: System, controller: str) -> list[int]:
    """Pass the container's ports to a simulated controller, and return them. A port that ends in 443 has TLS."""
    handler = BUILTIN_HANDLER + (PROXY_NAME if controller == INGRESS else controller)
    ports = []
    for port in list(dict.fromkeys(system.spec.ports or (80, 443)))[:PORTS_MAX]:
        with suppress(SystemCallError):  # the port is another container's
            system.listen(port, handler, tls=port % 1000 == 443)
            ports.append(port)
    return ports


def accepts_any_port(system: System) -> bool:
    """Return whether neither the image nor the container names a port, so that any could be the right one."""
    return system.spec.any_port_except is not None


def _ports_of_image(system: System) -> Sequence[int]:
    application = system.spec.application
    ports: Sequence[int] = application.get("ports", ())
    chosen = port_of(system.env.get(application.get("port_env", ""), ""))
    return [chosen, *(port for port in ports[1:] if port != chosen)] if chosen else ports


def _ports_of_pod(system: System, chosen: Sequence[int]) -> Sequence[int]:
    """The Pod's ports apply if the image's are unknown, or if arguments that the stand-in cannot read may change them."""
    application = system.spec.application
    usual = [*application.get("entrypoint", ()), *application.get("cmd", ())]
    is_usual = "ports" in application and all(word in usual for word in system.argv[1:])
    return () if chosen or is_usual else list(dict.fromkeys(system.spec.ports))[:PORTS_MAX]


def _listen(system: System, port: int, handler: str) -> None:
    system.listen(port, handler, tls=True, keepalive_requests=system.spec.application.get("keepalive_requests", 0))


def _try_to_listen(system: System, port: int, handler: str) -> bool:
    try:
        _listen(system, port, handler)
    except SystemCallError:
        return False  # the port is another container's
    return True
