"""A call that failed. The kernel reports these, and the journal counts them."""

import re
from enum import StrEnum
from typing import NamedTuple

from core.lib.kube.server_reasons import ServerReason
from core.lib.kube.stops import DETAIL_MAX, Stop

TEXT_MAX, MESSAGE_MAX = 253, 4096
DENIAL = re.compile(
    r'User "([^"]+)" cannot (\w+) resource "([^"/]+)(/[^"]+)?" in API group "([^"]*)"(?: in the namespace "([^"]+)")?'
)
ABSOLUTE = "absolute"
HOST = re.compile(r"\r\nhost: *([^\s:]+)", re.IGNORECASE)
STATUS_MESSAGE = re.compile(r'"message": ?"((?:[^"\\]|\\.)*)')
PATH = re.compile(r"\w+ (/[^\s?]*)")


class Cause(StrEnum):
    """Why a call failed."""

    NONE = ""  # a typed call has succeeded
    NO_SUCH_NAME = "no-such-name"
    NO_INTERNET = "no-internet"
    DNS_ERROR = "dns-error"
    DNS_TIMEOUT = "dns-timeout"
    FORBIDDEN = "forbidden"
    REFUSED = "refused"
    DROPPED = "dropped"
    NO_RULE = "no-rule"
    NO_TLS = "no-tls"
    BAD_CERTIFICATE = "bad-certificate"
    NO_RESPONSE = "no-response"
    UNAUTHORIZED = "unauthorized"
    HTTP_ERROR = "http-error"
    WRONG_PASSWORD = "wrong-password"
    NO_SUCH_USER = "no-such-user"
    NO_SUCH_DATABASE = "no-such-database"
    NO_DISRUPTION = "no-disruption"
    REJECTED = "rejected"  # an error reply in another protocol than HTTP
    COMMAND_FAILED = "command-failed"  # of `kubectl run -i`; `status` is its exit code


CONNECTIONS = (Cause.REFUSED, Cause.DROPPED, Cause.NO_TLS, Cause.NO_RESPONSE, Cause.HTTP_ERROR)
LOOKUPS = (Cause.NO_SUCH_NAME, Cause.NO_INTERNET, Cause.DNS_ERROR, Cause.DNS_TIMEOUT)


class FailedCall(NamedTuple):
    """Calls that failed in the same way. Objects are given as `namespace/name`, and `client` is empty outside the cluster.

    target  the looked-up name, the API resource, the Service, or the host and path; it can come from a Secret
    port    the port of `pod`, or the port that the client asked for if the call led to no Pod
    policy  the NetworkPolicies that dropped the calls, separated by commas
    verb    that of an API request; the wrong variable of a database login; `ABSOLUTE` for a lookup without search domains
    is_exec the caller is a command of `kubectl exec` or of the workstation, and not a container's own program
    via     the Ingress or Gateway that chose the Service, as `Kind/namespace/name`
    source  the client's address as `policy` saw it;  address  the destination, if it is no Pod
    path    what `pod` was asked for, or the host and path if a proxy itself responded with `status`
    groups  those of `user`, one on each line, if the request came from outside a Pod
    reason, about, detail, place, container   the fields of the `ServerReason`, if the server gave one
    stop    the `Stop` that ended the call, unless a server in a Pod did;  stop_detail  can come from a Secret
    request the encoded `TypedRequest` of a typed call, if a copy of the cluster can repeat it
    """

    client: str
    cause: str
    target: str
    pod: str = ""
    port: int = 0
    policy: str = ""
    user: str = ""
    verb: str = ""
    namespace: str = ""
    calls: int = 0
    is_exec: bool = False
    via: str = ""
    source: str = ""
    address: str = ""
    status: int = 0
    path: str = ""
    groups: str = ""
    protocol: str = "tcp"
    node: str = ""  # on which a typed command ran
    reason: str = ""
    about: str = ""
    detail: str = ""
    place: str = ""
    container: str = ""
    stop: str = ""
    stop_detail: str = ""
    request: str = ""

    @property
    def led_nowhere(self) -> bool:
        """Whether this is a connection that met no Service, Pod, proxy or policy."""
        has_object = self.target or self.pod or self.via or self.policy
        return self.cause in (Cause.REFUSED, Cause.DROPPED) and not has_object

    @property
    def is_incidental(self) -> bool:
        """Whether a working program can make such calls: a ping, a datagram, or a check of a port that it does not need."""
        is_wrong_address = self.protocol == "tcp" and self.stop in (Stop.UNKNOWN_ADDRESS, Stop.UNUSED_POD_ADDRESS)
        return self.protocol == "icmp" or (self.led_nowhere and not self.is_exec and not is_wrong_address)

    @property
    def server_reason(self) -> ServerReason | None:
        """Why the server did not serve the call, if it gave a reason."""
        return ServerReason(self.reason, self.about, self.detail, self.place, self.container) if self.reason else None

    def with_reason(self, given: ServerReason) -> FailedCall:
        """Return the call with a server's reason."""
        kind, about, detail, place, container = given
        return self._replace(reason=kind, about=about, detail=detail, place=place, container=container)


def denied_call(client: str, message: str) -> FailedCall | None:
    """Return the call that an API error, as text or JSON, reports as unauthorized. Return None for any other error."""
    found = DENIAL.search(message[:MESSAGE_MAX].replace('\\"', '"'))
    if found is None:
        return None
    user, verb, resource, subresource, group, namespace = (each[:TEXT_MAX] for each in found.groups(""))
    target = f"{resource}.{group}".rstrip(".") + subresource
    return FailedCall(client, Cause.FORBIDDEN, target, user=user, verb=verb, namespace=namespace)


def message_in(body: str) -> str:
    """Return the message of an API error in JSON, or the first line of any other response."""
    found = STATUS_MESSAGE.search(body[:MESSAGE_MAX])
    message = found[1].replace('\\"', '"') if found else body.strip().partition("\n")[0]
    return message.strip()[:DETAIL_MAX]


def request_path(request: str) -> str:
    """Return the path of an HTTP request without its query, or nothing for other data."""
    found = PATH.match(request[:TEXT_MAX])
    return found[1] if found else ""


def unrouted_call(client: str, request: str, status: int = 404, pod: str = "") -> FailedCall:
    """Return the call for a request that an Ingress controller or a Gateway rejects. `pod` runs that proxy."""
    host = HOST.search(request[:MESSAGE_MAX])
    url = ((host[1].lower() if host else "") + (request_path(request) or "/"))[:TEXT_MAX]
    if status == 404:
        return FailedCall(client, Cause.NO_RULE, url, pod)
    return FailedCall(client, Cause.HTTP_ERROR, "", status=status, path=url)
