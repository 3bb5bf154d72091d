"""Formats a label selector as Go prints the struct, which is how some Events quote it."""

from core.lib.kube.objects import Obj

SELECTOR = "&LabelSelector{{MatchLabels:map[string]string{{{}}},MatchExpressions:[]LabelSelectorRequirement{{{}}},}}"
REQUIREMENT = "LabelSelectorRequirement{{Key:{},Operator:{},Values:[{}],}},"


def format_selector(selector: Obj | None) -> str:
    """Return the text of `%v`."""
    if selector is None:
        return "nil"
    labels = (f"{name}: {value}," for name, value in sorted((selector.get("matchLabels") or {}).items()))
    expressions = (
        REQUIREMENT.format(each.get("key", ""), each.get("operator", ""), " ".join(each.get("values") or ()))
        for each in selector.get("matchExpressions") or ()
    )
    return SELECTOR.format("".join(labels), "".join(expressions))
