"""Programs whose arguments say what they do to the node and to their probes: those that tutorials are built around.

Each answers what it changes in the plain behaviour of its image, as keywords; of arguments it does not know it changes
nothing. Adding one is adding a row to `PROGRAMS`.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any

from core.kube.numbers import count
from core.kube.quantities import whole

MIB = 1 << 20
WORKERS_MAX = 1_000_000  # of stress; no machine starts more
UNITS = {"B": 1, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30}  # as stress writes sizes: 250M
AGNHOST_PORTS: dict[str, dict[str, str]] = {
    # a subcommand that stays up → the flags that set its ports, with their defaults
    "pause": {},
    "test-webserver": {"--port": "80"},
    "netexec": {"--http-port": "8080", "--udp-port": "8081"},
    "serve-hostname": {"--port": "9376"},
    "grpc-health-checking": {"--port": "5000", "--http-port": "8080"},
    "nettest": {"--port": "8080"},
    "guestbook": {"--http-port": "80"},
    "webhook": {"--port": "443"},
    "crd-conversion-webhook": {"--port": "443"},
}


def changes(program: str, arguments: Sequence[str]) -> dict[str, Any]:
    """What `program` with these arguments does differently, under the names of `workloads.Behaviour`."""
    known = PROGRAMS.get(program)
    return known(list(arguments)) if known else {}


def _stress(arguments: list[str]) -> dict[str, Any]:
    """`stress --vm 1 --vm-bytes 250M --cpu 2` of polinux/stress; `-cpus 2 -mem-total 1100Mi` of vish/stress."""
    told = dict(pairwise(arguments))
    found: dict[str, Any] = {}
    workers = told.get("--cpu", told.get("-c", told.get("-cpus", "")))
    busy = count(workers, WORKERS_MAX)
    if busy is not None:
        found["cpu_millis"] = 1000.0 * busy
    size = told.get("--vm-bytes", "")
    each, hungry = count(size[:-1]), count(told.get("--vm", told.get("-m", "1")), WORKERS_MAX)
    if each is not None and hungry is not None and size[-1] in UNITS:
        found["memory_mib"] = each * UNITS[size[-1]] * hungry / MIB
    elif "-mem-total" in told:
        with suppress(ValueError):  # vish/stress would refuse it; here it stays what it is
            found["memory_mib"] = whole(told["-mem-total"]) / MIB
    return found


def _agnhost(arguments: list[str]) -> dict[str, Any]:
    """The ports of agnhost's subcommands. `liveness` is healthy for ten seconds and answers 500 from then on."""
    command, words = arguments[0] if arguments else "", [part for word in arguments for part in word.split("=", 1)]
    if command == "liveness":
        return {"ports": (8080,), "serves_until": 10.0, "http_error": 500}
    if command not in AGNHOST_PORTS:
        return {}
    flags = dict(pairwise(words))
    ports = (count(flags.get(flag, default)) for flag, default in AGNHOST_PORTS[command].items())
    found: dict[str, Any] = {"ports": tuple(filter(None, ports))}
    unhealthy_after = count(flags.get("--delay-unhealthy-sec", ""))
    if command == "grpc-health-checking" and unhealthy_after is not None:
        found |= {"serves_until": float(unhealthy_after), "http_error": 503}
    return found


PROGRAMS: dict[str, Callable[[list[str]], dict[str, Any]]] = {"stress": _stress, "agnhost": _agnhost}
