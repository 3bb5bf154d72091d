"""Runs seeded histories of whole clusters. With a single seed, it prints each step."""

import re
import sys
from argparse import ArgumentParser, ArgumentTypeError
from collections import Counter
from collections.abc import Generator
from contextlib import closing

from tests.support.histories.runs import Outcome, prepared_process, run_seed
from tests.support.tools.workers import process_pool

PROGRESS_EVERY = 10  # histories
COVERAGE_FROM = 1000  # a run of this many histories fails unless every fault and operation took effect


def seed_range(text: str) -> range:
    """Parse `SEED` or `FIRST-LAST`."""
    found = re.fullmatch(r"(\d+)(?:-(\d+))?", text)
    if not found or not (seeds := range(int(found[1]), int(found[2] or found[1]) + 1)):
        raise ArgumentTypeError(f"{text!r} is not a seed or a range of seeds, such as 7 or 0-999")
    return seeds


def outcomes_of(seeds: list[int], *, is_replay: bool) -> Generator[Outcome]:
    """Yield the outcome of each seed, in order. A replay runs in this process, and prints each step."""
    if is_replay:
        yield from (run_seed(seed, is_verbose=True) for seed in seeds)
        return
    with process_pool(prepared_process) as pool:
        yield from pool.map(run_seed, seeds)


def run_seeds(seeds: list[int], failures_max: int) -> bool:
    """Return whether all histories passed."""
    from tests.support.histories.faults import FAULTS
    from tests.support.histories.operations import WEIGHTS

    counts, failed, cpu_seconds = Counter[str](), [], 0.0
    with closing(outcomes_of(seeds, is_replay=len(seeds) == 1)) as outcomes:
        for number, seed in enumerate(seeds, 1):
            outcome = next(outcomes)
            if outcome.failure:
                print(outcome.failure, flush=True)
                failed.append(seed)
            counts.update(outcome.steps)
            cpu_seconds += outcome.cpu_seconds
            is_last = number == len(seeds) or len(failed) >= failures_max
            if is_last or number % PROGRESS_EVERY == 0:
                progress = f"{number}/{len(seeds)} histories, up to seed {seed}"
                print(f"{progress}: {len(failed)} failed, {cpu_seconds:.0f} s of CPU time", flush=True)
            if is_last:
                break
    faults, operations = [f"{verb} {kind}" for kind, verb in FAULTS], [each.__name__ for each in WEIGHTS]
    totals = (f"{name} {counts[name]}" for name in (*operations, "workers killed"))
    print(f"faults {sum(counts[name] for name in faults)}, {', '.join(totals)}")
    if failed:
        print("failed seeds:", *failed)
    elif len(seeds) >= COVERAGE_FROM and (unused := [name for name in faults + operations if not counts[name]]):
        print(f"never took effect: {', '.join(unused)}")
        return False
    return not failed


def main() -> None:
    parser = ArgumentParser(prog="python -m tests.support.histories", description=__doc__)
    parser.add_argument("seeds", nargs="*", type=seed_range, default=[range(1000)], help="such as 7 or 0-999")
    parser.add_argument("--max-failures", type=int, default=5, help="stop after this many failed histories")
    options = parser.parse_args()
    with prepared_process():
        has_passed = run_seeds([seed for seeds in options.seeds for seed in seeds], options.max_failures)
    sys.exit(not has_passed)


if __name__ == "__main__":
    main()
