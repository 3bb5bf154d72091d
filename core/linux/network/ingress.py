"""The simulated ingress controller's proxy: chooses the backend of an HTTP request, as ingress-nginx does.

The host selects the rules: an exact host first, then a wildcard, then the rules without a host. Among their paths, the
longest wins. If one Ingress of a host has `rewrite-target` or `use-regex`, all paths of that host are regular expressions.
"""

import random
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import NamedTuple
from urllib.parse import quote

from core.lib.kube import ingress_nginx, unreadable
from core.lib.kube.aliases import aliases_of
from core.lib.kube.ingress_annotations import FALSE, TRUE, is_canary
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES, REWRITE_TARGET, USE_REGEX, is_backend_port, is_served
from core.lib.kube.objects import Key, Obj, annotations_of, key_of
from core.linux.kernel.encoding import from_text
from core.linux.network import ingress_rules
from core.linux.network.objects import SLICES, Objects, slices_by_service
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import REASONS, Request, Response
from core.linux.programs.patterns import PERL, TOO_SLOW, PatternError, compile_bounded

DEFAULT_BACKEND = "(default)"  # in the index of hosts
MATCH_SECONDS, SLOW_PATTERNS_MAX, TARGET_MAX = 0.01, 256, 8192
CAPTURE = re.compile(r"\$([1-9])")
NGINX_REASONS = {503: "Service Temporarily Unavailable", 504: "Gateway Time-out"}
PAGE = (
    "<html>\r\n<head><title>{0}</title></head>\r\n<body>\r\n<center><h1>{0}</h1></center>\r\n"
    "<hr><center>nginx (simulated by cluster-viz)</center>\r\n</body>\r\n</html>\r\n"
)


class Backend(NamedTuple):
    """A port of the Service `namespace/name`, by name or number, and the request target that it gets.

    `via` is the Ingress or Gateway that chose it, as `Kind/namespace/name`. The annotations of `ingress` apply.
    """

    service: str
    port: str | int
    target: str
    via: str = ""
    ingress: Obj | None = None


