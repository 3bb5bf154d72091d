"""Turns a Corefile into the configuration of its servers, which is JSON. Lists what the simulator does not act on."""

from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from core.linux.programs.coredns.corefile import CorefileError, Directive, parse, zone_of
from core.linux.programs.coredns.rewrite import Rule, parse_rule
from core.linux.programs.coredns.validation import check, is_host_entry, without_effect
from core.linux.programs.dns_messages import PORT, is_address
from core.linux.programs.servers.lifecycle import port_of

HEALTH_PORTS = {"health": 8080, "ready": 8181}
KUBEADM_CACHE_TTL = "30"
ZONES_MAX = 32  # in the keys of all server blocks

ReadResolvers = Callable[[str], Sequence[str] | None]
"""Returns the name servers in a file like /etc/resolv.conf, or None if there is no such file."""


@dataclass(slots=True)
class Server:
    """One server block. A zone has no final dot, so the root is the empty string.

    flags      the plugins without settings that it has: `errors`, `log`, `loop` and `reload`
    rewrites   see `rewrite.py`;  forwards  [zone, the zones excepted, the addresses]
    cache      its `zones`, and those in which it is disabled for `success` and for `denial`
    """

    zones: list[str]
    port: int
    flags: list[str] = field(default_factory=list)
    rewrites: list[Rule] = field(default_factory=list)
    hosts: dict[str, Any] | None = None
    kubernetes: dict[str, Any] | None = None
    forwards: list[list[Any]] = field(default_factory=list)
    cache: dict[str, list[str]] | None = None


def load(path: str, text: str, read_resolvers: ReadResolvers) -> dict[str, Any]:
    """Return `servers`, the `ports` of the health checks, and the `unused` directives. Raises CorefileError.

    `unused defaults` are those that kubeadm writes.
    """
    loader, blocks = _Loader(path, read_resolvers), parse(path, text)
    if sum(len(block.words) for block in blocks) > ZONES_MAX:
        raise CorefileError(f"cluster-viz: the server blocks of a Corefile can have at most {ZONES_MAX} zones")
    servers = [server for block in blocks for server in loader.servers(block)]
    addresses = [f"{zone}.:{server.port}" for server in servers for zone in server.zones]
    if repeated := next((each for index, each in enumerate(addresses) if each in addresses[:index]), ""):
        raise CorefileError(f"cannot serve dns://{repeated} - it is already defined")
    return {
        "servers": [asdict(each) for each in servers],
        "ports": loader.ports,
        "unused": [*loader.unused],
        "unused defaults": [*loader.unused_defaults],
    }


