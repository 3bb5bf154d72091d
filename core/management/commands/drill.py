"""`manage.py drill list|start|check`: list and start drills, and prove that one works."""

import json
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import CommandError
from django.urls import reverse

from core.lib.instance.paths import COMMAND
from core.management.commands._command import ClusterCommand, command_errors
from core.management.commands.lab import folder_of
from core.simulator.engine.creation.clusters import BadCluster
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.jobs.protocol import JobStalled
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.mutants.report import PROGRESS, check_mutants
from core.teaching.drills.proofs import SEEDS, WARNING, seeds_to_prove
from core.teaching.drills.starting import drill_named, start_drill
from core.teaching.exercise_format.loading.private_uploads import restrict_unowned_runs
from core.teaching.exercise_format.loading.registry import UnknownLab, drill_catalog
from core.teaching.game_days import proofs as game_day_proofs
from core.teaching.parsing.text import displayed_text
from core.teaching.scripts.proof import NOT_PROVEN


class Command(ClusterCommand):
    help = "List and start failure drills and hands-on tasks, and prove that they work."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="ACTION")
        listing = verbs.add_parser("list", help="List the drills and tasks with their domain and difficulty.")
        listing.add_argument("--json", action="store_true", help="print an array with one entry for each drill or task")
        start = verbs.add_parser("start", help="Create the cluster of a drill or task, and print its ticket.")
        start.add_argument("name", metavar="NAME", help="name of a drill or task")
        start.add_argument("--seed", type=int, metavar="N", help="the variant (default: a random one)")
        check = verbs.add_parser(
            "check", help="Prove that drills and tasks fail untouched, and that only real solutions pass."
        )
        check.add_argument(
            "folders", nargs="+", metavar="FOLDER", help="folder or name of a drill, a task or a game day"
        )
        check.add_argument(
            "--seed",
            type=int,
            action="append",
            metavar="N",
            help="a variant to prove (default: 1, 2 and 3, or one for each cause)",
        )
        check.add_argument(
            "--mutants",
            action="store_true",
            help="also generate false solutions from each repair, and prove that they lose points",
        )
        check.add_argument("--verbose", action="store_true", help="print every command with its output")

    def handle(self, *args: Any, **options: Any) -> None:
        with command_errors(JobStalled):
            {"list": self.list_drills, "start": self.start, "check": self.prove}[options["verb"]](options)

    def list_drills(self, options: Any) -> None:
        drills, problems = drill_catalog()
        entries = [_entry(DrillLab(lab)) for lab in drills.values()]
        for folder, problem in problems.items():
            self.stderr.write(f"{folder}/{problem}")
        if options["json"]:
            self.stdout.write(json.dumps(entries, indent=2))
            return
        width = max(map(len, drills), default=0)
        for entry in entries:
            self.stdout.write("{name:{width}}  {domain:15}  {difficulty:6}  {title}".format(**entry, width=width))

    def start(self, options: Any) -> None:
        try:
            cluster = start_drill(options["name"], options["seed"]).cluster
        except UnknownLab as error:
            raise CommandError(f"{error}; see `{COMMAND} drill list`") from None
        except (BadCluster, jobs.JobFailed) as error:
            raise CommandError(str(error)) from None
        restrict_unowned_runs()
        drill = DrillLab(drill_named(options["name"], cluster.seed))
        self.stdout.write(f"{drill.lab.title}\n\n{displayed_text(drill.ticket.text)}\n")
        self.stdout.write(f"\ncluster:     {cluster.name}\nseed:        {cluster.seed}")
        self.stdout.write(f"page:        {web_url()}{reverse('lab', args=[cluster.name])}")
        self.stdout.write(f"kubeconfig:  {COMMAND} kubeconfig {cluster.name}")

    def prove(self, options: Any) -> None:
        seeds = options["seed"] or []
        checks = [self._is_proven, self._kills_mutants] if options["mutants"] else [self._is_proven]
        passed = [all(check(name, seeds, options["verbose"]) for check in checks) for name in options["folders"]]
        if failed := passed.count(False):
            raise CommandError(f"{failed} of {len(options['folders'])} failed the check")

    def _is_proven(self, name: str, seeds: list[int], is_verbose: bool) -> bool:
        """Print each problem once, with the first seed that has it."""
        folder, reported = folder_of(name), set[str]()
        prove = game_day_proofs.prove if game_day_proofs.is_game_day(folder) else jobs.prove
        seeds = seeds or seeds_to_prove(folder, SEEDS)
        for seed in seeds:
            places = set()
            for note in prove(folder, seed):
                if note.is_problem and (place := note.text.partition(" ")[0]) not in reported:
                    places.add(place)
                    self.stdout.write(f"{folder.name} (seed {seed}): {note.text}")
                elif note.text.startswith((NOT_PROVEN, WARNING)) and seed == seeds[0]:
                    self.stdout.write(f"{folder.name}: {note.text}")
                elif is_verbose and note.text and not note.is_problem:
                    self.stdout.write(f"{note.text}\n\n")
            reported |= places
        if not reported:
            self.stdout.write(f"{folder.name}: OK with the seeds {', '.join(map(str, seeds))}")
        return not reported

    def _kills_mutants(self, name: str, seeds: list[int], is_verbose: bool) -> bool:
        """Print a line for each mutant as soon as it is graded."""
        folder, count, problems = folder_of(name), 0, 0
        if game_day_proofs.is_game_day(folder):
            self.stdout.write(f"{folder.name}: a game day has no mutants")
            return True
        for note in check_mutants(folder, seeds or seeds_to_prove(folder, SEEDS[:1])):
            count += note.text.startswith(PROGRESS)
            problems += note.is_problem
            if note.is_problem or note.text.startswith(PROGRESS):
                self.stdout.write(f"{folder.name}: {note.text}")
                self.stdout.flush()
            elif is_verbose:
                self.stdout.write(f"{note.text}\n\n")
        self.stdout.write(f"{folder.name}: mutants: {count}, problems: {problems}")
        return not problems


def _entry(drill: DrillLab) -> dict[str, Any]:
    lab, card = drill.lab, drill.card
    about = {"name": lab.name, "title": lab.title, "about": lab.about, "minutes": lab.minutes}
    about["causes"] = 0 if card.is_task else len(card.scripts.causes) or 1
    return about | {"kind": card.kind, "number": card.number, "domain": card.domain, "difficulty": card.difficulty}