class Proxy:
    """Routes by the Ingresses among `objects`. It remembers the regular expressions that took too long."""

    def __init__(self, objects: Objects) -> None:
        self.objects = objects
        self.flags: ingress_nginx.Flags = {}
        self._slow: set[str] = set()

    def with_flags(self, flags: ingress_nginx.Flags) -> Proxy:
        """Return the proxy of an installed controller. The built-in one has no flags."""
        proxy = copy(self)
        proxy.flags = flags
        return proxy

    @property
    def config(self) -> Mapping[str, str]:
        """The data of the controller's ConfigMap."""
        return (self.named_by("configmap", "configmaps") or {}).get("data") or {}

    def named_by(self, flag: str, resource: str) -> Obj | None:
        """Return the object that a flag names as `namespace/name`."""
        namespace, _, name = self.flags.get(flag, "").partition("/")
        return self.objects.get(resource, namespace, name) if name else None

    def find_class(self, name: str) -> Obj | None:
        """Return an IngressClass."""
        return self.objects.get(INGRESS_CLASSES, "", name)

    def serves(self, ingress: Obj) -> bool:
        """Return whether an Ingress belongs to this controller."""
        if self.flags:
            return not ingress_nginx.why_ignored(self.flags, ingress, self.find_class)
        return is_served(ingress, self.find_class, aliases_of(self.objects.get))

    def choose(self, request: Request, *, is_tls: bool, draw: random.Random | None = None) -> Backend | Response:
        """Return where a request goes, or the proxy's own response. Without `draw`, it goes to no canary."""
        host = request.header("Host").lower().partition(":")[0]
        if (not host and request.version == "HTTP/1.1") or not request.target.startswith("/"):
            return page(400)
        if len(request.target) > TARGET_MAX:
            return page(414)
        pattern, ingresses = self.rules_for(host)
        try:
            backend = self._match(pattern, ingresses, request, draw) or self.default_backend(ingresses, request.target)
        except TimeoutError:
            return notice(TOO_SLOW)
        except NotImplementedError as gap:
            return notice(f"{gap} is not simulated")
        owner = backend.ingress if backend else next(iter(ingresses), None)
        if owner is not None and not is_tls and self._needs_tls(owner, host):
            return page(308, ("Location", f"https://{host}{request.target}"))
        if backend is None and not pattern and request.path == "/healthz":
            return Response(200)
        return backend or page(404)

    def rules_for(self, host: str) -> tuple[str, list[Obj]]:
        """Return the `host` of the only rules that count for a request's host, and the Ingresses that have them."""
        return next(((each, found) for each in (*host_patterns(host), "") if (found := self._serving(each))), ("", []))

    def match_path(self, entry: Obj, asked: str, *, is_regex: bool) -> Sequence[str] | None:
        """Return the groups that an entry of `paths` captures, or None if it does not match. Raises TimeoutError."""
        path = from_text(entry.get("path") or "/")
        return self._search(path, asked) if is_regex else compare_path(path, entry, asked)

    def tls_of(self, host: str) -> tuple[str, Obj] | None:
        """Return the namespace and the `tls` entry that covers a host."""
        for pattern in host_patterns(host):
            for ingress in self._serving(pattern):
                for entry in ingress["spec"].get("tls") or ():
                    if set(host_patterns(host)) & set(entry.get("hosts") or ()):
                        return key_of(ingress).namespace, entry
        return None

    def endpoints(self, backend: Backend) -> list[tuple[str, int]]:
        """Return the addresses and ports of a backend's ready endpoints. The proxy does not use the cluster IP."""
        service = self.objects.get("services", *Key.parse(backend.service))
        ports = (service["spec"].get("ports") or ()) if service is not None else ()
        names = [each.get("name", "") for each in ports if is_backend_port(each, backend.port)][:1]
        return sorted(
            (endpoint["addresses"][0], port["port"])
            for piece in self.objects.find(SLICES, slices_by_service, backend.service)
            for port in piece.get("ports") or ()
            if (port.get("name") or "") in names and port.get("port")
            for endpoint in piece.get("endpoints") or ()
            if (endpoint.get("conditions") or {}).get("ready") is not False and is_address(endpoint["addresses"][0])
        )

    def backends_for(self, route: str, *, is_exact: bool) -> Iterator[Backend]:
        """Yield the backends of the rules that have the same host and path. Only the first gets requests."""
        host = route.partition("/")[0]
        for path, entry, ingress in _paths(host, self._serving(host)):
            if host + path == route and (entry.get("pathType") == "Exact") == is_exact:
                yield _backend(ingress, entry["backend"], path)

    def _serving(self, host: str, *, canaries: bool = False) -> list[Obj]:
        """The oldest Ingress wins a conflict."""
        found = self.objects.find(INGRESSES, _by_host, host)
        served = unreadable.select(lambda each: is_canary(each) == canaries and self.serves(each), found)
        return sorted(served, key=lambda each: each["metadata"].get("creationTimestamp", ""))

    def _match(
        self, host: str, ingresses: Sequence[Obj], request: Request, draw: random.Random | None
    ) -> Backend | None:
        is_regex = uses_regex(ingresses)
        paths = sorted(_paths(host, ingresses), key=lambda each: (-len(each[0]), each[1].get("pathType") != "Exact"))
        for path, entry, ingress in paths:
            groups = self.match_path(entry, request.path, is_regex=is_regex)
            if groups is not None:
                target = from_text(annotations_of(ingress).get(REWRITE_TARGET, ""))
                rewritten = _rewrite(target, groups, request) if target and target != path else request.target
                main = _backend(ingress, entry["backend"], rewritten)
                return self._canary_or(main, host, entry, request, draw) if draw else main
        return None

    def _canary_or(self, main: Backend, host: str, entry: Obj, request: Request, draw: random.Random) -> Backend:
        """Only the oldest canary of a path counts, and only while it has endpoints. It inherits the main annotations."""
        offered = _paths(host, self._serving(host, canaries=True))
        found = next((each for each in offered if each[1] | {"backend": entry["backend"]} == entry), None)
        if found is None or main.ingress is None:
            return main
        canary = _backend(found[2], found[1]["backend"], main.target)._replace(ingress=main.ingress)
        session = ingress_rules.session_of(ingress_rules.settings_of(main.ingress, {}), request)
        for backend in (main, canary) if session else ():
            if any(ingress_rules.session_key(address) == session for address, _ in self.endpoints(backend)):
                return backend
        settings = ingress_rules.settings_of(found[2], {})
        is_chosen = self.endpoints(canary) and ingress_rules.prefers_canary(settings, request, draw, self._contains)
        return canary if is_chosen else main

    def default_backend(self, ingresses: Sequence[Obj], target: str) -> Backend | None:
        """Return where a request goes that matches no path of these Ingresses."""
        for each in (*ingresses, *self._serving(DEFAULT_BACKEND)):
            if each["spec"].get("defaultBackend"):
                return _backend(each, each["spec"]["defaultBackend"], target)
        service = self.named_by("default-backend-service", "services")
        if service is None or not service["spec"].get("ports"):
            return None
        return Backend(str(key_of(service)), service["spec"]["ports"][0]["port"], target)

    def _needs_tls(self, ingress: Obj, host: str) -> bool:
        settings = ingress_rules.settings_of(ingress, self.config)
        is_forced = settings.get("force-ssl-redirect") in TRUE
        return is_forced or (settings.get("ssl-redirect") not in FALSE and self.tls_of(host) is not None)

    def _contains(self, pattern: str, text: str) -> bool:
        return self._search(f".*?(?:{pattern})", text, ignores_case=False) is not None

    def _search(self, pattern: str, path: str, *, ignores_case: bool = True) -> Sequence[str] | None:
        if pattern in self._slow or len(self._slow) >= SLOW_PATTERNS_MAX:
            raise TimeoutError
        try:
            found = compile_bounded(pattern, PERL, ignores_case).match(path, timeout=MATCH_SECONDS)
        except PatternError:
            return None
        except TimeoutError, MemoryError:
            self._slow.add(pattern)
            raise TimeoutError from None
        return None if found is None else found.groups("")


