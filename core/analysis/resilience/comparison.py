"""Compares two reports: their rows, and the inputs that differ. Pure."""

from typing import NamedTuple

from core.analysis.resilience.results import Report, Row
from core.lib.language import noted

COMPARED_OPTIONS = ("seed", "rate", "nodes", "zones")
OTHER_BASELINE = noted(
    "These reports have different baselines: their rules for nodes, users and availability differ. "
    "A figure can change even if your manifests are the same."
)


class Change(NamedTuple):
    """A field of the object `subject`, or an option. A value is None where the field is not set."""

    subject: str
    field: str
    before: str | None
    after: str | None


def warnings(earlier: Report, later: Report) -> list[str]:
    """Return why the figures of two reports are not comparable."""
    return [OTHER_BASELINE] if earlier.options.baseline != later.options.baseline else []


def paired_rows(earlier: Report, later: Report) -> list[tuple[Row | None, Row | None]]:
    """Return both rows of each fault. The order does not change while the later report gains rows."""
    before = {row.fault: row for row in earlier.rows}
    after = {row.fault: row for row in later.rows}
    return [(before.get(fault), after.get(fault)) for fault in before | after]


def changed_fields(earlier: Report, later: Report) -> list[Change]:
    """Return the fields that differ, including those of added and removed objects."""
    changes = []
    for subject in sorted(earlier.digest | later.digest):
        before = earlier.digest.get(subject, {})
        after = later.digest.get(subject, {})
        changes += [Change(subject, name, before.get(name), after.get(name)) for name in sorted(before | after)]
    return [change for change in changes if change.before != change.after]


def changed_options(earlier: Report, later: Report) -> list[Change]:
    """Return the options that differ and affect the figures."""
    values = ((name, getattr(earlier.options, name), getattr(later.options, name)) for name in COMPARED_OPTIONS)
    return [Change("", name, str(before), str(after)) for name, before, after in values if before != after]
