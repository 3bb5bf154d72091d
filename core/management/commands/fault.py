"""`manage.py fault NAME VERB TARGET [ARGUMENT …]`: inject or repair a fault, without using the cluster's API."""

from argparse import ArgumentParser
from typing import Any

from core.analysis.incidents.impact.summary import as_text, caveat
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.analysis.incidents.predictions.prediction_client import NoForecast, ask
from core.analysis.readmodel.secrecy import INTERNALS
from core.journal.actors import COMMAND_LINE, author
from core.lib.impairments import IMPAIRMENTS
from core.management.commands._command import NAME_HELP, ClusterCommand, command_errors, outside_drill
from core.simulator.engine.injection.dispatch import VERBS, do
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.processes.wakeups import line


class Command(ClusterCommand):
    help = "Inject or repair a fault, or add or remove an etcd member or a node."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument("verb", choices=VERBS, metavar="ACTION", help=f"one of {', '.join(VERBS)}")
        parser.add_argument(
            "target",
            metavar="TARGET",
            help="what to act on, such as `etcd-0`, `scheduler`, `node/worker-1`, `kubelet/worker-1` or "
            "`pod/NAMESPACE/NAME`; for `add`, the new member or node",
        )
        parser.add_argument(
            "peer",
            nargs="*",
            metavar="ARGUMENT",
            help="for `partition` and `heal`, the other end of the link; for `load`, requests per second, a ramp such as "
            "`50-500/2m` or a spike such as `800/30s,50`; for `exhaust` and "
            "`relieve`, `memory`, `disk` or `pids`; for `switch`, `iptables` or `userspace`; for `drop`, the resource "
            "whose next watch event is dropped, such as `pods`; for `split`, groups such as `etcd-0,etcd-1`; for `clear`, "
            "a kind of fault and a peer; for `fail-create`, a zone; for `fail-join`, a machine image; "
            "for `drain`, `force` or `stop`; and: "
            + "; ".join(each.usage for each in IMPAIRMENTS.values()).replace("%", "%%"),
        )

        parser.add_argument(
            "--predict",
            action="store_true",
            help="estimate the impact on a copy of the cluster, and change nothing",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        line()
        cluster = outside_drill(options["name"], INTERNALS)
        peer = " ".join(options["peer"])
        if options["predict"]:
            with command_errors(NoForecast):
                report = ask(cluster, PlannedFault(options["verb"], options["target"], peer))
            self.stdout.write(f"{as_text(report)}\n{caveat(report)}")
            return
        with command_errors(UnknownTarget, NothingToDo):
            done = do(cluster, options["verb"], options["target"], peer, by=author(cluster, COMMAND_LINE))
        self.stdout.write(done)
