"""How an add-on reads its flags and writes its log."""

from collections.abc import Sequence
from typing import NoReturn

from core.lib.kube.go.flags import Flag, FlagError, FlagSet, Syntax, declare
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.programs.control_plane.formats import FATAL, INFO, klog
from core.linux.programs.servers import golang
from core.linux.programs.servers.lifecycle import log

LOGGING = "v/v=INT vmodule=S logtostderr alsologtostderr stderrthreshold=S"
TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token"


def declared_flags(acting: golang.Flags, others: str) -> dict[str, Flag]:
    """Return all flags of an add-on. The arguments are those of `read_flags`."""
    return declare(f"{LOGGING} {others}") | {name: Flag(golang.KINDS[type(each)]) for name, each in acting.items()}


def read_flags(system: System, acting: golang.Flags, others: str, arguments: Sequence[str]) -> golang.Flags:
    """Return the `acting` flags, given with their defaults. The log names those of the synopsis `others` that are used."""
    try:
        values = FlagSet(Syntax.PFLAG, declared_flags(acting, others)).parse(arguments).values
    except FlagError as error:
        log(system, f"Error: {error}")
        system.exit(2)
    if unused := [f"--{name}" for name in values if name not in acting]:
        log(system, f"cluster-viz: these flags have no effect in the simulator: {', '.join(unused)}")
    used = [f"--{name}={value}" for name, value in values.items() if name in acting]
    return golang.parse_flags(system, acting, used, syntax=Syntax.PFLAG)


def require_token(system: System) -> None:
    """Exit unless the token of the Pod's ServiceAccount is mounted."""
    if not system.kind_of(TOKEN):
        fatal(system, f"unable to load in-cluster configuration: open {TOKEN}: no such file or directory")


def say(system: System, message: str, level: str = INFO) -> None:
    """Log a line in the format of klog."""
    log(system, klog(system.time(), level, "main.go:1", from_text(message)))


def fatal(system: System, message: str) -> NoReturn:
    """Log a message and exit."""
    say(system, message, FATAL)
    system.exit(1)
