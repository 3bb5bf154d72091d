"""What the subcommands share: `--data`, looking up a cluster by name, and one-line errors."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TextIO

from django.core.management.base import BaseCommand, CommandError, CommandParser, OutputWrapper
from django.db import DatabaseError, connection

from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.instance.escaping import escaped_lines
from core.lib.instance.instances import BEFORE_ALL
from core.lib.instance.outputs import ForeignFile, OutputKind, check_replaceable
from core.lib.instance.paths import START
from core.models import Cluster, UpgradeStep
from core.simulator.engine.clock import wall_time
from core.simulator.engine.files import write_file
from core.simulator.engine.lifecycle import suspension

DATA_HELP = "data folder of the instance to use (default: the running instance)"
NAME_HELP = "name of the cluster"
UNUSABLE = (
    "cannot use the database {where} ({why}); if cluster-viz is still starting, try again; if another version created "
    "the database, restart cluster-viz to migrate it"
)
NOT_UPGRADED = f"the upgrade of the stored data has not finished; run `{START}`, and try again once it has started"
BEFORE_UPGRADE = BEFORE_ALL | {"backup", "campus", "demo export"}
"""The commands that read no stored exercises or grades, and so need not wait for the upgrade steps."""


class EscapedOutput(OutputWrapper):
    """A command's output, with the control characters of each message escaped. A pipe can lead to a terminal too."""

    def write(  # type: ignore[override]  # as in the base class
        self, msg: str = "", style_func: Callable[[str], str] | None = None, ending: str | None = None
    ) -> None:
        super().write(escaped_lines(msg), style_func, ending)


class ClusterCommand(BaseCommand):
    """A command about the clusters of one instance. core.lib.instance.instances takes `--data` before settings are read."""

    # The checks import every page, which takes longer than most commands; `make lint` runs them.
    requires_system_checks: tuple[str, ...] = ()

    def __init__(
        self,
        stdout: TextIO | None = None,
        stderr: TextIO | None = None,
        no_color: bool = False,
        force_color: bool = False,
    ) -> None:
        super().__init__(stdout, stderr, no_color, force_color)
        error_style = self.stderr.style_func
        self.stdout = EscapedOutput(stdout or sys.stdout)
        self.stderr = EscapedOutput(stderr or sys.stderr)
        self.stderr.style_func = error_style

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        parser = super().create_parser(prog_name, subcommand, **kwargs)
        parser.add_argument("--data", metavar="FOLDER", help=DATA_HELP)
        return parser

    def execute(self, *args: Any, **options: Any) -> str | None:
        if stdout := options.pop("stdout", None):
            self.stdout = EscapedOutput(stdout)
        if stderr := options.pop("stderr", None):
            self.stderr = EscapedOutput(stderr)
        try:
            self.refuse_unfinished_upgrade(options.get("verb"))
            return super().execute(*args, **options)
        except DatabaseError as error:
            where, why = connection.settings_dict["NAME"], str(error).strip().partition("\n")[0]
            raise CommandError(UNUSABLE.format(where=where, why=why)) from None

    def refuse_unfinished_upgrade(self, verb: str | None) -> None:
        """Raise CommandError if the command could read data that an upgrade step has yet to convert."""
        name = self.__module__.rpartition(".")[2]
        if BEFORE_UPGRADE.isdisjoint({name, f"{name} {verb}"}) and UpgradeStep.objects.exists():
            raise CommandError(NOT_UPGRADED)


@contextmanager
def command_errors(*expected: type[Exception]) -> Iterator[None]:
    """Convert the `expected` exceptions to a CommandError, which Django prints without a traceback."""
    try:
        yield
    except expected as error:
        raise CommandError(str(error)) from None


def named(name: str) -> Cluster:
    """Return the cluster `name`, and wake it if it is suspended. Raises CommandError."""
    try:
        cluster = Cluster.objects.get(name=name)
    except Cluster.DoesNotExist:
        raise CommandError(Cluster.unknown(name)) from None
    if cluster.asleep is not None or suspension.is_idle(cluster, wall_time() + suspension.idle_timeout(cluster) / 2):
        suspension.touch(cluster)  # a write, so it waits for a worker that hangs in a transaction
    return cluster


def outside_drill(name: str, hidden: str = EXPLANATIONS) -> Cluster:
    """Like `named`, but also raise CommandError while a drill in this cluster hides `hidden`."""
    cluster = named(name)
    if why := hidden_in(cluster.pk).get(hidden):
        raise CommandError(f"{name} runs a drill, and this could give the cause away; it is {why}")
    return cluster


def check_output(path: Path, kind: OutputKind) -> None:
    """Raise CommandError if `save` would refuse the file. Call it before slow work."""
    with command_errors(ForeignFile):
        check_replaceable(path, kind)


def save(path: Path, content: bytes, kind: OutputKind, *, mode: int | None = None) -> None:
    """Write a command's output file, or raise CommandError and leave an existing file as it is."""
    check_output(path, kind)
    try:
        write_file(path, content, mode=mode)
    except OSError as error:
        raise CommandError(f"cannot write {path}: {error.strerror}") from None
