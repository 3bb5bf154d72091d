"""`manage.py why NAME [SUBJECT]`: explain the root cause of a problem, and what happens next."""

import json
from argparse import ArgumentParser
from collections.abc import Iterator
from typing import Any

from core.analysis.incidents.detection import with_cached_reads
from core.analysis.incidents.explanations import explain, explanation_of, problems
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.incidents.story import cause_text
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.why import subjects
from core.analysis.why.plain import as_text
from core.analysis.why.spoken import ago, some
from core.management.commands._command import NAME_HELP, ClusterCommand, command_errors, outside_drill
from core.web.dashboard.incident_reports import incident_fields


class Command(ClusterCommand):
    help = "Explain why an object or component is waiting or failing, and what happens next."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument(
            "subject",
            nargs="?",
            metavar="SUBJECT",
            help="what to explain, such as `pod/NAMESPACE/NAME`, `deployment/NAME`, `node/NAME`, `pvc/NAME` or `etcd` "
            "(default: everything that is waiting or failing)",
        )
        parser.add_argument(
            "--json",
            action="store_true",
            help="print the incidents and their causes as JSON; with SUBJECT, only those that affect it",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        view, subject = with_cached_reads(ClusterView.of(outside_drill(options["name"]))), options["subject"]
        with command_errors(subjects.UnknownSubject, NothingThere):
            address = subjects.named(subject) if subject is not None else ""
            chain = explain(view, address) if address else None
        found = [each for each in incidents(view) if not address or _affects(each, address)]
        if options["json"]:
            self.stdout.write(json.dumps([_as_json(view, each) for each in found], indent=2))
            return
        chains = [(subject, chain)] if address else [(name.rstrip("/"), each) for name, each in problems(view)]
        parts = [*(as_text(*each) for each in chains), *("\n".join(_cause_lines(view, each)) for each in found)]
        self.stdout.write("\n\n".join(parts) or "nothing is waiting or failing")


def _affects(incident: Incident, address: str) -> bool:
    return any(address in (problem.subject, *problem.affected) for problem in incident.problems)


def _as_json(view: ClusterView, incident: Incident) -> dict[str, Any]:
    chain = explanation_of(view, incident.problems[0])
    explanation = {"steps": [clause.text for clause in chain.clauses], "next": [step.said for step in chain.next]}
    return incident_fields(view, incident, may_read_values=True) | explanation


def _cause_lines(view: ClusterView, incident: Incident) -> Iterator[str]:
    yield f"Incident: {some([problem.name for problem in incident.problems])}"
    if incident.cause is None:
        yield f"  {cause_text(incident)}"
        return
    yield f"  Cause: {cause_text(incident)}, {ago(view.now - incident.cause.time)}"
    for row in incident_fields(view, incident, may_read_values=True)["cause"]["diff"]:
        values = {"-": row["old"], "+": row["new"]}
        yield from (f"    {sign} {row['field']}: {value}" for sign, value in values.items() if value is not None)
