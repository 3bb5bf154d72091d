"""The simulated proxy of a Gateway: chooses the listener, the HTTPRoute rule and the backend of a request.

The most specific listener for the host gets the request. Among its routes, the most specific hostname wins, then an exact
path, a regular expression, the longest prefix, a method, the most headers, the most query parameters, the oldest route,
and its first rule.
"""

import random
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from core.lib.kube import gateways, unreadable
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS, specs
from core.lib.kube.gateways.classes import is_own_gateway
from core.lib.kube.gateways.listeners import attach, covers, gateway_of, specificity, working_listeners
from core.lib.kube.gateways.references import Lookup, Problem, backend_problem, target_of
from core.lib.kube.gateways.specs import ROUTE, items_of, raw_field, read, spec_field
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.unreadable import ControlFlow
from core.linux.kernel.encoding import from_text, to_text
from core.linux.network.gateway_filters import apply_filters, host_of, modified
from core.linux.network.ingress import MATCH_SECONDS, SLOW_PATTERNS_MAX, TARGET_MAX, Backend
from core.linux.network.objects import Objects, by_namespace
from core.linux.network.policy import Peer
from core.linux.network.servers import GATEWAY
from core.linux.network.topology import Server
from core.linux.programs.http import REASONS, Request, Response
from core.linux.programs.patterns import PERL, TOO_SLOW, PatternError, compile_bounded

MATCHES_MAX, PATTERNS_MAX = 1024, 64  # for one request
PATH_TYPES = {"Exact": 2, "RegularExpression": 1}
TEXT = (("Content-Type", "text/plain"),)


class Choice(NamedTuple):
    """A backend, the request that it gets, and the header modifiers for its response."""

    backend: Backend
    request: Request
    response_modifiers: list[Obj]


@dataclass(frozen=True, slots=True)
class InvalidBackend(Response):
    """The response for a Service that a route names but cannot use. `service` is its `namespace/name`."""

    service: str = ""


class Candidate(NamedTuple):
    """One of the `matches` of a rule. `rule` is as it is stored, and the greatest `rank` wins."""

    rank: tuple[Any, ...]
    route: Obj
    rule: Any
    match: Obj


class TooMuchWork(ControlFlow):
    """The routes of a host are past a limit. The message says which."""


def gateway_at(objects: Objects, address: str) -> Obj | None:
    """Return the Gateway to which the simulated controller has given an address."""
    if address not in gateways.ADDRESSES:
        return None
    for gateway in sorted(objects.find(GATEWAYS, specs.addresses_of, address), key=specs.age_order):
        if is_own_gateway(objects.get, gateway):
            return gateway
    return None


def served_listeners(objects: Objects) -> Iterator[tuple[Obj, Obj]]:
    """Yield each Gateway of the simulated controller with each of its working listeners, the oldest Gateway first."""
    for gateway in sorted(objects.find(GATEWAYS, _with_address, ""), key=specs.age_order):
        if is_own_gateway(objects.get, gateway):
            yield from ((gateway, listener) for listener in working_listeners(_lookup(objects), gateway))


def listener_behind_pod(objects: Objects, port: int, host: str, *, is_tls: bool) -> tuple[Obj | None, int]:
    """Return the Gateway and its port for a request to a controller's Pod, whose ports can differ from the listeners'."""
    matching = [
        (gateway, listener["port"])
        for gateway, listener in served_listeners(objects)
        if (listener["protocol"] == "HTTPS") == is_tls and covers(listener["hostname"], host)
    ]
    return min(matching, key=lambda each: each[1] != port) if matching else (None, port)


def _with_address(gateway: Obj) -> list[str]:
    return [""] if any(specs.addresses_of(gateway)) else []


def server_at(objects: Objects, address: str) -> Server | None:
    """Return the proxy at an address. NetworkPolicies see it as a Pod in the namespace of its Gateway."""
    if (gateway := gateway_at(objects, address)) is None:
        return None
    namespace, name = key_of(gateway)
    meta = {"namespace": namespace, "name": name, "labels": {gateways.GATEWAY_NAME: name}}
    ports = frozenset(("tcp", each["port"]) for each in working_listeners(_lookup(objects), gateway))
    return Server(GATEWAY, ports, Peer(address, {"metadata": meta, "spec": {"containers": []}}))


