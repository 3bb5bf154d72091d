"""Rate limits for pages. A student's pages are counted apart from kubectl, so a loop there leaves the page working."""

import threading
from collections.abc import Callable
from math import ceil
from time import monotonic

from django.http import HttpRequest, HttpResponse, JsonResponse

from core.kubernetes.apiserver.http.rates import RETRY_AFTER, Rates
from core.lib.instance.usage import SharedBuckets
from core.lib.kube.errors import TooManyRequests
from core.lib.language import marked, tr
from core.models import AssignmentWork, Cluster
from core.web.common import read_shares
from core.web.common.access.visitor import Visitor
from core.web.common.read_shares import TOO_COSTLY
from core.web.common.routes import route_of

TOO_MANY = marked("too many requests to your cluster; try again in a second")
COST, BYTES_PER_SECOND = 0.1, 50_000  # seconds of allowance that a request uses, and more for its body
BURST = 10.0  # seconds of allowance that a client may use in advance


class Allowances:
    """A leaky bucket for each client. Requests pay before they run, so parallel ones gain nothing."""

    def __init__(self, now: Callable[[], float] = monotonic) -> None:
        self._now = now
        self._lock = threading.Lock()
        self._buckets = SharedBuckets("costly-requests")

    def take(self, client: object, seconds: float) -> float:
        """Charge the client and return 0, or return how many seconds it must wait."""
        with self._lock:
            now = self._now()
            until = self._buckets.full_at(client, now)
            if until - now > BURST:
                return until - now - BURST
            self._buckets.set_full_at(client, until + seconds)
        return 0.0


rates, allowances = Rates(name="page-requests"), Allowances()


def refusal(work: AssignmentWork) -> HttpResponse | None:
    """Return a 429 if the student has exceeded the cluster's request rate, or None."""
    return _rate_refusal(work.cluster)


def student_refusal(visitor: Visitor) -> HttpResponse | None:
    """Like `refusal`, for an assignment or a team. Teammates count separately."""
    if visitor.member is not None:
        return _rate_refusal(visitor.own_cluster, f"member {visitor.member.pk}")
    return refusal(visitor.work) if visitor.work else None


def _rate_refusal(cluster: Cluster | None, bucket: str | None = None) -> HttpResponse | None:
    if cluster is None or rates.allow(cluster, bucket):
        return None
    return HttpResponse(tr(TOO_MANY), "text/plain", TooManyRequests.code, headers={"Retry-After": RETRY_AFTER})


def costly_refusal(request: HttpRequest, visitor: Visitor) -> HttpResponse | None:
    """Limit the costly routes for each student, login or anonymous address. Return the 429, or None."""
    declared = request.headers.get("Content-Length", "")
    size = int(declared) if declared.isdecimal() and len(declared) < 10 else len(request.body)
    person = visitor.enrollment or visitor.user
    client = (person._meta.label, person.pk) if person else request.META.get("REMOTE_ADDR", "")
    wait = ceil(allowances.take(client, COST + size / BYTES_PER_SECOND))
    if not wait:
        return None
    headers = {"Retry-After": str(wait)}
    return JsonResponse({"error": tr(TOO_COSTLY, seconds=wait)}, status=TooManyRequests.code, headers=headers)


def within_share(request: HttpRequest, visitor: Visitor, view: Callable[[], HttpResponse]) -> HttpResponse:
    """Call the view. A read counts against the visitor's share of CPU time, and may be postponed."""
    shares, route = read_shares.current.get(), route_of(request)
    client = _reader(request, visitor)
    if shares is None or route is None or not client:
        return view()
    return shares.run(read_shares.Read(client, route.view_name), view)


def _reader(request: HttpRequest, visitor: Visitor) -> str:
    """Return whose share a request uses, if any. A lecture hall can have one address, so only its History counts."""
    if visitor.is_host or request.method not in ("GET", "HEAD"):
        return ""
    if visitor.enrollment:
        return f"student {visitor.enrollment.pk}"
    if visitor.user:
        return f"user {visitor.user.pk}"
    return f"address {request.META.get('REMOTE_ADDR')}" if request.path_info.endswith("/history.json") else ""
