"""The faults and weaknesses of a resilience report, as tables for the manual."""

from inspect import getdoc, getmodule

from core.analysis.resilience.faults.drain_all import DRAIN_ALL
from core.analysis.resilience.faults.fault import Fault
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.findings.weaknesses import WEAKNESSES, Weakness
from core.lib.kube.grouping import group_by


def faults() -> str:
    """Return each fault with the first line of its module's docstring."""
    lines = ["| Name | What happens |", "|---|---|"]
    for summary, group in group_by((*FAULTS, DRAIN_ALL), _summary).items():
        names = ", ".join(f"`{fault.key}`" for fault in group)
        lines.append(f"| {names} | {summary} |")
    return "\n".join(lines)


def weaknesses() -> str:
    """Return each weakness with its shortest message, and whether it can get a patch."""
    rows = map(_weakness_row, group_by(WEAKNESSES, lambda each: each.key).values())
    return "\n".join(("| Weakness | Example | Patch |", "|---|---|---|", *rows))


def _summary(fault: Fault) -> str:
    function = getattr(fault.targets, "func", fault.targets)
    return (getdoc(getmodule(function)) or fault.title).splitlines()[0]


def _weakness_row(variants: list[Weakness]) -> str:
    text = min((each.text for each in variants), key=len).format(name="`app`", replicas=2)
    has_patch = any(each.remedies for each in variants)
    return f"| `{variants[0].key}` | {text} | {'Yes' if has_patch else 'No'} |"
