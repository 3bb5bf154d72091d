"""Serves a request at an ingress controller: the built-in one, or that of a Pod of ingress-nginx."""

import random
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import NamedTuple

from core.lib.kube.ingress_annotations import TRUE
from core.linux.kernel.interfaces import Forward, Reply, Route
from core.linux.kernel.limits import STRING_MAX
from core.linux.network import ingress
from core.linux.network import ingress_rules as rules
from core.linux.network.ingress import Backend, Proxy, page
from core.linux.network.ingress_access import Access, variables_of
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import (
    HEAD_MAX,
    Headers,
    HttpError,
    Request,
    Response,
    parse_partial_request,
    parse_request,
)
from core.linux.programs.servers.lifecycle import format_time
from core.linux.programs.servers.web import LOG_TIME

BODY_MAX = STRING_MAX - HEAD_MAX
LINE_MAX = 1024
INVALID_RANGE = "{key} in the controller's ConfigMap is invalid; a real controller would fail to reload"
TOO_LARGE = f"a request must be smaller than {STRING_MAX >> 20} MiB in the simulator"


class Client(NamedTuple):
    """A client's address, whether it uses TLS, and whether the port expects that."""

    address: str
    is_tls: bool
    expects_tls: bool


@dataclass(frozen=True, slots=True)
class IngressServer:
    """`connect(backend, session)` returns the route to an endpoint, and the status to respond with if it fails."""

    proxy: Proxy
    client: Client
    connect: Callable[[Backend, str], tuple[Route, int]]
    draw: random.Random

    def respond(self, data: str, subresponse: str) -> Reply | Forward | None:
        """Respond to what the client has sent, or return None to wait for more."""
        if self.client.is_tls != self.client.expects_tls:
            return Reply(page(400).encode())
        try:
            complete = parse_request(data)
            request = complete or parse_partial_request(data)
        except HttpError as error:
            return Reply(page(error.status).encode())
        if request is None:
            return None
        result = self._serve(request, subresponse, is_complete=complete is not None)
        return Reply(result.encode(request.method)) if isinstance(result, Response) else result

    def _serve(self, request: Request, subresponse: str, *, is_complete: bool) -> Response | Forward | None:
        backend = self.proxy.choose(request, is_tls=self.client.is_tls, draw=self.draw)
        if isinstance(backend, Response) and backend.status != 404:
            return backend
        owner = (backend.ingress if isinstance(backend, Backend) else None) or {"metadata": {}}
        settings = rules.settings_of(owner, self.proxy.config)
        size = len(request.body) if request.header("Transfer-Encoding") else int(request.header("Content-Length") or 0)
        if rules.is_too_large(settings, size):
            return page(413)
        if isinstance(backend, Response):
            return backend
        if not is_complete:
            return ingress.notice(TOO_LARGE, 413) if size > BODY_MAX else None
        variables = variables_of(request, self._address_of(request), is_tls=self.client.is_tls)
        if redirect := rules.redirect_of(settings, request.path):
            return page(redirect[0], ("Location", rules.expand(redirect[1], variables)))
        if request.method == "OPTIONS" and (cors := rules.cors_headers(settings, request)):
            return Response(204, cors)
        if key := rules.invalid_range(self.proxy.config):
            return ingress.notice(INVALID_RANGE.format(key=key), 503)
        access = Access(self.proxy.objects, owner, settings, request, variables, subresponse)
        result = access.check()
        if isinstance(result, Backend):
            return self._authenticate(result, access)
        return result or self._forward(backend, access)

    def _address_of(self, request: Request) -> str:
        claimed = request.header("X-Forwarded-For").partition(",")[0].strip()
        is_trusted = self.proxy.config.get("use-forwarded-headers") in TRUE and is_address(claimed)
        return claimed if is_trusted else self.client.address

    def _authenticate(self, service: Backend, access: Access) -> Forward:
        changes = {
            "X-Original-URL": rules.expand("$scheme://$http_host$request_uri", access.variables),
            "X-Original-Method": access.request.method,
            "Content-Length": "",
            "Transfer-Encoding": "",
        }
        passed = replace(self._passed(access, service.target, list(changes.items())), method="GET", body="")
        return Forward(self.connect(service, "")[0], passed.encode(), page(500).encode(), is_subrequest=True)

    def _forward(self, backend: Backend, access: Access) -> Forward:
        settings, request = access.settings, access.request
        route, status = self.connect(backend, rules.session_of(settings, request))
        names = {"upstream-vhost": "Host", "x-forwarded-prefix": "X-Forwarded-Prefix"}
        changes = [(header, settings[name]) for name, header in names.items() if name in settings]
        passed = self._passed(access, backend.target, [*changes, *access.passed_headers()])
        cors = rules.cors_headers(settings, request)
        cookies = rules.session_headers(settings, request, route.address) if route.error is None else ()
        added = [f"{name}: {value}" for name, value in (*cors, *cookies)]
        removed = [name.lower() for name, _ in cors]
        return Forward(route, passed.encode(), page(status).encode(request.method), removed, added)

    def _passed(self, access: Access, target: str, changes: Headers) -> Request:
        client, request_id = access.variables["remote_addr"], f"{self.draw.getrandbits(128):032x}"
        passed = ingress.forwarded(access.request, target, client, request_id, is_tls=self.client.is_tls)
        changed = {name.lower() for name, _ in changes}
        kept = [each for each in passed.headers if each[0].lower() not in changed]
        return replace(passed, headers=[*kept, *(each for each in changes if each[1])])


def access_log(client: Client, data: str, time: float, reply: Reply | Forward) -> list[str]:
    """Return the parts of a request's log line that precede and follow the status and size of its response."""
    line = data[:LINE_MAX].partition("\n")[0].strip()
    route = reply.route if isinstance(reply, Forward) else Route()
    endpoint = f"{route.address}:{route.port}" if route.address else "-"
    before = f'{client.address} - - [{format_time(time, LOG_TIME)}] "{line}"'
    return [before, f"[{route.service.replace('/', '-')}] {endpoint}"]
