"""The command line: `cluster-viz` in an installation, `./manage.py` in a checkout, and `python -m cluster_viz`."""

import atexit
import gc
import os
import sys
from contextlib import nullcontext

from core.lib.instance.frame_stack import call_with_reserve
from core.lib.releases import VERSION_LINE

WINDOWS = "cluster-viz does not run on Windows itself; install and run it inside WSL 2 (wsl --install)."
PATH_VARIABLES = ("CLUSTER_VIZ_DATA", "CLUSTER_VIZ_INSTANCES", "CLUSTER_VIZ_LABS", "CLUSTER_VIZ_IMAGES")
START_GC_THRESHOLD = 200_000  # importing leaves no garbage to collect
INTERRUPTED = 130  # the exit code that a shell reports after Ctrl-C
BROKEN_PIPE = 141  # the same, after SIGPIPE


def main() -> None:
    """Run the Django command in `sys.argv` with the settings of the instance that it refers to."""
    if sys.platform == "win32":
        sys.exit(WINDOWS)
    try:
        call_with_reserve(_execute, list(sys.argv))
        if sys.stdout:
            sys.stdout.flush()
    except BrokenPipeError:  # the reader, such as `head`, has seen enough
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        sys.exit(BROKEN_PIPE)
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)


def _execute(arguments: list[str]) -> None:
    from cluster_viz import options, standalone
    from core.lib.instance import (
        instances,
        paths,  # they need POSIX
    )

    if arguments[1:2] == ["version"] or "--version" in arguments:  # Django would print its own
        print(VERSION_LINE)
        return
    if os.path.basename(arguments[0]) == paths.SCRIPT:
        os.environ[paths.SCRIPT_PATH] = os.path.abspath(arguments[0])
    elif os.path.basename(arguments[0]) == "__main__.py":
        arguments[0] = paths.COMMAND  # for usage messages
    if arguments[1:2] in (["up"], ["doctor"]):
        os.environ |= options.as_variables(arguments[2:])
    if options.asks_for_help(arguments[1:]):
        gc.disable()
        atexit.register(gc.freeze)  # skips the collection at exit
    elif arguments[1:2] == ["up"]:
        gc.disable()  # until a role starts
    elif instances.OWN.intersection(arguments[1:2]):
        gc.set_threshold(START_GC_THRESHOLD)
    is_standalone = bool(standalone.COMMANDS & {*arguments[1:2], " ".join(arguments[1:3])})
    if not is_standalone:
        instances.join(arguments)
    for name in PATH_VARIABLES:  # in a checkout, `up` changes the working directory
        if os.environ.get(name):
            os.environ[name] = os.path.abspath(os.path.expanduser(os.environ[name]))
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_viz.settings")
    from django.core.management import execute_from_command_line

    with standalone.temporary_data() if is_standalone else nullcontext():
        execute_from_command_line(arguments)
