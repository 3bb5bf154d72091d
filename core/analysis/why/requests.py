"""Requests as the journal has them. One that waited has two entries there, and is one request."""

from collections.abc import Iterable

from core.analysis.why.view import Past
from core.journal.events import RequestAnswered


def each_once[Request: Past[RequestAnswered]](requests: Iterable[Request]) -> list[Request]:
    """Leave out the entry of a waiting request if another entry has its response."""
    found = list(requests)
    answered = {request.event.of for request in found}
    return [request for request in found if not (request.event.waits and request.seq in answered)]
