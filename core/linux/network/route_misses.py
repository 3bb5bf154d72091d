"""Why no ingress controller serves an Ingress, and which rules a proxy has passed over."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from typing import NamedTuple

from core.lib.kube.aliases import aliases_of
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.listeners import covers
from core.lib.kube.gateways.specs import MATCH, ROUTE, read, spec_field
from core.lib.kube.ingresses import INGRESSES, backend_fields
from core.lib.kube.objects import Obj
from core.linux.network.gateway import GatewayProxy, TooMuchWork
from core.linux.network.ingress import Proxy, host_patterns, uses_regex
from core.linux.network.objects import ListedObjects
from core.linux.programs.addons.ingress_nginx import ACTING, NAME

CONDITIONS = "method", "headers", "queryParams"


class RouteRule(NamedTuple):
    """The rule at `path` in an Ingress or an HTTPRoute, with its host and path as `text`, and what a request matches.

    taken_by     the `host` of other rules, which the proxy has chosen because it is more specific
    needs_regex  the path matches only as a regular expression, which the proxy does not take it for
    conditions   the other fields of an HTTPRoute's match that a request must meet
    """

    resource: str
    obj: Obj
    path: tuple[str | int, ...]
    text: str
    path_type: str
    has_host: bool
    has_path: bool = False
    taken_by: str = ""
    needs_regex: bool = False
    conditions: tuple[str, ...] = ()

    @property
    def names_host(self) -> bool:
        """Whether the rule is only for certain hosts."""
        return not self.text.startswith("/")

    @property
    def url_path(self) -> str:
        """The path that the rule asks for."""
        return "/" + self.text.partition("/")[2]


class EmptyHost(NamedTuple):
    """The rule `number` of an Ingress has a host for which its controller has neither a path nor a default backend."""

    ingress: Obj
    number: int
    host: str


def closest_rule(
    objects: ListedObjects, url: str, resource: str = "", proxies: Sequence[Proxy] = ()
) -> RouteRule | None:
    """Return the rule that is most like a host and path, whether or not a controller serves it.

    With a `resource`, its rules come before those of the other kind of route.
    """
    host, _, rest = url.partition("/")

    def closeness(rule: RouteRule) -> tuple[bool, bool, bool, bool, float]:
        is_chosen = rule.has_host and not rule.taken_by
        is_near = rule.has_path or rule.needs_regex or f"/{rest}".startswith(rule.url_path.rstrip("/*"))
        if rule.taken_by:  # a catch-all rule matches every path, and so says nothing about the request
            is_near = rule.has_path and rule.url_path != "/"
        similarity = SequenceMatcher(None, rule.text, url).ratio()
        return rule.resource == resource, is_chosen and rule.has_path, rule.has_host and is_near, is_chosen, similarity

    rules = list(_rules(objects, proxies, host, f"/{rest}"))
    if not resource and any(each.has_host and each.names_host for each in rules):  # so it was not for a catch-all route
        rules = [each for each in rules if each.names_host or each.resource == INGRESSES]
    return max(rules, key=closeness, default=None)


def missed_rule(objects: ListedObjects, chosen: str, path: str, proxies: Sequence[Proxy] = ()) -> RouteRule | None:
    """Return the longest Ingress rule with which a path starts, unless it matches. `chosen` is the rule that did."""
    host = chosen.partition("/")[0]
    rules = (
        each
        for each in _rules(objects, proxies, host, path or "/")
        if (host + path).startswith(each.text.rstrip("/*")) or (each.needs_regex and each.text.startswith(f"{host}/"))
    )
    rule = max(rules, key=lambda each: (len(each.text), each.has_path), default=None)
    return rule if rule and rule.resource == INGRESSES and rule.text != chosen and not rule.has_path else None


def empty_host(proxy: Proxy, host: str) -> EmptyHost | None:
    """Return the rule that claims a host for a controller, if the controller can only respond to that host with 404."""
    pattern, ingresses = proxy.rules_for(host)
    rules = [
        (EmptyHost(ingress, number, pattern), rule)
        for ingress in ingresses
        for number, rule in enumerate(ingress["spec"].get("rules") or ())
        if pattern and rule.get("host") == pattern
    ]
    if not rules or any(rule.get("http") for _, rule in rules) or proxy.default_backend(ingresses, "/"):
        return None
    return rules[0][0]


def _rules(objects: ListedObjects, proxies: Sequence[Proxy], host: str, asked: str) -> Iterator[RouteRule]:
    for ingress in objects.list_all(INGRESSES):
        proxy = next((each for each in proxies if each.serves(ingress)), None)
        chosen, peers = proxy.rules_for(host) if proxy else ("", [])
        yield from _ingress_rules(proxy or Proxy(objects), ingress, host, asked, chosen, peers)
    gateway = GatewayProxy(objects)
    for route in objects.list_all(HTTP_ROUTES):
        yield from _route_rules(gateway, route, host, asked)


def _ingress_rules(
    proxy: Proxy, ingress: Obj, host: str, asked: str, chosen: str, peers: list[Obj]
) -> Iterator[RouteRule]:
    """`chosen` and `peers` are what the proxy has found for the host."""
    is_regex = uses_regex([ingress, *peers])
    for path, text, _ in (each for each in backend_fields(ingress) if each[1] != "*"):
        rule = ingress["spec"]["rules"][path[2]]
        entry, own = rule["http"]["paths"][path[5]], rule.get("host", "")
        has_host = own in ("", *host_patterns(host))
        has_path = _has_path(proxy, entry, asked, is_regex=is_regex)
        is_pattern = any(sign in text.partition("/")[2] for sign in "*+?([")
        needs_regex = is_pattern and not has_path and _has_path(proxy, entry, asked, is_regex=True)
        taken_by = chosen if has_host and own != chosen else ""
        path_type = entry.get("pathType", "")
        yield RouteRule(INGRESSES, ingress, path[:-1], text, path_type, has_host, has_path, taken_by, needs_regex)


def _has_path(proxy: Proxy, entry: Obj, asked: str, *, is_regex: bool) -> bool:
    with suppress(TimeoutError, NotImplementedError):
        return proxy.match_path(entry, asked, is_regex=is_regex) is not None
    return False


def _route_rules(proxy: GatewayProxy, route: Obj, host: str, asked: str) -> Iterator[RouteRule]:
    name = max(spec_field(route, ROUTE, "hostnames") or [""], key=lambda each: covers(each, host))
    for number, rule in enumerate(spec_field(route, ROUTE, "rules")):
        for index, match in enumerate(rule["matches"] or [read({}, MATCH)]):
            path, has_path = ("spec", "rules", number, "matches", index), False
            with suppress(TooMuchWork, NotImplementedError):
                has_path = proxy.compare(match["path"], asked)
            text, conditions = name + match["path"]["value"], tuple(filter(match.get, CONDITIONS))
            found = RouteRule(HTTP_ROUTES, route, path, text, match["path"]["type"], covers(name, host), has_path)
            yield found._replace(conditions=conditions)


def controllers(objects: ListedObjects, *, has_builtin: bool) -> Iterator[Proxy]:
    """Yield the built-in controller, which also stands in for a kit's, and one for each container of ingress-nginx."""
    if has_builtin or aliases_of(objects.get).ingress:
        yield Proxy(objects)
    for container in (each for pod in objects.list_all("pods") for each in pod["spec"]["containers"]):
        if f"/{NAME}" in (words := [*(container.get("command") or ()), *(container.get("args") or ())]):
            pairs = (word.lstrip("-").partition("=")[::2] for word in words if "$(" not in word)
            flags = {name: value != "false" if ACTING.get(name) is False else value for name, value in pairs}
            yield Proxy(objects).with_flags({**ACTING, **flags})
