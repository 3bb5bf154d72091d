"""Finds the rule of an audit policy that applies to a request."""

from collections.abc import Sequence

from core.kubernetes.apiserver.access.attributes import Attributes
from core.lib.apimachinery.serverconfig.audit import NONE
from core.lib.kube.objects import Obj
from core.lib.kube.requests import User


def rule_for(rules: Sequence[Obj], user: User, asked: Attributes) -> Obj | None:
    """Return the first matching rule, or None if the request is not logged."""
    rule = next((each for each in rules if _matches(each, user, asked)), {})
    return None if rule.get("level", NONE) == NONE else rule


def _matches(rule: Obj, user: User, asked: Attributes) -> bool:
    values = {"users": [user.name], "userGroups": user.groups, "verbs": [asked.verb], "namespaces": [asked.namespace]}
    if any(rule.get(field) and set(given).isdisjoint(rule[field]) for field, given in values.items()):
        return False
    if urls := rule.get("nonResourceURLs"):
        return bool(asked.path) and any(_matches_url(url, asked.path) for url in urls)
    resources = rule.get("resources")
    if asked.path:
        return not resources and not rule.get("namespaces")
    return not resources or any(_matches_resource(entry, asked) for entry in resources)


def _matches_url(url: str, path: str) -> bool:
    return path.startswith(url[:-1]) if url.endswith("*") else path == url


def _matches_resource(entry: Obj, asked: Attributes) -> bool:
    if entry.get("group", "") not in (asked.group, "*"):
        return False
    if entry.get("resourceNames") and asked.name not in entry["resourceNames"]:
        return False
    resource, subresource = asked.resource, asked.subresource
    spellings = {f"{resource}/{subresource}", f"*/{subresource}"} if subresource else {resource}
    return not entry.get("resources") or not (spellings | {"*", f"{resource}/*"}).isdisjoint(entry["resources"])
