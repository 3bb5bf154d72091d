"""`manage.py lab check|messages|grade|compare`: validate and translate labs, and grade submissions."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.template.defaultfilters import pluralize

from core.lib.instance.outputs import OutputKind
from core.management.commands._command import ClusterCommand, command_errors, save
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobStalled
from core.teaching.authoring.checking import check_lab, is_built_in
from core.teaching.authoring.concepts import concept_problems
from core.teaching.authoring.predictions import prediction_warnings
from core.teaching.authoring.proving import KIND, is_script, proof_notes
from core.teaching.authoring.unread_files import unread_in_folder
from core.teaching.demos import script_registry
from core.teaching.demos.script_registry import SHIPPED, captions_of, checked_scripts, load_script, scripts_beside
from core.teaching.exercise_format.loading.demo_files import scripts_in
from core.teaching.exercise_format.loading.loader import CARD, lab_name, source_texts
from core.teaching.exercise_format.loading.registry import CATALOGUE, DRILLS, GAME_DAYS, builtin_folders, list_exercises
from core.teaching.parsing.fields import BadLab, find_file
from core.teaching.parsing.translations import FILES, Translations, updated
from core.teaching.runs.grading import Grade, grade
from core.teaching.runs.report import overview, side_by_side, spreadsheet

SCRIPTS = "scripts"
MERGED_CATALOG = OutputKind("a translation file", lambda file: True)  # `updated` has parsed it, and keeps its entries


class Command(ClusterCommand):
    help = "Validate labs, prepare their translations, and grade submissions."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="ACTION")
        check = verbs.add_parser(
            "check", help="Validate labs and play their solutions, and report errors by file and line."
        )
        check.add_argument(
            "labs",
            nargs="*",
            metavar="LAB",
            help="name or path of a lab or demo, or a folder of them (default: validate all built-in ones, and play none)",
        )
        messages = verbs.add_parser("messages", help="Create or update a lab's translation file.")
        messages.add_argument(
            "lab", metavar="LAB", help=f"name or folder of a lab, a demo script, or `{SCRIPTS}` for the built-in demos"
        )
        messages.add_argument("code", choices=FILES, metavar="CODE", help=f"language code: {', '.join(FILES)}")
        grades = verbs.add_parser("grade", help="Grade submissions from the cluster history that they contain.")
        grades.add_argument("files", nargs="+", type=Path, metavar="FILE", help="a submitted `.cvz` file")
        grades.add_argument("--csv", action="store_true", help="print CSV, with one row per step")
        compare = verbs.add_parser("compare", help="Show two submissions side by side.")
        compare.add_argument("files", nargs=2, type=Path, metavar="FILE", help="a submitted `.cvz` file")

    def handle(self, *args: Any, **options: Any) -> None:
        verbs = {
            "check": self.check_labs,
            "messages": self.update_messages,
            "grade": self.grade,
            "compare": self.compare,
        }
        with command_errors(JobStalled):
            verbs[options["verb"]](options)

    def check_labs(self, options: Any) -> None:
        names = options["labs"] or [*(path.name for path in builtin_folders()), SCRIPTS]
        paths = [path for name in names for path in _contents(folder_of(name))]
        if faults := sum(not self._is_valid(path, plays=bool(options["labs"])) for path in paths):
            raise CommandError(f"{faults} of {len(paths)} failed the check")

    def _is_valid(self, folder: Path, *, plays: bool) -> bool:
        """Print every problem of a lab, or that it has none. Only built-in labs must mention their concepts."""
        lab = None
        if folder == SHIPPED:
            try:
                found, size = checked_scripts()[0].translations, f"{len(checked_scripts())} demo scripts"
            except BadLab as error:
                self.stdout.write(f"{folder.name}/{error}")
                return False
            problems = found.problems
        elif is_script(folder):
            if not self._is_proven(folder):
                return False
            script = load_script(folder)
            found, size, problems = script.translations, f"{len(script.acts)} scene{pluralize(script.acts)}", []
        else:
            lab, problems = check_lab(folder, is_trusted=is_built_in(folder))
            problems += concept_problems(lab) if lab and is_built_in(folder) else []
            for warning in unread_in_folder(folder):
                self.stderr.write(warning, style_func=str)
            for remark in prediction_warnings(lab) if lab and not problems else ():
                self.stderr.write(f"{folder.name}/{remark}", style_func=str)
            found, size = (lab.translations, f"{len(lab.steps)} steps") if lab else (Translations(), "")
        for problem in problems:
            self.stdout.write(f"{folder.name}/{problem}")
        if plays and lab and not problems and not self._is_proven(folder):
            return False
        if not problems:
            left = (f"; {count} left to translate in {FILES[code]}" for code, count in found.lacking.items() if count)
            name = "shipped" if folder == SHIPPED else folder.name  # as released
            self.stdout.write(f"{name}: OK, {size}{''.join(left)}")
        return not problems

    def _is_proven(self, path: Path) -> bool:
        """Print the problems of an exercise's proof. Progress and remarks go to standard error."""
        is_passed, prefix = True, "" if is_script(path) else f"{path.name}/"
        for note in proof_notes(path, JobClient(KIND)):
            if note.is_problem:
                self.stdout.write(f"{prefix}{note.text}")
                is_passed = False
            elif note.text:
                self.stderr.write(f"{path.name}: {note.text}", style_func=str)
        return is_passed

    def update_messages(self, options: Any) -> None:
        folder, code = folder_of(options["lab"]), options["code"]
        try:
            if is_script(folder):
                path, folder = folder, folder.absolute().parent
                texts = captions_of(scripts_beside(path))
            else:
                texts = captions_of(checked_scripts()) if folder == SHIPPED else source_texts(folder)
            catalogue = updated(folder, code, texts)
        except BadLab as error:
            raise CommandError(f"{folder.name}/{error}") from None
        save(find_file(folder, FILES[code]), str(catalogue).encode(), MERGED_CATALOG)
        left = sum(not entry.translated() for entry in catalogue if not entry.obsolete)
        self.stdout.write(f"{folder / FILES[code]}: {left} left to translate")

    def grade(self, options: Any) -> None:
        grades = self._graded(options["files"])
        if grades:
            self.stdout.write(spreadsheet(grades) if options["csv"] else overview(grades))
        if len(grades) < len(options["files"]):
            raise CommandError(f"{len(options['files']) - len(grades)} of {len(options['files'])} could not be graded")

    def compare(self, options: Any) -> None:
        grades = self._graded(options["files"])
        if len(grades) < 2:
            raise CommandError("cannot compare: both files must be valid submissions")
        self.stdout.write(side_by_side(*grades))

    def _graded(self, files: list[Path]) -> list[tuple[str, Grade]]:
        """Grade the files that can be read, and print an error for each other one."""
        grades = []
        for path in files:
            try:
                with path.open("rb") as file:
                    grades.append((path.name, grade(file)))
            except (BadFile, OSError) as error:
                self.stderr.write(f"{path.name}: {error.strerror if isinstance(error, OSError) else error}")
        return grades


def _contents(path: Path) -> list[Path]:
    """Return the labs and demo scripts in a folder of them, or else the path itself."""
    if path == SHIPPED or find_file(path, CARD).exists():
        return [path]
    return [*list_exercises(path, ""), *scripts_in(path)] or [path]


def folder_of(name: str) -> Path:
    """Return the folder of a built-in exercise or of the demo scripts, an existing path, or the script of a demo."""
    if name == SCRIPTS:
        return SHIPPED
    built_in = (path for home in (CATALOGUE, DRILLS, GAME_DAYS) for path in sorted(home.iterdir()))
    found = [path for path in built_in if name in (path.name, lab_name(path))]
    path = found[0] if found else Path(name)
    return path if path.exists() else script_registry.script_file(name)
