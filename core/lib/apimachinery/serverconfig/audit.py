"""The audit policy of `--audit-policy-file`. Reference: the page "Auditing" of the Kubernetes documentation."""

from collections.abc import Iterator

from core.lib.apimachinery.causes import Cause, aggregate, invalid_value, not_supported, required
from core.lib.apimachinery.formats import dns_subdomain
from core.lib.apimachinery.serverconfig.decoding import TYPE_META, ConfigError, check_kind, decode
from core.lib.apimachinery.validation.rbac import BOTH_SORTS
from core.lib.kube.objects import Obj

API_VERSION = "audit.k8s.io/v1"
NONE, METADATA, REQUEST, REQUEST_RESPONSE = LEVELS = ("None", "Metadata", "Request", "RequestResponse")
RECEIVED, STARTED, COMPLETE = "RequestReceived", "ResponseStarted", "ResponseComplete"
STAGES = (RECEIVED, STARTED, COMPLETE, "Panic")

OMISSIONS = {"omitStages": [str], "omitManagedFields": bool}
RULE = {
    "level": str,
    "users": [str],
    "userGroups": [str],
    "verbs": [str],
    "resources": [{"group": str, "resources": [str], "resourceNames": [str]}],
    "namespaces": [str],
    "nonResourceURLs": [str],
    **OMISSIONS,
}
POLICY = {**TYPE_META, "metadata": dict, "rules": [RULE], **OMISSIONS}


def parse(document: Obj, unknown: list[str]) -> list[Obj]:
    """Return the rules, each with the omissions of the whole policy. Raises ConfigError."""
    try:
        check_kind(document, "Policy", [API_VERSION])
        policy = decode(document, POLICY, unknown)
    except ConfigError as error:
        raise ConfigError(f"failed decoding: {error}") from None
    rules: list[Obj] = policy.get("rules", [])
    causes = list(_validate_stages(policy, "omitStages"))
    for index, rule in enumerate(rules):
        causes += _validate_rule(rule, f"rules[{index}]")
        rule["omitStages"] = [*policy.get("omitStages", ()), *rule.get("omitStages", ())]
        rule.setdefault("omitManagedFields", policy.get("omitManagedFields", False))
    if causes:
        raise ConfigError(aggregate(causes))
    if not rules:
        raise ConfigError("loaded illegal policy with 0 rules")
    return rules


def _validate_rule(rule: Obj, path: str) -> Iterator[Cause]:
    if not rule.get("level"):
        yield required(f"{path}.level")
    elif rule["level"] not in LEVELS:
        yield not_supported(f"{path}.level", rule["level"], LEVELS)
    urls = rule.get("nonResourceURLs", [])
    for index, url in enumerate(urls):
        yield from _validate_url(url, f"{path}.nonResourceURLs[{index}]")
    for entry in rule.get("resources", ()):
        if entry.get("group") and (problem := dns_subdomain(entry["group"])):
            yield invalid_value(f"{path}.resources.group", entry["group"], problem)
        if (names := entry.get("resourceNames")) and not entry.get("resources"):
            detail = "using resourceNames requires at least one resource"
            yield invalid_value(f"{path}.resources.resourceNames", names, detail)
    yield from _validate_stages(rule, f"{path}.omitStages")
    if urls and (rule.get("resources") or rule.get("namespaces")):
        yield invalid_value(f"{path}.nonResourceURLs", urls, BOTH_SORTS)


def _validate_url(url: str, path: str) -> Iterator[Cause]:
    if url != "*" and not url.startswith("/"):
        yield invalid_value(path, url, "non-resource URL rules must begin with a '/' character")
    if "*" in url[:-1]:
        yield invalid_value(path, url, "non-resource URL wildcards '*' must be the final character of the rule")


def _validate_stages(owner: Obj, path: str) -> Iterator[Cause]:
    for index, stage in enumerate(owner.get("omitStages", ())):
        if stage not in STAGES:
            yield invalid_value(f"{path}[{index}]", stage, f"allowed stages are {','.join(STAGES)}")
