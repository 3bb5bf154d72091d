"""A call that failed before an application could serve it. The kernel reports these, and the journal counts them."""

import re
from enum import StrEnum
from typing import NamedTuple

TEXT_MAX, MESSAGE_MAX = 253, 4096
DENIAL = re.compile(
    r'User "([^"]+)" cannot (\w+) resource "([^"/]+)(/[^"]+)?" in API group "([^"]*)"(?: in the namespace "([^"]+)")?'
)
HOST = re.compile(r"\r\nhost: *([^\s:]+)", re.IGNORECASE)
PATH = re.compile(r"\w+ (/[^\s?]*)")


class Cause(StrEnum):
    """Why a call failed."""

    NO_SUCH_NAME = "no-such-name"
    NO_INTERNET = "no-internet"
    DNS_ERROR = "dns-error"
    DNS_TIMEOUT = "dns-timeout"
    FORBIDDEN = "forbidden"
    REFUSED = "refused"
    DROPPED = "dropped"
    NO_RULE = "no-rule"
    WRONG_PASSWORD = "wrong-password"
    NO_SUCH_USER = "no-such-user"
    NO_SUCH_DATABASE = "no-such-database"
    NO_DISRUPTION = "no-disruption"


class FailedCall(NamedTuple):
    """Calls that failed in the same way. Objects are given as `namespace/name`, and `client` is empty outside the cluster.

    target  the looked-up name, the API resource, the Service, or the host and path; it can come from a Secret
    port    the port of `pod`, or the port that the client asked for if the call led to no Pod
    policy  the NetworkPolicies that dropped the calls, separated by commas
    verb    that of an API request; for a database login, the variable with the wrong value, if the program has one
    is_exec the caller is a command of `kubectl exec`, and not the container's own program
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


def denied_call(client: str, message: str) -> FailedCall | None:
    """Return the call that an API error, as text or JSON, reports as unauthorized. Return None for any other error."""
    found = DENIAL.search(message[:MESSAGE_MAX].replace('\\"', '"'))
    if found is None:
        return None
    user, verb, resource, subresource, group, namespace = (each[:TEXT_MAX] for each in found.groups(""))
    target = f"{resource}.{group}".rstrip(".") + subresource
    return FailedCall(client, Cause.FORBIDDEN, target, user=user, verb=verb, namespace=namespace)


def unrouted_call(client: str, request: str) -> FailedCall:
    """Return the call for an HTTP request that matches no rule of an Ingress controller or a Gateway."""
    host, path = HOST.search(request[:MESSAGE_MAX]), PATH.match(request)
    target = (host[1].lower() if host else "") + (path[1] if path else "/")
    return FailedCall(client, Cause.NO_RULE, target[:TEXT_MAX])
