"""`manage.py status NAME [--json]`: show the state of a cluster's components."""

import json
from argparse import ArgumentParser
from typing import Any

import orjson

from core.analysis.readmodel.secrecy import INTERNALS
from core.management.commands._command import NAME_HELP, ClusterCommand, outside_drill
from core.simulator.engine.lifecycle.status import Status, as_text, cluster_status


class Command(ClusterCommand):
    help = "Show a cluster's clock, etcd members, components and nodes."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument("--json", action="store_true", help="print JSON, for scripts")

    def handle(self, *args: Any, **options: Any) -> None:
        status = cluster_status(outside_drill(options["name"], INTERNALS))
        self.stdout.write(_ascii_json(status) if options["json"] else as_text(status))


def _ascii_json(status: Status) -> str:
    """orjson leaves some control characters in a string, and the output's escapes for them are not valid JSON."""
    return json.dumps(orjson.loads(orjson.dumps(status)), separators=(",", ":"))
