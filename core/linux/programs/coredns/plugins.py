"""Answers a question. As in CoreDNS, the plugins run in a fixed order: rewrite, hosts, kubernetes, forward."""

from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, HostCallError, SystemCallError
from core.linux.kernel.load_state import UNCOUNTED
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs import resolver
from core.linux.programs.coredns.costs import CACHED, QUERIES_PER_NAME
from core.linux.programs.coredns.rewrite import AUTO, rewrite_answer, rewrite_question
from core.linux.programs.coredns.zones import Server, matching_zone, server_for
from core.linux.programs.dns_messages import (
    FORMERR,
    NOERROR,
    NXDOMAIN,
    QUESTIONS_MAX,
    SERVFAIL,
    Record,
    Response,
    decode_question,
    decode_response,
    reverse_name,
)
from core.linux.programs.servers.lifecycle import log, published

REFUSED = "REFUSED"
DOMAIN = "cluster.local"  # of the engine's records
QUESTION_MAX, FORWARD_TIMEOUT, UPSTREAMS_TRIED, HOSTS_TTL = 512, 2, 2, 3600


def connection(system: System) -> None:
    """Answer the questions of a client.

    The simulator's resolver sends its whole search list at once. A real one stops at the first answer, so the questions
    after it are not processed.
    """
    with suppress(SystemCallError):
        lines = system.read(CONNECTION_FD, timeout=FORWARD_TIMEOUT).split("\n", QUESTIONS_MAX)[:-1]
        socket, config = system.socket(CONNECTION_FD), published(system, "config")
        system.work(len(lines) * config["size"] // 256)
        port, answered, responses = int(socket.local.rpartition(":")[2]), set(), []
        for type, name in (decode_question(line[:QUESTION_MAX]) for line in lines):
            if not name or type in answered:
                responses.append(Response(NXDOMAIN if name else FORMERR))
                continue
            server = server_for([each for each in config["servers"] if each["port"] == port], name)
            responses.append(response := Response(REFUSED) if server is None else answer(system, server, type, name))
            if response.answers:
                answered.add(type)
            if server is not None and "log" in server["flags"]:
                question = f'"{type} IN {name}. {socket.protocol} {len(name) + 18} false 512"'
                log(system, f"[INFO] {socket.remote} - {len(responses)} {question} {response.code} qr,rd", 1)
        if system.once(lambda: _is_busy(system), "is busy"):
            system.compute(QUERIES_PER_NAME * CACHED)
        system.write("".join(each.encode() for each in responses), CONNECTION_FD)


def _is_busy(system: System) -> bool:
    """Return whether a query has to wait, or stands for many. Any other takes no noticeable time."""
    load, process = system.task.state.load, system.process
    return bool(load and load.waiting) or (process.weight > 1 and process.mode not in UNCOUNTED)


def answer(system: System, server: Server, type: str, asked: str) -> Response:
    """Return a server block's response."""
    name, renaming = rewrite_question(system, server["rewrites"], asked)
    response = (
        _from_hosts(server["hosts"], type, name)
        or _from_kubernetes(system, server["kubernetes"], type, name)
        or _forwarded(system, server, type, name)
    )
    if renaming == AUTO:
        records = [each._replace(name=asked) if each.name == name else each for each in response.answers]
    else:
        records = [each._replace(name=rewrite_answer(system, renaming, each.name)) for each in response.answers]
    return response._replace(answers=tuple(records))


def _from_hosts(hosts: Server | None, type: str, name: str) -> Response | None:
    if hosts is None or matching_zone(name, hosts["zones"]) is None:
        return None
    if name in hosts["addresses"]:
        return Response(
            NOERROR, tuple(Record(name, "A", each, HOSTS_TTL) for each in hosts["addresses"][name] if type == "A")
        )
    owners = [
        host for host, addresses in hosts["addresses"].items() if type == "PTR" and name in map(reverse_name, addresses)
    ]
    if owners:
        return Response(NOERROR, tuple(Record(name, "PTR", f"{host}.", HOSTS_TTL) for host in owners))
    return Response(SERVFAIL) if matching_zone(name, hosts["fallthrough"]) is None else None


def _from_kubernetes(system: System, plugin: Server | None, type: str, name: str) -> Response | None:
    if plugin is None or (zone := matching_zone(name, plugin["zones"])) is None:
        return None
    own = name if zone.endswith(".arpa") else ".".join(filter(None, (name.removesuffix(zone).rstrip("."), DOMAIN)))
    response = None
    if not published(system, "waiting"):
        with suppress(HostCallError):
            response = decode_response(system.host_call("dns/lookup", type=type, question=own))
    if response is None:
        return Response(SERVFAIL)
    if own.endswith(f".pod.{DOMAIN}") and not plugin["pods"]:
        response = Response(NXDOMAIN)
    if response.code == NXDOMAIN and matching_zone(name, plugin["fallthrough"]) is not None:
        return None
    records = (
        each._replace(name=name if each.name == own else each.name, ttl=plugin["ttl"]) for each in response.answers
    )
    return response._replace(answers=tuple(records))


def _forwarded(system: System, server: Server, type: str, name: str) -> Response:
    problem, needs_internet = "plugin/loop: no next plugin found", False
    for zone, excepted, addresses in server["forwards"]:
        if matching_zone(name, [zone]) is None or matching_zone(name, excepted) is not None:
            continue
        for address in addresses[:UPSTREAMS_TRIED]:
            try:
                return resolver.ask(system, address, [(type, name)], FORWARD_TIMEOUT)[0]
            except SystemCallError as error:
                why = "i/o timeout" if error.errno == Errno.ETIMEDOUT else f"read: {str(error).lower()}"
                problem, needs_internet = (
                    f"read udp {system.address}->{address}:53: {why}",
                    error.errno == Errno.ENETUNREACH,
                )
        break
    if "errors" in server["flags"]:
        log(system, f"[ERROR] plugin/errors: 2 {name}. {type}: {problem}", 1)
    return Response(SERVFAIL, needs_internet=needs_internet)
