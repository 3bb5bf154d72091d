"""`manage.py chaos NAME [start EXPERIMENT|stop]`: run chaos experiments."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from core.journal.actors import COMMAND_LINE, author
from core.management.commands._command import NAME_HELP, ClusterCommand, command_errors, outside_drill
from core.models import Cluster
from core.simulator.engine.files import BadText, read_text
from core.simulator.engine.injection import chaos
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments import SHIPPED, shipped, text_of
from core.simulator.faults.experiments.parsing import InvalidExperiment
from core.simulator.processes.wakeups import line

WHO = COMMAND_LINE
FILE_MAX = 128 * 1024  # bytes: enough for the longest experiment in any encoding


class Command(ClusterCommand):
    help = "Start, stop or list chaos experiments, which inject faults on a schedule."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument(
            "verb",
            nargs="?",
            choices=("start", "stop"),
            metavar="ACTION",
            help="`start` or `stop`; omit it to list the experiments and see which one is running",
        )
        parser.add_argument(
            "experiment",
            nargs="?",
            metavar="EXPERIMENT",
            help=f"the experiment to start: an experiment file, a Chaos Mesh file, or one of {', '.join(SHIPPED)}",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        line()
        cluster, verb = outside_drill(options["name"]), options["verb"]
        with command_errors(InvalidExperiment, NothingToDo):
            if verb == "stop":
                output = chaos.stop(cluster, by=author(cluster, WHO))
            elif verb == "start":
                output = chaos.start(cluster, self.text(options["experiment"]), by=author(cluster, WHO))
            else:
                output = self.overview(cluster)
        self.stdout.write(output)

    def text(self, experiment: str | None) -> str:
        """Return the text of a built-in experiment or of a file."""
        known = ", ".join(SHIPPED)
        if not experiment:
            raise CommandError(f"specify the experiment to start: the path of a file, or one of {known}")
        if experiment in SHIPPED:
            return text_of(experiment)
        try:
            return read_text(Path(experiment), FILE_MAX)
        except BadText as error:
            raise CommandError(f"{experiment}:{error.line}: {error}") from None
        except OSError:
            raise CommandError(
                f"{experiment!r} is neither a readable file nor a built-in experiment: {known}"
            ) from None

    def overview(self, cluster: Cluster) -> str:
        """Return the running experiment and the built-in ones."""
        running = chaos.experiment_status(cluster.pk)
        now = f"{running['title']} is running" if running else "no experiment is running"
        return "\n".join([now, *(f"{slug:16} {plan.about}" for slug, plan in shipped().items())])
