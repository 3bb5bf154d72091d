"""Describes operations and their results. Nothing here has a value of a Secret."""

import json
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from core.analysis.incidents.changes import fields_of
from core.analysis.incidents.fixes.calls import Call
from core.analysis.incidents.fixes.kubectl import command_of
from core.analysis.incidents.fixes.model import Edit, Fix, ObjectDiff, Operation, SearchResult, Topic, Verb
from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.incidents.fixes.repeats.model import Repeat
from core.analysis.incidents.fixes.secret_commands import secret_command
from core.analysis.incidents.fixes.verification import Outcome, Result
from core.analysis.references.stores import loses_data, store_of
from core.analysis.why.answer import Clause, Verdict
from core.analysis.why.formatting import short_list
from core.lib.confidential import MASK
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import marked, tr
from core.lib.language.durations import span

LOSES_DATA = marked(
    "The change replaces the containers of {object}, so data that is not on a volume is lost. Back it up first."
)
HEADER = re.compile(r"apiVersion$|kind$|metadata\.")
REASONS_MAX = 2  # sentences that explain why a copy still fails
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
HARMS = {
    Outcome.STOPS_WORKLOAD: marked("No fix found: on a copy of the cluster, the change removes or stops {message}."),
    Outcome.ADDS_PROBLEM: marked("No fix found: on a copy of the cluster, the change makes {message} fail."),
}
RESULTS_BY_TOPIC = {
    Topic.CALL: {
        Outcome.ENDS: marked("Nothing else began to fail."),
        Outcome.ENDS_ANYWAY: marked("On a copy of the cluster, your call succeeded within {span} without any change."),
        Outcome.CONTINUES: marked("No fix found: on copies of the cluster, your call failed after every try."),
        **HARMS,
    },
    Topic.WAIT: {
        Outcome.ENDS: marked("On a copy of the cluster, the wait ended within {span}, and nothing else began to fail."),
        Outcome.ENDS_ANYWAY: marked("On a copy of the cluster, the wait ended within {span} without any change."),
        Outcome.CONTINUES: marked("No fix found: on copies of the cluster, the wait continued after every try."),
        **HARMS,
    },
    Topic.NOTICE: {
        Outcome.ENDS: marked("On a copy of the cluster, the notice was gone, and nothing else began to fail."),
        Outcome.ENDS_ANYWAY: marked("On a copy of the cluster, the notice was gone within {span} without any change."),
        Outcome.CONTINUES: marked("No fix found: on copies of the cluster, the notice remained after every try."),
        **HARMS,
    },
}
"""The sentences that replace those for an incident."""
FIRST_STEP = marked(
    "On a copy of the cluster, this change corrected one mistake, but another remains. "
    "Apply the change, and then correct the rest."
)
UNREPEATABLE = marked("A copy cannot repeat the call that you typed, so that call has not been tested.")
NOT_RECURRING = marked("The call that you typed did not fail on an unchanged copy, so that call has not been tested.")
PARTIAL = marked(
    "A copy cannot repeat your call in full, because cluster-viz records no query strings, headers, bodies or passwords."
)


def result_text(result: Result, topic: Topic = Topic.INCIDENT) -> str:
    """Report what has happened on a copy."""
    has_only_problems = bool(result.problems) and all(each.name for each in result.problems)
    if topic in (Topic.CALL, Topic.NOTICE) and result.outcome == Outcome.CONTINUES and has_only_problems:
        return tr("No fix found: on copies of the cluster, something else failed after every try.")
    text = RESULTS_BY_TOPIC.get(topic, RESULTS).get(result.outcome, RESULTS[result.outcome])
    return tr(text, span=span(result.seconds), message=result.message)


def success_text(repeat: Repeat) -> str:
    """Report which part of the typed call has succeeded on a changed copy."""
    request = repeat.request
    if request is None:
        return tr("On the copy, the API server allowed your request.")
    if request.is_partial:
        return f"{tr(PARTIAL)} {tr('The part that it repeated succeeded.')}"
    if request.user:
        return tr("Your login succeeded on the copy.")
    if request.method:
        return tr("Your request succeeded on the copy.")
    if request.port:
        return tr("Your connection succeeded on the copy.")
    return tr("Your DNS lookup succeeded on the copy.")


def failure_text(repeat: Repeat, reasons: Sequence[str]) -> str:
    """Report that the typed call has failed on a copy whose incident has ended, and why."""
    if repeat.is_partial:
        return f"{tr(PARTIAL)} {tr('The part that it repeated still failed.')}"
    return " ".join([tr("The call that you typed still failed on the copy."), *reasons])


def incomplete_text(repeat: Repeat, operations: Sequence[Operation]) -> str:
    """Report that the repair of an incident is no fix, because the typed call still fails."""
    text = tr(
        "No fix found: on a copy of the cluster, a change of {object} ends the incident, but your call still fails.",
        object=short_list([name_of(each.edit) for each in operations]),
    )
    return f"{text} {tr(PARTIAL)}" if repeat.is_partial else text


def untried_text(topic: Topic) -> str:
    """Report that there was nothing to try. Only an incident can be rolled back."""
    if topic == Topic.INCIDENT:
        return tr("No fix found: no change can be reverted, and no edit is clearly right.")
    return tr("No fix found: no edit is clearly right.")


