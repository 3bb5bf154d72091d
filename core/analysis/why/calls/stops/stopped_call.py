"""A stopped call as its explanation reads it, and the sentence that states each stop."""

from dataclasses import dataclass
from functools import cached_property

from core.analysis.references.calls import last_version
from core.analysis.why.answer import Answer, Clause, answer, fails
from core.analysis.why.calls.connections import UNCONNECTED
from core.analysis.why.policies import caller_name
from core.analysis.why.view import View
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.stops import QUOTING, Stop
from core.lib.language import marked, tr
from core.linux.kernel.interfaces import UDP
from core.linux.network.objects import ListedObjects

FACTS: dict[str, str] = {
    Stop.UNKNOWN_ADDRESS: marked("{caller} called {address}, but no Service, Pod or node had this address"),
    Stop.UNUSED_POD_ADDRESS: marked(
        "The call went to {address}, but no Pod had this address. A Pod loses its address when it is deleted"
    ),
    Stop.NO_INTERNET: marked(
        "No Service, Pod or node has the address {address}, and the simulated cluster has no internet access"
    ),
    Stop.POD_FROM_OUTSIDE: marked(
        "{address} is the address of the Pod {name}. A Pod's address works only inside the cluster"
    ),
    Stop.CLUSTER_IP_FROM_OUTSIDE: marked(
        "{address} is the cluster IP of the Service {name}. A cluster IP works only inside the cluster"
    ),
    Stop.SERVICE_PING: marked(
        "The Service {name} does not respond to ping: no machine has its address, and its rules match only its ports"
    ),
    Stop.NO_SERVICE_RULE: marked("The node had no rule for port {port}/{protocol} of the Service {service}"),
    Stop.NO_ENDPOINTS: marked("The Service {service} had no ready endpoint, so the node refused the connection"),
    Stop.NO_LOCAL_ENDPOINTS: marked(
        "The Service {service} had the traffic policy Local, and no ready Pod on the node {detail}"
    ),
    Stop.FIREWALL: marked("An iptables rule stopped the call: {detail}"),
    Stop.LOOP: marked("The call went in a circle: an endpoint led back to a Service or a proxy instead of a server"),
    Stop.POLICY: marked("The NetworkPolicy {policy} dropped the call"),
    Stop.CLOSED_PORT: marked("{pod} refused the connection, because no process listened on port {port}"),
    Stop.LOOPBACK_ONLY: marked("{pod} refused the connection, because it listened only on {detail}"),
    Stop.OTHER_PROTOCOL: marked(
        "{caller} used {protocol} for port {port} of {pod}, whose server had that port only for {other_protocol}"
    ),
    Stop.CLOSED_LOCALHOST: marked("{caller} called localhost, where no process listened on port {port}"),
    Stop.CLOSED_FORWARDED_PORT: marked("kubectl port-forward connected to port {port} of {pod}, which was closed"),
    Stop.CLOSED_NODE_PORT: marked("No Service, Pod or process used port {port} of the node {detail}"),
    Stop.CLOSED_BUILTIN_PORT: marked("The server at {address} had no port {port}/{protocol}. It listened on {detail}"),
    Stop.BACKLOG_FULL: marked("{pod} reset the connection, because its queue was full. Its capacity is an estimate"),
    Stop.NOT_ACCEPTING: marked(
        "{pod} accepted no connections, because it simulated a slow start or a hang (start-seconds, unhealthy-after)"
    ),
    Stop.NODE_DOWN: marked("The call needed the node {detail}, which was down"),
    Stop.PARTITION: marked("The network link between {one} and {other} was partitioned"),
    Stop.IMPAIRMENT: marked("An injected fault stopped the call"),
    Stop.RANDOM_ADDRESS: marked("An injected DNS fault answered the lookup with the random address {address}"),
    Stop.PAUSED_DAEMON: marked("The call reached {detail}, which was paused"),
    Stop.API_SERVER_DOWN: marked("The API server was not running"),
    Stop.DEAD_CONNECTION: marked("{caller} reused an open connection to {pod}, whose node it could no longer reach"),
    Stop.NOT_FORWARDED: marked(
        "Nothing listened on port {port} of the workstation: no kubectl port-forward or kubectl proxy was running for it"
    ),
    Stop.CLOSED_DOCKER_PORT: marked(
        "Docker forwarded port {port} to port {detail} of the container, where no server accepted the connection"
    ),
    Stop.FORWARDED_POD_GONE: marked(
        "kubectl port-forward stays with the Pod that it chose at its start, and {pod} had been deleted or had ended"
    ),
    Stop.FORWARDED_TLS: marked(
        "The client started TLS, which the simulator does not pass through a forwarded port. A real cluster does"
    ),
    Stop.PROXY_TLS: marked("The client started TLS, but kubectl proxy serves only plain HTTP"),
    Stop.DOCKER_TLS: marked(
        "The client started TLS, which the simulator does not pass to a published port. Docker itself does"
    ),
    Stop.KUBELET_UNREACHABLE: marked(
        "kubectl port-forward needs the kubelet and the container runtime of {detail}, and could not reach them"
    ),
    Stop.NO_PROXY_PORT: marked("The API server's proxy found no ready endpoint for this port of the Service {service}"),
    Stop.PLAIN_PORT: marked("{caller} started TLS, but reached a port that serves no TLS"),
    Stop.TLS_PORT: marked("{caller} sent plain HTTP to a port that expects TLS"),
    Stop.UNTRUSTED_ISSUER: marked("The client rejects the server's certificate, because it does not trust its issuer"),
    Stop.SELF_SIGNED: marked("The client rejects the server's certificate, because it is self-signed"),
    Stop.WRONG_HOST_NAME: marked("The client rejects the server's certificate, because it is valid only for {detail}"),
    Stop.EXPIRED_CERTIFICATE: marked("The client rejects the server's certificate, because it has expired"),
    Stop.NO_ROUTE: marked("No rule of an Ingress or an HTTPRoute matched the request, so the proxy responded with 404"),
    Stop.NO_BACKEND: marked("The request matched a rule, but the proxy had no ready endpoint for its backend"),
    Stop.SOURCE_RANGE: marked("The ingress controller rejected the request because of the client's IP address"),
    Stop.LOGIN_REQUIRED: marked("The Ingress requires a login, and the request had no valid user name and password"),
    Stop.AUTH_SERVICE: marked("The Ingress asked the Service in its auth-url, which responded with an error"),
    Stop.INVALID_ACCESS_SETTING: marked(
        "The ingress controller rejected the request, because it could not use the Ingress's access settings"
    ),
    Stop.BODY_TOO_LARGE: marked("The proxy rejected the request's body as too large"),
    Stop.MALFORMED_REQUEST: marked("The proxy rejected the request as malformed or too long, with HTTP {status}"),
    Stop.BUILTIN_RESPONSE: marked("{server} responded to {path} with HTTP {status}: “{detail}”"),
    Stop.NOT_SIMULATED: marked("The call met a limit of the simulator: {detail}"),
    Stop.COMMAND_EXITED: marked("The command of the Pod {caller} exited with code {status}"),
    Stop.COMMAND_NOT_STARTED: marked("The command of the Pod {caller} could not be started: {detail}"),
    Stop.POD_NOT_STARTED: marked("The Pod {caller} was deleted before its container had started"),
}
"""Each reports what happened to the call, so it stays true after the cluster has changed."""


