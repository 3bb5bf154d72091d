"""Runs seeded histories of whole clusters. With a single seed, it prints each step."""

import gc
import re
import signal
import sys
import time
import traceback
from argparse import ArgumentParser, ArgumentTypeError
from collections import Counter

from bench.inline import temporary_database
from core.simulator.engine.memory import GC_THRESHOLDS
from tests.support.tools.ledger import Ledger

PROGRESS_EVERY = 10  # histories
CPU_MAX = 60  # seconds for one history, after which it counts as an endless loop
COVERAGE_FROM = 1000  # a run of this many histories fails unless every fault and operation took effect


def seed_range(text: str) -> range:
    """Parse `SEED` or `FIRST-LAST`."""
    found = re.fullmatch(r"(\d+)(?:-(\d+))?", text)
    if not found or not (seeds := range(int(found[1]), int(found[2] or found[1]) + 1)):
        raise ArgumentTypeError(f"{text!r} is not a seed or a range of seeds, such as 7 or 0-999")
    return seeds


def run_seed(seed: int, counts: Counter[str], *, is_verbose: bool) -> bool:
    """Return whether the history passed, and add its steps to `counts`."""
    from tests.support.histories.history import Violation, play_seed

    signal.signal(signal.SIGVTALRM, _time_out)
    signal.setitimer(signal.ITIMER_VIRTUAL, CPU_MAX)
    try:
        counts.update(play_seed(seed, print if is_verbose else lambda line: None))
    except Exception as error:
        reason = error if isinstance(error, Violation) else traceback.format_exc(limit=-8, chain=False)
        print(f"seed {seed} FAILED: {reason}\n  replay it with: make histories HISTORIES={seed}", flush=True)
        return False
    return True


def _time_out(*_: object) -> None:
    raise TimeoutError(f"the history took more than {CPU_MAX} s of CPU time")


def run_seeds(seeds: list[int], failures_max: int, ledger: Ledger | None = None) -> bool:
    """Return whether all histories passed. Those that passed according to `ledger` are not repeated."""
    from tests.support.histories.faults import FAULTS
    from tests.support.histories.operations import WEIGHTS

    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)
    counts, failed = Counter[str](), []
    passed = ledger.passed() if ledger else {}
    for number, seed in enumerate(seeds, 1):
        name = f"history {seed}"
        steps = Counter[str]()
        if name in passed:
            steps.update(passed[name]["steps"])
        elif not run_seed(seed, steps, is_verbose=len(seeds) == 1):
            failed.append(seed)
        elif ledger:
            ledger.add(name, passed=True, steps=steps)
        counts.update(steps)
        is_last = number == len(seeds) or len(failed) >= failures_max
        if is_last or number % PROGRESS_EVERY == 0:
            progress = f"{number}/{len(seeds)} histories, up to seed {seed}"
            print(f"{progress}: {len(failed)} failed, {time.process_time():.0f} s of CPU time", flush=True)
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
    parser.add_argument("--ledger", type=Ledger, help="store results in this file, and omit what has passed")
    options = parser.parse_args()
    with temporary_database():
        has_passed = run_seeds(
            [seed for seeds in options.seeds for seed in seeds], options.max_failures, options.ledger
        )
    sys.exit(not has_passed)


if __name__ == "__main__":
    main()
