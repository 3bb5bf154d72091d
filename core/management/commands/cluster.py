"""`manage.py cluster create|list|delete|speed|pause|resume|sleep|step|admission|fork|reset|export|import|record`."""

from argparse import ArgumentParser
from pathlib import Path
from typing import IO, Any

from django.core.management.base import CommandError

from core.journal.actors import COMMAND_LINE, author
from core.kubernetes.apiserver.admission import switching
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.lib.instance.outputs import OutputKind, page_kind
from core.lib.kube.cluster_options import OPTION_FLAGS, OPTION_HELP, parse_options
from core.lib.language import ENGLISH, LANGUAGES
from core.management.commands._command import (
    NAME_HELP,
    ClusterCommand,
    check_output,
    command_errors,
    named,
    outside_drill,
    save,
)
from core.models import Cluster
from core.simulator.engine.clock import SPEEDS, WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import BadFile, read_header
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.engine.lifecycle.kubeconfigs import export_line
from core.simulator.engine.loop import control
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.simulator.processes.wakeups import line
from core.terminal.kits.attachment import kit_configmaps
from core.terminal.kits.kit import read_kit
from core.terminal.kits.notices import notices_of
from core.terminal.kits.storage import store
from core.web.dashboard import gallery

WHO = COMMAND_LINE
METHODS = {"import": "open"}
"""Actions whose names are Python keywords → their methods."""


def _is_export(file: IO[bytes]) -> bool:
    """A student's submission has the same format, but an export would lose its answers."""
    try:
        return read_header(file)[0].run is None
    except BadFile:
        return False


EXPORT = OutputKind("an exported cluster", _is_export)
RECORDING = page_kind("a recording of a cluster", "stage recording")


def add_create_options(create: ArgumentParser) -> None:
    """Add the options of `cluster create`."""
    create.add_argument(
        "--app",
        choices=gallery.APPLICATIONS,
        metavar="APP",
        help="install an application: `shop`, which has simulated users, or `guestbook`",
    )
    create.add_argument(
        "--members", type=int, default=3, metavar="N", help="number of etcd members, 1 to 7 (default: 3)"
    )
    create.add_argument("--workers", type=int, metavar="N", help="number of worker nodes (default: 3)")
    for name, (metavar, text) in OPTION_HELP.items():
        kind: dict[str, Any] = {"metavar": metavar} if metavar else {"action": "store_true"}
        create.add_argument(OPTION_FLAGS[name], **kind, help=text[0].lower() + text[1:])
    create.add_argument(
        "--profile",
        choices=Cluster.Profile.values,
        default=Cluster.Profile.CLASSROOM.value,
        metavar="PROFILE",
        help="simulated latencies: `instant` has none, `classroom` is slow enough to watch, and `realistic` "
        "resembles a real cluster (default: `classroom`)",
    )
    create.add_argument(
        "--layout",
        choices=Cluster.Layout.values,
        default=Cluster.Layout.MANAGED.value,
        metavar="LAYOUT",
        help="where the control plane runs: `managed` has no nodes for it, and `kubeadm` has one control plane "
        "node with static Pods for each etcd member (default: `managed`)",
    )
    create.add_argument(
        "--without",
        action="append",
        default=[],
        metavar="ADDON",
        help="leave out an add-on: `metrics-server`, `cloud` or `ingress`; separate several with commas",
    )
    create.add_argument(
        "--known-images-only",
        action="store_true",
        help="fail the pull of every image that is neither in the catalog nor described",
    )
    create.add_argument("--kit", type=Path, metavar="PATH", help="attach a course kit: a folder or a zip")
    create.add_argument(
        "--seed", type=int, default=0, metavar="N", help="seed for the cluster's random choices (default: 0)"
    )


