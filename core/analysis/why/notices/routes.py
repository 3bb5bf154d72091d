"""Notices about the rules of Ingresses and HTTPRoutes that no request can reach."""

from collections.abc import Iterator

from core.analysis.references.model import Field
from core.analysis.why import route_rules
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import OBJECTS_MAX
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.specs import ROUTE, spec_field
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, key_of
from core.lib.language import tr
from core.linux.network.ingress import Proxy
from core.linux.network.objects import ListedObjects
from core.linux.network.route_misses import empty_host


def split_rules(view: View) -> Iterator[Notice]:
    """Yield the rules that lead nowhere: a host without paths, or matches without backends."""
    for proxy, ingress, panel in _served_ingresses(view):
        for number, rule in enumerate(ingress["spec"].get("rules") or ()):
            empty = None if rule.get("http") else empty_host(proxy, rule.get("host", ""))
            if empty and (empty.ingress, empty.number) == (ingress, number):
                yield Notice(NoticeKind.SPLIT_RULE, panel, route_rules.host_without_paths(view, empty))
    for route, panel in _http_routes(view):
        if not spec_field(route, ROUTE, "parentRefs"):  # it gets no requests at all
            continue
        for number in range(len(spec_field(route, ROUTE, "rules"))):
            if clause := route_rules.rule_without_backends(view, route, number):
                yield Notice(NoticeKind.SPLIT_RULE, panel, clause)


def shadowed_rules(view: View) -> Iterator[Notice]:
    """Yield the rules whose host and path an older Ingress sends to another Service."""
    for proxy, ingress, panel in _served_ingresses(view):
        for _, newer, clause in route_rules.shadowed_rules(view, [proxy], ingress):
            yield Notice(NoticeKind.SHADOWED_RULE, address_of(INGRESSES, key_of(newer)), clause, (panel,))


def unused_tls_hosts(view: View) -> Iterator[Notice]:
    """Yield the TLS hosts that no rule has."""
    for proxy, ingress, panel in _served_ingresses(view):
        for clause in route_rules.unused_tls_hosts(view, proxy, ingress) if ingress["spec"].get("tls") else ():
            yield Notice(NoticeKind.UNUSED_TLS_HOST, panel, clause)


def detached_routes(view: View) -> Iterator[Notice]:
    """Yield the HTTPRoutes that name no Gateway."""
    for route, panel in _http_routes(view):
        if not spec_field(route, ROUTE, "parentRefs"):
            field = Field.of(HTTP_ROUTES, route, ("spec", "parentRefs"))
            text = tr("The HTTPRoute {name} has no parentRefs, so no Gateway uses its rules", name=field.name)
            clause = wrong_field(view, text, tr("Name a Gateway in parentRefs."), field)
            yield Notice(NoticeKind.DETACHED_ROUTE, panel, clause)


def _served_ingresses(view: View) -> Iterator[tuple[Proxy, Obj, str]]:
    ingresses = view.objects.all(INGRESSES)[:OBJECTS_MAX]
    proxies = route_rules.proxies_of(view, ListedObjects(view.objects.all)) if ingresses else []
    for ingress in ingresses:
        if proxy := next((each for each in proxies if each.serves(ingress)), None):
            yield proxy, ingress, address_of(INGRESSES, key_of(ingress))


def _http_routes(view: View) -> Iterator[tuple[Obj, str]]:
    return ((each, address_of(HTTP_ROUTES, key_of(each))) for each in view.objects.all(HTTP_ROUTES)[:OBJECTS_MAX])
