"""The health endpoints of the control plane: their named checks, and the text of their responses."""

from collections.abc import Callable, Mapping, Sequence
from enum import StrEnum

ETCD_CHECK_SECONDS = 2.0  # --etcd-healthcheck-timeout
ETCD_CHECK_ERROR = "error getting data from etcd: context deadline exceeded"
ETCD_CHECKS = ("etcd", "etcd-readiness")
BOOTSTRAP_ROLES = "poststarthook/rbac/bootstrap-roles"
API_SERVER_CHECKS = {
    "healthz": ("ping", "etcd", BOOTSTRAP_ROLES),
    "livez": ("ping", "etcd", BOOTSTRAP_ROLES),
    "readyz": ("ping", *ETCD_CHECKS, "informer-sync", BOOTSTRAP_ROLES),
}

PROBLEM = "problem"
"""The key of a `Problem` in the state of a control plane process. The engine keeps it current."""


class Problem(StrEnum):
    """Why an etcd member cannot serve, or an API server cannot use its member. Any process can be `FROZEN`."""

    NONE = ""
    FROZEN = "frozen"
    UNREACHABLE = "unreachable"
    LEARNER = "learner"
    NO_QUORUM = "no quorum"
    SLOW = "slow"

    @property
    def blocks_requests(self) -> bool:
        """A slow member fails health checks, but may still respond within the longer timeout of a request."""
        return self not in (Problem.NONE, Problem.SLOW)


def report(
    endpoints: Mapping[str, Sequence[str]],
    path: str,
    query: Mapping[str, Sequence[str]],
    error_of: Callable[[str], str],
) -> tuple[int, str] | None:
    """Return the status and the body for a path such as `readyz` or `livez/etcd`, or None if it does not exist.

    Only the path of a single check reveals its error.
    """
    endpoint, _, check = path.partition("/")
    if endpoint not in endpoints or check not in ("", *endpoints[endpoint]):
        return None
    if check:
        error = error_of(check)
        return (500, f"internal server error: {error}\n") if error else (200, "ok")
    lines = ""
    for name in endpoints[endpoint]:
        if name in query.get("exclude", ()):
            lines += f"[+]{name} excluded: ok\n"
        else:
            lines += f"[-]{name} failed: reason withheld\n" if error_of(name) else f"[+]{name} ok\n"
    if "[-]" in lines:
        return 500, f"{lines}{endpoint} check failed\n"
    return 200, f"{lines}{endpoint} check passed\n" if "verbose" in query else "ok"
