"""The checks that `up` and `doctor` share. `up` prints only the warnings. CommandError stops the start."""

import json
import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Literal, NamedTuple

from django.conf import settings
from django.core.management.base import CommandError

from core.hosting.logins import login_names
from core.lib.instance import paths, programs
from core.lib.instance.mounts import is_on_windows_drive
from core.simulator.processes import redis_server
from core.simulator.processes.trials import Version, choose, dotted
from core.teaching.demos.script_registry import checked_scripts
from core.teaching.parsing.problems import BadLab
from core.terminal.kubectl.trials import try_diff, try_helm, try_kubectl


class Result(NamedTuple):
    """The outcome of a check. `path` is the program that it has chosen, if any."""

    status: Literal["ok", "warning", "error"]
    message: str
    path: str = ""


class Program(NamedTuple):
    """An outside program of the terminal. `fallback` says what happens without it."""

    trial: Callable[[str], Version]
    fallback: str
    remedy: str


INSTALL = f"run `{paths.COMMAND} install_clients`"
PROGRAMS = {
    "kubectl": Program(try_kubectl, "the terminal uses the built-in kubectl", INSTALL),
    "helm": Program(try_helm, "the terminal has no Helm", INSTALL),
    "diff": Program(try_diff, "`kubectl diff` uses the built-in kubectl", "install diffutils"),
}


def check_program(name: str, *, is_shared: bool = False) -> Result:
    """Choose the first candidate that works in the terminal's sandbox. With `is_shared`, ignore the PATH."""
    trial, fallback, remedy = PROGRAMS[name]
    variable, configured = programs.VARIABLES.get(name), programs.configured(name)
    if configured == "":
        return Result("ok", f"{variable} is empty, so {fallback}")
    candidates = settings.PROGRAM_CANDIDATES[name]
    if is_shared:
        candidates = programs.candidates(name, settings.CLIENTS_DIR, is_shared=True)
    if is_shared and not candidates and (ignored := programs.find_all(name)):
        reason = f"an instance with logins does not run {ignored[0]} from the PATH, so {fallback}"
        return Result("warning", f"{reason}. To change this, {remedy}, or set {variable} to that path.")
    choice = choose(candidates, trial)
    if not choice.failures:
        return Result("ok", str(choice) or f"not installed, so {fallback}; to add it, {remedy}", choice.path)
    if variable:
        remedy = f"unset {variable}, or set it" if configured else f"{remedy}, or set {variable}"
        remedy += f" to the path of a recent {name} binary, not a wrapper"
    failures = "; ".join(choice.failures)
    outcome = f"the terminal uses {choice}" if choice.path else fallback
    return Result("warning", f"the terminal's sandbox {failures}, so {outcome}. To fix this, {remedy}.", choice.path)


def has_other_users() -> bool:
    """Return whether the instance is shared or has logins, in which case it may be behind a tunnel."""
    return settings.IS_SHARED or bool(login_names())


def select_programs() -> list[Result]:
    """Check the terminal's programs, and apply the choice to this process and its children."""
    is_shared = has_other_users()
    results = {name: check_program(name, is_shared=is_shared) for name in PROGRAMS}
    for name, result in results.items():
        setattr(settings, name.upper(), result.path)
    os.environ[programs.CHOSEN] = json.dumps({name: result.path for name, result in results.items()})
    return list(results.values())


def check_redis() -> Result:
    """Check the server in REDIS_URL, or else choose the program of the embedded one."""
    try:
        if os.environ.get("REDIS_URL"):
            version = redis_server.check(settings.REDIS_URL)
            return Result("ok", f"the server in REDIS_URL ({dotted(version)})")
        choice = redis_server.choose_program(redis_server.try_server)
    except redis_server.NoRedis as error:
        raise CommandError(str(error)) from None
    if not choice.failures:
        return Result("ok", str(choice), choice.path)
    failures = "; ".join(choice.failures)
    remedy = "To remove this warning, update the skipped program or take it off the PATH."
    return Result("warning", f"{failures}, so the instance uses {choice}. {remedy}", choice.path)


def refuse_old_redis() -> None:
    """Check REDIS_URL for a single role, which may start before its server does."""
    try:
        redis_server.check(settings.REDIS_URL)
    except redis_server.OldRedis as error:
        raise CommandError(str(error)) from None
    except redis_server.NoRedis:
        return


def refuse_invalid_demos() -> None:
    """Raise CommandError with the file and line of a mistake in a demo script."""
    try:
        checked_scripts()
    except BadLab as error:
        raise CommandError(f"invalid demo script {error}") from None


def check_file_system() -> Result:
    """Warn if the program or its data is on a Windows drive."""
    problems = []
    if folder := next(filter(is_on_windows_drive, (paths.ROOT, Path(sys.prefix))), None):
        problems.append(
            f"{folder} is on a Windows drive, which is very slow in WSL; install cluster-viz in ~/cluster-viz"
        )
    if is_on_windows_drive(settings.DATA_DIR):
        problems.append(
            f"the data folder {settings.DATA_DIR} is on a Windows drive, where SQLite is slow and can fail;"
            " move it to ~/cluster-viz-data, and pass that as --data"
        )
    if problems:
        return Result("warning", ". Also, ".join(problems))
    return Result("ok", "no folder is on a drive that WSL mounts from Windows")
