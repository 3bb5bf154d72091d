"""The arguments of the `resilience` command, and the options that they select."""

from argparse import ArgumentParser, ArgumentTypeError
from collections import defaultdict
from functools import partial
from pathlib import Path
from typing import Any

from core.analysis.resilience.faults import chaos_mesh
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.manifests.model import Manifests, bad_input
from core.analysis.resilience.results import DEFAULT_NODES, Objective, Options
from core.analysis.resilience.table import WORKERS_MAX
from core.lib.kube.numbers import count, measure

DEFAULTS = Options()
NUMBERS = {
    # option: minimum, maximum, help
    "rate": (1, 2000, "requests per second for each Service"),
    "nodes": (1, 20, "number of worker nodes"),
    "zones": (1, 20, "number of zones, at most one for each node"),
    "seed": (0, 2**31 - 1, "seed of the simulation"),
}
LIMIT_MAX = 1e12
JOBS_MAX = 64

Limit = tuple[str, str, float]
"""A fault, or an empty string for all faults; a field of `Objective`; its value."""


def add_arguments(parser: ArgumentParser) -> None:
    """Declare the command's arguments."""
    add = parser.add_argument
    repeated = partial(add, action="append", default=[])
    add(
        "paths",
        nargs="+",
        metavar="PATH",
        help="a manifest, folder, zip or chart, or `-` for standard input",
    )
    repeated("--service", metavar="[NAMESPACE/]NAME", help="send users to this Service; repeatable")
    repeated("--fault", metavar="FAULT[,…]", help="run only these faults, such as `node,drain,rollout`")
    for name, (least, most, text) in NUMBERS.items():
        default = DEFAULT_NODES if name == "nodes" else getattr(DEFAULTS, name)
        shown = "two for each zone, and at least 3" if name == "nodes" else default
        parse = partial(_integer, least, most)
        add(f"--{name}", type=parse, default=default, metavar="N", help=f"{text} (default: {shown})")
    repeated("--max-outage", type=_outage, metavar="[FAULT=]SECONDS", help="objective for the outage; repeatable")
    repeated(
        "--max-failed",
        type=_failed,
        metavar="[FAULT=]N",
        help="objective for failed requests, such as `0` or `1%%`; repeatable",
    )
    add("--no-advice", action="store_true", help="do not try remedies, which is faster")
    add(
        "--jobs",
        type=partial(_integer, 1, JOBS_MAX),
        default=WORKERS_MAX,
        metavar="N",
        help=f"number of faults to run at a time, at most one for each core (default: {WORKERS_MAX})",
    )
    add("--compare", type=Path, metavar="FILE", help="compare with the `--json` output of an earlier run")
    add("--json", action="store_true", help="print the report as JSON")
    add("--html", type=Path, metavar="FILE", help="also write the report as one HTML file")
    add("--patches", type=Path, metavar="FOLDER", help="also write each patch into this new or empty folder")


def options_of(arguments: dict[str, Any]) -> Options:
    """Return the options of a parsed command line."""
    faults = (name.strip() for value in arguments["fault"] for name in value.split(","))
    return Options(
        seed=arguments["seed"],
        rate=arguments["rate"],
        nodes=arguments["nodes"],
        zones=arguments["zones"],
        services=tuple(dict.fromkeys(arguments["service"])),
        faults=tuple(dict.fromkeys(faults)),
        advice=not arguments["no_advice"],
        objective=_objective([*arguments["max_outage"], *arguments["max_failed"]]),
    )


def check_faults(options: Options, manifests: Manifests) -> None:
    """Raise BadInput if an option names a fault that will not run."""
    known = [fault.key for fault in (*FAULTS, *chaos_mesh.faults_of(manifests.chaos))]
    for name in (*options.faults, *(options.objective.faults if options.objective else ())):
        if name not in known:
            raise bad_input(f"unknown fault {name!r}; choose from: {', '.join(known)}")
        if options.faults and name not in options.faults:
            raise bad_input(f"the fault {name!r} has an objective; add it to --fault")


def _objective(limits: list[Limit]) -> Objective | None:
    """A fault's own limit replaces only the general limit of the same option."""
    if not limits:
        return None
    fields: dict[str, dict[str, Any]] = defaultdict(dict)
    for fault, field, value in limits:
        if field != "max_outage_s":
            fields[fault] = {"max_failed": None, "max_failed_share": None} | fields[fault]
        fields[fault][field] = value
    general = fields.pop("", {})
    return Objective(**general, faults={fault: Objective(**(general | own)) for fault, own in fields.items()})


def _integer(least: int, most: int, text: str) -> int:
    number = count(text)
    if number is None or not least <= number <= most:
        raise ArgumentTypeError(f"expected a whole number from {least} to {most}, not {text!r}")
    return number


def _outage(text: str) -> Limit:
    fault, _, value = text.rpartition("=")
    seconds = measure(value.removesuffix("s"), -1, LIMIT_MAX)
    if seconds is None or seconds < 0:
        raise ArgumentTypeError(f"expected seconds, such as 60 or node=60, not {text!r}")
    return fault, "max_outage_s", seconds


def _failed(text: str) -> Limit:
    fault, _, value = text.rpartition("=")
    if (number := count(value)) is not None:
        return fault, "max_failed", number
    if value.endswith("%") and (percent := measure(value[:-1], -1, LIMIT_MAX)) is not None and 0 <= percent <= 100:
        return fault, "max_failed_share", percent / 100
    raise ArgumentTypeError(f"expected a count or a percentage, such as 0, 1% or drain=0, not {text!r}")
