"""Record a lost node, a drain and a rollout for each design. The last worker stays down afterward."""

import argparse
import os
from pathlib import Path

import django

from tests.support.compare.resilience import recordings


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.support.compare.resilience", description=__doc__)
    add = parser.add_argument
    add("kubeconfig", type=Path, help="an administrator's kubeconfig for a disposable cluster with three workers")
    add("--power-off", required=True, metavar="COMMAND", help="stops the node that is named in its last argument")
    options = parser.parse_args()
    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    django.setup()
    from tests.support.compare.nodes.report import connect
    from tests.support.compare.nodes.runner import new_namespace
    from tests.support.compare.resilience.deployment import Designs
    from tests.support.compare.resilience.recorder import FAULTS

    cluster = connect(options.kubeconfig, options.power_off, min_workers=3)
    with new_namespace(cluster) as namespace:
        designs = Designs(cluster, namespace)
        for fault, measure in FAULTS.items():
            outcomes = measure(designs)
            recordings.write(fault, outcomes)
            for design, outcome in outcomes.items():
                print(f"{fault}: {design}: {outcome.kind}, {outcome.outage_s} s", flush=True)


if __name__ == "__main__":
    main()