def with_assumptions(result: SearchResult, assumed: Sequence[Clause]) -> SearchResult:
    """Start each text of a result with what a stand-in is assumed to do."""

    def started(text: str) -> str:
        return text and " ".join([*(each.text for each in assumed), text])

    fix, step = (each and replace(each, result=started(each.result)) for each in (result.fix, result.first_step))
    return result._replace(fix=fix, reason=started(result.reason), first_step=step)


def reasons_in(clauses: Sequence[Clause]) -> list[str]:
    """Return the sentences of an explanation that are nearest to its root cause."""
    telling = (each for each in clauses if not each.is_implied and (each.verdict == Verdict.FAILS or each.mismatch))
    return list(dict.fromkeys(each.text for each in telling))[-REASONS_MAX:]


def name_of(edit: Edit) -> str:
    """Return the kind and key of the edited object."""
    return f"{(edit.before or edit.after or {})['kind']} {Key(edit.namespace, edit.name)}"


def callers_of(calls: Collection[Call]) -> list[str]:
    """Return the kind and key of each caller in the cluster."""
    return sorted({call.caller.replace("/", " ", 1) for call in calls if call.caller})


def fix_of(edits: Sequence[Edit], operations: Sequence[Operation], outcome: str, calls: Collection[Call]) -> Fix:
    """Return a successful try as a fix. `outcome` indicates what has happened on its copy."""
    advice = (text for each in edits if (row := REMEDIES.get(each.remedy)) for text in (row.title, row.caveat) if text)
    text = " ".join([*map(tr, dict.fromkeys(advice)), outcome])
    if callers := callers_of(calls):
        text += " " + tr("The calls from {callers} succeeded.", callers=short_list(callers))
    text = " ".join([text, *(tr(LOSES_DATA, object=name_of(each)) for each in edits if _loses_data(each))])
    text = " ".join([text, *(tr(LOSES_DATA, object=name_of(each.edit)) for each in operations if _empties(each))])
    commands, note = tuple(map(command_of, operations)), ""
    if any(each.edit.resource == "secrets" and not secret_command(each) for each in operations):
        commands, note = (), tr("The commands would show the values of a Secret. Apply this fix in the dashboard.")
    elif any(each.verb == Verb.REPLACE for each in operations):
        note = tr("A replacement discards later changes. If you edit the object first, find a fix again.")
    return Fix(text, tuple(map(_diff, operations)), commands, note, tuple(edits), tuple(operations))


def first_step_of(edits: Sequence[Edit], operations: Sequence[Operation], remaining: Sequence[str]) -> Fix:
    """Return a try that has corrected one of several mistakes."""
    return replace(fix_of(edits, operations, tr(FIRST_STEP), ()), remaining=tuple(remaining))


def _loses_data(edit: Edit) -> bool:
    has_pods = edit.resource in (*WORKLOADS, "pods")
    return bool(has_pods and edit.before and edit.after and loses_data(edit.before, edit.after))


def _empties(operation: Operation) -> bool:
    """Return whether an operation restarts a database that has no persistent volume."""
    store = store_of(operation.edit.before or {}) if operation.verb == Verb.RESTART else None
    return bool(store and store.is_ephemeral)


def _diff(operation: Operation) -> ObjectDiff:
    edit = operation.edit
    title = tr(TITLES[operation.verb], object=name_of(edit))
    if edit.original:
        return ObjectDiff(title, (("metadata.namespace", key_of(edit.original).namespace, edit.namespace),))
    is_new = edit.after is not None and "uid" not in edit.after["metadata"]  # and not one that a rollback restores
    if operation.verb == Verb.CREATE and is_new and edit.resource != "secrets":
        added = ((path, None, str(new)) for path, (_, new) in edit.fields.items() if not HEADER.match(path))
        return ObjectDiff(title, tuple(added))
    if not (edit.before and edit.after) or operation.verb == Verb.RESTART:
        return ObjectDiff(title)

    def shown(path: str, value: object, other: object) -> str | None:
        """Of a text with several lines, return those that differ."""
        if value is None or (edit.resource == "secrets" and path != "type"):
            return None if value is None else MASK
        text, common = value if isinstance(value, str) else json.dumps(value), set(str(other).splitlines())
        return "\n".join(line for line in text.splitlines() if line not in common) if "\n" in text else text

    rows = ((path, shown(path, old, new), shown(path, new, old)) for path, (old, new) in edit.fields.items())
    return ObjectDiff(title, (*rows, *_reordered(edit.before, edit.after)))


def _reordered(before: Obj, after: Obj) -> Iterator[tuple[str, str, str]]:
    """Yield the lists whose items have only moved. Their paths use names, so no field differs."""
    old, new = _names_by_list(before), _names_by_list(after)
    for path, names in old.items():
        if names != new.get(path) and sorted(names) == sorted(new.get(path, ())):
            yield path, ", ".join(names), ", ".join(new[path])


def _names_by_list(obj: Obj) -> dict[str, list[str]]:
    names: dict[str, list[str]] = {}
    for path, value in fields_of(obj).items():
        if path.endswith(item := f"[{value}].name"):
            names.setdefault(path.removesuffix(item), []).append(str(value))
    return names
