"""Compares a `routes` goal with the choices of the simulator's own proxies."""

from collections.abc import Iterator
from functools import cache

from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_ready, workload_of
from core.lib.language import noted
from core.linux.network.gateway import GatewayProxy
from core.linux.network.gateway_filters import REDIRECTS, host_of
from core.linux.network.ingress import Backend, Proxy
from core.linux.network.objects import ListedObjects
from core.linux.programs.http import Request, Response
from core.teaching.exercise_format.access.route_requests import distinct_requests
from core.teaching.exercise_format.access.route_rules import RouteGoal, RouteRule
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.exercise_format.access.workloads import workload_key

NO_GATEWAY = noted("The Gateway {name} has no working listener on port {port}.")
WRONG_BACKEND = noted("The request {request} goes to port {port} of the Service {name}.")
NO_ENDPOINTS = noted("The request {request} goes to a backend without ready endpoints.")
WRONG_STATUS = noted("The request {request} gets the status {status}.")
WRONG_TARGET = noted("The request {request} is redirected or rewritten to {target}.")


def route_difference(goal: RouteGoal, state: AccessState) -> str:
    """Return a `noted` sentence about a request that is routed wrongly, or an empty string. Raises TooComplex."""
    return next(filter(None, _Comparison(goal, state).differences()), "")


class _Comparison:
    def __init__(self, goal: RouteGoal, state: AccessState) -> None:
        self.goal, self.namespace = goal, state.namespace
        self.list_objects = cache(state.current)
        self.objects = ListedObjects(self.list_objects)
        self.ingress_proxy, self.gateway_proxy = Proxy(self.objects), GatewayProxy(self.objects)

    def differences(self) -> Iterator[str]:
        namespace, _, name = self.goal.gateway.rpartition("/")
        gateway = self.objects.get(GATEWAYS, namespace or self.namespace, name) if name else None
        listeners = self.gateway_proxy.listeners(gateway, self.goal.port) if gateway else []
        if name and not listeners:
            yield NO_GATEWAY.format(name=name, port=self.goal.port)
            return
        for request in distinct_requests(self.goal, self.list_objects):
            rule = next((each for each in self.goal.rules if each.matches(request)), None)
            if rule is None or rule.ignore:
                continue
            for outcome in self._outcomes(gateway, listeners, request):
                if isinstance(outcome, Response):
                    yield _response_difference(rule, request, outcome)
                else:
                    yield self._backend_difference(rule, request, outcome)

    def _outcomes(self, gateway: Obj | None, listeners: list[Obj], request: Request) -> list[Backend | Response]:
        if gateway is None:
            return [self.ingress_proxy.choose(request, is_tls=True)]
        choices = self.gateway_proxy.all_choices(gateway, listeners, request)
        return [each if isinstance(each, Response) else each.backend for each in choices]

    def _backend_difference(self, rule: RouteRule, request: Request, backend: Backend) -> str:
        if not (endpoints := self.ingress_proxy.endpoints(backend)):
            return NO_ENDPOINTS.format(request=_describe(request))
        if not self._is_expected(rule, backend, endpoints):
            return WRONG_BACKEND.format(request=_describe(request), port=backend.port, name=backend.service)
        if backend.target != request.target and not rule.rewrites:
            return WRONG_TARGET.format(request=_describe(request), target=backend.target)
        return ""

    def _is_expected(self, rule: RouteRule, backend: Backend, endpoints: list[tuple[str, int]]) -> bool:
        namespace = rule.namespace or self.namespace
        if rule.status or any(rule.target_port not in (0, port) for _, port in endpoints):
            return False
        if rule.service:
            return backend.service == f"{namespace}/{rule.service}"
        pods = self.objects.find("pods", _ready_by_workload, workload_key(rule.workload, namespace))
        return {address for address, _ in endpoints} == {pod["status"].get("podIP") for pod in pods}


def _ready_by_workload(pod: Obj) -> list[str]:
    return [workload_of(pod)] if is_ready(pod) and not is_deleting(pod) else []


def _response_difference(rule: RouteRule, request: Request, response: Response) -> str:
    if response.status != rule.status:
        return WRONG_STATUS.format(request=_describe(request), status=response.status)
    location = response.header("Location")
    if rule.status in REDIRECTS and location != f"https://{host_of(request)}{request.target}":
        return WRONG_TARGET.format(request=_describe(request), target=location)
    return ""


def _describe(request: Request) -> str:
    headers = "".join(f" ({name}: {value})" for name, value in request.headers if name != "Host")
    return f"{request.method} {host_of(request)}{request.target}{headers}"
