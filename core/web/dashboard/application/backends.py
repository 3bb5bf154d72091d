"""Follows the recent requests from a proxy to its Services, and from a Service to its Pods."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind, State
from core.journal.events import Outcome, PathCount
from core.journal.traffic import FAILING_SHARE
from core.lib.language import tr
from core.web.dashboard.application.cards import LISTED_MAX, Cards
from core.web.dashboard.application.links import Link
from core.web.dashboard.application.model import Card, Row
from core.web.dashboard.application.traffic import Flow, set_flow, total_of
from core.web.dashboard.marks.pods import name_of


def _paths(view: ClusterView) -> list[PathCount]:
    """Return the recent requests that no NetworkPolicy dropped.

    There are none if the journal has only some of the paths, or if they could point at the cause in an exercise.
    """
    edges, paths, _ = view.recent_traffic
    if view.hidden or sum(path.requests for path in paths) < sum(edge.requests for edge in edges):
        return []
    dropped = {edge.target.partition("Service/")[2] for edge in edges if edge.policy}
    return [path for path in paths if path.outcome != Outcome.TIMEOUT or path.service not in dropped]


def requests_by_pod(view: ClusterView, service: str = "") -> tuple[Counter[str], Counter[str]]:
    """Count the successful and the failed requests of each Pod, by its subject. `service` is the subject of a Service."""
    served, failed = Counter[str](), Counter[str]()
    for path in _paths(view):
        if service in ("", f"service/{path.service}"):
            counts = served if path.outcome == Outcome.SUCCESS else failed
            counts[f"pod/{path.pod}"] += path.requests
    return served, failed


def served_rows(cards: Cards, card: Card, served: Counter[str], failed: Counter[str]) -> Iterator[Row]:
    """Yield the requests of a card's Pods, in the order of their shapes. With `#served`, each of a few has a row."""
    pods = cards.pods_of(card.id)
    if "served" in cards.named_fields.get(card.id, ()) and len(pods) <= LISTED_MAX and (served or failed):
        for subject, pod in pods.items():
            yield _row(f"served.{subject}", [served[subject]], failed[subject], name_of(pod)[1])
    elif any(served[each] or (failed[each] and not card.tone) for each in pods):  # a status explains the failures
        failures = sum(failed[each] for each in pods)
        yield _row("traffic", [served[each] for each in pods], failures, tr("recently"))


def _row(row_id: str, served: list[int], failed: int, note: str) -> Row:
    summary = f"{len(served)} × {served[0]}" if min(served) == max(served) else f"{min(served)}–{max(served)}"
    value = " · ".join(map(str, served)) if len(served) <= LISTED_MAX else summary
    if failed > FAILING_SHARE * (failed + sum(served)):
        return Row(row_id, tr("served:"), value, tr("{count} failed", count=failed), "bad")
    return Row(row_id, tr("served:"), value, note)


def add_backend_flows(cards: Cards, links: Sequence[Link], flows: Sequence[Flow]) -> None:
    """Turn the links that carry requests into flows. The journal does not tell two routes to one Service apart."""
    met = [link for link in links if link.edge.state == State.MET and flows and not cards.view.hidden]
    backends = {link.ends: link.edge for link in met if link.kind == Kind.BACKEND}
    routes = Counter(service for proxy, service in backends if cards[proxy].kind != "Ingress")
    arriving: dict[str, list[Flow]] = defaultdict(list)
    for count, rate in flows:
        arriving[count.target.lower()].append((count, rate))
    for (proxy, service), edge in backends.items():
        parents = [link.edge.source for link in met if link.kind == Kind.PARENT and link.edge.target == proxy]
        entries = parents if parents and routes[service] == 1 else [proxy]
        names = {"/".join([cards[each].kind, *cards.addresses[each][1:]]) for each in entries}
        passing = [flow for flow in arriving[service] if flow[0].via in names]
        arriving[proxy] += passing
        set_flow(edge, passing)
    for link in met:
        source, target = link.edge.source, link.edge.target
        if link.kind == Kind.PARENT:
            gateway = "/".join(["Gateway", *cards.addresses[source][1:]])
            set_flow(link.edge, [flow for flow in arriving[target] if flow[0].via == gateway])
        elif link.kind == Kind.SELECTOR:
            set_flow(link.edge, flows_to_pods(cards.view, cards[source], cards[target], arriving[source]))


def flows_to_pods(view: ClusterView, service: Card, pods: Card, arriving: Sequence[Flow]) -> list[Flow]:
    """Return the part of a Service's requests that the Pods of a card get."""
    if not arriving:
        return []
    total, rate = total_of(arriving)
    served, failed = (sum(each[pod] for pod in pods.subjects) for each in requests_by_pod(view, service.subject))
    own = total._replace(requests=served + failed, failed=failed)
    return [(own, rate * own.requests / max(total.requests, 1))]
