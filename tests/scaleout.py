"""The machine as it is run on several: PostgreSQL, a Redis server, and each role started on its own."""

import glob
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from core.processes.redis_server import find_program
from tests.machine import ROOT, Machine, eventually
from tests.ports import free_port

ROLES = {"web": "web", "control-plane": "control-plane", "nodes": "nodes", "more-nodes": "nodes", "beat": "beat"}


class SeparateRoles(Machine):
    """Every role a process of its own, started by hand as on several machines; no supervisor.

    wanted   name of each process → its role
    """

    def __init__(self, wanted: dict[str, str], environment: dict[str, str]) -> None:
        super().__init__(environment=environment)
        self.wanted = wanted

    def start(self) -> None:
        self.manage("migrate", "--verbosity", "0")
        self.roles = {}
        with self.log_path.open("ab") as log:
            for name, role in self.wanted.items():
                self.roles[name] = subprocess.Popen(
                    [sys.executable, "manage.py", "up", "--role", role],
                    cwd=ROOT,
                    env=self.environment | {"CLUSTER_VIZ_WORKER": name},
                    stdout=log,
                    stderr=log,
                    stdin=subprocess.DEVNULL,
                )
        self.process = self.roles["web"]
        eventually(self.answers, 60)

    def stop(self) -> None:
        for process in self.roles.values():
            process.terminate()
        for process in self.roles.values():
            process.wait(20)


@contextmanager
def postgres(folder: Path) -> Iterator[str]:
    """A real PostgreSQL server on a loopback port, as the user `postgres` when we are root (it refuses root)."""
    programs = Path(sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1])
    port = free_port()
    prefix = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []
    if prefix:
        subprocess.run(["chown", "postgres", str(folder)], check=True)
    cluster = str(folder / "cluster")
    run = lambda *command: subprocess.run([*prefix, *command], check=True, capture_output=True, cwd="/")  # noqa: E731
    run(str(programs / "initdb"), "-D", cluster, "-U", "viz", "--auth=trust", "-E", "UTF8")
    options = f"-p {port} -c listen_addresses=127.0.0.1 -c max_connections=200 -c unix_socket_directories={folder}"
    run(str(programs / "pg_ctl"), "-D", cluster, "-w", "-l", str(folder / "log"), "-o", options, "start")
    try:
        run(str(programs / "createdb"), "-h", "127.0.0.1", "-p", str(port), "-U", "viz", "viz")
        yield f"postgres://viz@127.0.0.1:{port}/viz"
    finally:
        run(str(programs / "pg_ctl"), "-D", cluster, "-m", "immediate", "stop")


@contextmanager
def redis_server() -> Iterator[str]:
    port = free_port()
    process = subprocess.Popen(
        [
            find_program(),
            "--port",
            str(port),
            "--bind",
            "127.0.0.1",
            "--save",
            "",
            "--loglevel",
            "warning",
        ],
        stdout=subprocess.DEVNULL,
    )
    try:
        yield f"redis://127.0.0.1:{port}/0"
    finally:
        process.terminate()
        process.wait(10)


@contextmanager
def scaled_out(roles: dict[str, str]) -> Iterator[SeparateRoles]:
    """All of it, running."""
    with (
        tempfile.TemporaryDirectory(dir="/tmp") as folder,  # where the user `postgres` can get to
        postgres(Path(folder)) as database,
        redis_server() as broker,
        SeparateRoles(roles, {"DATABASE_URL": database, "REDIS_URL": broker}) as machine,
    ):
        yield machine
