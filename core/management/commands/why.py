"""`manage.py why NAME [SUBJECT]`: explain the root cause of a problem, and what happens next."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from core.analysis.incidents.detection import with_cached_reads
from core.analysis.incidents.explanations import explain, explanation_of, problems
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.incidents.story import Story, story_fields, story_of
from core.analysis.incidents.typed_call import CALL, Failure, explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.isolation import isolating
from core.analysis.references.calls import pods_in
from core.analysis.why import subjects
from core.analysis.why.formatting import ago
from core.analysis.why.mismatches import field_text
from core.analysis.why.text_output import as_text
from core.lib.kube import unreadable
from core.lib.kube.objects import key_of
from core.management.commands._command import NAME_HELP, ClusterCommand, command_errors, outside_drill
from core.management.commands._fixes import fix_fields, fix_lines, search_with_progress
from core.web.dashboard.incident_reports import incident_fields

HEALTHY = "nothing is waiting or failing"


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
            "--fix",
            action="store_true",
            help="look for a fix for each incident on copies of the cluster, and print its kubectl commands",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        with unreadable.collecting() as met:
            self._explain(options)
        for notice in unreadable.notices(met):
            (self.stderr if options["json"] else self.stdout).write(notice)

    def _explain(self, options: dict[str, Any]) -> None:
        view, subject = with_cached_reads(ClusterView.of(outside_drill(options["name"]))), options["subject"]
        with command_errors(subjects.UnknownSubject, NothingThere):
            address = subjects.named(subject) if subject not in (None, CALL) else ""
            chain = explain(view, address) if address else None
        found = [each for each in incidents(view) if subject is None or (address and each.affects(address))]
        results = (search_with_progress(view, each, self.stderr) for each in found if options["fix"])
        failure = None if address else last_failure(view)
        if options["json"]:
            listed = [_as_json(view, each) for each in found]
            for fields, result in zip(listed, results, strict=False):
                fields.update(fix_fields(result))
            if failure and subject == CALL:
                chain = explain_failure(view, failure)
                steps = [clause.text for clause in chain.clauses]
                listed = [{"title": failure.title, "steps": steps, "advice": chain.advice}]
            self.stdout.write(json.dumps(listed, indent=2))
            return
        parts = []
        if address:
            headings = ("\n".join(_heading(view, each, story_of(view, each))) for each in found)
            parts = [as_text(subject, chain), *headings]
        elif subject is None:
            parts = [*("\n".join(_story_lines(view, each)) for each in found), *_other_subjects(view, found, failure)]
            if not self.stdout.isatty():  # scripts for 0.3.0 read the whole explanation of each subject
                explanations = (as_text(name.rstrip("/"), each) for name, each in problems(view))
                parts = [*parts, *(text for text in explanations if text not in parts)] or [HEALTHY]
        if failure:
            parts.append(as_text(f"{failure.title} {ago(failure.age)}", explain_failure(view, failure)))
        self.stdout.write("\n\n".join(parts) or (as_text(CALL, None) if subject else HEALTHY))
        for incident, result in zip(found, results, strict=False):
            self.stdout.write("\n".join(["", *fix_lines(incident, result)]))


def _as_json(view: ClusterView, incident: Incident) -> dict[str, Any]:
    chain = explanation_of(view, incident.problems[0])
    explanation = {"steps": [clause.text for clause in chain.clauses], "next": [step.said for step in chain.next]}
    story = story_fields(view, story_of(view, incident))
    return incident_fields(view, incident, may_read_values=True) | explanation | {"story": story}


@isolating
def _other_subjects(view: ClusterView, found: list[Incident], failure: Failure | None) -> list[str]:
    """Explain what waits or fails outside the incidents and the typed call, without repeating a step."""
    texts = []
    explained = [] if view.hidden else [explanation_of(view, incident.problems[0]) for incident in found]
    printed = {(each.text, each.evidence.subject) for chain in explained for each in chain.clauses}
    for subject, chain in problems(view):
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
    if story.still_works:
        yield f"  {story.still_works}"
    yield from (f"  → {each.seen_from(view.now).said}" for each in story.next)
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
