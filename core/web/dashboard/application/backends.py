"""Follows the recent requests from a proxy to its Services, and from a Service to its Pods."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind, State
from core.journal.events import Outcome, PathCount
from core.journal.traffic import FAILING_SHARE
from core.lib.kube.grouping import group_by
from core.lib.language import tr
from core.web.dashboard.application.cards import LISTED_MAX, Cards
from core.web.dashboard.application.links import Link
from core.web.dashboard.application.model import Card, Edge, Row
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


def add_backend_flows(cards: Cards, links: list[Link], flows: Sequence[Flow]) -> None:
    """Turn the links that carry requests into flows."""
    met = [link for link in links if link.edge.state == State.MET and flows and not cards.view.hidden]
    backends = {link.ends: link.edge for link in met if link.kind == Kind.BACKEND}
    parents = {link.ends for link in met if link.kind == Kind.PARENT}
    routes = [(entry, service, route) for route, service in backends for child, entry in parents if child == route]
    routes += [(proxy, service, proxy) for proxy, service in backends if cards[proxy].kind == "Ingress"]
    arriving: dict[str, list[Flow]] = defaultdict(list)
    for count, rate in flows:
        arriving[count.target.lower()].append((count, rate))
    for (entry, service), alike in group_by(sorted(routes), lambda each: each[:2]).items():
        passing = _through(cards, entry, arriving[service])
        if len(alike) == 1:
            arriving[alike[0][2]] += passing
        elif passing:  # the journal does not tell these routes apart, so the flow bypasses them
            links.append(Link(set_flow(Edge(entry, service), passing)))
    for link in met:
        source, target = link.edge.source, link.edge.target
        if link.kind == Kind.PARENT:
            set_flow(link.edge, _through(cards, source, arriving[target]))
        elif link.edge is backends.get(link.ends):
            set_flow(link.edge, [flow for flow in arriving[source] if flow in arriving[target]])
        elif link.kind == Kind.SELECTOR:
            set_flow(link.edge, flows_to_pods(cards.view, cards[source], cards[target], arriving[source]))


def _through(cards: Cards, proxy: str, flows: Sequence[Flow]) -> list[Flow]:
    return [flow for flow in flows if flow[0].via == "/".join([cards[proxy].kind, *cards.addresses[proxy][1:]])]


def flows_to_pods(view: ClusterView, service: Card, pods: Card, arriving: Sequence[Flow]) -> list[Flow]:
    """Return the part of a Service's requests that the Pods of a card get."""
    if not arriving:
        return []
    total, rate = total_of(arriving)
    served, failed = (sum(each[pod] for pod in pods.subjects) for each in requests_by_pod(view, service.subject))
    own = total._replace(requests=served + failed, failed=failed)
    return [(own, rate * own.requests / max(total.requests, 1))]