def forwarded(request: Request, target: str, client: str, request_id: str, *, is_tls: bool) -> Request:
    """Return the request as the backend gets it."""
    scheme, host = "https" if is_tls else "http", request.header("Host")
    added = {
        "Host": host,
        "X-Request-ID": request.header("X-Request-ID", request_id),
        "X-Real-IP": client,
        "X-Forwarded-For": client,
        "X-Forwarded-Host": host,
        "X-Forwarded-Port": "443" if is_tls else "80",
        "X-Forwarded-Proto": scheme,
        "X-Forwarded-Scheme": scheme,
        "X-Scheme": scheme,
    }
    if original := request.header("X-Forwarded-For"):
        added["X-Original-Forwarded-For"] = original
    replaced = {name.lower() for name in added}
    kept = (each for each in request.headers if each[0].lower() not in replaced)
    return replace(request, target=target, headers=(*added.items(), *kept))


def page(status: int, *headers: tuple[str, str]) -> Response:
    """Return one of nginx's own pages."""
    reason = NGINX_REASONS.get(status) or REASONS[status]
    return Response(status, (("Content-Type", "text/html"), *headers), PAGE.format(f"{status} {reason}"), reason)


def notice(message: str, status: int = 500) -> Response:
    """Return a response that names a limit of the simulator."""
    return Response(status, (("Content-Type", "text/plain"),), f"cluster-viz: {message}\n")


def uses_regex(ingresses: Iterable[Obj]) -> bool:
    """Return whether the paths of a host, which these Ingresses share, are regular expressions."""
    return any(each.get(REWRITE_TARGET) or each.get(USE_REGEX) in TRUE for each in map(annotations_of, ingresses))


def host_patterns(host: str) -> list[str]:
    """Return the values of a rule's `host` that match a host."""
    return [host, f"*.{host.partition('.')[2]}"] if host and host != DEFAULT_BACKEND else []


def _by_host(ingress: Obj) -> Iterable[str]:
    spec = ingress.get("spec") or {}
    hosts = {rule.get("host", "") for rule in spec.get("rules") or ()}
    return hosts | {DEFAULT_BACKEND} if spec.get("defaultBackend") else hosts


def _paths(host: str, ingresses: Iterable[Obj]) -> Iterator[tuple[str, Obj, Obj]]:
    return unreadable.chain_each(lambda ingress: _paths_in(ingress, host), ingresses)


def _paths_in(ingress: Obj, host: str) -> Iterator[tuple[str, Obj, Obj]]:
    for rule in ingress["spec"].get("rules") or ():
        for entry in (rule.get("http") or {}).get("paths") or () if rule.get("host", "") == host else ():
            yield from_text(entry.get("path") or "/"), entry, ingress


def compare_path(path: str, entry: Obj, asked: str) -> Sequence[str] | None:
    """Return no groups if the path matches, and otherwise None."""
    match entry.get("pathType"):
        case "Exact":
            is_match = asked == path
        case "Prefix":
            is_match = f"{asked}/".startswith(f"{path.rstrip('/')}/")
        case _:
            is_match = asked.startswith(path)
    return () if is_match else None


def _rewrite(target: str, groups: Sequence[str], request: Request) -> str:
    padded = [*groups, *[""] * 9]
    path = CAPTURE.sub(lambda found: padded[int(found[1]) - 1], target[:256])[:TARGET_MAX]
    path = quote(path, "/?&=:@!$'()*+,;", "latin-1") or "/"
    return f"{path}{'&' if '?' in path else '?'}{request.query}" if request.query else path


def _backend(ingress: Obj, backend: Obj, target: str) -> Backend:
    """A `resource` backend leads to no Service, and so has no endpoints."""
    service = backend.get("service") or {}
    port = service.get("port") or {}
    name = f"{key_of(ingress).namespace}/{service.get('name', '')}"
    return Backend(name, port.get("name") or port.get("number", 0), target, f"Ingress/{key_of(ingress)}", ingress)
