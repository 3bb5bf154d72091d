"""Grades the solutions of some drills, and prints a line for each."""

import argparse
import os
import sys
from pathlib import Path

import django


def results_of(selection, options):
    from core.teaching.drills import jobs
    from core.teaching.drills.proofs import seeds_to_prove
    from core.teaching.exercise_format.loading.registry import DRILLS
    from core.teaching.parsing.problems import BadLab
    from tests.support.teaching.labs.drills.solutions.grading import Result, grade
    from tests.support.teaching.labs.drills.solutions.parsing import CASES, read_solutions

    number, _, word = selection.partition(":")
    (folder,) = DRILLS.glob(f"{int(number):02}-*")
    solutions = [each for each in read_solutions(folder, options.cases or CASES) if word in each.name]
    try:
        yield from grade(folder, solutions, options.seed)
    except BadLab as error:
        yield Result(False, str(error), [])
    for seed in seeds_to_prove(folder, [int(number)]) if options.prove else ():
        problems = [note.text for note in jobs.prove(folder, seed) if note.is_problem]
        yield Result(not problems, "\n".join([f"proofs of seed {seed}", *problems]), [])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("drills", nargs="+", metavar="NUMBER[:TEXT]", help="TEXT selects solutions by their names")
    parser.add_argument("--cases", type=Path, help="another folder of solutions")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--prove", action="store_true", help="also run the drill's proofs, with the seeds of CI")
    parser.add_argument("--verbose", action="store_true", help="print each command with its output")
    options = parser.parse_args()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    has_failed = False
    for selection in options.drills:
        for result in results_of(selection, options):
            has_failed |= not result.is_expected
            line = f"{'ok  ' if result.is_expected else 'MISS'} {selection} {result.summary}"
            print(*(result.transcript if options.verbose else ()), line, sep="\n", flush=True)
    return has_failed


if __name__ == "__main__":
    sys.exit(main())
