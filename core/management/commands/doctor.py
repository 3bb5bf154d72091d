"""`manage.py doctor`: run the checks of `up` and a few more, without starting an instance."""

import operator
import os
import platform
import shutil
import sqlite3
import sys
from argparse import ArgumentParser
from collections.abc import Callable
from contextlib import closing
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connection

from core.lib.instance import instances
from core.lib.instance.environment import unusable
from core.lib.releases import CURRENT_RELEASE
from core.management import checks
from core.management.checks import Result
from core.management.commands import up
from core.management.commands._command import ClusterCommand
from core.simulator.processes.limits import allow_open_files
from core.simulator.processes.trials import dotted
from core.teaching.scripts import jobs

PYTHON = (3, 14)
FREE_MIB_MIN = 200
CONNECT_SECONDS = 5


class Command(ClusterCommand):
    help = "Check whether an instance can start on this machine, and show which outside programs it would use."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.allow_abbrev = False  # `core.lib.instance.instances` recognizes `--data` only by its full name
        up.add_address_arguments(parser)

    def handle(self, *args: Any, **options: Any) -> None:
        os.environ.setdefault("PGCONNECT_TIMEOUT", str(CONNECT_SECONDS))
        failed = []
        for name, check in CHECKS.items():
            try:
                result = check()
            except (CommandError, OSError) as error:
                result = Result("error", str(error))
                failed.append(name)
            self.stdout.write(f"{result.status:8} {name:12} {result.message}")
            self.stdout.flush()
        if failed:
            raise CommandError(f"these checks failed: {', '.join(failed)}")


def check_python() -> Result:
    """Warn of a version that the tests do not cover."""
    found = f"{platform.python_version()} on {platform.system()} {platform.machine()} ({sys.executable})"
    if sys.version_info[:2] == PYTHON:
        return Result("ok", found)
    return Result("warning", f"{found} is not supported; use Python {dotted(PYTHON)}")


def check_data_folder() -> Result:
    """Take a lock and write a database in a temporary subfolder."""
    data = settings.DATA_DIR
    try:
        with TemporaryDirectory(dir=data, prefix=".doctor-") as folder:
            os.close(instances.hold(Path(folder)))
            with closing(sqlite3.connect(Path(folder, "trial"))) as database:
                database.executescript("PRAGMA journal_mode=WAL; CREATE TABLE trial (id)")
    except (OSError, sqlite3.Error) as error:
        raise CommandError(str(unusable(data, OSError(*error.args)))) from None
    free = shutil.disk_usage(data).free >> 20
    if free < FREE_MIB_MIN:
        return Result("warning", f"{data} has only {free} MiB free; free some space, or choose another --data")
    return Result("ok", f"{data} is writable, with {free:,} MiB free")


def check_open_files() -> Result:
    """Warn of a low limit."""
    if warning := allow_open_files():
        return Result("warning", warning.removeprefix("warning: "))
    return Result("ok", "the limit is high enough for a class")


def check_ports() -> Result:
    """Accept the ports of the running instance. Any other port must be free."""
    if not instances.is_running(settings.DATA_DIR):
        up.check_ports(settings.HOST)
        return Result("ok", f"{settings.WEB_PORT} and {settings.API_PORT} are free on {settings.HOST}")
    note = instances.note_of(settings.DATA_DIR)
    host, *ports = (note.get(name, "?") for name in instances.ADDRESS)
    for name, option in zip(instances.ADDRESS[1:], ("--port", "--api-port"), strict=True):
        if (port := os.environ.get(name)) and port not in ports:
            up.check_port(settings.HOST, int(port), option)
    return Result("ok", f"the running instance uses {' and '.join(ports)} on {host}")


def check_database() -> Result:
    """Read the database, but neither create nor migrate it."""
    if _is_database_missing():
        return Result("ok", "the first start creates the SQLite database")
    name = connection.settings_dict["NAME"]
    if connection.vendor == "sqlite" and os.path.exists(name) and not os.access(name, os.W_OK):
        raise CommandError(f"the database {name} is read-only; make it writable for this user")
    with up.database_errors():
        up.refuse_newer_database()
    return Result("ok", f"{connection.display_name} responds")


def _is_database_missing() -> bool:
    path = Path(connection.settings_dict["NAME"])
    return connection.vendor == "sqlite" and path.parent.is_dir() and not path.exists()


def check_settings() -> Result:
    """Check the demo scripts and image descriptions, and that a shared instance has a login."""
    checks.refuse_invalid_demos()
    if settings.IMAGES:
        up.checked_images(settings.IMAGES)
    if not settings.IS_SHARED:
        return Result("ok", "only this machine can connect")
    if _is_database_missing():
        raise CommandError(up.NO_LOGIN.format(host=up.shared_address()))
    with up.database_errors():
        connection.ensure_connection()
    up.require_accounts(up.shared_address())
    return Result("ok", up.sharing_notice())


def check_program(name: str) -> Result:
    """Choose as `up` would, without creating the database."""
    is_shared = settings.IS_SHARED if _is_database_missing() else checks.has_other_users()
    return checks.check_program(name, is_shared=is_shared)


def check_trial_job() -> Result:
    """Run a job as the set-up of an exercise would."""
    try:
        jobs.call(operator.add, 1, 2)
    except jobs.JobFailed:
        raise CommandError(
            "the job server returned no result, so labs and drills cannot start; read any error above, and check"
            " the machine's load and the limits in `ulimit -a`"
        ) from None
    return Result("ok", "the job server ran a job")


CHECKS: dict[str, Callable[[], Result]] = {
    "cluster-viz": partial(Result, "ok", CURRENT_RELEASE),
    "Python": check_python,
    "file system": checks.check_file_system,
    "data folder": check_data_folder,
    "open files": check_open_files,
    "ports": check_ports,
    "database": check_database,
    "settings": check_settings,
    "Redis": checks.check_redis,
    **{name: partial(check_program, name) for name in checks.PROGRAMS},
    "trial job": check_trial_job,
}
