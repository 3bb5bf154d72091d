"""`manage.py demo`: create the cluster `demo` if there is no cluster, and print how to get started.

`manage.py demo export` writes a demo as one HTML file.
"""

import re
import socket
import time
from argparse import ArgumentParser
from collections.abc import Callable
from html import unescape
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError

from core.lib.instance.outputs import page_kind
from core.lib.instance.paths import full_command
from core.lib.language import ENGLISH, LANGUAGES
from core.management.commands._command import ClusterCommand, check_output, command_errors, save
from core.models import Cluster
from core.simulator.engine.creation.demo import make_demo
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.engine.lifecycle.kubeconfigs import export_line
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.simulator.processes.wakeups import line

OPEN_SECONDS = 60.0  # how long the web process may take to start listening
EXPORTED_DEMO = page_kind("an exported demo", "stage showing exported")


class Command(ClusterCommand):
    help = "Create the cluster `demo` if there is no cluster, and print how to get started."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", metavar="ACTION")
        export = verbs.add_parser("export", help="Write a demo as one HTML file. This needs no running instance.")
        export.add_argument("script", metavar="NAME|FILE", help="name of a demo, or a demo script")
        export.add_argument("out", type=Path, metavar="OUT.html", help="the file to write")
        export.add_argument("--language", choices=LANGUAGES, default=ENGLISH, help="language of the page (default: en)")

    def handle(self, *args: Any, **options: Any) -> None:
        if options.get("verb"):
            self.export(options["script"], options["out"], options["language"])
            return
        create_if_missing(self.stdout.write)
        first = Cluster.objects.order_by("pk").values_list("name", flat=True).first()
        wait_for_the_dashboard()
        if first:
            self.stdout.write(f"open:    {web_url()}/clusters/{first}/")
            self.stdout.write(f"kubectl: {export_line(first)}")
            self.stdout.write(f"break:   {full_command()} fault {first} kill etcd-0")
        self.stdout.flush()

    def export(self, name: str, out: Path, language: str) -> None:
        from core.teaching.demos.jobs import KIND, play_script  # it would delay the start of an instance
        from core.teaching.demos.script_registry import script_file, script_files

        def report(scene: int) -> None:
            self.stderr.write(f"{path.name}: scene {scene} is done", style_func=str)

        path = script_file(name)
        if not path.is_file():
            raise CommandError(f"{name} is neither a file nor a demo; choose from: {', '.join(script_files())}")
        if out.suffix.lower() not in (".html", ".htm") or (out.exists() and out.samefile(path)):
            raise CommandError(f"cannot write {out}: the output must be an .html file, and not the script itself")
        if not out.parent.is_dir():
            raise CommandError(f"cannot write {out}: its folder does not exist")
        check_output(out, EXPORTED_DEMO)
        with command_errors(JobFailed):
            page = play_script(JobClient(KIND), path, language, report)
        save(out, page, EXPORTED_DEMO)
        for warning in re.findall(r'<meta name="warning"\s+content="([^"]*)"', page.decode()):
            self.stderr.write(f"{path.name}: warning: {unescape(warning)}")
        self.stdout.write(f"wrote {out} ({len(page) / 1e6:.1f} MB)")


def create_if_missing(report: Callable[[str], object]) -> None:
    """Create the cluster `demo` if there is no cluster."""
    line()
    if not Cluster.objects.exists():
        make_demo()
        report("created the cluster `demo`: 3 etcd members, 3 workers, a Deployment, its Service and two clients")


def wait_for_the_dashboard() -> None:
    """Wait until the dashboard accepts connections, so that the printed URL works at once."""
    deadline = time.monotonic() + OPEN_SECONDS
    while time.monotonic() < deadline:
        try:
            socket.create_connection((settings.HOST, settings.WEB_PORT), timeout=1).close()
        except OSError:
            time.sleep(0.1)
        else:
            return