def add_record_options(record: ArgumentParser) -> None:
    """Add the arguments of `cluster record`."""
    record.add_argument("file", type=Path, metavar="FILE", help="the file to write, such as `incident.html`")
    record.add_argument(
        "--from",
        dest="start",
        default="",
        metavar="TIME",
        help="start on the cluster's clock, such as `90` or `1:30` (default: ten minutes before the end)",
    )
    record.add_argument(
        "--to", dest="end", default="", metavar="TIME", help="end (default: ten minutes after `--from`, or now)"
    )
    record.add_argument(
        "--language",
        choices=list(LANGUAGES),
        default=ENGLISH,
        metavar="CODE",
        help="language of the recording: `en` or `de` (default: `en`)",
    )


class Command(ClusterCommand):
    help = "Create, copy and delete clusters, and control their clocks."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="ACTION")

        def action(verb: str, text: str, *, name: str = NAME_HELP) -> ArgumentParser:
            subparser = verbs.add_parser(verb, help=text, description=text)
            if name:
                subparser.add_argument("name", metavar="NAME", help=name)
            return subparser

        add_create_options(action("create", "Create a cluster.", name="name of the new cluster"))
        action(
            "list", "List the clusters with their profile and revision. A suspended one is marked `asleep`.", name=""
        )
        action("delete", "Delete a cluster and its history.")
        action("pause", "Stop a cluster's clock. Its API keeps responding.")
        action("resume", "Start the clock of a paused cluster.")
        action("step", "Run the next action of a component in a paused cluster.")
        speed = action("speed", "Set the speed of a cluster's clock.")
        speed.add_argument(
            "factor",
            type=float,
            metavar="FACTOR",
            help="simulated seconds per real second, {:g} to {:g}".format(*SPEEDS),
        )
        action("sleep", "Suspend a cluster until its next request. A suspended cluster uses no CPU.")
        action("reset", "Reset a cluster to its initial state. The current state is saved as a checkpoint.")
        fork = action("fork", "Copy a cluster in its current state.")
        fork.add_argument("copy", metavar="COPY", help="name of the copy")
        export = action("export", "Write a cluster and its history to a file.")
        export.add_argument("file", type=Path, metavar="FILE", help="the file to write, such as `demo.cvz`")
        opening = action("import", "Create a cluster from your manifests, or from an exported file.", name="")
        opening.add_argument(
            "paths",
            nargs="+",
            metavar="PATH",
            help="manifests, a folder, a zip, a kustomization, a chart, or a file written by `cluster export`; "
            "`-` is standard input",
        )
        opening.add_argument(
            "--as",
            dest="name",
            default="",
            metavar="NAME",
            help="name of the new cluster (default: `application`, or the name in an exported file)",
        )
        add_record_options(action("record", "Write a period as one HTML file that replays it without a server."))
        admission = action("admission", "List the API server's admission plugins, or enable or disable one.")
        admission.add_argument(
            "plugin", nargs="?", metavar="PLUGIN", help="the plugin to change, such as `AlwaysPullImages`"
        )
        admission.add_argument("state", nargs="?", choices=("on", "off"), metavar="STATE", help="`on` or `off`")

    def handle(self, *args: Any, **options: Any) -> None:
        line()
        with command_errors(clusters.BadCluster, switching.UnknownPlugin, forks.NoCheckpoint, OSError, ValueError):
            self.stdout.write(getattr(self, METHODS.get(options["verb"], options["verb"]))(options))

    def create(self, options: dict[str, Any]) -> str:
        without = [addon.strip() for given in options["without"] for addon in given.split(",")]
        objects = gallery.start_named(options["app"]).objects if options["app"] else ()
        if "ingress" in without and any(each["kind"] == "Ingress" for each in objects):
            raise CommandError(f"the application {options['app']} needs the add-on ingress")
        optional = parse_options(options)
        workers = optional.default_workers() if options["workers"] is None else options["workers"]
        kit = read_kit(options["kit"]) if options["kit"] else None
        for notice in notices_of(kit) if kit else ():
            self.stdout.write(notice)
        cluster = clusters.create(
            options["name"],
            members=options["members"],
            workers=workers,
            options=optional,
            profile=options["profile"],
            seed=options["seed"],
            layout=options["layout"],
            without=without,
            known_images_only=options["known_images_only"],
            configmaps=kit_configmaps(store(kit)) if kit else (),
        )
        gallery.install(cluster, objects)
        members = "control plane nodes" if cluster.is_kubeadm else "etcd members"
        size = f"{options['members']} {members}, {workers} workers"
        line = export_line(cluster.name)
        return f"cluster {cluster.name} created: {size}\nopen:    {web_url()}/clusters/{cluster.name}/\nkubectl: {line}"

    def list(self, options: dict[str, Any]) -> str:
        rows = [
            f"{row.name}\t{row.profile}\trevision {row.revision}" + ("\tasleep" if row.asleep else "")
            for row in Cluster.objects.order_by("name")
        ]
        return "\n".join(rows) or "there are no clusters"

    def delete(self, options: dict[str, Any]) -> str:
        clusters.delete(named(options["name"]))
        return f"cluster {options['name']} deleted"

    def pause(self, options: dict[str, Any]) -> str:
        cluster = named(options["name"])
        control.pause(cluster, by=author(cluster, WHO))
        return f"cluster {options['name']} paused"

    def resume(self, options: dict[str, Any]) -> str:
        cluster = named(options["name"])
        control.resume(cluster, by=author(cluster, WHO))
        return f"cluster {options['name']} resumed"

    def sleep(self, options: dict[str, Any]) -> str:
        suspension.suspend(named(options["name"]))
        return f"cluster {options['name']} suspended until its next request"

    def step(self, options: dict[str, Any]) -> str:
        cluster = named(options["name"])
        return control.step(cluster, by=author(cluster, WHO))

    def fork(self, options: dict[str, Any]) -> str:
        copy = forks.fork(outside_drill(options["name"]), options["copy"])
        return f"cluster {copy.name} forked from {options['name']}\nopen:    {web_url()}/clusters/{copy.name}/"

    def reset(self, options: dict[str, Any]) -> str:
        from core.web.dashboard.actions import put_back  # slow to import, and no other verb needs it

        put_back(named(options["name"]), None, by=WHO)
        return f"cluster {options['name']} reset to its initial state"

    def export(self, options: dict[str, Any]) -> str:
        content = forks.pack(outside_drill(options["name"]))
        save(options["file"], content, EXPORT)
        return f"cluster {options['name']} exported to {options['file']} ({len(content):,} bytes)"

    def record(self, options: dict[str, Any]) -> str:
        from core.web.dashboard.recording import jobs  # slow to import, and no other verb needs them
        from core.web.dashboard.recording.period import period_of

        check_output(options["file"], RECORDING)
        period = period_of(outside_drill(options["name"]), options["start"], options["end"])
        self.stdout.write(f"recording {period.end - period.start:.0f} s of cluster time...")
        with command_errors(JobFailed):
            content = jobs.record(JobClient(jobs.KIND), period, options["language"], self._show_percent)
        save(options["file"], content, RECORDING)
        return f"cluster {options['name']} recorded in {options['file']} ({len(content):,} bytes)"

    def _show_percent(self, percent: int) -> None:
        if self.stdout.isatty():
            self.stdout.write(f"{percent}%", ending="\r")

    def open(self, options: dict[str, Any]) -> str:
        from core.management.commands._importing import import_paths  # slow to import, and no other verb needs it

        return import_paths(options["paths"], options["name"], self.stdout.write)

    def speed(self, options: dict[str, Any]) -> str:
        cluster = named(options["name"])
        control.set_speed(cluster, options["factor"], by=author(cluster, WHO))
        return f"cluster {options['name']} runs at {options['factor']:g}× speed"

    def admission(self, options: dict[str, Any]) -> str:
        cluster, plugin, state = outside_drill(options["name"]), options["plugin"], options["state"]
        if plugin is None:
            states = ((one, "on" if switching.is_on(cluster, one) else "off") for one in PLUGINS)
            return "\n".join(f"{one.name:24} {word:4} {switching.purpose(one)}" for one, word in states)
        if state is None:
            raise CommandError(f"specify on or off after {plugin}")
        return switching.switch(cluster, plugin, state == "on", by=author(cluster, WHO), now=WallClock().now)
