"""Lists one request of each class that the routing rules can tell apart.

A regular expression has too many classes, so it only contributes the words in it.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import product
from math import prod
from urllib.parse import urlencode

from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.gateways.specs import GATEWAY, MATCH, ROUTE, read, spec_field
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj
from core.lib.kube.steps import StepLimit
from core.linux.programs.http import Request
from core.teaching.exercise_format.access.route_rules import RouteGoal
from core.teaching.exercise_format.access.snapshot import ListObjects

METHODS = ("GET", "POST", "PUT", "DELETE", "PATCH", "HEAD", "OPTIONS", "CONNECT", "TRACE")
STEPS_MAX = 20_000  # requests times matches
WORD = re.compile(r"[\w/.~-]*[\w/]")

Pair = tuple[str, str]


def distinct_requests(goal: RouteGoal, objects: ListObjects) -> Iterator[Request]:
    """Combine each value that the goal or the cluster mentions, and one that neither does. Raises TooComplex."""
    hosts, matches = _gateway_values(objects) if goal.gateway else _ingress_values(objects)
    for rule in goal.rules:
        hosts.append(rule.host)
        matches.append(_match(rule.path, rule.headers))
    other = _unused_word(f"{hosts} {matches}")
    names = sorted({(host or "*.example.org").replace("*", other) for host in (*hosts, "")})
    paths, methods = _paths(matches, other), _methods(matches)
    headers, queries = (_alternatives(matches, field, other) for field in ("headers", "queryParams"))
    count = len(names) * len(paths) * len(methods) * prod(map(len, headers + queries))
    StepLimit(STEPS_MAX).count(count * len(matches))
    for query, sent, method, host, path in product(product(*queries), product(*headers), methods, names, paths):
        target = f"{path}?{urlencode(list(filter(None, query)))}".removesuffix("?")
        yield Request(method, target, (("Host", host), *filter(None, sent)))


def _gateway_values(objects: ListObjects) -> tuple[list[str], list[Obj]]:
    listeners = [each for gateway in objects(GATEWAYS) for each in spec_field(gateway, GATEWAY, "listeners")]
    routes = [read(each.get("spec"), ROUTE) for each in objects(HTTP_ROUTES)]
    hosts = [each["hostname"] for each in listeners] + [host for each in routes for host in each["hostnames"]]
    rules = [rule for each in routes for rule in each["rules"]]
    return hosts, [match for rule in rules for match in rule["matches"] or [_match("/")]]


def _ingress_values(objects: ListObjects) -> tuple[list[str], list[Obj]]:
    rules = [rule for each in objects(INGRESSES) for rule in each["spec"].get("rules") or ()]
    paths = [each.get("path") or "/" for rule in rules for each in (rule.get("http") or {}).get("paths") or ()]
    return [rule.get("host", "") for rule in rules], list(map(_match, paths))


def _match(path: str, headers: Iterable[Pair] = ()) -> Obj:
    comparisons = [{"name": name, "value": value} for name, value in headers]
    return dict(read({"path": {"value": path}, "headers": comparisons}, MATCH))


def _unused_word(text: str) -> str:
    used = set(re.findall(r"other-\d+", text))
    return min({f"other-{number}" for number in range(1, len(used) + 2)} - used)


def _paths(matches: list[Obj], other: str) -> list[str]:
    values = {each["path"]["value"] for each in matches}
    words = {word for value in values for word in (value.partition("?")[0], *WORD.findall(value))}
    stems = {f"/{word.removeprefix('/')}".rstrip("/") for word in words} | {""}
    paths = {stem + end for stem in stems for end in ("", "/", other, f"/{other}", f"/{other}/Page_1.html")}
    return sorted((path for path in paths if path.startswith("/")), key=lambda path: (len(path), path))


def _methods(matches: list[Obj]) -> list[str]:
    mentioned = {each["method"] for each in matches}
    another = next((each for each in METHODS if each not in mentioned), "")
    return [each for each in METHODS if each in mentioned or each == another]


def _alternatives(matches: list[Obj], field: str, other: str) -> list[list[Pair | None]]:
    """Return the values of each header or query parameter. None stands for a request without it."""
    values: dict[str, set[str]] = defaultdict(set)
    for match in matches:
        for each in match[field]:
            name = each["name"].title() if field == "headers" else each["name"]
            values[name].add(each["value"])
            if each["type"] == "RegularExpression":
                values[name].update(word + end for word in WORD.findall(each["value"]) for end in ("", other))
    return [[None, *((name, value) for value in sorted(found))] for name, found in values.items()]
