"""Sets the condition Available of the stored APIServices, as the API server's aggregator does.

It runs in the worker, because only the worker can tell whether a connection reaches a Pod.
"""

import random
from collections.abc import Callable
from math import inf

from core.kubernetes.client import Agenda, Reconciler
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.apiservices import AVAILABLE, LOCAL, METRICS_SERVICE, NOT_PROXIED
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import NOT_TLS
from core.lib.kube.objects import Obj, clone, key_of
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.resources import API_SERVICES
from core.lib.kube.times import timestamp
from core.lib.kube.webhooks import DEADLINE_EXCEEDED, post_to
from core.linux.kernel import sockets
from core.linux.kernel.errors import Errno
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.tables import KernelTables
from core.linux.network.ingress import Backend
from core.linux.network.objects import SLICES
from core.simulator.engine.nodes.network import ClusterNetwork
from core.simulator.engine.nodes.webhook_connection import trust_error
from core.simulator.engine.nodes.webhook_routes import Unresolved, find_route

CHECK_SECONDS, RETRY_SECONDS, SETTLE_SECONDS = 30, 5, 0.2
PASSED, FAILED = "Passed", "FailedDiscoveryCheck"


class ApiServiceChecks:
    """`send` puts a request into the next batch. A cluster without stored APIServices has no timer."""

    def __init__(
        self,
        network: ClusterNetwork,
        kernel: KernelTables,
        agenda: Agenda[Reconciler],
        now: Callable[[], float],
        send: Callable[[Request, Callable[[], object]], None],
    ) -> None:
        self._network, self._kernel, self._agenda, self._now, self._send = network, kernel, agenda, now, send
        self._due = inf
        self._is_watching = False

    def follow(self) -> None:
        """Start to watch, and check again because the state of a node or link has changed."""
        for resource in () if self._is_watching else (API_SERVICES, "services", SLICES):
            self._network.informers(resource).add_event_handler(self._on_change)
        self._is_watching = True
        self._check_in(SETTLE_SECONDS)

    def _on_change(self, event: WatchEvent) -> None:
        self._check_in(SETTLE_SECONDS)

    def _check_in(self, seconds: float) -> None:
        if self._network.informers(API_SERVICES).objects and (due := self._now() + seconds) < self._due:
            self._due = due
            self._agenda.at(due, lambda: self._check_all() if due == self._due else None)

    def _check_all(self) -> None:
        self._due = inf
        for obj in sorted(self._network.informers(API_SERVICES), key=key_of):
            reason, message = self._check(obj) if obj["spec"].get("service") else LOCAL
            status = str(reason in (PASSED, LOCAL[0]))
            self._report(obj, new_condition(AVAILABLE, status, timestamp(self._now()), reason, message))
            self._check_in(RETRY_SECONDS if reason == FAILED else CHECK_SECONDS)

    def _report(self, obj: Obj, available: Obj) -> None:
        current = (obj.get("status") or {}).get("conditions")
        if (conditions := with_condition(current, available)) != current:
            body = clone(obj | {"status": {"conditions": conditions}})
            request = Request("update", API_SERVICES, "", key_of(obj).name, "status", body=body, user=APISERVER)
            self._send(request, lambda: self._check_in(RETRY_SECONDS))

    def _check(self, obj: Obj) -> tuple[str, str]:
        """Return the condition's reason and message."""
        namespace, name, port = (obj["spec"]["service"][field] for field in ("namespace", "name", "port"))
        service, subject = self._network.objects.get("services", namespace, name), f'service/{name} in "{namespace}"'
        if service is None:
            return "ServiceNotFound", f"{subject} is not present"
        names = [each.get("name", "") for each in service["spec"].get("ports") or () if each["port"] == port]
        if not names:
            return "ServicePortError", f"{subject} is not listening on port {port}"
        if not self._network.servers.proxy.endpoints(Backend(f"{namespace}/{name}", port, "")):
            return "MissingEndpoints", f'endpointslices for {subject} have no addresses with port name "{names[0]}"'
        if error := self._connection_error(obj["spec"]):
            return FAILED, error
        return PASSED, "all checks passed" if key_of(obj).name == METRICS_SERVICE else NOT_PROXIED

    def _connection_error(self, spec: Obj) -> str:
        post = post_to(spec, RETRY_SECONDS, "")
        try:
            address, route = find_route(self._network, post, random.Random(0))
        except Unresolved as error:
            return str(error)
        pod = self._kernel.pods.get(route.pod) if route.error is None else None
        found = sockets.find_listener(self._kernel, pod, TCP, route.address, route.port) if pod else None
        if found is not None and found[1].tls:
            why = "" if spec.get("insecureSkipTLSVerify") else trust_error(post, *found, self._now())
        elif found is not None:
            why = NOT_TLS
        else:
            why = (
                DEADLINE_EXCEEDED
                if route.error == Errno.ETIMEDOUT
                else f"dial tcp {address}: connect: connection refused"
            )
        url = f"https://{address}/apis/{spec.get('group', '')}/{spec['version']}"
        return why and f'failing or missing response from {url}: Get "{url}": {why}'
