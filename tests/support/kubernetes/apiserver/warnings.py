"""Sends a request to the API server, and collects its warnings."""

from core.lib.kube.requests import ADMIN, Request


def send(world, *arguments, **more):
    """Return the answer to a request, and its warnings."""
    request = Request(*arguments, user=ADMIN, **more)
    (answer,) = world.host.transport.execute([request])
    return answer, request.warnings
