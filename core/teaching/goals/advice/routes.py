"""Says in words which requests the rules of an Ingress or an HTTPRoute match. Pure."""

from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted
from core.teaching.expressions.mismatch import excerpt

INGRESSES, ROUTES = "ingresses.networking.k8s.io", "httproutes.gateway.networking.k8s.io"
RULES_MAX = 3  # that are described

RULE = noted("A rule of the {kind} {name} sends requests for “{verbatim}” to “{found}”.")
ALTERNATIVES = noted("A rule of the {kind} {name} sends a request to “{found}” if it matches any one of: {verbatim}.")


def ingress_rules(ingress: Obj) -> list[str]:
    """Return a `noted` sentence for each of the first paths."""
    words, sentences = {"kind": ingress["kind"], "name": key_of(ingress).name}, []
    for rule in ingress["spec"].get("rules", ()):
        for path in rule.get("http", {}).get("paths", ()):
            if service := path["backend"].get("service"):
                port = service["port"].get("number") or service["port"].get("name")
                url = f"{rule.get('host', '*')}{_pattern(path.get('path', '/'), path['pathType'])}"
                sentences.append(RULE.format(verbatim=excerpt(url), found=f"{service['name']}:{port}", **words))
    return sentences[:RULES_MAX]


def route_rules(route: Obj) -> list[str]:
    """Return a `noted` sentence for each of the first rules that have a backend."""
    words, sentences = {"kind": route["kind"], "name": key_of(route).name}, []
    for rule in route["spec"].get("rules", ()):
        if backends := _backends(rule.get("backendRefs", [])):
            matches = [_match(each) for each in rule.get("matches") or [{}]]
            if len(matches) == 1:
                sentences.append(RULE.format(verbatim=matches[0], found=backends, **words))
            else:
                quoted = excerpt(", ".join(f"“{each}”" for each in matches))
                sentences.append(ALTERNATIVES.format(verbatim=quoted, found=backends, **words))
    return sentences[:RULES_MAX]


def _pattern(path: str, path_type: str) -> str:
    return f"{path}…" if path_type.endswith("Prefix") else path


def _match(match: Obj) -> str:
    """The value of a header or a parameter can be a token, so only its name appears."""
    path = match.get("path", {})
    names = [each["name"] for field in ("headers", "queryParams") for each in match.get(field, ())]
    parts = match.get("method"), _pattern(path.get("value", "/"), path.get("type", "PathPrefix")), *names
    return excerpt(" + ".join(filter(None, parts)))


def _backends(backends: list[Obj]) -> str:
    weights = [each.get("weight", 1) for each in backends]
    if len(backends) == 1 or not any(weights):
        return backends[0]["name"] if any(weights) else ""
    shares = zip(backends, weights, strict=True)
    return excerpt(", ".join(f"{each['name']} {weight / sum(weights):.0%}" for each, weight in shares))
