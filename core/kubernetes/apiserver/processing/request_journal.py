"""Journals API requests. A retried request is recorded once when it starts to wait, and once when it completes.

While etcd has no leader, `batcher` retries a request several times a second, and control loops retry every second.
Neither the metrics nor the dashboard count those attempts as requests.
"""

from dataclasses import replace

from core.journal.events import CallTyped, FailuresCounted, RequestAnswered
from core.kubernetes.apiserver.processing.in_flight import REQUEST_TIMEOUT, InFlight
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.etcd import Transaction
from core.lib.kube.errors import ApiError, NotAuthorized, StoreTimeout, TooManyRequests
from core.lib.kube.failed_calls import TEXT_MAX, Cause, FailedCall, denied_call
from core.lib.kube.objects import Obj
from core.lib.kube.pods import phase_of
from core.lib.kube.requests import RUN_COMMAND, Request, Waiting
from core.lib.kube.stops import Stop
from core.lib.language import noted

CONTROLLER_TIMEOUT = 1.0  # wall seconds to wait for a controller's object; admission tries ten times, every 100 ms
WAITING_MAX = 500  # requests of components that wait; beyond, the oldest are forgotten
POD_NAME = "authentication.kubernetes.io/pod-name"  # in the `extra` of a Pod's token

RequestKey = tuple[str, ...]


def wait_reason(answer: Obj | ApiError) -> str:
    """Return what a request with this response has to wait for (etcd or a controller), or '' if the response is final."""
    if isinstance(answer, StoreTimeout):
        return "etcd"
    return noted("a controller") if isinstance(answer, ApiError) and answer.premature else ""


def _unstarted_pod(request: Request, pod: Obj | ApiError) -> FailedCall | None:
    """Return the failure for a Pod that could not start, and that `kubectl run -i --rm` has therefore deleted."""
    if request.command != RUN_COMMAND:
        return None
    if isinstance(pod, ApiError) or request.is_dry_run or phase_of(pod) != "Pending":
        return None
    if not any(each.get("stdinOnce") for each in pod.get("spec", {}).get("containers", ())):
        return None
    call = FailedCall(f"{request.namespace}/{request.name}", Cause.COMMAND_FAILED.value, "", calls=1, is_exec=True)
    return call._replace(stop=Stop.POD_NOT_STARTED.value)


class RequestJournal:
    """Journals the requests of one API server, and tracks waiting ones so that their retries are not recorded."""

    def __init__(self) -> None:
        self._of_components: dict[RequestKey, Waiting] = {}
        self._denied: RequestKey = ()

    def failed_login(self) -> CallTyped:
        """Return the event for credentials that were rejected in the terminal. Any later success replaces it."""
        self._denied = ("*",)
        return CallTyped((FailedCall("", Cause.UNAUTHORIZED.value, "default/kubernetes", is_exec=True, status=401),))

    def typed_call(self, request: Request, answer: Obj | ApiError) -> CallTyped | None:
        """Return the event for a denied request from kubectl or Helm outside a Pod, and for its later success."""
        if not request.user_agent.startswith(("kubectl", "Helm", "helm")):
            return None
        key = request.user.name, request.verb, request.resource, request.subresource
        if self._denied in (key, ("*",)) and not isinstance(answer, ApiError):
            self._denied = ()
            return CallTyped()
        if request.verb == "delete" and request.resource == "pods" and (unstarted := _unstarted_pod(request, answer)):
            return CallTyped((unstarted,))
        call = denied_call("", answer.message) if isinstance(answer, NotAuthorized) else None
        if call is None or POD_NAME in (request.user.impersonator or request.user).extra:
            return None
        self._denied, groups = key, "\n".join(request.user.groups)[:TEXT_MAX]
        return CallTyped((call._replace(cause=str(call.cause), calls=1, is_exec=True, groups=groups),))

    def record(self, transaction: Transaction, trace: Trace, answer: Obj | ApiError) -> bool:
        """Journal that a request has completed or started to wait, if a dashboard is open. Return whether it completed."""
        if isinstance(answer, TooManyRequests) and trace.request.subresource == "eviction":
            call = FailedCall(
                "", Cause.NO_DISRUPTION.value, "", f"{trace.request.namespace}/{trace.request.name}", calls=1
            )
            transaction.record(FailuresCounted(transaction.now, transaction.now, (call,)))
        if typed := self.typed_call(trace.request, answer):
            transaction.record(typed)
        waiting = self._waiting(trace.request, answer)
        if waiting is None or not (reason := wait_reason(answer)):
            if waiting is not None and waiting.entry:
                record_end_of_wait(transaction, trace.journal_event(), waiting)
            elif trace.is_recorded:
                transaction.record(trace.journal_event())
            return True
        if waiting.began is None:
            waiting.began = transaction.now
        if trace.is_recorded or waiting.entry:
            waiting.last_event = trace.journal_event()
        if trace.is_recorded and not waiting.entry:
            seconds = waiting.seconds if isinstance(answer, StoreTimeout) else min(CONTROLLER_TIMEOUT, waiting.seconds)
            transaction.record(
                replace(waiting.last_event, waits=reason, patience=seconds, code=0, message="", refused="")
            )
            waiting.entry = transaction.cluster.journal_seq
        return False

    def _waiting(self, request: Request, answer: Obj | ApiError) -> Waiting | None:
        """Return the state that a request shares with its earlier attempts, or None if it has not had to wait.

        A component retries with a new `Request`, so its attempts are matched by user, verb and object.
        """
        if request.waiting is not None:
            return request.waiting
        user = request.user.name
        name = (user, request.verb, request.resource, request.subresource, request.namespace, request.name)
        if isinstance(answer, StoreTimeout) and answer.is_untouched:
            while len(self._of_components) >= WAITING_MAX:
                del self._of_components[next(iter(self._of_components))]
            return self._of_components.setdefault(name, Waiting())
        if isinstance(answer, InFlight):
            request.waiting = self._of_components.pop(name, None) or Waiting(REQUEST_TIMEOUT)
            return request.waiting
        return self._of_components.pop(name, None)


def record_end_of_wait(transaction: Transaction, event: RequestAnswered, waiting: Waiting) -> None:
    """Journal the final response to a request that was recorded as waiting, and how long it waited."""
    began = transaction.now if waiting.began is None else waiting.began
    transaction.record(replace(event, of=waiting.entry, waited=round(transaction.now - began, 3)))
