"""nohup, nice, numactl, setsid, flock and busybox: prepare something, and run a command."""

import re
from collections.abc import Mapping, Sequence
from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.calls.contents import EXCLUSIVE, SHARED, UNLOCKED
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.filesystem import READ
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.state import IGNORE
from core.linux.programs.options import parse
from core.linux.programs.processes.sleep import seconds_of
from core.linux.programs.tool import BUSYBOX_BANNER, FAILED_TO_RUN, NOT_FOUND, Tool, program, with_fallback

OWN_FAILURE = 125
LOCK_RETRY = 0.5  # seconds between two attempts to get a lock
FLOCK_OPTIONS = {"shared": "s", "exclusive": "x", "unlock": "u", "nonblock": "n", "timeout": "w:", "wait": "w:"}
NUMACTL_OPTIONS = {"interleave": "i:", "membind": "m:", "cpunodebind": "N:", "preferred": "p:", "localalloc": "l"}


def become(tool: Tool, argv: Sequence[str], env: Mapping[str, str] | None = None, gnu: str = FAILED_TO_RUN) -> NoReturn:
    """Replace the process with a command, or end with the tool's message."""
    try:
        with_fallback(lambda words: tool.system.exec(words, env), argv)
    except SystemCallError as error:
        tool.cannot_run(argv[0], error, gnu)


@program
def nohup(tool: Tool, system: System) -> None:
    """Run a command that ignores SIGHUP, away from the terminal."""
    if not (argv := parse(system, "", permute=False).operands):
        tool.usage("PROG ARGS", status=OWN_FAILURE)
    system.signal(Signal.HUP, IGNORE)
    if system.isatty(0):
        system.dup(system.open("/dev/null"), 0)
    if system.isatty(1):
        system.dup(system.open("nohup.out", "a", 0o600), 1)
        system.error(tool.choose("appending output to nohup.out", "ignoring input and appending output to 'nohup.out'"))
    if system.isatty(2):
        system.dup(1, 2)
    become(tool, argv)


@program
def nice(tool: Tool, system: System) -> None:
    """Run a command. Processes have no priorities, so only the permission to raise one is checked."""
    words = list(system.argv[1:])
    if words and re.fullmatch("--?[0-9]{1,9}", words[0]):
        words[0] = f"-n{words[0][1:]}"
    options = parse(system, "n:", {"adjustment": "n:"}, arguments=words, permute=False)
    if not options.operands:
        if options.given:
            tool.usage("[-n ADJUST] [PROG ARGS]", "a command must be given with an adjustment", OWN_FAILURE)
        system.print("0")
        return
    text = options.get("n", "10")
    adjustment = tool.integer(text, f"invalid adjustment '{text}'", least=-(1 << 31), status=OWN_FAILURE)
    if adjustment < 0 and not system.has_capability("CAP_SYS_NICE"):
        tool.complain(f"setpriority({adjustment}): Permission denied", "cannot set niceness: Permission denied")
        if tool.is_busybox:
            return
    become(tool, options.operands, gnu="")


@program
def numactl(tool: Tool, system: System) -> None:
    """Run a command. A node has one NUMA node, so every policy gives the same memory."""
    if not (argv := parse(system, "i:m:N:p:l", NUMACTL_OPTIONS, permute=False).operands):
        tool.usage("[OPTION]... COMMAND...")
    become(tool, argv)


@program
def setsid(tool: Tool, system: System) -> None:
    """Run a command that the terminal's signals do not end."""
    options = parse(system, "fw", {"fork": "f", "wait": "w"}, permute=False)
    if not options.operands:
        tool.usage("[-c] PROG ARGS", "no command specified")
    for signal in (Signal.HUP, Signal.INT):
        system.signal(signal, IGNORE)
    if "f" not in options or "w" in options:
        become(tool, options.operands, gnu="failed to execute ")
    try:
        with_fallback(system.spawn, options.operands)
    except SystemCallError as error:
        tool.cannot_run(options.operands[0], error, "failed to execute ")


@program
def flock(tool: Tool, system: System) -> int:
    """Lock a file while a command runs, or lock an open descriptor."""
    options = parse(system, tool.choose("sxeun", "sxeunw:E:"), FLOCK_OPTIONS, permute=False)
    if not options.operands:
        tool.usage("[-sxun] FD | { FILE [-c] PROG ARGS }", "not enough arguments", 64)
    path, *argv = options.operands
    patience = 0.0 if "n" in options else seconds_of(options.get("w", "1e9"))
    if patience is None:
        tool.fail(f"invalid timeout value: '{options.get('w')}'", status=64)
    try:
        fd = (
            system.open(path, "r" if system.kind_of(path) else "a")
            if argv
            else tool.integer(path, "bad file descriptor")
        )
        for state in system.loop(waited=0.0):
            if system.flock(fd, UNLOCKED if "u" in options else SHARED if "s" in options else EXCLUSIVE):
                break
            if state["waited"] >= patience:
                return tool.integer(options.get("E", "1"))
            system.sleep(min(LOCK_RETRY, patience - state["waited"]))
            state["waited"] += LOCK_RETRY
    except SystemCallError as error:
        gnu = f"cannot open lock file {path}: {error}" if argv else f"{path}: {error}"
        tool.fail(f"can't open '{path}': {error}" if argv else str(error), gnu, tool.choose(1, 66 if argv else 65))
    try:
        return with_fallback(system.run, ["/bin/sh", *argv] if argv[0] == "-c" else argv) if argv else 0
    except SystemCallError as error:
        tool.fail(f"{argv[0]}: {error}", f"failed to execute {argv[0]}: {error}", tool.choose(NOT_FOUND, 69))


@program
def busybox(tool: Tool, system: System) -> int:
    """Run the applet that the first argument names, or list the applets."""
    argv = system.argv[1:]
    if not argv or argv[0] in ("--help", "--list"):
        folders = [each for each in ("/bin", "/sbin", "/usr/bin", "/usr/sbin") if system.access(each, READ)]
        names = sorted({name for folder in folders for name in system.listdir(folder)} - {"busybox"})
        usage = f"{BUSYBOX_BANNER}\n\nUsage: busybox [function [arguments]...]\n\nCurrently defined functions:\n\t"
        system.print("\n".join(names) if argv and argv[0] == "--list" else usage + ", ".join(names))
        return 0
    if not (path := system.which(argv[0].rpartition("/")[2], DEFAULT_PATH)):
        system.print(f"{argv[0]}: applet not found", 2)
        return NOT_FOUND
    become(tool, [path, *argv[1:]])


@program
def chroot(tool: Tool, system: System) -> None:
    """Run a command, by default a shell, in the file system of the node, which a `hostPath` volume mounts."""
    operands = parse(system, "", permute=False).operands
    if not operands:
        tool.usage("NEWROOT [PROG ARGS]", status=125)
    root, command = operands[0], operands[1:] or [system.env.get("SHELL", "/bin/sh"), "-i"]
    try:
        if not system.chroot(root):
            system.not_simulated("chroot into a directory other than the root of the node")
    except SystemCallError as error:
        message = f"change root directory to '{root}': {error}"
        tool.fail(f"can't {message}", f"cannot {message}", tool.choose(1, 125))
    try:
        with_fallback(system.exec, command)
    except SystemCallError as error:
        tool.cannot_run(command[0], error)
