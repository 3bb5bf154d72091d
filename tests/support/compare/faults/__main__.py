"""Apply the same faults to a real and a simulated control plane. The exit status is 1 if an outcome is unexpected."""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import django
from django.core.management import call_command

from tests.support.compare.faults.outcomes import FAULTS, Fault, Observation, apply, differences


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.support.compare.faults", description=__doc__)
    parser.add_argument("faults", nargs="*", help=f"some of: {', '.join(FAULTS)}")
    parser.add_argument("--jobs", type=int, default=2, choices=range(1, 9), help="real control planes that run at once")
    arguments = parser.parse_args()
    if unknown := sorted(set(arguments.faults) - set(FAULTS)):
        parser.error(f"unknown faults: {', '.join(unknown)}")
    if missing := [name for name in ("curl", "strace") if not shutil.which(name)]:
        parser.error(f"install {' and '.join(missing)} first")

    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    os.environ.pop("DATABASE_URL", None)
    django.setup()
    call_command("migrate", verbosity=0)
    programs, pool = find_real_programs(), ThreadPoolExecutor(arguments.jobs)
    runs = {name: pool.submit(observe_real, FAULTS[name], programs) for name in arguments.faults or FAULTS}
    unexplained = 0
    try:
        for name, run in runs.items():
            if error := run.exception():
                print(f"{name}\n  the real side failed: {error!r}", flush=True)
            unexplained += 1 if error else report(name, run.result(), observe_simulated(FAULTS[name]))
    finally:
        pool.shutdown(cancel_futures=True)
    print(f"{len(runs)} faults, {unexplained} unexplained differences")
    return bool(unexplained)


def find_real_programs() -> dict[str, str]:
    """Return their paths, and print their versions."""
    from bench.real_api_server import find_programs
    from tests.support.compare.faults.real import PROGRAMS

    programs = dict(zip(PROGRAMS, find_programs(PROGRAMS), strict=True))
    for name in ("etcd", "kube-apiserver"):
        print(subprocess.check_output([programs[name], "--version"], text=True).splitlines()[0], flush=True)
    return programs


def observe_real(fault: Fault, programs: Mapping[str, str]) -> Observation:
    from tests.support.compare.faults.real import RealControlPlane

    with tempfile.TemporaryDirectory(prefix="cluster-viz-faults-") as folder, ExitStack() as stack:
        return apply(fault, RealControlPlane(programs, Path(folder), stack, fault.expires))


def observe_simulated(fault: Fault) -> Observation:
    from tests.support.compare.faults.simulated import SimulatedControlPlane

    side = SimulatedControlPlane(fault.expires)
    seen = apply(fault, side)
    side.world.cluster.delete()
    return seen


def report(name: str, real: Observation, simulated: Observation) -> int:
    """Print both observations, and return the number of unexplained differences."""
    print(name)
    for side, seen in (("real", real), ("simulated", simulated)):
        exits = "".join(f"; {process} exits after {after:.0f} s" for process, after in sorted(seen.exits.items()))
        print(f"  {side:<10} {seen.write.output.strip()} ({seen.write.seconds:.2f} s){exits}", flush=True)
    found = differences(FAULTS[name], real, simulated)
    for line in found:
        print(f"  UNEXPLAINED {line}", flush=True)
    return len(found)


if __name__ == "__main__":
    sys.exit(main())
