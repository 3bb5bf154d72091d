"""`manage.py resilience PATH…`."""

import gc
import json
import shutil
import sys
from argparse import ArgumentParser
from contextlib import closing
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand

from core.analysis.resilience.advice.patches import DIFF, KUBECTL, KUSTOMIZE
from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.cli import arguments, files, text
from core.analysis.resilience.manifests import BadInput, Manifests, read_paths
from core.analysis.resilience.presentation import patches
from core.analysis.resilience.results import Options, Progress, Report, Row
from core.lib.instance.escaping import escaped
from core.lib.instance.outputs import ForeignFile
from core.simulator.engine.files import write_file
from core.simulator.jobs.child import set_up_django

MISSED, BAD_INPUT = 1, 2  # exit codes
SUFFIXES = {DIFF: ".patch", KUSTOMIZE: ".yaml", KUBECTL: ".sh"}
ERASE_LINE = "\r\x1b[K"


class Command(BaseCommand):
    """`cluster_viz.standalone` gives it a temporary data folder and a database in memory."""

    help = "Report which faults an application survives, and which changes help. Needs no running instance."
    requires_system_checks = ()
    last_progress: Progress | None = None

    def add_arguments(self, parser: ArgumentParser) -> None:
        arguments.add_arguments(parser)

    def handle(self, *args: Any, **given: Any) -> None:
        self.stderr.style_func = None  # progress is not an error
        self.is_quiet = given["verbosity"] == 0
        try:
            report = self.run_and_write(given)
        except (BadInput, files.BadPath, ForeignFile) as error:
            lines = map(text.located, error.problems) if isinstance(error, BadInput) else [str(error)]
            self.stderr.write("\n".join(f"error: {escaped(line)}" for line in lines))
            raise SystemExit(BAD_INPUT) from None
        objective = report.options.objective
        if objective:
            stream = self.stderr if given["json"] else self.stdout
            result = text.objective_result(objective, report)
            stream.write("\n".join(map(escaped, result)))
        if report.start_incident or report.problems or (objective and not objective.is_met(report)):
            raise SystemExit(MISSED)

    def run_and_write(self, given: dict[str, Any]) -> Report:
        options = arguments.options_of(given)
        earlier = files.read_report(given["compare"]) if given["compare"] else None
        manifests = read_paths(given["paths"], sys.stdin.buffer)
        arguments.check_faults(options, manifests)
        if given["html"]:
            files.check_html(given["html"], manifests.files)
        if given["patches"]:
            files.check_patches(given["patches"])
        report = self.run_faults(manifests, options, given["jobs"])
        if given["json"]:
            self.stdout.write(json.dumps(report.to_json(), indent=2))
            if earlier:
                lines = text.comparison(earlier, report)
                self.stderr.write("\n".join(map(escaped, lines)))
        else:
            lines = text.report_lines(report, earlier, has_timelines=given["verbosity"] > 1)
            self.stdout.write("\n".join(map(escaped, lines)))
        try:
            self.write_files(report, earlier, given["html"], given["patches"])
        except OSError as error:
            raise files.unwritable(error.filename, error) from None
        return report

    def run_faults(self, manifests: Manifests, options: Options, jobs: int) -> Report:
        set_up_django()
        gc.freeze()  # collections then skip the loaded modules, also in forks and at the exit
        gc.enable()  # unlike most jobs, this process makes many copies
        self.shown: set[str] = set()
        try:
            with closing(analyze(manifests, options, jobs)) as items:
                for item in items:
                    if isinstance(item, Progress):
                        self.show_progress(item)
                    elif isinstance(item, Baseline):
                        redact = item.redact
                    elif isinstance(item, Row):
                        self.show_row(redact.names(item))
        finally:
            self.erase_progress()
        if self.shown:
            self.stderr.write("\n")
        assert isinstance(item, Report)
        return redact.names(item)

    def write_files(self, report: Report, earlier: Report | None, page: Path | None, folder: Path | None) -> None:
        if page:
            from core.web.reports.document import html  # slow to import

            write_file(page, html(report, earlier).encode(errors="replace"))
        if folder:
            folder.mkdir(exist_ok=True)
            for number, advice in enumerate(patches(report), 1):
                write_file(folder / f"{number}{SUFFIXES[advice.form]}", advice.diff.encode())

    def show_row(self, row: Row) -> None:
        for line in (text.HEADER, text.table_row(row)):
            if not self.is_quiet and line not in self.shown:  # a row comes again with its advice
                self.shown.add(line)
                self.erase_progress()
                self.stderr.write(escaped(line))

    def show_progress(self, progress: Progress) -> None:
        if self.is_quiet or progress == self.last_progress:
            return
        self.last_progress = progress
        line = escaped(f"[{progress.done + 1}/{progress.total}] {progress.text}")
        if self.stderr.isatty():
            self.stderr.write(ERASE_LINE + line[: shutil.get_terminal_size().columns - 1], ending="")
        else:
            self.stderr.write(line)
        self.stderr.flush()

    def erase_progress(self) -> None:
        if self.last_progress and self.stderr.isatty():
            self.stderr.write(ERASE_LINE, ending="")
            self.stderr.flush()
