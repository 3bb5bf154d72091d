"""Repeats a typed call on a copy, and decides whether it has succeeded."""

from contextlib import suppress
from functools import partial
from typing import NamedTuple

from core.analysis.incidents.fixes.repeats.model import Repeat
from core.analysis.incidents.fixes.repeats.origins import client_task, current_version, successor_of
from core.analysis.incidents.fixes.repeats.transports import Reply, from_outside, from_task
from core.lib.kube.errors import ApiError
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import ANONYMOUS, AUTHENTICATED, SERVICE_ACCOUNT, SERVICE_ACCOUNTS
from core.lib.kube.requests import Request as ApiRequest
from core.lib.kube.typed_requests import TOKEN_FILE, TypedRequest
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.task import Task
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.clients.urls import Url, rejection
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import logins
from core.simulator.jobs.runner import Runner

CALLS_IN_A_ROW = 4  # that must succeed, because a Service can have good and bad endpoints
REDIRECTS_MAX = 5
REVIEWS = "subjectaccessreviews.authorization.k8s.io"


class Failed(NamedTuple):
    """A repeated call has failed. `call` is set if only its client saw why; otherwise, the copy's journal has that."""

    call: FailedCall | None = None
    was_sent: bool = True


def repeat_call(copy: Runner, repeat: Repeat) -> Failed | None:
    """Return the first failure of a few calls, or None if they all succeed. The copy's time passes while they wait."""
    if repeat.request is None:
        return _review_access(copy, repeat)
    failures = (_send(copy, repeat, repeat.request) for _ in range(CALLS_IN_A_ROW))
    return next((each for each in failures if each is not None), None)


def with_password(unchanged: Runner, repeat: Repeat) -> Repeat:
    """Read a password that the user typed out from the Pod that has it. Without it, only the connection is left."""
    request = repeat.request
    if request is None or not request.password_pod:
        return repeat
    for task in unchanged.host.tasks.kernel.tasks.values():
        if task.pod.name == request.password_pod and request.password_in in task.spec.env:
            return repeat._replace(password=task.spec.env[request.password_in])
    return repeat._replace(request=request._replace(user="", is_partial=True))


def _review_access(copy: Runner, repeat: Repeat) -> Failed | None:
    """Only ask whether an API request is allowed, because the request itself could change the copy."""
    call = _with_current_account(copy, repeat)
    resource, _, subresource = call.target.partition("/")
    name, _, group = resource.partition(".")
    attributes = {"verb": call.verb, "group": group, "resource": name, "subresource": subresource}
    spec = {
        "user": call.user,
        "groups": call.groups.split("\n") if call.groups else _groups_of(call.user),
        "resourceAttributes": attributes | {"namespace": call.namespace},
    }
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec}
    try:
        is_allowed = copy.execute(ApiRequest("create", REVIEWS, body=review))["status"]["allowed"]
    except ApiError:
        return Failed(was_sent=False)
    return None if is_allowed else Failed(call)


def _with_current_account(copy: Runner, repeat: Repeat) -> FailedCall:
    """A fix can give the caller another ServiceAccount."""
    call, caller = repeat.call, repeat.caller
    if caller is None or call.user != _account_of(caller):
        return call
    pod = current_version(copy, caller)
    return call._replace(client=str(key_of(pod)), user=_account_of(pod))


def _account_of(pod: Obj) -> str:
    return f"{SERVICE_ACCOUNT}{key_of(pod).namespace}:{pod['spec'].get('serviceAccountName', 'default')}"


def _groups_of(user: str) -> list[str]:
    if user == ANONYMOUS.name:
        return list(ANONYMOUS.groups)
    namespace = user.removeprefix(SERVICE_ACCOUNT).partition(":")[0]
    of_accounts = [SERVICE_ACCOUNTS, f"{SERVICE_ACCOUNTS}:{namespace}"]
    return [AUTHENTICATED, *(of_accounts if user.startswith(SERVICE_ACCOUNT) else ())]