def page(status: int, message: str = "") -> Response:
    """Return one of the proxy's own responses."""
    return Response(status, TEXT, f"{status} {message or REASONS[status]} (Gateway simulated by cluster-viz)\n")


class GatewayProxy:
    """Routes by the Gateway API objects among `objects`. It remembers the regular expressions that took too long."""

    def __init__(self, objects: Objects) -> None:
        self.objects = objects
        self.lookup = _lookup(objects)
        self._slow: set[str] = set()

    def listeners(self, gateway: Obj, port: int) -> list[Obj]:
        """Return the working listeners on a port, the most specific hostname first."""
        found = (each for each in working_listeners(self.lookup, gateway) if each["port"] == port)
        return sorted(found, key=lambda each: specificity(each["hostname"]), reverse=True)

    def secret(self, gateway: Obj, listeners: Iterable[Obj], host: str) -> Obj | None:
        """Return the Secret with the certificate for a TLS server name."""
        for listener in listeners:
            if covers(listener["hostname"], host):
                return self.objects.get("secrets", *target_of(gateway, listener["tls"]["certificateRefs"][0]))
        return None

    def choose(
        self, gateway: Obj, port: int, request: Request, client: str, draw: random.Random, *, is_tls: bool
    ) -> Choice | Response:
        """Return where a request from the address `client` goes, or the proxy's own response."""
        host, listeners = host_of(request), self.listeners(gateway, port)
        if (not host and request.version == "HTTP/1.1") or not request.target.startswith("/"):
            return page(400)
        if len(request.target) > TARGET_MAX:
            return page(414)
        if listeners and is_tls != (listeners[0]["protocol"] == "HTTPS"):
            return page(400)
        found = self._find(gateway, listeners, request)
        if isinstance(found, Response):
            return found
        candidate, listener = found
        backends = _backends(candidate)
        chosen = draw.choices(backends, [each["weight"] for each in backends])[0] if backends else None
        return self._apply(candidate, _forwarded(request, client, listener), listener, chosen)

    def all_choices(self, gateway: Obj, listeners: list[Obj], request: Request) -> list[Choice | Response]:
        """Return a result for each backend that a valid request can draw. `listeners` are those of its port."""
        found = self._find(gateway, listeners, request)
        if isinstance(found, Response):
            return [found]
        candidate, listener = found
        choices = [self._apply(candidate, request, listener, each) for each in _backends(candidate)]
        return choices or [self._apply(candidate, request, listener, None)]

    def _find(self, gateway: Obj, listeners: list[Obj], request: Request) -> tuple[Candidate, Obj] | Response:
        host = host_of(request)
        listener = next((each for each in listeners if covers(each["hostname"], host)), None)
        try:
            found = self._best(self._candidates(gateway, listener, host), request) if listener else None
        except TooMuchWork as error:
            return page(500, str(error))
        except NotImplementedError as gap:
            return page(500, f"{gap} is not simulated")
        return page(404) if listener is None or found is None else (found, listener)

    def _apply(self, found: Candidate, request: Request, listener: Obj, chosen: Obj | None) -> Choice | Response:
        rule = read(found.rule, {"filters": [specs.FILTER]})
        filters = [*rule["filters"], *(chosen["filters"] if chosen else ())]
        modifiers = [each["responseHeaderModifier"] for each in filters if each["type"] == "ResponseHeaderModifier"]
        result = apply_filters(filters, request, found.match["path"]["value"], listener)
        if isinstance(result, Response):
            for modifier in modifiers:
                result = replace(result, headers=modified(result.headers, modifier))
            return result
        if chosen is None or (chosen["group"], chosen["kind"]) != ("", "Service"):
            return page(500)
        service = str(target_of(found.route, chosen))
        if backend_problem(self.lookup, found.route, chosen):
            return InvalidBackend(500, TEXT, page(500).body, service=service)
        return Choice(Backend(service, chosen["port"], result.target), result, modifiers)

    def _candidates(self, gateway: Obj, listener: Obj, host: str) -> Iterator[Candidate]:
        key = str(key_of(gateway))
        routes = sorted(self.objects.find(HTTP_ROUTES, _by_gateway, key), key=specs.age_order)
        return unreadable.chain_each(lambda route: self._candidates_in(route, gateway, listener, host), routes)

    def _candidates_in(self, route: Obj, gateway: Obj, listener: Obj, host: str) -> Iterator[Candidate]:
        key = str(key_of(gateway))
        names = [each for each in spec_field(route, ROUTE, "hostnames") or [""] if covers(each, host)]
        parents = (each for each in spec_field(route, ROUTE, "parentRefs") if gateway_of(route, each) == key)
        if not names or all(
            isinstance(attach(self.lookup, route, each, gateway, [listener]), Problem) for each in parents
        ):
            return
        hostname = max(map(specificity, (*names, listener["hostname"])))
        for rule in items_of(raw_field(route, "spec", "rules")):
            for stored in items_of(read(rule, {}).get("matches")) or [{}]:
                match = read(stored, specs.MATCH)
                path = PATH_TYPES.get(match["path"]["type"], 0), len(match["path"]["value"])
                rank = hostname, path, bool(match["method"]), len(match["headers"]), len(match["queryParams"])
                yield Candidate(rank, route, rule, match)

    def _best(self, candidates: Iterable[Candidate], request: Request) -> Candidate | None:
        best, patterns, parameters = None, 0, request.parameters
        for count, candidate in enumerate(candidates):
            match = candidate.match
            pairs: list[tuple[Obj, str | None]] = [
                (match["path"], request.target.partition("?")[0]),
                *((each, _header(request, each["name"])) for each in match["headers"]),
                *((each, parameters.get(each["name"])) for each in match["queryParams"]),
            ]
            patterns += sum(each["type"] == "RegularExpression" for each, _ in pairs)
            if count >= MATCHES_MAX or patterns > PATTERNS_MAX:
                raise TooMuchWork(f"A host can have {MATCHES_MAX} matches and {PATTERNS_MAX} regular expressions")
            is_better = (best is None or candidate.rank > best.rank) and match["method"] in ("", request.method)
            if is_better and all(value is not None and self.compare(each, value) for each, value in pairs):
                best = candidate
        return best

    def compare(self, comparison: Obj, value: str) -> bool:
        """Return whether a path, header or parameter of a request matches. Raises TooMuchWork."""
        wanted = comparison["value"]
        if comparison["type"] == "PathPrefix":
            return f"{value}/".startswith(f"{wanted.rstrip('/')}/")
        if comparison["type"] != "RegularExpression":
            return value == from_text(wanted)
        if wanted in self._slow or len(self._slow) >= SLOW_PATTERNS_MAX:
            raise TooMuchWork(TOO_SLOW)
        try:
            return compile_bounded(wanted, PERL, False).fullmatch(to_text(value), timeout=MATCH_SECONDS) is not None
        except PatternError:
            return False
        except TimeoutError, MemoryError:
            self._slow.add(wanted)
            raise TooMuchWork(TOO_SLOW) from None


def _backends(candidate: Candidate) -> list[Obj]:
    rule = read(candidate.rule, {"backendRefs": [specs.BACKEND]})
    return [each for each in rule["backendRefs"] if each["weight"] > 0]


def _lookup(objects: Objects) -> Lookup:
    return Lookup(objects.get, lambda namespace: objects.find(REFERENCE_GRANTS, by_namespace, namespace))


def _by_gateway(route: Obj) -> Iterable[str]:
    return {gateway_of(route, each) for each in spec_field(route, ROUTE, "parentRefs")}


def _header(request: Request, name: str) -> str | None:
    values = [value for each, value in request.headers if each.lower() == name.lower()]
    return ",".join(values) if values else None


def _forwarded(request: Request, client: str, listener: Obj) -> Request:
    clients = ",".join(filter(None, (_header(request, "X-Forwarded-For"), client)))
    added = (("X-Forwarded-For", clients), ("X-Forwarded-Proto", listener["protocol"].lower()))
    kept = (each for each in request.headers if each[0].lower() not in ("x-forwarded-for", "x-forwarded-proto"))
    return replace(request, headers=(*kept, *added))
