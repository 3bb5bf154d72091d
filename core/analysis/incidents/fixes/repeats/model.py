"""A typed call, with what a copy needs from the history of its cluster to repeat it."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import caller_of
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished
from core.lib.kube.typed_requests import TypedRequest


class Repeat(NamedTuple):
    """A failed call that can be repeated.

    request   what it asked for; None for a denied API request, which `call` describes
    caller    the last version of the Pod that made it
    server    the Pod that it reached through `kubectl port-forward`, or by that Pod's IP address
    password  of a login, once the job has read it from another Pod's variable
    """

    call: FailedCall
    request: TypedRequest | None
    caller: Obj | None = None
    server: Obj | None = None
    password: str | None = None

    @property
    def is_partial(self) -> bool:
        """Whether the user's call had more than a copy sends."""
        return self.request is not None and self.request.is_partial


def repeat_of(view: ClusterView, call: FailedCall) -> Repeat | None:
    """Return None if the journal lacks the request, or the cluster no longer knows one of its ends."""
    caller = caller_of(view, call) if call.client else None
    if call.client and caller is None:
        return None
    if call.cause == Cause.FORBIDDEN:
        return Repeat(call, None, caller)
    request = TypedRequest.decode(call.request)
    if request is None:
        return None
    if request.pod:
        server = caller_of(view, call._replace(client=request.pod))
        return Repeat(call, request, server=server) if server or request.service else None
    return Repeat(call, request, caller, _pod_at(view, request.address or request.host))


def _pod_at(view: ClusterView, address: str) -> Obj | None:
    """A Pod in the host's network has the address of its node, which stays the same."""
    pods = (pod for pod in view.objects.all("pods") if not (is_finished(pod) or pod["spec"].get("hostNetwork")))
    return next((pod for pod in pods if pod.get("status", {}).get("podIP") == address), None)
