"""How CoreDNS and the API server differ from applications under load. All figures are estimates."""

from typing import NamedTuple

from core.linux.kernel.task import Task

COREDNS, KUBE_APISERVER = "coredns", "kube-apiserver"  # the programs
BUILTIN_DNS, BUILTIN_API = "kube-dns", "apiserver"  # as in `Route.builtin`
DNS_HANDLER, API_HANDLER = "coredns/query", "kube-apiserver/connection"
UNQUEUED_HANDLERS = ("coredns/health", API_HANDLER)
"""CoreDNS serves its health checks on other ports, and API Priority and Fairness exempts those of the API server."""
TOO_MANY_REQUESTS = 429


class SystemServer(NamedTuple):
    """
    queue        the requests that can wait, at most;  refusal  the HTTP status for any more, or 0 to drop them
    waiting_kib  the memory of a request that waits
    garbage_kib  the memory for each request a second, which the garbage collector has not freed yet
    """

    queue: int
    refusal: int
    waiting_kib: float
    garbage_kib: float

    def memory_mib(self, waiting: float, served: float) -> float:
        """Return the memory for `waiting` requests, and for `served` requests a second."""
        return (waiting * self.waiting_kib + served * self.garbage_kib) / 1024


SYSTEM_SERVERS = {
    COREDNS: SystemServer(queue=32_768, refusal=0, waiting_kib=8, garbage_kib=1.5),
    KUBE_APISERVER: SystemServer(queue=4096, refusal=TOO_MANY_REQUESTS, waiting_kib=128, garbage_kib=64),
}


def system_server(task: Task) -> SystemServer | None:
    """Return the figures of a container that runs one of these servers."""
    return SYSTEM_SERVERS.get(task.spec.application.get("program", ""))
