"""Describes operations and their results. Nothing here has a value of a Secret."""

import json
from collections.abc import Collection, Sequence

from core.analysis.incidents.fixes.calls import Call
from core.analysis.incidents.fixes.kubectl import command_of
from core.analysis.incidents.fixes.model import Edit, Fix, ObjectDiff, Operation, Verb
from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.incidents.fixes.verification import Outcome, Result
from core.analysis.why.formatting import short_list
from core.lib.kube.masking import MASK
from core.lib.kube.objects import Key
from core.lib.language import marked, tr
from core.lib.language.durations import span

TITLES = {
    Verb.CREATE: marked("Create {object}"),
    Verb.PATCH: marked("Change {object}"),
    Verb.DELETE: marked("Delete {object}"),
    Verb.REPLACE: marked("Recreate {object}"),
    Verb.RESTART: marked("Restart {object}"),
}
RESULTS = {
    Outcome.ENDS: marked("On a copy of the cluster, the incident ended within {span}, and nothing else began to fail."),
    Outcome.ENDS_ANYWAY: marked("On a copy of the cluster, the incident ended within {span} without any change."),
    Outcome.CONTINUES: marked("No fix found: on copies of the cluster, the incident continued after every try."),
    Outcome.REFUSED: marked("No fix found: a copy of the cluster rejected the change: {message}"),
    Outcome.STOPS_WORKLOAD: marked("No fix found: the change that ends the incident removes or stops {message}."),
    Outcome.ADDS_PROBLEM: marked("No fix found: the change that ends the incident makes {message} fail."),
}


def result_text(result: Result) -> str:
    """Say what has happened on a copy."""
    return tr(RESULTS[result.outcome], span=span(result.seconds), message=result.message)


def name_of(edit: Edit) -> str:
    """Return the kind and key of the edited object."""
    return f"{(edit.before or edit.after or {})['kind']} {Key(edit.namespace, edit.name)}"


def callers_of(calls: Collection[Call]) -> list[str]:
    """Return the kind and key of each caller in the cluster."""
    return sorted({call.caller.replace("/", " ", 1) for call in calls if call.caller})


def fix_of(edits: Sequence[Edit], operations: Sequence[Operation], result: Result, calls: Collection[Call]) -> Fix:
    """Return a successful try as a fix."""
    advice = (text for each in edits if (row := REMEDIES.get(each.remedy)) for text in (row.title, row.caveat) if text)
    text = " ".join([*map(tr, dict.fromkeys(advice)), result_text(result)])
    if callers := callers_of(calls):
        text += " " + tr("The calls from {callers} succeeded.", callers=short_list(callers))
    commands, note = tuple(map(command_of, operations)), ""
    if any(edit.resource == "secrets" for edit in edits):
        commands, note = (), tr("The commands would show the values of a Secret. Apply this fix in the dashboard.")
    elif any(each.verb == Verb.REPLACE for each in operations):
        note = tr("kubectl replace discards later changes. If you edit the object first, find a fix again.")
    return Fix(text, tuple(map(_diff, operations)), commands, note, tuple(edits), tuple(operations))


def _diff(operation: Operation) -> ObjectDiff:
    edit = operation.edit
    title = tr(TITLES[operation.verb], object=name_of(edit))
    if not (edit.before and edit.after) or operation.verb == Verb.RESTART:
        return ObjectDiff(title)

    def shown(value: object, other: object) -> str | None:
        """Of a text with several lines, return those that differ."""
        if value is None or edit.resource == "secrets":
            return None if value is None else MASK
        text, common = value if isinstance(value, str) else json.dumps(value), set(str(other).splitlines())
        return "\n".join(line for line in text.splitlines() if line not in common) if "\n" in text else text

    return ObjectDiff(title, tuple((path, shown(a, b), shown(b, a)) for path, (a, b) in edit.fields.items()))
