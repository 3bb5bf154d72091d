"""`manage.py kubeconfig NAME [--path | --user admin] [--output FILE]`: print or write a kubeconfig."""

import shlex
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError

from core.kubernetes.apiserver.access.kubeconfig import kubeconfig
from core.kubernetes.apiserver.http.certificates import authority_pem
from core.management.commands._command import NAME_HELP, ClusterCommand, named, save
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.lifecycle.addresses import api_url, public_api_url


class Command(ClusterCommand):
    help = "Print or write a kubeconfig that connects kubectl to a cluster."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help=NAME_HELP)
        parser.add_argument(
            "--path", action="store_true", help="print the path of the cluster's admin kubeconfig instead"
        )
        parser.add_argument(
            "--user", default="admin", help="user to authenticate as (default: `admin`, who has every permission)"
        )
        parser.add_argument(
            "--group", action="append", default=[], help="group that the user belongs to; repeat it for several groups"
        )
        parser.add_argument(
            "--output", metavar="FILE", help="write to this file, which only you can read (default: standard output)"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        cluster = named(options["name"])
        if options["path"]:
            self.stdout.write(str(own_file(cluster)))
            return
        url, authority = public_api_url() or api_url(), authority_pem(settings.DATA_DIR)
        text = kubeconfig(cluster, options["user"], options["group"], url, authority, WallClock().wall())
        if not options["output"]:
            self.stdout.write(text, ending="")
            return
        path = Path(options["output"])
        save(path, text.encode(), mode=0o600)
        self.stdout.write(f"wrote {path}; try: kubectl --kubeconfig {shlex.quote(str(path))} get pods")


def own_file(cluster: Cluster) -> Path:
    """Return the path of the cluster's admin kubeconfig, and write the file again if it is missing."""
    try:
        return kubeconfigs.keep(cluster)
    except OSError as error:
        raise CommandError(f"cannot write {error.filename}: {error.strerror}") from None
