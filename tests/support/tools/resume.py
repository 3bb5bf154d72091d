"""Runs make targets with one ledger, for `make check` and `make soak`."""

import hashlib
import os
import subprocess
import sys
import time
from argparse import ArgumentParser
from pathlib import Path

from tests.support.tools import durations, repository
from tests.support.tools.durations import ROOT
from tests.support.tools.ledger import Ledger

FOLDER = Path(".pytest_cache", "ledgers")
VARIABLES = ("SOAK", "SEED", "SEEDS", "FUZZ_SEEDS", "KILLS", "RECORDINGS", "DATABASE_URL")
"""These change what a test does without changing its name."""


def run_id(root: Path) -> str:
    """Return an ID that stays the same until the commit, a file, Python or one of `VARIABLES` changes."""
    commit = repository.head(root)
    if not commit:
        return os.urandom(6).hex()
    inputs = (repository.uncommitted_changes(root), sys.version, [os.environ.get(name) for name in VARIABLES])
    return f"{commit[:8]}-{hashlib.sha256(repr(inputs).encode()).hexdigest()[:8]}"


def run_target(target: str, ledger: Ledger) -> bool:
    """Return whether the target succeeded."""
    started = time.monotonic()
    environment = os.environ | {"LEDGER": str(ledger.path)}
    status = subprocess.call(["make", "--no-print-directory", target], env=environment)
    print(f"make {target} {'FAILED' if status else 'passed'} after {time.monotonic() - started:.0f} s", flush=True)
    return status == 0


def main() -> None:
    parser = ArgumentParser(prog="python -m tests.support.tools.resume", description=__doc__)
    parser.add_argument("name", choices=["check", "soak"])
    parser.add_argument("targets", nargs="+")
    parser.add_argument("--resume", help="the ID of a run to continue, although the code has changed")
    options = parser.parse_args()
    identifier = options.resume or run_id(ROOT)
    ledger = Ledger(FOLDER / f"{options.name}-{identifier}.jsonl")
    if options.resume and not ledger.path.exists():
        sys.exit(f"There is no run {identifier!r} of `make {options.name}` in {FOLDER}.")
    count = len(ledger.passed())
    print(f"Run {identifier}: {count} tests have already passed. To start again, delete {ledger.path}.", flush=True)
    command = f"make {options.name} RESUME={identifier}"
    try:
        failed = [target for target in options.targets if not run_target(target, ledger)]
    except KeyboardInterrupt:
        sys.exit(f"Interrupted. To continue, run `{command}`.")
    if failed:
        sys.exit(f"Failed: {', '.join(failed)}. After a fix, repeat only what has not passed with `{command}`.")
    if options.name == "check":
        durations.store(ledger.costs())
        print(f"The cost of each file is in {durations.RECORD.relative_to(ROOT)}. Commit it if it has changed.")


if __name__ == "__main__":
    main()
