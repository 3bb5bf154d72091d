"""Why no ingress controller serves an Ingress, and which rule comes closest to a request."""

from collections.abc import Iterator
from difflib import SequenceMatcher
from typing import NamedTuple

from core.lib.kube.aliases import aliases_of
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.listeners import covers
from core.lib.kube.gateways.specs import ROUTE, spec_field
from core.lib.kube.ingresses import INGRESSES, backend_fields
from core.lib.kube.objects import Obj
from core.linux.network.ingress import Proxy, compare_path, host_patterns
from core.linux.network.objects import ListedObjects
from core.linux.programs.addons.ingress_nginx import ACTING, NAME


class RouteRule(NamedTuple):
    """The rule at `path` in an Ingress or an HTTPRoute, with its host and path as `text`, and what a request matches."""

    resource: str
    obj: Obj
    path: tuple[str | int, ...]
    text: str
    path_type: str
    has_host: bool
    has_path: bool = False  # only known for an Ingress


def closest_rule(objects: ListedObjects, url: str, resource: str = "") -> RouteRule | None:
    """Return the rule that is most like a host and path, whether or not a controller serves it.

    With a `resource`, its rules come before those of the other kind of route.
    """

    def closeness(rule: RouteRule) -> tuple[bool, bool, bool, float]:
        similarity = SequenceMatcher(None, rule.text, url).ratio()
        return rule.resource == resource, rule.has_host, rule.has_host and rule.has_path, similarity

    return max(_rules(objects, *url.partition("/")[::2]), key=closeness, default=None)


def missed_rule(objects: ListedObjects, chosen: str, path: str) -> RouteRule | None:
    """Return the longest Ingress rule with which a path starts, unless it matches. `chosen` is the rule that did."""
    host = chosen.partition("/")[0]
    rules = (each for each in _rules(objects, host, path[1:]) if (host + path).startswith(each.text.rstrip("/*")))
    rule = max(rules, key=lambda each: (len(each.text), each.has_path), default=None)
    return rule if rule and rule.resource == INGRESSES and rule.text != chosen and not rule.has_path else None


def _rules(objects: ListedObjects, host: str, rest: str) -> Iterator[RouteRule]:
    for ingress in objects.list_all(INGRESSES):
        for path, text, _ in (each for each in backend_fields(ingress) if each[1] != "*"):
            rule = ingress["spec"]["rules"][path[2]]
            entry, has_host = rule["http"]["paths"][path[5]], rule.get("host", "") in ("", *host_patterns(host))
            has_path = compare_path(entry.get("path") or "/", entry, f"/{rest}") is not None
            yield RouteRule(INGRESSES, ingress, path[:-1], text, entry.get("pathType", ""), has_host, has_path)
    for route in objects.list_all(HTTP_ROUTES):
        name = max(spec_field(route, ROUTE, "hostnames") or [""], key=lambda each: covers(each, host))
        for number, rule in enumerate(spec_field(route, ROUTE, "rules")):
            for match in [each["path"] for each in rule["matches"]] or [{"type": "PathPrefix", "value": "/"}]:
                path = "spec", "rules", number, "matches"
                yield RouteRule(HTTP_ROUTES, route, path, name + match["value"], match["type"], covers(name, host))


def controllers(objects: ListedObjects, *, has_builtin: bool) -> Iterator[Proxy]:
    """Yield the built-in controller, which also stands in for a kit's, and one for each container of ingress-nginx."""
    if has_builtin or aliases_of(objects.get).ingress:
        yield Proxy(objects)
    for container in (each for pod in objects.list_all("pods") for each in pod["spec"]["containers"]):
        if f"/{NAME}" in (words := [*(container.get("command") or ()), *(container.get("args") or ())]):
            pairs = (word.lstrip("-").partition("=")[::2] for word in words if "$(" not in word)
            flags = {name: value != "false" if ACTING.get(name) is False else value for name, value in pairs}
            yield Proxy(objects).with_flags({**ACTING, **flags})
