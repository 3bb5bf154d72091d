"""The CPU time of `--help`, and of a first start with the options that `make run` passes."""

import resource
from functools import cache
from pathlib import Path

from bench.instance import Instance
from bench.rounds import Figures
from bench.usage import usage

OPTIONS = {"--port": "CLUSTER_VIZ_PORT", "--api-port": "CLUSTER_VIZ_API_PORT", "--data": "CLUSTER_VIZ_DATA"}


def figures(folder: Path) -> Figures:
    _write_byte_code(folder)
    return _measure(folder).items()


@cache
def _write_byte_code(folder: Path) -> None:
    """Discard one run. Otherwise, only a freshly exported release would pay for compiling its modules."""
    _measure(folder)


def _measure(folder: Path) -> dict[str, float]:
    machine = Instance(folder=folder)
    machine.environment.pop("PYTHONDONTWRITEBYTECODE", None)
    before = children_cpu_seconds()
    machine.manage("--help")
    help_seconds = children_cpu_seconds() - before

    for option, variable in OPTIONS.items():
        machine.options += (option, machine.environment.pop(variable))
    with machine:  # waits for the first page
        start_seconds = sum(usage(machine).cpu_seconds.values())
    return {"first_start_cpu_s": start_seconds, "help_cpu_s": help_seconds}


def children_cpu_seconds() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return children.ru_utime + children.ru_stime
