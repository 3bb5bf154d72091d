"""The describers of NetworkPolicies and PodDisruptionBudgets."""

from core.kubernetes.apiserver.tables.columns import NONE, selector_text
from core.lib.kube.objects import Obj
from core.terminal.kubectl.describers.common import Context, Lines, identity, indented, metadata, optional

BUDGET_STATUS = {
    "Allowed disruptions": "disruptionsAllowed",
    "Current": "currentHealthy",
    "Desired": "desiredHealthy",
    "Total": "expectedPods",
}
DIRECTIONS = {"ingress": ("from", "source"), "egress": ("to", "destination")}
SELECTORS = {"namespaceSelector": "NamespaceSelector", "podSelector": "PodSelector"}


def describe_disruption_budget(context: Context, obj: Obj) -> Lines:
    """Describe a PodDisruptionBudget."""
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    yield from identity(obj)
    yield from optional("Min available", spec.get("minAvailable"))
    yield from optional("Max unavailable", spec.get("maxUnavailable"))
    yield f"Selector:\t{selector_text(spec['selector']) if 'selector' in spec else '<unset>'}"
    yield "Status:"
    yield from (f"    {title}:\t{status.get(field, 0)}" for title, field in BUDGET_STATUS.items())
    yield from context.events(obj)


def describe_network_policy(context: Context, obj: Obj) -> Lines:
    """Describe a NetworkPolicy: the Pods that it selects, and the traffic that it allows in each direction."""
    spec, created = obj["spec"], obj["metadata"]["creationTimestamp"]
    selector = selector_text(spec.get("podSelector"))
    yield from identity(obj)
    yield f"Created on:\t{created[:10]} {created[11:19]} +0000 UTC"
    yield from metadata(obj)
    yield "Spec:"
    everything = " (Allowing the specific traffic to all pods in this namespace)" * (selector == NONE)
    yield f"  PodSelector:     {selector}{everything}"
    for direction in DIRECTIONS:
        if direction.title() not in spec["policyTypes"]:
            yield f"  Not affecting {direction} traffic"
            continue
        yield f"  Allowing {direction} traffic:"
        if not spec.get(direction):
            yield f"    {NONE} (Selected pods are isolated for {direction} connectivity)"
        for position, rule in enumerate(spec.get(direction) or ()):
            yield from indented(
                ["----------"] * bool(position) + list(describe_rule(rule, *DIRECTIONS[direction])), "    "
            )
    yield f"  Policy Types: {', '.join(spec['policyTypes'])}"


def describe_rule(rule: Obj, field: str, end: str) -> Lines:
    """Describe the ports and the peers of one rule."""
    if not rule.get("ports"):
        yield "To Port: <any> (traffic allowed to all ports)"
    for port in rule.get("ports") or ():
        if "endPort" in port:
            yield f"To Port Range: {port['port']}-{port['endPort']}/{port['protocol']}"
        else:
            yield f"To Port: {port.get('port', '<nil>')}/{port['protocol']}"
    if not rule.get(field):
        yield f"{field.title()}: <any> (traffic not restricted by {end})"
    for peer in rule.get(field) or ():
        yield f"{field.title()}:"
        yield from (f"  {title}: {selector_text(peer[name])}" for name, title in SELECTORS.items() if name in peer)
        if block := peer.get("ipBlock"):
            yield f"  IPBlock:\n        CIDR: {block['cidr']}\n        Except: {', '.join(block.get('except', ()))}"
