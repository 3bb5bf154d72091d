"""Loads an address as a browser does: finds the host, asks for HTML, and follows redirects."""

from dataclasses import dataclass, replace
from enum import Enum, auto
from http import HTTPStatus

from core.analysis.readmodel.cluster_view import Objects
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.page_addresses import PageAddress
from core.lib.kube.streams import PREVIEW_BYTES_MAX, Preview
from core.linux.kernel.errors import Errno
from core.linux.programs.http import END_OF_HEAD, HttpError, Request, Response, parse_response
from core.web.dashboard.browser.names import destination_of
from core.web.dashboard.browser.transport import Reply, Send

REDIRECTS_MAX = 5
REDIRECTS = (
    *(HTTPStatus.MOVED_PERMANENTLY, HTTPStatus.FOUND, HTTPStatus.SEE_OTHER),
    *(HTTPStatus.TEMPORARY_REDIRECT, HTTPStatus.PERMANENT_REDIRECT),
)
HEADERS = (("User-Agent", "Mozilla/5.0 (cluster-viz)"), ("Accept", "text/html,application/xhtml+xml,*/*;q=0.8"))


class Problem(Enum):
    """Why a load has no response to show."""

    NAME_NOT_FOUND = auto()
    REFUSED = auto()
    TIMED_OUT = auto()
    UNREACHABLE = auto()
    CLOSED = auto()
    NO_TLS = auto()
    NOT_HTTP = auto()
    NO_RESPONSE = auto()
    TOO_MANY_REDIRECTS = auto()


PROBLEMS: dict[int, Problem] = {
    Errno.ECONNREFUSED: Problem.REFUSED,
    Errno.ETIMEDOUT: Problem.TIMED_OUT,
    Errno.ECONNRESET: Problem.CLOSED,
}


@dataclass(frozen=True, slots=True)
class Load:
    """The last request of a load. It has either a `response` or a `problem`. Objects are given as `namespace/name`.

    is_internal  it went to a cluster IP;  is_cut  the response was too long;  failures  what *Why?* explains
    script_path  the page has loaded, and this is the failure of its assumed request for that path
    """

    address: PageAddress
    problem: Problem | None = None
    response: Response | None = None
    pod: str = ""
    service: str = ""
    seconds: float = 0.0
    failures: tuple[FailedCall, ...] = ()
    is_internal: bool = False
    is_cut: bool = False
    script_path: str = ""

    @property
    def has_failed(self) -> bool:
        """Whether there is no response, or one with an error status."""
        return self.response is None or self.response.status >= HTTPStatus.BAD_REQUEST


def load_page(address: PageAddress, objects: Objects, send: Send, *, seed: int, language: str) -> Load:
    """Return the end of a load, with the time of all its requests. Raises ApiError."""
    seconds = 0.0
    for number in range(REDIRECTS_MAX + 1):
        load = _request(address, objects, send, seed + number, language)
        seconds += load.seconds
        if (following := _redirect_of(load)) is None:
            return replace(load, seconds=seconds)
        address = following
    return replace(load, problem=Problem.TOO_MANY_REDIRECTS, response=None, seconds=seconds)


def _redirect_of(load: Load) -> PageAddress | None:
    location = load.response.header("Location") if load.response and load.response.status in REDIRECTS else ""
    return load.address.joined(location) if location else None


def _request(address: PageAddress, objects: Objects, send: Send, seed: int, language: str) -> Load:
    if (destination := destination_of(address, objects)) is None:
        return Load(address, Problem.NAME_NOT_FOUND)
    headers = (("Host", address.origin.authority), *HEADERS, ("Accept-Language", language), ("Connection", "close"))
    tls = address.host if address.scheme == "https" else None
    message = Request("GET", address.target, headers).encode()
    reply = send(Preview(destination.address, destination.port, tls, message, seed))
    result, outcome = reply.result, _outcome_of(reply, needs_tls=tls is not None)
    return Load(
        address,
        problem=outcome if isinstance(outcome, Problem) else None,
        response=outcome if isinstance(outcome, Response) else None,
        pod=result.pod,
        service=result.service,
        seconds=result.seconds,
        failures=tuple(FailedCall(*fields) for fields in result.failures),
        is_internal=destination.is_internal,
        is_cut=len(reply.data) >= PREVIEW_BYTES_MAX,
    )


def _outcome_of(reply: Reply, *, needs_tls: bool) -> Response | Problem:
    if reply.result.errno:
        return PROBLEMS.get(reply.result.errno, Problem.UNREACHABLE)
    if needs_tls and not reply.result.has_certificate:
        return Problem.NO_TLS
    if reply.result.is_late:
        return Problem.NO_RESPONSE
    if not reply.data:
        return Problem.CLOSED
    try:
        return parse_response(reply.data, at_end=True) or _beginning_of(reply.data)
    except HttpError:
        return Problem.NOT_HTTP


def _beginning_of(data: str) -> Response | Problem:
    """Return a response with the part of its body that has arrived. Raises HttpError."""
    head = parse_response(data, "HEAD")
    return replace(head, body=END_OF_HEAD.split(data, 1)[1]) if head else Problem.NOT_HTTP
