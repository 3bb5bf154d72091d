"""Reads a `routes` goal: a list of rules, of which the first that matches a request applies."""

from typing import NamedTuple

from core.linux.network.gateway_filters import host_of
from core.linux.programs.http import Request
from core.teaching.exercise_format.access.connection_rules import RULES_MAX
from core.teaching.exercise_format.access.workloads import read_workload
from core.teaching.parsing.fields import Fields

EXPECTATIONS = ("service", "workload", "status", "ignore")


class RouteRule(NamedTuple):
    """It selects requests by `host`, `path` and `headers`, and has one of EXPECTATIONS."""

    host: str
    path: str
    is_exact: bool
    headers: tuple[tuple[str, str], ...]
    service: str
    workload: str
    status: int
    ignore: bool
    namespace: str = ""
    target_port: int = 0
    rewrites: bool = False

    def matches(self, request: Request) -> bool:
        """Return whether the rule selects a request."""
        is_below = not self.is_exact and request.path.startswith(f"{self.path.rstrip('/')}/")
        has_headers = all(request.header(name) == value for name, value in self.headers)
        return self.host in ("", host_of(request)) and (request.path == self.path or is_below) and has_headers


class RouteGoal(NamedTuple):
    """`gateway` is `name` or `namespace/name`. If it is empty, the goal judges the Ingresses."""

    gateway: str
    port: int
    rules: tuple[RouteRule, ...]


def read_route_goal(fields: Fields) -> RouteGoal:
    """Raises BadLab."""
    gateway = fields.take("gateway", str, "")
    port = fields.take("port", int, 80) if gateway else 0
    rules = tuple(map(_rule, fields.inner("rules")))
    if len(rules) > RULES_MAX or all(rule.ignore for rule in rules):
        fields.report(f"'rules' must have 1 to {RULES_MAX} entries, and not only 'ignore'", "rules")
    fields.end()
    return RouteGoal(gateway, port, rules)


def _rule(fields: Fields) -> RouteRule:
    is_exact = fields.has("exact_path")
    rule = RouteRule(
        host=fields.take("host", str, "").lower(),
        path=fields.take("exact_path" if is_exact else "path", str, "/"),
        is_exact=is_exact,
        headers=tuple(fields.take("headers", dict, {}).items()),
        service=fields.take("service", str, ""),
        workload=read_workload(fields),
        status=fields.take("status", int, 0),
        ignore=fields.take("ignore", bool, False),
    )
    if sum(bool(getattr(rule, name)) for name in EXPECTATIONS) != 1:
        fields.report(f"each entry of 'rules' must have exactly one of: {', '.join(EXPECTATIONS)}")
    if not rule.path.startswith("/") or "*" in rule.host + rule.path:
        fields.report("a path must start with a slash, and neither a path nor a host can have a wildcard")
    if not all(isinstance(text, str) for header in rule.headers for text in header):
        fields.report("the keys and values of 'headers' must be strings; put them in quotes", "headers")
    if rule.service or rule.workload:
        rule = rule._replace(
            namespace=fields.take("namespace", str, ""),
            target_port=fields.take("target_port", int, 0),
            rewrites=fields.take("rewrites", bool, False),
        )
    fields.end()
    return rule
