"""`manage.py kit check|attach`."""

from argparse import ArgumentParser
from pathlib import Path
from typing import IO, Any

from django.core.management.base import CommandError

from core.lib.instance.outputs import OutputKind
from core.lib.kube.errors import ApiError
from core.management.commands._command import ClusterCommand, named, save
from core.models.cluster_ownership import is_for_students
from core.simulator.engine.files import BadText, decode_text
from core.simulator.processes.wakeups import line
from core.teaching.classes.class_settings import courses
from core.teaching.kit_check.report import check_kit
from core.teaching.kit_check.summary import summary_lines
from core.terminal.kits.attachment import attach_to_class, attach_to_cluster
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.kit import Kit, read_kit
from core.terminal.kits.notices import notices_of
from core.terminal.kits.storage import store


class Command(ClusterCommand):
    help = "Check a course kit, or attach it to a class or a cluster."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="ACTION")

        def action(verb: str, text: str) -> ArgumentParser:
            subparser = verbs.add_parser(verb, help=text, description=text)
            subparser.add_argument("path", type=Path, metavar="PATH", help="the course's folder or zip")
            return subparser

        check = action("check", "Give each page a verdict, and draft a `kit.toml`. Exits with 1 if the check fails.")
        check.add_argument(
            "--details",
            action="store_true",
            help="print every finding instead of the verdicts; piped output has both by default",
        )
        check.add_argument(
            "--draft", type=Path, metavar="FILE", help="write the draft to a file instead of printing it"
        )
        attach = action("attach", "Add or replace the kit of a class or a cluster.")
        target = attach.add_mutually_exclusive_group(required=True)
        target.add_argument("--class", dest="code", metavar="CODE", help="code of the class")
        target.add_argument("--cluster", metavar="NAME", help="name of the cluster")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            kit = read_kit(options["path"])
            if options["verb"] == "check":
                self.report(kit, options["draft"], details=options["details"])
            else:
                self.attach(kit, options["code"], options["cluster"])
        except (BadFiles, ApiError) as error:
            raise CommandError(str(error)) from None

    def report(self, kit: Kit, draft: Path | None, *, details: bool = False) -> None:
        report = check_kit(kit)
        findings = report.findings if details or not self.stdout.isatty() else []
        verdicts = [] if details else list(summary_lines(report))
        separator = [""] if findings and verdicts else []
        for message in (*report.notices, *findings, *separator, *verdicts):
            self.stdout.write(str(message))
        if draft:
            save(draft, report.draft.encode(), _part_of(report.draft))
        elif any(finding.problem.entry for finding in report.findings):
            self.stdout.write(f"\n# Draft of kit.toml\n{report.draft}")
        summary = f"{kit.name}: files checked: {report.checked}, findings: {len(report.findings)}"
        if report.findings and not findings:
            summary += " (list them with --details)"
        if report.has_failed:
            self.stdout.flush()
            self.stderr.write(summary)
            raise SystemExit(1)
        self.stdout.write(summary)

    def attach(self, kit: Kit, code: str | None, name: str) -> None:
        if code is not None:
            if (course := courses.find(code)) is None:
                raise CommandError(courses.UNKNOWN.format(code=code))
            attach_to_class(course, store(kit))
        else:
            line()
            if is_for_students((cluster := named(name)).pk):
                raise CommandError(f"{name} is a student's cluster, which has the kit of its class; use --class")
            attach_to_cluster(cluster, store(kit))
        for notice in notices_of(kit):
            self.stdout.write(notice)
        self.stdout.write(f"kit {kit.name} attached to {code or name}")


def _part_of(draft: str) -> OutputKind:
    """A teacher edits a draft, so a new one replaces only a file whose lines it keeps, such as the kit's `kit.toml`."""

    def recognizes(file: IO[bytes]) -> bool:
        try:
            return {*decode_text(file.read()).splitlines()} <= {"", *draft.splitlines()}
        except BadText:
            return False

    return OutputKind("part of the new draft", recognizes)
