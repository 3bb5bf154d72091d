"""System server overloaded: which clients flood CoreDNS or the API server, and what limits that server."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.calls import pods_in
from core.analysis.references.model import Field
from core.analysis.why import exit_status, saturation
from core.analysis.why.answer import Answer, Clause, Verdict, answer, fails, holds
from core.analysis.why.containers import reported
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.saturation import Server
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.events import RequestsCounted
from core.journal.traffic import SLOW_MILLIS, WINDOW, is_troubled
from core.kubernetes.kubelet.backoff import RESET_AFTER
from core.lib.kube.controlplane import APISERVER, STATIC_PODS
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.language import marked, tr, trc
from core.linux.kernel.load.system_rates import QUERIES_COUNTED
from core.linux.kernel.processes import OOM_KILLED
from core.linux.network.dns import NDOTS

DNS, API = "service/kube-system/kube-dns", "service/default/kubernetes"
OVERLOADED = Symptom(marked("Why is it overloaded?"), marked("{subject} is overloaded"))
SYSTEM = "kube-system"
CLIENTS_MAX, CLIENT_SHARE_MIN = 3, 0.2
ENTRIES_MAX = 30  # of the journal, from which the rates are read


class Client(NamedTuple):
    """A source of requests as `Kind/namespace/name`, and its requests a second."""

    source: str
    rate: float


def why(view: View, subject: Subject) -> Answer | None:
    """Explain the Service of either server. The API server's own panel leads to its Service."""
    if subject.kind == APISERVER and overloaded_api_server(view):
        return answer(OVERLOADED, fails(tr("The API server cannot keep up with its requests"), API), because=API)
    if subject.address == API and (server := overloaded_api_server(view)):
        effect = holds(tr("kubectl, the controllers and the scheduler wait in the same queue"), f"{APISERVER}/")
        return answer(OVERLOADED, *_estimated(_limits(view, server)), effect, *_senders(view, API))
    if subject.address == DNS and (symptoms := dns_symptoms(view)):
        return answer(OVERLOADED, *_estimated(symptoms), *_senders(view, DNS), *_search_list(view))
    return None


def has_filled_memory(view: View, pod: Subject) -> bool:
    """Return whether this is a CoreDNS Pod that has run out of memory because of too many queries."""
    is_coredns = pod.key.namespace == SYSTEM and labels_of(pod.obj).get("k8s-app") == "kube-dns"
    return is_coredns and any(_oom_kills(view, pod.obj)) and bool(dns_symptoms(view))


def overloaded_api_server(view: View) -> Server | None:
    """Return the API server in whose queue requests wait long, if there is one."""
    if not _is_troubled(view, API):
        return None
    server = saturation.busiest(view, servers_of(view, API))
    return server if server and server.usage.arrivals and server.usage.wait >= SLOW_MILLIS else None


def dns_symptoms(view: View) -> list[Clause]:
    """Return what too many queries do to CoreDNS, or nothing if it keeps up with them."""
    if not _is_troubled(view, DNS):
        return []
    pods = servers_of(view, DNS)
    kills = [each for pod in pods for each in _oom_kills(view, pod)]
    if kills and sum(each.rate for each in _rates(view, DNS)) >= QUERIES_COUNTED:
        memory = holds(tr("CoreDNS needs memory for each query that it serves or queues"), DNS)
        return [kills[0]._replace(mismatch=None), memory]
    server = saturation.busiest(view, pods)
    return _limits(view, server) if server and server.is_overloaded and server.usage.arrivals else []


def servers_of(view: View, service: str) -> list[Obj]:
    """Return the Pods behind `DNS` or `API`."""
    if service == DNS:
        return pods_in(view, _target(DNS))
    return [
        pod for pod in view.objects.all("pods", SYSTEM) if labels_of(pod).get("component") == STATIC_PODS[APISERVER]
    ]


def main_clients(view: View, service: str) -> list[Client]:
    """Return the clients that send the most requests, busiest first."""
    clients = sorted(_rates(view, service), key=lambda each: -each.rate)[:CLIENTS_MAX]
    return [each for each in clients if each.rate >= CLIENT_SHARE_MIN * clients[0].rate]


def _target(service: str) -> str:
    return f"Service/{service.partition('/')[2]}"


def _is_troubled(view: View, service: str) -> bool:
    target = _target(service)
    return any(edge.target == target and is_troubled(edge) for edge in view.recent_traffic.edges)


def _rates(view: View, service: str) -> list[Client]:
    """Divide the requests of the busiest recent second among the clients."""
    entries = [past.event for past in view.journal(RequestsCounted, most=ENTRIES_MAX)]
    seconds: dict[int, int] = {}
    for count in (each for entry in entries for each in entry.counts if f"service/{each.service}" == service):
        seconds[count.second] = seconds.get(count.second, 0) + count.requests
    since = max(seconds, default=0) - WINDOW
    rate = max((requests for second, requests in seconds.items() if second > since), default=0)
    edges = [edge for edge in view.recent_traffic.edges if edge.target == _target(service) and edge.source]
    total = max(sum(edge.requests for edge in edges), 1)
    return [Client(edge.source, rate * edge.requests / total) for edge in edges]


def _oom_kills(view: View, pod: Obj) -> Iterator[Clause]:
    for container in reported(pod):
        end = container.last_end
        if end.get("reason") == OOM_KILLED and (view.age(end.get("finishedAt")) or 0.0) <= RESET_AFTER:
            yield exit_status.ended(view, Subject(f"pod/{key_of(pod)}", "pods", obj=pod), container, Verdict.FAILS)


def _limits(view: View, server: Server) -> list[Clause]:
    cpu = saturation.cpu_clauses(view, server) if server.usage.cpu_limit else ()
    return [*saturation.queue_clauses(server), *cpu]


def _estimated(clauses: list[Clause]) -> list[Clause]:
    note = tr("The CPU time and the memory of a request are estimates of the simulator")
    return [*clauses[:-1], *(last._replace(text=f"{last.text} {note}.") for last in clauses[-1:])]


def _senders(view: View, service: str) -> Iterator[Clause]:
    for source, rate in main_clients(view, service):
        name, rounded = source.partition("/")[2], round(float(f"{rate:.2g}"))
        if service == DNS:
            text = tr("{name} sends up to {rate} DNS queries a second", name=name, rate=rounded)
        else:
            text = tr("{name} sends up to {rate} requests a second to the API server", name=name, rate=rounded)
        yield fails(text, service, trc("a proof", "its requests"))


def _search_list(view: View) -> Iterator[Clause]:
    for pod in (pod for client in main_clients(view, DNS)[:1] for pod in pods_in(view, client.source)[:1]):
        options = (pod["spec"].get("dnsConfig") or {}).get("options") or ()
        ndots = next((each.get("value") for each in options if each.get("name") == "ndots"), NDOTS)
        text = tr(
            "Each new connection needs a lookup, and with ndots:{ndots}, the resolver first tries a name with fewer dots "
            "in the search domains",
            ndots=ndots,
        )
        advice = tr("Send fewer queries: lower ndots in dnsConfig, end the name with a dot, or reuse connections.")
        if str(ndots) not in ("0", "1"):
            yield wrong_field(view, text, advice, Field.of("pods", pod, ("spec", "dnsConfig"), f"ndots:{ndots}"))
