"""Measures how often incidents name the change that began them. It fails below 90 %, or if over 1 % blame another."""

import os
from argparse import ArgumentParser
from collections import Counter
from itertools import count
from secrets import randbelow

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
django.setup()

# ruff: noqa: E402
from django.core.management import call_command

from tests.support.analysis.incidents.generator import run_trial


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=randbelow(10**9), help="the first seed (default: a fresh one)")
    parser.add_argument("--harmful", type=int, default=200, help="stop after this many seeds that cause harm")
    options = parser.parse_args()
    call_command("migrate", verbosity=0)
    verdicts: Counter[str] = Counter()
    for seed in count(options.seed):
        trial = run_trial(seed)
        verdicts[trial.verdict] += 1
        print(f"{seed} {trial.verdict} ({len(trial.incidents)} incidents): {trial.change}", flush=True)
        trial.world.cluster.delete()
        if verdicts.total() - verdicts["harmless"] - verdicts["false alarm"] >= options.harmful:
            break
    print(dict(verdicts))
    is_accurate = verdicts["named"] >= 0.9 * options.harmful and verdicts["blamed another"] <= 0.01 * options.harmful
    raise SystemExit(not is_accurate or verdicts["false alarm"] > 0)


if __name__ == "__main__":
    main()
