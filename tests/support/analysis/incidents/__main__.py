"""Measures how often a fault raises an incident that names its cause and has a right fix."""

import gc
import os
from argparse import ArgumentParser, Namespace
from collections import Counter
from itertools import count
from secrets import randbelow
from time import process_time

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
django.setup()

# ruff: noqa: E402
from core.models.schema import update_schema
from core.simulator.engine.memory import GC_THRESHOLDS
from tests.support.analysis.incidents.decoys import decoys_in
from tests.support.analysis.incidents.generator import blames_decoy, run_trial
from tests.support.analysis.incidents.mistakes import MISTAKES, run_mistake
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.incidents.report import (
    columns_of,
    ignores_decoys,
    is_accurate,
    seeds_with_symptom,
    table,
    try_fix,
)

CHANGED = "changed"
KINDS = (CHANGED, *MISTAKES)


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=randbelow(10**9), help="the first seed (default: a fresh one)")
    parser.add_argument("--kinds", nargs="+", choices=KINDS, default=KINDS)
    parser.add_argument("--harmful", type=int, default=200, help=f"seeds of the kind {CHANGED} that show a symptom")
    parser.add_argument("--each", type=int, default=25, help="seeds of each other kind that harm clients")
    parser.add_argument("--fixes", type=int, default=10, help="seeds of each kind for which to find and try a fix")
    parser.add_argument("--replay", action="store_true", help="run one seed, and print its explanation and commands")
    options = parser.parse_args()
    update_schema()
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)
    counts, verdicts = {}, {}
    for kind in options.kinds:
        counts[kind], verdicts[kind] = measure(kind, options)
    print(table(counts))
    for kind in options.kinds:
        print(f"All seeds of {kind}: {dict(verdicts[kind])}")
    all_counts, all_verdicts = (sum(each.values(), Counter[str]()) for each in (counts, verdicts))
    print(f"{all_counts['misled']} of {seeds_with_symptom(all_verdicts)} cases blame or revert a harmless change.")
    is_inaccurate = CHANGED in verdicts and not is_accurate(verdicts[CHANGED])
    raise SystemExit(is_inaccurate or not ignores_decoys(all_counts, all_verdicts))


def measure(kind: str, options: Namespace) -> tuple[Counter[str], Counter[str]]:
    """Print a line for each seed, with its CPU time. Return the counts of the table's columns and of the verdicts."""
    counts, verdicts = Counter[str](), Counter[str]()
    for seed in count(options.seed):
        start = process_time()
        trial = run_trial(seed) if kind == CHANGED else run_mistake(kind, seed)
        verdicts[trial.verdict] += 1
        counts.update(columns_of(trial))
        facts = f"{len(trial.incidents)} incidents, {'harm' if trial.is_harmful else 'no harm'}"
        print(f"{kind} {seed} {trial.verdict} ({facts}, {process_time() - start:.1f} s): {trial.change}", flush=True)
        if options.replay or trial.verdict not in ("named", "harmless"):
            print(why(trial.world))
        reverted = set[str]()
        if trial.is_harmful and trial.incidents and counts["searched"] < options.fixes:
            decoys = decoys_in(trial.world)
            result, commands = try_fix(trial.world)
            reverted = decoys - decoys_in(trial.world)
            counts.update(["searched", result])
            shown = commands if options.replay or reverted or result == "wrong fix" else []
            print(f"  {result}", *shown, *(f"reverted: {each}" for each in sorted(reverted)), sep="\n  ", flush=True)
        counts["reverted"] += bool(reverted)
        counts["misled"] += bool(reverted) or blames_decoy(trial, is_new=kind == "created")
        trial.world.cluster.delete()
        remaining = (
            options.harmful - seeds_with_symptom(verdicts) if kind == CHANGED else options.each - counts["harmful"]
        )
        if options.replay or remaining <= 0:
            break
    return counts, verdicts


if __name__ == "__main__":
    main()