def _send(copy: Runner, repeat: Repeat, request: TypedRequest) -> Failed | None:
    is_inside = bool(repeat.caller or repeat.call.node)
    task = client_task(copy, repeat, request.container) if is_inside else None
    if is_inside and task is None:
        return Failed(was_sent=False)
    transport = partial(from_task, copy, task) if task else partial(from_outside, copy, repeat)
    request = _at_current_address(copy, repeat, request)
    for _ in range(REDIRECTS_MAX + 1):
        if (message := _message_of(copy, task, repeat, request)) is None:
            return Failed(was_sent=False)
        if (reply := transport(request, message)) is None:
            return Failed()
        if failure := _failure_in(copy, reply, request, task.pod.name if task else ""):
            return failure
        following = _redirected(request, reply.response, is_inside=is_inside) if reply.response else None
        if following is None:
            return None
        request = following
    return Failed()


def _at_current_address(copy: Runner, repeat: Repeat, request: TypedRequest) -> TypedRequest:
    """A call to a Pod's IP address goes to the Pod that has replaced it."""
    pod = successor_of(copy, repeat.server) if repeat.server and not request.pod else None
    return request._replace(address=pod["status"].get("podIP", "")) if pod else request


def _message_of(copy: Runner, task: Task | None, repeat: Repeat, request: TypedRequest) -> str | None:
    """Return what the client sends, or None if the copy lacks the password or the token."""
    headers = [("Host", request.authority or request.host), ("Connection", "close")]
    if request.user:
        password = _password_of(task, repeat, request.password_in)
        login = Request("POST", logins.LOGIN_PATH, headers, f"{request.user}:{password}")
        return None if password is None else login.encode()
    if request.uses_token:
        if not (token := _token_of(copy, task)):
            return None
        headers.append(("Authorization", f"Bearer {token}"))
    return Request(request.method, request.path, headers).encode() if request.method else ""


def _password_of(task: Task | None, repeat: Repeat, variable: str) -> str | None:
    """Read a variable of the client's own container each time, because a fix can change it."""
    if repeat.password is not None or not variable:
        return repeat.password or ""
    return task.spec.env.get(variable) if task else None


def _token_of(copy: Runner, task: Task | None) -> str:
    if task is not None and (process := task.processes.get(task.state.init)):
        with suppress(SystemCallError):
            return task.files_of(process, copy.host.tasks.kernel.now).find(TOKEN_FILE)[1].data.strip()
    return ""


def _failure_in(copy: Runner, reply: Reply, request: TypedRequest, client: str) -> Failed | None:
    certificate, response = reply
    if request.is_tls and certificate is None:
        return Failed()
    if request.verifies and certificate and rejection(certificate, request.host, request.trusted, copy.now):
        return Failed(FailedCall(client, Cause.BAD_CERTIFICATE, request.host.lower(), is_exec=True))
    if request.user and response and response.status in logins.CAUSES:
        return Failed(FailedCall(client, logins.CAUSES[response.status], request.host, is_exec=True))
    is_served = response is not None and response.status < FIRST_ERROR
    return Failed() if (request.method or request.user) and not is_served else None


def _redirected(request: TypedRequest, response: Response, *, is_inside: bool) -> TypedRequest | None:
    """Return the next request of a client that follows redirects. Outside the cluster, only the same host has an address."""
    scheme = "https" if request.is_tls else "http"
    current = Url.parse(f"{scheme}://{request.authority or request.host}{request.path}")
    url = current.redirect(response) if request.follows_redirects else None
    if url is None:
        return None
    following = request._replace(path=url.target, method="HEAD" if request.method == "HEAD" else "GET")
    if (url.scheme, url.host, url.port) == (current.scheme, current.host, current.port):
        return following
    is_same_host = url.host == request.host
    return following._replace(
        host=url.host,
        port=url.port,
        address=request.address if is_same_host or not is_inside else "",
        authority=url.host_header,
        is_tls=url.server_name is not None,
        uses_token=False,
        pod="",
    )
