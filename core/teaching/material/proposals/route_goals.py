"""Proposes the goal `routes` for changed Ingresses and HTTPRoutes. Pure.

The rules come from all the routes of the changed hosts, so a solution must leave their other paths working.
"""

from collections.abc import Callable, Iterator
from typing import Any

from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET
from core.lib.kube.objects import Key, Obj, key_of
from core.teaching.material.proposals.goal_fields import Goal
from core.teaching.material.proposals.recorded_step import RecordedStep

Rule = dict[str, Any]

RULES_MAX = 12  # each costs a comparison


def route_goals(step: RecordedStep, holds: Callable[[Goal], bool]) -> Iterator[Goal]:
    """Yield a goal for the Ingresses and for each Gateway, if it describes all the changed routes."""
    if changed := [rule for change in step.changes_of(INGRESSES) if change.new for rule in _of_ingress(change.new)]:
        every = [rule for ingress in step.after(INGRESSES) for rule in _of_ingress(ingress)]
        yield from _confirmed({}, changed, every, holds)
    routes = [change.new for change in step.changes_of(HTTP_ROUTES) if change.new]
    for gateway in step.after(GATEWAYS) if routes else ():
        changed = [rule for route in routes for rule in _of_route(route, gateway)]
        every = [rule for route in step.after(HTTP_ROUTES) for rule in _of_route(route, gateway)]
        for port in sorted({listener["port"] for listener in gateway["spec"]["listeners"]}) if changed else ():
            yield from _confirmed({"gateway": str(key_of(gateway)), "port": port}, changed, every, holds)


def _confirmed(fields: Goal, changed: list[Rule], every: list[Rule], holds: Callable[[Goal], bool]) -> Iterator[Goal]:
    hosts = {rule.get("host") for rule in changed}
    nearby = [rule for rule in every if rule.get("host") in hosts or (None in hosts and "host" in rule)]
    rules: list[Rule] = []
    for rule in sorted(nearby, key=_precedence)[:RULES_MAX]:
        if holds({"routes": fields | {"rules": [*rules, rule]}}):
            rules.append(rule)
        elif rule in changed:
            return
        else:
            rules.append({name: rule[name] for name in ("host", "path", "exact_path", "headers") if name in rule})
            rules[-1]["ignore"] = True
    if all(rule in rules for rule in changed):
        yield {"routes": fields | {"rules": rules}}


def _precedence(rule: Rule) -> tuple[bool, bool, int, int]:
    return "host" not in rule, "exact_path" not in rule, -len(rule.get("path", "")), -len(rule.get("headers", ()))


def _rule(host: str, path: str, service: Key, *, is_exact: bool, rewrites: bool) -> Rule:
    rule: Rule = {"host": host} if host else {}
    rule |= {"exact_path": path} if is_exact else {"path": path.rstrip("/") or "/"}
    rule |= {"service": service.name, "namespace": service.namespace}
    return rule | ({"rewrites": True} if rewrites else {})


def _of_ingress(ingress: Obj) -> Iterator[Rule]:
    rewrites = REWRITE_TARGET in ingress["metadata"].get("annotations", {})
    for rule in ingress["spec"].get("rules") or ():
        for path in (rule.get("http") or {}).get("paths") or ():
            service = Key(key_of(ingress).namespace, path["backend"].get("service", {}).get("name", ""))
            is_exact = path.get("pathType") == "Exact"
            yield _rule(rule.get("host", ""), path.get("path") or "/", service, is_exact=is_exact, rewrites=rewrites)


def _of_route(route: Obj, gateway: Obj) -> Iterator[Rule]:
    """A rule with several backends, or with none, gives a rule that no comparison confirms."""
    namespace, spec = key_of(route).namespace, route.get("spec", {})
    parents = (Key(each.get("namespace", namespace), each["name"]) for each in spec.get("parentRefs", ()))
    for rule in spec.get("rules", ()) if key_of(gateway) in parents else ():
        backend: Obj = next(iter(rule.get("backendRefs", ())), {})
        service = Key(backend.get("namespace", namespace), backend.get("name", ""))
        rewrites = any(each["type"] == "URLRewrite" for each in rule.get("filters", ()))
        for match in rule.get("matches") or [{}]:
            path = match.get("path", {})
            headers = {each["name"]: each["value"] for each in match.get("headers", ())}
            for host in spec.get("hostnames") or [""]:
                found = _rule(
                    host, path.get("value", "/"), service, is_exact=path.get("type") == "Exact", rewrites=rewrites
                )
                yield found | ({"headers": headers} if headers else {})
