"""The endpoints `/health`, `/livez` and `/readyz` of etcd 3.6."""

import orjson

from core.lib.kube.health import Problem
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.programs.control_plane import component
from core.linux.programs.control_plane.formats import WARNING, zap
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import log

CHECKS = {
    "livez": ("serializable_read",),
    "readyz": ("data_corruption", "linearizable_read", "non_learner", "serializable_read"),
}
OTHER_PATH = "cluster-viz: only /metrics, /health, /livez and /readyz are simulated on this port\n"
TIMED_OUT = "etcdserver: request timed out"


def respond(system: System, request: Request) -> Response:
    """Only readiness needs a quorum, so the kubelet does not restart a member that has lost it. Raises HostCallError."""
    problem, query = component.current_problem(system), component.query_of(request)
    if request.path == "/health":
        return _health(system, problem, query)
    endpoint, _, check = request.path[1:].partition("/")
    if endpoint not in CHECKS or check not in ("", *CHECKS[endpoint]):
        return web.text(OTHER_PATH, 404, cause=web.no_route(request, ("/health", "/livez", "/readyz", "/metrics")))
    errors = {"linearizable_read": TIMED_OUT} if problem else {}
    if problem is Problem.LEARNER:
        errors = {"non_learner": "not supported for learner"}
    names = [name for name in CHECKS[endpoint] if check in ("", name) and name not in query.get("exclude", ())]
    lines = "".join(f"[-]{name} failed: {errors[name]}\n" if name in errors else f"[+]{name} ok\n" for name in names)
    if errors.keys().isdisjoint(names):
        return web.text(f"{lines}ok\n" if "verbose" in query else "ok\n")
    values = {"path": request.path, "reason": lines}
    log(system, zap(system.time(), WARNING, "etcdhttp/health.go:345", "Health check error", values))
    return web.text(f"{lines}\n", 503, cause=ServerReason(ReasonKind.CHECK_FAILED, next(iter(errors))))


def _health(system: System, problem: Problem, query: dict[str, list[str]]) -> Response:
    reason = ""
    if "NOSPACE" not in query.get("exclude", ()) and system.host_call("etcd/alarm"):
        reason = "ALARM NOSPACE"
    elif problem not in (Problem.NONE, Problem.LEARNER) and query.get("serializable") != ["true"]:
        reason = f"RANGE ERROR:{TIMED_OUT}" if problem is Problem.SLOW else "RAFT NO LEADER"
    body = orjson.dumps({"health": "false" if reason else "true", "reason": reason}).decode()
    return web.text(body, 503 if reason else 200, cause=ServerReason(ReasonKind.CHECK_FAILED, reason))
