"""The machine as it is run on several: PostgreSQL, a Redis server, and each role started on its own."""

import os
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from core.simulator.processes.redis_server import find_program
from tests.support.machine import ROOT, Machine, eventually
from tests.support.ports import free_port
from tests.support.tools.database import CACHE, cache_lock, schema_digest
from tests.support.tools.table import system_path

ROLES = {"web": "web", "worker": "worker", "worker-b": "worker", "worker-c": "worker", "beat": "beat"}
NOT_AS_ROOT = ["unshare", "--map-user=1000", "--map-group=1000"] if os.geteuid() == 0 else []
PGBOUNCER = """\
[databases]
viz = host=127.0.0.1 port={server_port} user=viz
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = any
pool_mode = transaction
server_round_robin = 1
"""


class SeparateRoles(Machine):
    """Every role a process of its own, started by hand as on several machines; no supervisor.

    wanted   name of each process → its role
    """

    def __init__(self, wanted: dict[str, str], environment: dict[str, str]) -> None:
        super().__init__(environment=environment)
        self.wanted = wanted
        self.roles: dict[str, subprocess.Popen[bytes]] = {}

    def start(self) -> None:
        migrate(self.environment["DATABASE_URL"])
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


def run(*command: str, input: str | None = None) -> str:
    """Run a program of PostgreSQL. The server refuses to run as root, so root is another user of a user namespace."""
    environment = os.environ | {"PATH": system_path()}
    done = subprocess.run(
        [*NOT_AS_ROOT, *command], input=input, env=environment, capture_output=True, text=True, cwd="/"
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@contextmanager
def postgres(folder: Path, address: str = "127.0.0.1") -> Iterator[str]:
    """A real PostgreSQL server with an empty database."""
    port = free_port()
    cluster = str(folder / "cluster")
    run("initdb", "-D", cluster, "-U", "viz", "--auth=trust", "-E", "UTF8", "--no-sync")
    with Path(cluster, "pg_hba.conf").open("a") as rules:
        rules.write("host all all samenet trust\n")
    options = f"-p {port} -c listen_addresses={address} -c unix_socket_directories=''"
    run("pg_ctl", "-D", cluster, "-w", "-l", str(folder / "log"), "-o", options, "start")
    try:
        run("createdb", "-h", address, "-p", str(port), "-U", "viz", "viz")
        yield f"postgres://viz@{address}:{port}/viz"
    finally:
        run("pg_ctl", "-D", cluster, "-m", "immediate", "stop")


def migrate(url: str) -> None:
    """Migrate an empty PostgreSQL database. Only the first call replays the migrations, and later ones load its dump."""
    version = run("pg_dump", "--version").split()[2]
    dump = CACHE / f"{schema_digest()}-{version}.sql"
    with cache_lock("postgresql"):
        if dump.exists():
            run(
                "psql",
                "--no-psqlrc",
                "--set=ON_ERROR_STOP=1",
                "--single-transaction",
                "--file=-",
                url,
                input=dump.read_text(),
            )
            return
        machine = Machine(environment={"DATABASE_URL": url})
        with machine.folder:
            machine.manage("migrate", "--verbosity", "0")
        partial = dump.with_name("partial.sql")
        partial.write_text(run("pg_dump", url))
        partial.rename(dump)


@contextmanager
def pgbouncer(folder: Path, url: str) -> Iterator[str]:
    """A real PgBouncer in front of the server at `url`. Consecutive transactions get different server connections."""
    port, configuration = free_port(), folder / "pgbouncer.ini"
    configuration.write_text(PGBOUNCER.format(port=port, server_port=urlsplit(url).port))
    command = [*NOT_AS_ROOT, "pgbouncer", "--quiet", str(configuration)]
    with subprocess.Popen(command, env=os.environ | {"PATH": system_path()}) as process:
        try:
            eventually(lambda: is_listening(port))
            yield f"postgres://viz@127.0.0.1:{port}/viz"
        finally:
            process.kill()


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def redis_server(address: str = "127.0.0.1", *options: str) -> Iterator[str]:
    port = free_port()
    process = subprocess.Popen(
        [
            find_program(),
            "--port",
            str(port),
            "--bind",
            address,
            "--protected-mode",
            "no",
            "--save",
            "",
            "--loglevel",
            "warning",
            *options,
        ],
        stdout=subprocess.DEVNULL,
    )
    try:
        yield f"redis://{address}:{port}/0"
    finally:
        process.terminate()
        process.wait(10)


@contextmanager
def scaled_out(roles: dict[str, str]) -> Iterator[SeparateRoles]:
    """All of it, running."""
    with (
        tempfile.TemporaryDirectory() as folder,
        postgres(Path(folder)) as database,
        redis_server() as broker,
        SeparateRoles(roles, {"DATABASE_URL": database, "REDIS_URL": broker}) as machine,
    ):
        yield machine
