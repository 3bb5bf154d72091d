"""The describers of Namespaces, LimitRanges and ResourceQuotas."""

from collections.abc import Iterable

from core.kubernetes.apiserver.tables.columns import at
from core.lib.kube.objects import Obj, key_of
from core.terminal.kubectl.describers.approximations import is_approximated
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    heading,
    identity,
    indented,
    metadata,
    optional,
    time_text,
)

LIMITS = ("min", "max", "defaultRequest", "default", "maxLimitRequestRatio")
LIMITS_HEADER = ("Type", "Resource", "Min", "Max", "Default Request", "Default Limit", "Max Limit/Request Ratio")


def describe_namespace(context: Context, obj: Obj) -> Lines:
    """Describe a Namespace with its quotas and limit ranges."""
    name, conditions = key_of(obj).name, at(obj, "status", "conditions", default=())
    yield from identity(obj)
    yield from metadata(obj)
    yield f"Status:\t{at(obj, 'status', 'phase', default='')}"
    if conditions:
        yield "Conditions:"
        yield from heading("  ", "Type", "Status", "LastTransitionTime", "Reason", "Message")
    for each in conditions:
        cells = (time_text(each.get("lastTransitionTime")), each.get("reason", ""), each.get("message", ""))
        yield "  " + "\t".join((each["type"], each["status"], *cells))
    quotas, ranges = context.related("resourcequotas", name), context.related("limitranges", name)
    context.client.unverified_if(any(map(is_approximated, (*quotas, *ranges))))
    yield "\nResource Quotas" if quotas else "\nNo resource quota."
    for quota in quotas:
        yield f"  Name:\t{key_of(quota).name}"
        yield from indented(quota_usage(quota, ("--------", "---", "---")))
    if not ranges:
        yield "\nNo LimitRange resource."
        return
    yield "\nResource Limits"
    yield from limits_table(ranges, " ")


def describe_limit_range(context: Context, limit_range: Obj) -> Lines:
    """Describe a LimitRange."""
    yield from identity(limit_range)
    yield from limits_table([limit_range], "")


def limits_table(ranges: Iterable[Obj], indent: str) -> Lines:
    """Yield a row for each type and resource of the LimitRanges."""
    yield from heading(indent, *LIMITS_HEADER)
    for limit in (limit for each in ranges for limit in at(each, "spec", "limits", default=())):
        for resource in sorted({resource for field in LIMITS for resource in limit.get(field, ())}):
            amounts = (at(limit, field, resource, default="-") for field in LIMITS)
            yield indent + "\t".join((limit["type"], resource, *amounts))


def describe_quota(context: Context, quota: Obj) -> Lines:
    """Describe a ResourceQuota."""
    yield from identity(quota)
    yield from quota_usage(quota)


def quota_usage(quota: Obj, rule: tuple[str, ...] = ()) -> Lines:
    """Yield the used and the allowed amount of each resource."""
    yield from optional("Scopes", ", ".join(sorted(at(quota, "spec", "scopes", default=()))))
    yield from heading("", "Resource", "Used", "Hard", rule=rule)
    for name, hard in sorted(at(quota, "status", "hard", default={}).items()):
        yield f"{name}\t{at(quota, 'status', 'used', name, default='0')}\t{hard}"
