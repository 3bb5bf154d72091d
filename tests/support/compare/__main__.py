"""Compare this control plane with a real one. The exit status is 1 if there is a new difference."""

import argparse
import os
import shutil
import sys
from pathlib import Path

import django
from django.core.management import call_command


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.support.compare", description=__doc__)
    parser.add_argument("kubeconfig", type=Path, help="an administrator's kubeconfig for a disposable cluster")
    parser.add_argument("kinds", nargs="*", help="the kinds to compare, such as Pod")
    parser.add_argument("--seed", type=int, default=1, help="chooses the mutations and the first sequence")
    parser.add_argument("--size", type=int, default=400, help="the most mutations of one kind")
    parser.add_argument("--sequences", type=int, default=25, help="how many sequences of kubectl commands to generate")
    parser.add_argument("--only", choices=("requests", "sequences"), help="run one part")
    parser.add_argument(
        "--cluster-scoped", action="store_true", help="also create Nodes and samples without a namespace"
    )
    parser.add_argument("--rewrite", action="store_true", help="write the peer's output to the recorded sequences")
    arguments = parser.parse_args()
    if not arguments.kubeconfig.is_file():
        parser.error(f"the kubeconfig {arguments.kubeconfig} does not exist")
    has_sequences = arguments.only == "sequences" or not (arguments.only or arguments.kinds)
    if has_sequences and not shutil.which("kubectl"):
        parser.error("the sequences need kubectl: run `make test-tools`, or pass --only=requests")

    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
    os.environ.pop("DATABASE_URL", None)
    django.setup()
    from tests.support.compare.comparison import Comparison
    from tests.support.compare.sequences.comparison import compare_sequences
    from tests.support.compare.sequences.sides import Kubectl
    from tests.support.compare.servers import Simulator, load_peer

    folder = Path(os.environ["CLUSTER_VIZ_DATA"])  # the temporary folder of the test settings
    peer, differs = load_peer(arguments.kubeconfig, folder), False
    call_command("migrate", verbosity=0)
    if arguments.only != "sequences":
        comparison = Comparison(
            peer, Simulator(), arguments.seed, arguments.size, cluster_scoped=arguments.cluster_scoped
        )
        comparison.run(arguments.kinds)
        print("\n".join(comparison.report()), flush=True)
        differs = bool(comparison.findings.new)
    if has_sequences:
        kubectl = Kubectl(arguments.kubeconfig, folder)
        seeds = range(arguments.seed, arguments.seed + arguments.sequences)
        differs |= compare_sequences(
            peer, kubectl, seeds, has_nodes=arguments.cluster_scoped, rewrite=arguments.rewrite
        )
    return differs


if __name__ == "__main__":
    sys.exit(main())