@dataclass(frozen=True)
class StoppedCall:
    """A call that has a `stop`. `caller` is the last version of its Pod, or stands for a client that is no Pod."""

    view: View
    call: FailedCall
    caller: Obj

    @cached_property
    def objects(self) -> ListedObjects:
        """The current objects, as the network reads them."""
        return ListedObjects(self.view.objects.all)

    @property
    def server(self) -> Obj | None:
        """The Pod that the call led to, if it still exists."""
        return self.view.objects.get("pods", *self.call.pod.partition("/")[::2])

    @property
    def service_key(self) -> str:
        """The Service that the call was for. A failed lookup has it only in its detail."""
        has_service = self.call.stop in (Stop.NO_ENDPOINTS, Stop.NO_SERVICE_RULE)
        return self.call.target or (self.call.stop_detail if has_service else "")

    @property
    def service(self) -> Obj | None:
        """That Service, if it still exists."""
        return self.view.objects.get("services", *self.service_key.partition("/")[::2])

    @cached_property
    def detail(self) -> str:
        """The stop's detail, without what either Pod has taken from Secrets."""
        secrets, detail = self.view.secrets, self.call.stop_detail
        if self.call.stop in QUOTING:
            return secrets.masked_output(self.caller, detail)
        server = last_version(self.view, self.call.pod)
        return secrets.masked(self.caller, secrets.masked(server, detail) if server else detail)

    @cached_property
    def values(self) -> dict[str, str]:
        """The placeholders of `FACTS`."""
        call, masked = self.call, self.view.secrets.masked
        address, service = masked(self.caller, call.address), _name_in(self.service_key)
        one, _, other = (each.removeprefix("node/") for each in call.stop_detail.partition(" "))
        return {
            "caller": caller_name(self.caller),
            "address": address,
            "port": masked(self.caller, call.port),
            "protocol": call.protocol.upper(),
            "other_protocol": "TCP" if call.protocol == UDP else "UDP",
            "path": masked(self.caller, call.path) or "/",
            "status": str(call.status),
            "pod": _name_in(call.pod or call.client),
            "service": service,
            "server": service or address,
            "policy": call.policy.replace(",", ", "),
            "detail": self.detail or "–",
            "name": _name_in(call.stop_detail),
            "one": one,
            "other": other,
        }

    def text(self, message: str, **more: object) -> str:
        """Translate a message that has placeholders of `values`."""
        return tr(message, **self.values | more)

    def fact(self, subject: str = "") -> Clause:
        """Return the clause for what stopped the call. `subject` is the panel that shows it."""
        pod = self.call.pod if self.server else self.call.client
        is_there = self.view.objects.get("pods", *pod.partition("/")[::2]) is not None
        return fails(self.text(FACTS[self.call.stop]), subject or (f"pod/{pod}" if is_there else ""))

    def explained(self, *more: Clause, advice: str = "", subject: str = "", because: str = "") -> Answer:
        """Return an answer that starts with what stopped the call."""
        return answer(UNCONNECTED, self.fact(subject)._replace(advice=advice), *more, because=because)


def _name_in(key: str) -> str:
    return key.rpartition("/")[2]
