"""What a typed call asked for, so that a copy of the cluster can repeat it.

It never holds a password, a token, a query string, a body, or a header other than Host. Like the target of a failed call,
its host and path can come from a Secret, so never show them.
"""

import json
import re
from typing import NamedTuple, Self

CLIENTS = frozenset({"curl", "dig", "host", "nc", "netcat", "nslookup", "ping", "telnet", "wget"})
ENCODED_MAX, HEAD_MAX = 6000, 4096
REQUEST_LINE = re.compile(r"([A-Z]{3,7}) (/[^\s?]*)(\?\S*)? HTTP/1\.[01]\r?\n")
HEADER = re.compile(r"^([\w-]+): *(.*?)\r?$", re.MULTILINE)
CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
ROUTINE_HEADERS = frozenset({"host", "user-agent", "accept", "accept-encoding", "connection"})
READING_METHODS = ("GET", "HEAD")
TOKEN_FILE = "/var/run/secrets/kubernetes.io/serviceaccount/token"


class TypedRequest(NamedTuple):
    """A lookup of `host`. With a `port`, it is also a TCP connection, and with a `method` or a `user`, a request or a login.

    address      where the client connects without asking the cluster's DNS
    container    in which the client ran
    authority    the Host header
    trusted      the certificates that a client which `verifies` trusts, in PEM
    uses_token   the request has the token of the Pod's ServiceAccount
    password_in  the variable that holds the login's password, in the client's container or else in `password_pod`
    pod          the Pod of a `kubectl port-forward`, as `namespace/name`;  service, service_port  what that command named
    is_partial   the call had more than this: a query string, a body, credentials or other headers
    """

    host: str
    port: int = 0
    address: str = ""
    container: str = ""
    method: str = ""
    path: str = ""
    authority: str = ""
    is_tls: bool = False
    verifies: bool = False
    trusted: str = ""
    follows_redirects: bool = False
    uses_token: bool = False
    user: str = ""
    password_in: str = ""
    password_pod: str = ""
    pod: str = ""
    service: str = ""
    service_port: str = ""
    is_partial: bool = False

    def encode(self) -> str:
        """Return the fields that are set as JSON, or nothing if they are too long."""
        text = json.dumps({name: value for name, value in self._asdict().items() if value}, separators=(",", ":"))
        return text if len(text) <= ENCODED_MAX else ""

    @classmethod
    def decode(cls, text: str) -> Self | None:
        """Return the request that `encode` has turned into `text`, or None. An imported file can hold any text."""
        try:
            fields = {"host": "", **json.loads(text)}
        except ValueError, TypeError, RecursionError:
            return None
        is_valid = all(type(value) is cls.__annotations__.get(name) for name, value in fields.items())
        return cls(**fields) if is_valid else None

    def with_message(self, message: str, token: str = "") -> TypedRequest:
        """Add what can be kept of an HTTP request, if `message` starts with one. `token` is that of the client's Pod."""
        head, _, body = message[:HEAD_MAX].partition("\r\n\r\n")
        if (line := REQUEST_LINE.match(head + "\n")) is None:
            return self
        method, path, query = line.groups()
        headers = {name.lower(): value for name, value in HEADER.findall(head)}
        uses_token = bool(token) and method in READING_METHODS and headers.get("authorization") == f"Bearer {token}"
        omitted = headers.keys() - ROUTINE_HEADERS - ({"authorization"} if uses_token else set())
        return self._replace(
            method=method,
            path=path,
            authority=headers.get("host", ""),
            uses_token=uses_token,
            is_partial=self.is_partial or bool(query or body or omitted),
        )


def certificates_in(text: str) -> str:
    """Return the certificates in PEM text, without a private key that it may also have."""
    return "\n".join(CERTIFICATE.findall(text))


def is_client(command: str) -> bool:
    """Return whether a command names a program that you run to make one call."""
    return command.rpartition("/")[2] in CLIENTS
