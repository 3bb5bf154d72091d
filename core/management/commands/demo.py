"""`manage.py demo`: create the cluster `demo` if there is no cluster, and print how to get started."""

import socket
import time
from collections.abc import Callable
from typing import Any

from django.conf import settings

from core.lib.instance.paths import full_command
from core.management.commands._command import ClusterCommand
from core.models import Cluster
from core.simulator.engine.creation.demo import make_demo
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.engine.lifecycle.kubeconfigs import export_line
from core.simulator.processes.wakeups import line

OPEN_SECONDS = 60.0  # how long the web process may take to start listening


class Command(ClusterCommand):
    help = "Create the cluster `demo` if there is no cluster, and print how to get started."

    def handle(self, *args: Any, **options: Any) -> None:
        create_if_missing(self.stdout.write)
        first = Cluster.objects.order_by("pk").values_list("name", flat=True).first()
        wait_for_the_dashboard()
        if first:
            self.stdout.write(f"open:    {web_url()}/clusters/{first}/")
            self.stdout.write(f"kubectl: {export_line(first)}")
            self.stdout.write(f"break:   {full_command()} fault {first} kill etcd-0")
        self.stdout.flush()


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
