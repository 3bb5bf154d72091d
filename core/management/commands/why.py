"""`manage.py why NAME [SUBJECT]`: explain the root cause of a problem, and what happens next."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from django.core.management.base import CommandError

from core.analysis.incidents.detection import with_cached_reads
from core.analysis.incidents.explanations import explain_symptom, explanation_of, waiting_or_failing
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.incidents.story import Story, story_of
from core.analysis.incidents.typed_call import CALL, Failure, explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.isolation import isolating
from core.analysis.references.calls import pods_in
from core.analysis.why import subjects
from core.analysis.why.answer import Chain
from core.analysis.why.formatting import ago
from core.analysis.why.mismatches import field_text
from core.analysis.why.notices.model import Notice
from core.analysis.why.text_output import as_text
from core.lib.kube import unreadable
from core.lib.kube.objects import key_of
from core.management.commands._command import NAME_HELP, ClusterCommand, command_errors, outside_drill
from core.management.commands._findings import (
    Finding,
    FindingType,
    of_call,
    of_explanation,
    of_incident,
    of_notice,
    unexplained_notices,
)
from core.management.commands._fixes import Searches, fix_fields, fix_lines
from core.web.dashboard.incident_reports import incident_fields
from core.web.dashboard.object_notices import notice_fields

HEALTHY = "nothing is waiting or failing"


class Report(NamedTuple):
    """The findings for the `subject` that you typed, or about the whole cluster. `chain` explains `address`."""

    view: ClusterView
    subject: str | None
    address: str = ""
    chain: Chain | None = None
    incidents: Sequence[Incident] = ()
    failure: Failure | None = None
    notices: Sequence[Notice] = ()


class Command(ClusterCommand):
    help = "Explain why an object or component is waiting or failing, and what happens next."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument(
            "subject",
            nargs="?",
            metavar="SUBJECT",
            help="what to explain, such as `pod/NAMESPACE/NAME`, `deployment/NAME`, `node/NAME`, `pvc/NAME`, `etcd`, "
            "or `call/` for the last call that you typed (default: everything that is waiting or failing)",
        )
        parser.add_argument(
            "--json",
            action="store_true",
            help="print the incidents and their causes as JSON; with SUBJECT, only those that affect it",
        )
        parser.add_argument(
            "--all",
            action="store_true",
            help="with --json, also list your failed call, the notices, and the explanation of a SUBJECT without an "
            "incident; each entry then has a `type`",
        )
        parser.add_argument(
            "--fix",
            action="store_true",
            help="look for a fix for each incident, your failed call and each notice, or for SUBJECT, on copies of "
            "the cluster, and print its kubectl commands",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if options["all"] and not options["json"]:
            raise CommandError("--all needs --json. The text always has everything.")
        with unreadable.collecting() as met:
            self._explain(options)
        for notice in unreadable.notices(met):
            (self.stderr if options["json"] else self.stdout).write(notice)

    def _explain(self, options: dict[str, Any]) -> None:
        view = with_cached_reads(ClusterView.of(outside_drill(options["name"])))
        with command_errors(subjects.UnknownSubject, NothingThere):
            report = _report(view, options["subject"])
        searches = Searches(view, self.stderr)
        if options["json"]:
            self._print_json(report, searches if options["fix"] else None, lists_all=options["all"])
            return
        self.stdout.write("\n\n".join(_paragraphs(report)))
        if options["fix"]:
            for name, result in searches.distinct_results(_findings(report)):
                self.stdout.write("\n".join(["", *fix_lines(name, result)]))

    def _print_json(self, report: Report, searches: Searches | None, *, lists_all: bool) -> None:
        """Scripts count the entries as incidents, so the list has nothing else unless they ask for it."""
        own_type = FindingType.CALL if report.subject == CALL else FindingType.INCIDENT
        findings = list(_findings(report))
        listed = [each for each in findings if lists_all or each.type == own_type]
        entries = [
            ({"type": each.type} if lists_all else {})
            | each.fields()
            | (fix_fields(searches.result_of(each)) if searches else {})
            for each in listed
        ]
        self.stdout.write(json.dumps(entries, indent=2))
        if searches and len(listed) < len(findings):
            self.stderr.write("To also search for what is not an incident, such as a notice, add --all.", str)


def _report(view: ClusterView, subject: str | None) -> Report:
    if subject == CALL:
        return Report(view, subject, failure=last_failure(view))
    if subject is None:
        notices = tuple(unexplained_notices(view, ""))
        return Report(view, subject, incidents=incidents(view), failure=last_failure(view), notices=notices)
    address = subjects.named(subject)
    chain = explain_symptom(view, address)
    found = [each for each in incidents(view) if each.affects(address)]
    return Report(view, subject, address, chain, found, notices=tuple(unexplained_notices(view, address)))


def _findings(report: Report) -> Iterator[Finding]:
    view = report.view
    yield from (of_incident(view, each) for each in report.incidents)
    if report.chain and not report.incidents:
        yield of_explanation(view, report.address, report.chain)
    if report.failure:
        yield of_call(view, report.failure)
    yield from (of_notice(view, each, report.address) for each in report.notices)


def _paragraphs(report: Report) -> list[str]:
    """A notice is no problem, so it follows the line that reports that nothing fails."""
    view, subject, found, failure = report.view, report.subject, report.incidents, report.failure
    parts = []
    if subject and report.address:
        headings = ("\n".join(_heading(view, each, story_of(view, each))) for each in found)
        parts = [as_text(subject, report.chain), *headings]
    elif subject is None:
        parts = [*("\n".join(_story_lines(view, each)) for each in found), *_other_subjects(view, found, failure)]
    if failure:
        parts.append(as_text(f"{failure.title} {ago(failure.age)}", explain_failure(view, failure)))
    parts = parts or [as_text(CALL, None) if subject else HEALTHY]
    return [*parts, *("\n".join(_notice_lines(view, each)) for each in report.notices)]


def _notice_lines(view: ClusterView, notice: Notice) -> Iterator[str]:
    fields = notice_fields(view, notice)
    yield f"Notice on {fields['name']}"
    yield f"  {fields['text']}"
    if fields["field"] not in fields["text"]:
        yield f"  Field: {fields['field']}"
    if fields["advice"]:
        yield f"  What to do: {fields['advice']}"


@isolating
def _other_subjects(view: ClusterView, found: Sequence[Incident], failure: Failure | None) -> list[str]:
    """Explain what waits or fails outside the incidents and the typed call, without repeating a step."""
    texts = []
    explained = [] if view.hidden else [explanation_of(view, incident.problems[0]) for incident in found]
    printed = {(each.text, each.evidence.subject) for chain in explained for each in chain.clauses}
    for subject, chain in waiting_or_failing(view):
        pods = (str(key_of(pod)) for pod in pods_in(view, subject.replace("service/", "Service/", 1)))
        is_called = failure and (subject == f"service/{failure.call.target}" or failure.call.pod in pods)
        if view.hidden or not (is_called or any(incident.affects(subject) for incident in found)):
            clauses = tuple(each for each in chain.clauses if (each.text, each.evidence.subject) not in printed)
            upcoming = tuple(each for each in chain.next if not any(each in other.next for other in explained))
            printed.update((each.text, each.evidence.subject) for each in clauses)
            text = as_text(subject.rstrip("/"), replace(chain, clauses=clauses, next=upcoming if clauses else ()))
            texts.append(text if clauses else f"{text} See above.")
    return texts


def _story_lines(view: ClusterView, incident: Incident) -> Iterator[str]:
    story = story_of(view, incident)
    yield from _heading(view, incident, story)
    yield from (f"  {number}. {step.text}" for number, step in enumerate(story.steps, 1))
    fields = (field_text(view, each.field) for each in story.mismatches)
    yield from (f"  Field: {field}" for field in fields if not any(field in step.text for step in story.steps))
    if story.advice:
        yield f"  What to do: {story.advice}"
    if story.undone:
        yield "  What is left undone:"
        yield from (f"    {step.text}" for step in story.undone)
    if story.would_not_happen:
        yield f"  What stops working: {story.would_not_happen}"
    if story.user_impact and story.user_impact != f"{story.title}.":
        yield f"  Users: {story.user_impact}"
    if story.reasons:
        yield f"  {story.reasons}"
    if story.still_works:
        yield f"  {story.still_works}"
    yield from (f"  → {each.seen_from(view.now).sentence}" for each in story.next)
    yield "  Affected:"
    yield from (f"    {problem.subject.rstrip('/')}: {problem.symptom}" for problem in incident.problems)


def _heading(view: ClusterView, incident: Incident, story: Story) -> Iterator[str]:
    yield f"Incident: {story.title}"
    if incident.cause is None:
        yield f"  {story.cause}"
        return
    yield f"  Cause: {story.cause}, {ago(view.now - incident.cause.time)}"
    for row in incident_fields(view, incident, may_read_values=True)["cause"]["diff"]:
        values = {"-": row["old"], "+": row["new"]}
        yield from (f"    {sign} {row['field']}: {value}" for sign, value in values.items() if value is not None)
    if story.trigger:
        yield f"  Triggered by: {story.trigger}"
