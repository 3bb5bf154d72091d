"""Run the same Pods on a real and a simulated cluster. The exit status is 1 if a difference is unexplained."""

import argparse
import os
import sys
from pathlib import Path

import django
from django.core.management import call_command

from tests.support.compare.nodes import case_files, recordings


def parse(argv: list[str]) -> argparse.Namespace:
    """Return the options, with the selected `cases` by file and the selected `disruptions`."""
    parser = argparse.ArgumentParser(prog="python -m tests.support.compare.nodes", description=__doc__)
    add = parser.add_argument
    add("kubeconfig", type=Path, help="an administrator's kubeconfig for a disposable cluster")
    add("names", nargs="*", help="the areas, cases or disruptions to run, such as probes, crash-loop or rollout")
    add("--cases", type=Path, dest="file", help="run this file of cases instead of the built-in cases and disruptions")
    add("--jobs", type=int, default=6, choices=range(1, 51), metavar="N", help="cases that run at once")
    add("--node-faults", action="store_true", help="allow the drain, which cordons the last worker, and --power-off")
    add("--power-off", default="", metavar="COMMAND", help="stops the node that is named in its last argument")
    add("--record", type=Path, nargs="?", const=recordings.FOLDER, metavar="FOLDER", help="store the real results")
    options = parser.parse_intermixed_args(argv)
    if not options.kubeconfig.is_file():
        parser.error(f"the kubeconfig {options.kubeconfig} is not a file")
    if options.power_off and not options.node_faults:
        parser.error("--power-off needs --node-faults")
    try:
        areas = {path.stem: case_files.load(path) for path in ([options.file] if options.file else case_files.FILES)}
    except ValueError as error:
        parser.error(str(error))
    allowed = {"rollout": True, "drain": options.node_faults, "lost-node": bool(options.power_off)}
    if not all(allowed.get(name, True) for name in options.names):
        parser.error("drain needs --node-faults, and lost-node also needs --power-off")
    if unknown := set(options.names).difference(allowed, areas, *areas.values()):
        parser.error(f"unknown names: {', '.join(sorted(unknown))}")
    names = set(options.names or (areas if options.file else [*areas, *allowed]))
    options.disruptions = [name for name in allowed if allowed[name] and name in names]
    options.cases = {
        area: {name: cases[name] for name in cases if names & {area, name}} for area, cases in areas.items()
    }
    return options


def main() -> int:
    options = parse(sys.argv[1:])
    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    os.environ.pop("DATABASE_URL", None)
    django.setup()
    from tests.support.compare.nodes import report

    peer = report.connect(options.kubeconfig, options.power_off, 2 if options.node_faults else 1)
    call_command("migrate", verbosity=0)
    report.print_versions(peer, options.record)
    unexplained = 0
    for area, cases in options.cases.items():
        unexplained += report.compare_cases(peer, area, cases, options.jobs, options.record) if cases else 0
    for name in options.disruptions:
        unexplained += report.compare_timings(peer, name, options.record)
    total = sum(map(len, options.cases.values()))
    print(f"{total} cases and {len(options.disruptions)} disruptions, {unexplained} with unexplained differences")
    return bool(unexplained)


if __name__ == "__main__":
    sys.exit(main())
