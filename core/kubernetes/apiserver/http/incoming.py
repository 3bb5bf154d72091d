"""The HTTP request type that this package uses, so that handlers do not depend on ASGI."""

import os
import uuid
from collections.abc import Sequence
from dataclasses import dataclass, field

from core.lib.apimachinery.decode import BODY_BYTES_MAX, TOO_LARGE
from core.lib.kube.errors import TooLarge

BODY_MAX = BODY_BYTES_MAX


def too_large() -> TooLarge:
    """Return the error for a request body whose declared or actual size exceeds the limit."""
    return TooLarge(TOO_LARGE.format(limit=BODY_MAX))


@dataclass(slots=True)
class Incoming:
    """One HTTP request with its whole body. `headers` are as ASGI gives them: lower-case names, bytes. `certificate` is what
    the client showed when it connected, in PEM; TLS has seen that it is good."""

    method: str
    raw_path: bytes
    query_string: bytes
    headers: Sequence[tuple[bytes, bytes]]
    body: bytes = b""
    certificate: str = ""
    is_websocket: bool = False
    audit_id: str = field(default_factory=lambda: str(uuid.UUID(bytes=os.urandom(16), version=4)))
    accepts_chunks: bool = False  # whether a long list can be a stream
    delay: float = 0.0  # wall seconds that its response waits for an overloaded API server; set after authentication
    student_cluster: int | None = None  # the ID of the cluster, if its student's exam can refuse or end this request
    credentials_revoked: float | None = None  # that cluster's field when the request arrived

    def header(self, name: bytes) -> str:
        """The first header of that name, or an empty string."""
        for key, value in self.headers:
            if key == name:
                return value.decode("latin-1")
        return ""

    def all_headers(self, name: bytes) -> list[str]:
        """Return every value of a repeatable header, such as `Impersonate-Group`."""
        return [value.decode("latin-1") for key, value in self.headers if key == name]
