"""Container logs over a WebSocket: the server sends the text as messages and ignores what the client sends.

Reference: apimachinery `pkg/util/httpstream/wsstream/stream.go`.
"""

from base64 import b64encode
from collections.abc import MutableMapping, Sequence
from typing import Any

from core.kubernetes.apiserver.http.streams.socket import Send
from core.lib.kube.errors import BadRequest

BINARY, BASE64 = "binary.k8s.io", "base64.binary.k8s.io"
UNSUPPORTED = f"none of the requested WebSocket protocols is supported; use {BINARY} or {BASE64}"


def choose_protocol(offered: Sequence[str]) -> str | None:
    """The first supported subprotocol. A client that offers none gets binary messages. Raises BadRequest."""
    chosen = next((protocol for protocol in offered if protocol in (BINARY, BASE64)), None)
    if offered and chosen is None:
        raise BadRequest(UNSUPPORTED)
    return chosen


def as_messages(send: Send, protocol: str | None) -> Send:
    """Adapt `send` so that an HTTP response completes the handshake and travels as WebSocket messages."""

    async def write(chunk: bytes) -> None:
        content = {"text": b64encode(chunk).decode()} if protocol == BASE64 else {"bytes": chunk}
        await send({"type": "websocket.send", **content})

    async def adapted(message: MutableMapping[str, Any]) -> None:
        if message["type"] == "http.response.start":
            await send({"type": "websocket.accept", "subprotocol": protocol})
            await write(b"")  # Kubernetes sends an empty message first
            return
        if message["body"]:
            await write(message["body"])
        if not message.get("more_body"):
            await send({"type": "websocket.close", "code": 1000})

    return adapted
