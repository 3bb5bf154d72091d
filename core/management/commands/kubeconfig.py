"""`manage.py kubeconfig NAME [--path | --user admin] [--output FILE]`: print or write a kubeconfig."""

import shlex
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError

from core.kubernetes.apiserver.access.kubeconfig import kubeconfig, kubeconfig_with
from core.kubernetes.apiserver.http.certificates import authority_pem
from core.lib.instance.outputs import OutputKind
from core.management.commands._command import NAME_HELP, ClusterCommand, named, save
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.lifecycle.addresses import api_url, public_api_url
from core.simulator.engine.lifecycle.kubeconfig_merge import CannotMerge, merged

MERGED = OutputKind("a kubeconfig", lambda file: True)  # `merged` has parsed it, and keeps its other entries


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
            "--output",
            metavar="FILE",
            help="add the context to this kubeconfig, or create it; only you can read it (default: standard output)",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        cluster = named(options["name"])
        if options["path"]:
            self.stdout.write(str(own_file(cluster)))
            return
        url, authority = public_api_url() or api_url(), authority_pem(settings.DATA_DIR)
        user, path = options["user"], Path(options["output"]).expanduser() if options["output"] else None
        if path:
            merged_into(path, kubeconfig_with(cluster, user, "", url, authority))  # a refusal must issue no token
        text = kubeconfig(cluster, user, options["group"], url, authority, WallClock().wall())
        if not path:
            self.stdout.write(text, ending="")
            return
        content = merged_into(path, text)
        save(path, content.encode(), MERGED, mode=0o600)
        context = [] if content == text else ["--context", f"{user}@{cluster.name}"]
        self.stdout.write(f"wrote {path}; try: {shlex.join(['kubectl', '--kubeconfig', str(path), *context])} get pods")


def merged_into(path: Path, text: str) -> str:
    """Return the file's kubeconfig with the entries of `text`. Raises CommandError."""
    try:
        return merged(path.read_bytes() if path.is_file() else b"", text)
    except CannotMerge as error:
        raise CommandError(f"cannot add to {path}: {error}; choose another file, and name it in KUBECONFIG") from None
    except OSError as error:
        raise CommandError(f"cannot read {path}: {error.strerror}") from None


def own_file(cluster: Cluster) -> Path:
    """Return the path of the cluster's admin kubeconfig, and write the file again if it is missing."""
    try:
        return kubeconfigs.keep(cluster)
    except OSError as error:
        raise CommandError(f"cannot write {error.filename}: {error.strerror}") from None
