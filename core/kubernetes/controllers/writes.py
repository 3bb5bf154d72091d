"""Sends a controller's writes to objects that another client may have deleted in the meantime."""

from collections.abc import Sequence

from core.kubernetes.client import Client
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.requests import Request


async def send_ignoring_not_found(client: Client, requests: Sequence[Request]) -> None:
    """Send the requests in one batch, if there are any. Raises the first API error other than NotFound."""
    for response in await client.batch(requests) if requests else ():
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response
