"""Passes one HTTP request from a simulated connection to the API's ASGI application."""

import asyncio
import logging
from typing import Any

from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.incoming import BODY_MAX
from core.lib.kube.streams import STDOUT, End, Output
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.programs import http

logger = logging.getLogger(__name__)


class HttpConnection:
    """A `core.lib.kube.streams.Connection` that closes after the response."""

    def __init__(self, application: KubernetesApplication) -> None:
        self._application = application
        self._received = ""
        self._requests: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
        self._output: asyncio.Queue[Output | End] = asyncio.Queue(1)
        self._task: asyncio.Task[None] | None = None

    async def write(self, data: bytes) -> None:
        """Collect the request, and start to respond when it is complete."""
        if self._task is not None:
            return
        self._received += from_bytes(data)
        try:
            http.check_size(self._received, BODY_MAX + http.HEAD_MAX)
            if (request := http.parse_request(self._received)) is not None:
                self._task = asyncio.create_task(self._respond(request))
        except http.HttpError as error:
            self._task = asyncio.create_task(self._reject(error.status))

    def close_input(self) -> None:
        """Reject a request that is still incomplete."""
        self._task = self._task or asyncio.create_task(self._reject(400))

    async def read(self) -> Output | End:
        """Wait for the next part of the response."""
        if isinstance(item := await self._output.get(), End):
            self._output.put_nowait(item)
        return item

    def close(self) -> None:
        """End the response, such as a watch."""
        if self._task is not None:
            self._task.cancel()

    async def _respond(self, request: http.Request) -> None:
        scope = {
            "type": "http",
            "method": request.method,
            "raw_path": to_bytes(request.target),
            "query_string": to_bytes(request.query),
            "headers": [(to_bytes(name).lower(), to_bytes(value)) for name, value in request.headers],
        }
        self._requests.put_nowait({"type": "http.request", "body": to_bytes(request.body)})
        try:
            await self._application(scope, self._requests.get, self._send)
        except Exception:
            logger.exception("A request through kubectl proxy failed")
        await self._output.put(End())

    async def _reject(self, status: int) -> None:
        await self._output.put(Output(STDOUT, to_bytes(http.Response(status).encode())))
        await self._output.put(End())

    async def _send(self, message: Any) -> None:
        data = message.get("body", b"")
        if message["type"] == "http.response.start":
            fields = (name.title() + b": " + value for name, value in message["headers"])
            data = b"\r\n".join(
                [to_bytes(http.Response(message["status"]).line), *fields, b"Connection: close\r\n\r\n"]
            )
        if data:
            await self._output.put(Output(STDOUT, data))
