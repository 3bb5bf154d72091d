"""The main process of agnhost's servers."""

import re

import orjson

from core.lib.kube.go.flags import Syntax
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.errors import Signal
from core.linux.kernel.interfaces import TCP, UDP
from core.linux.programs.servers import certificates, golang, web
from core.linux.programs.servers.lifecycle import is_running, next_signal, publish, published, start_running

FLAGS: dict[str, golang.Flags] = {
    "netexec": {"http-port": 8080, "udp-port": 8081, "delay-shutdown": 0},
    "serve-hostname": {"port": 9376, "http": True, "tcp": False, "udp": False, "close": False},
    "test-webserver": {"port": 80},
    "liveness": {},
    "porter": {"json-response": False},
    "nettest": {"port": 8080, "peers": 8, "service": "nettest", "namespace": "default", "delay-shutdown": 0},
    "guestbook": {"http-port": 80, "backend-port": 6379, "replicaof": ""},
    "grpc-health-checking": {"port": 5000, "http-port": 8080, "delay-unhealthy-sec": -1, "service": ""},
    "webhook": {"port": 443, "tls-cert-file": "", "tls-private-key-file": "", "sidecar-image": ""}
    | {"v/v": 0, "alsologtostderr": False, "logtostderr": True},
}
FLAGS["crd-conversion-webhook"] = {name: each for name, each in FLAGS["webhook"].items() if name != "sidecar-image"}
HTTP, RAW = "agnhost/http", "agnhost/raw"
SERVED_PORT = re.compile(r"SERVE_(|TCP_|UDP_|TLS_)PORT_([0-9]{1,5})")
HEALTHY_SECONDS, REGISTER_ATTEMPTS = 10, 15


def main(system: System, name: str = "") -> int:
    """Listen, turn unhealthy when the subcommand says so, and stop."""
    if not is_running(system):
        syntax = Syntax.FLAG if name else Syntax.PFLAG  # only agnhost has subcommands
        flags = golang.parse_flags(
            system, FLAGS[name or system.argv[1]], system.argv[1 if name else 2 :], syntax=syntax
        )
        _start(system, name or system.argv[1], flags)
    name, flags = published(system, "name"), published(system, "flags")
    healthy_for = HEALTHY_SECONDS if name == "liveness" else flags.get("delay-unhealthy-sec", -1)
    if healthy_for < 0 or not (signal := next_signal(system, healthy_for)):
        if healthy_for >= 0:
            publish(system, healthy=False)
        signal = next_signal(system)
    if signal == Signal.USR1:
        return int(published(system, "exit") or 0)
    if name == "serve-hostname":
        golang.say(system, "Shutting down after receiving signal: terminated.")
        return 0
    if flags.get("delay-shutdown", 0) > 0:
        publish(system, ready=False)
        system.sleep(flags["delay-shutdown"])
    return 0 if name == "netexec" or flags.get("delay-shutdown") else golang.KILLED


def liveness(system: System) -> int:
    """The server of the image registry.k8s.io/liveness."""
    return main(system, "liveness")


def _start(system: System, name: str, flags: golang.Flags) -> None:
    publish(system, name=name, flags=flags, healthy=True, ready=True, started=system.time(), store={}, replicas=[])
    if name == "serve-hostname":
        if flags["http"] and (flags["tcp"] or flags["udp"]):
            golang.fatal(system, "Can't server TCP/UDP mode and HTTP mode at the same time")
        for kind in (kind for kind in ("http", TCP, UDP) if flags[kind]):
            golang.listen(system, flags["port"], HTTP if kind == "http" else RAW, UDP if kind == UDP else TCP)
        golang.say(system, f"Serving on port {flags['port']}.")
    elif name == "porter":
        for kind, port in (found.groups() for found in map(SERVED_PORT.fullmatch, system.env) if found):
            golang.listen(system, port, *((RAW, UDP) if kind == "UDP_" else (HTTP, TCP)), tls=kind == "TLS_")
    elif name.endswith("webhook"):
        _listen_with_tls(system, flags)
    else:
        for port in [flags[each] for each in ("port", "http-port") if each in flags] or [8080]:
            golang.listen(system, port, HTTP)
    if name == "netexec":
        golang.say(system, f"Started HTTP server on port {flags['http-port']}")
        if flags["udp-port"] != -1:
            golang.listen(system, flags["udp-port"], RAW, UDP)
            golang.say(system, f"Started UDP server on port  {flags['udp-port']}")
    if name == "nettest":
        golang.say(system, "cluster-viz: nettest does not contact its peers in the simulator")
    if flags.get("replicaof"):
        _register(system, flags)
    start_running(system, (Signal.TERM, Signal.INT, Signal.USR1))


def _listen_with_tls(system: System, flags: golang.Flags) -> None:
    if not flags["tls-cert-file"]:
        golang.say(system, "cluster-viz: without --tls-cert-file, this server matches every valid caBundle")
    elif error := certificates.load_key_pair(system, flags["tls-cert-file"], flags["tls-private-key-file"]):
        golang.fatal(system, error)
    golang.listen(system, flags["port"], HTTP, tls=True)


def _register(system: System, flags: golang.Flags) -> None:
    url = f"{flags['replicaof']}:{flags['backend-port']}/register?host={system.address}"
    for _ in range(REGISTER_ATTEMPTS):
        try:
            store = orjson.loads(to_bytes(web.fetch(system, url).body))["data"]
            publish(system, store={key: str(value) for key, value in store.items()})
        except (web.FetchError, ValueError, LookupError, TypeError, AttributeError) as error:
            golang.say(system, f"encountered error while registering to primary: {error}. Retrying in 1s.")
            system.sleep(1)
        else:
            return golang.say(system, f"Registered to node: {flags['replicaof']}")
    golang.fatal(system, "Timed out while registering to primary.")