class _Loader:
    def __init__(self, path: str, read_resolvers: ReadResolvers) -> None:
        self.path, self.read_resolvers = path, read_resolvers
        self.ports: dict[str, int] = {}
        self.unused: dict[str, None] = {}
        self.unused_defaults: dict[str, None] = {}

    def servers(self, block: Directive) -> list[Server]:
        if block.name == "import" or block.name.startswith("("):
            self.unused["import"] = None
            return []
        zones: dict[int, list[str]] = {}
        for key in block.words:
            zone, has_port, port = key.removeprefix("dns://").removesuffix(",").partition(":")
            if has_port and not port_of(port):
                raise CorefileError(f"error inspecting server blocks: invalid port in {key}")
            zones.setdefault(port_of(port) or PORT, []).append(zone_of(zone))
        self._check(block.body)
        servers = [Server(names, port) for port, names in zones.items()]
        for server in servers:
            for directive in block.body:
                self._add(server, directive)
        return servers

    def _check(self, plugins: list[Directive]) -> None:
        seen = set()
        for directive in plugins:
            if check(self.path, directive).once and directive.name in seen:
                raise CorefileError(f"plugin/{directive.name}: this plugin can only be used once per Server Block")
            seen.add(directive.name)
            for name, is_default in without_effect(directive):
                (self.unused_defaults if is_default else self.unused)[name] = None

    def _add(self, server: Server, directive: Directive) -> None:
        name = directive.name
        if name in ("errors", "log", "loop", "reload"):
            server.flags.append(name)
            if directive.arguments:
                self.unused[f"the arguments of {name}"] = None
        elif name in HEALTH_PORTS:
            self.ports[name] = port_of("".join(directive.arguments[:1]).rpartition(":")[2]) or HEALTH_PORTS[name]
        elif name == "hosts":
            server.hosts = self._hosts(server, directive)
        elif name == "kubernetes":
            server.kubernetes = self._kubernetes(server, directive)
        elif name == "cache":
            server.cache = self._cache(server, directive)
        elif name == "forward":
            server.forwards.append(self._forward(directive))
        elif name == "rewrite":
            server.rewrites += self._rewrite(directive)

    def _cache(self, server: Server, directive: Directive) -> dict[str, list[str]]:
        ttl = "".join(filter(str.isdecimal, directive.arguments[:1]))
        (self.unused_defaults if ttl == KUBEADM_CACHE_TTL else self.unused)["the TTL of cache"] = None
        cache = {"zones": [*map(zone_of, directive.arguments[bool(ttl) :])] or server.zones}
        for kind, *zones in (each.arguments for each in directive.body if each.name == "disable"):
            cache[kind] = [*map(zone_of, zones or ["."])]
        return cache

    def _hosts(self, server: Server, directive: Directive) -> dict[str, Any]:
        entries, properties = filter(is_host_entry, directive.body), _properties(directive)
        if directive.arguments:
            self.unused["the file of hosts"] = None
        addresses: dict[str, list[str]] = {}
        for entry in entries:
            for name in entry.arguments:
                addresses.setdefault(zone_of(name), []).extend([entry.name] * is_address(entry.name))
        zones = [*map(zone_of, directive.arguments[1:])] or server.zones
        return {"zones": zones, "addresses": addresses, "fallthrough": _fallthrough(properties)}

    def _kubernetes(self, server: Server, directive: Directive) -> dict[str, Any]:
        properties = _properties(directive)
        pods, ttl = "".join(properties.get("pods", ["disabled"])), "".join(properties.get("ttl", ["5"]))
        if pods == "verified":
            self.unused["the verification of pods"] = None
        zones = [*map(zone_of, directive.arguments)] or server.zones
        return {"zones": zones, "fallthrough": _fallthrough(properties), "pods": pods != "disabled", "ttl": int(ttl)}

    def _forward(self, directive: Directive) -> list[Any]:
        addresses: list[str] = []
        for target in directive.arguments[1:]:
            host = target.rpartition("://")[2].partition(":")[0]
            if (found := [host] if is_address(host) else self.read_resolvers(target)) is None:
                raise CorefileError(f'plugin/forward: not an IP address or file: "{target}"')
            if is_address(host) and target not in (host, f"{host}:{PORT}"):
                self.unused["the protocol and port of forward"] = None
            addresses += found
        excepted = _properties(directive).get("except", [])
        return [zone_of(directive.arguments[0]), [*map(zone_of, excepted)], addresses]

    def _rewrite(self, directive: Directive) -> list[Rule]:
        words = directive.arguments[1:] if directive.arguments[:1] in (["stop"], ["continue"]) else directive.arguments
        words = words or [word for each in directive.body for word in each.words]
        if not words:
            raise CorefileError("plugin/rewrite: no rule type specified for rewrite")
        if words[0] not in ("name", "type", "class", "edns0", "ttl", "cname", "rcode"):
            raise CorefileError(f'plugin/rewrite: invalid rule type "{words[0]}"')
        if words[0] != "name":
            self.unused[f"rewrite {words[0]}"] = None
            return []
        if directive.arguments[:1] == ["continue"]:
            self.unused["rewrite continue"] = None
        if "value" in words[4:]:
            self.unused["rewrite answer value"] = None
        return [parse_rule(words[1:])]


def _properties(directive: Directive) -> dict[str, list[str]]:
    return {each.name: each.arguments for each in directive.body}


def _fallthrough(properties: dict[str, list[str]]) -> list[str]:
    """Return the zones in which a name that is not found goes on to the next plugin."""
    return [*map(zone_of, properties["fallthrough"] or ["."])] if "fallthrough" in properties else []
