"""How PostgreSQL, MySQL, MariaDB and MongoDB start: their variables, data directories and ports. They run no queries."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import accumulate

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE, WRITE
from core.linux.programs.servers import logins, standin
from core.linux.programs.servers.entrypoints import (
    become,
    check_variables,
    command_of,
    execute,
    read_variables,
    refuse,
    starts_server,
)
from core.linux.programs.servers.lifecycle import is_running, port_of, publish

LOST_AND_FOUND = "lost+found"
POSTGRES_MARK, MYSQL_MARK, MONGO_MARK = "PG_VERSION", "mysql", "WiredTiger"
"""What an initialized data directory contains."""
POSTGRES_SOCKETS, MYSQL_DATA, MONGO_DATA = "/var/run/postgresql", "/var/lib/mysql", "/data/db"
INIT_SCRIPTS = "/docker-entrypoint-initdb.d"
MOUNT_POINT = """initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.
initdb: hint: Using a mount point directly as the data directory is not recommended.
Create a subdirectory under the mount point."""


def postgres_entrypoint(system: System) -> None:
    """Initialize an empty data directory, which needs a password."""
    command = command_of(system)
    if starts_server(system, command):
        env, directory = read_variables(system), system.env.get("PGDATA", "")
        _make_directories(system, directory)
        become(system, "postgres", [directory])
        with suppress(SystemCallError):
            system.chmod(directory, 0o700)
        if system.kind_of(f"{directory}/{POSTGRES_MARK}"):
            system.print("\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n")
        else:
            check_variables(system, env)
            _initdb(system, directory)
            accounts = logins.postgres_accounts_of(env)
            system.write_file(f"{directory}/{logins.POSTGRES_ACCOUNTS_FILE}", accounts, permissions=0o600)
    execute(system, command)


def postgres(system: System) -> int:
    """Check the data directory, and listen."""
    port = port_of(standin.option(system.argv, "-p", "--port", "port") or system.env.get("PGPORT", "")) or 5432
    if not is_running(system):
        directory, major = (
            standin.option(system.argv, "-D") or system.env.get("PGDATA", ""),
            system.spec.application["major"],
        )
        if system.identity()[0] == 0:
            refuse(system, '"root" execution of the PostgreSQL server is not permitted.')
        try:
            version = system.read_file(f"{directory}/{POSTGRES_MARK}").strip("\n")[:20]
        except SystemCallError:
            refuse(system, f'FATAL:  "{directory}" is not a valid data directory')
        if version != major:
            detail = f"The data directory was initialized by PostgreSQL version {version}, which is not compatible"
            refuse(
                system,
                f"FATAL:  database files are incompatible with server\nDETAIL:  {detail} with this version {major}.",
            )
        lock = f"{POSTGRES_SOCKETS}/.s.PGSQL.{port}.lock"
        _create(system, lock, f'FATAL:  could not create lock file "{lock}"')
        if not standin.option(system.argv, "hba_file", "--hba_file"):  # its rules could trust any client
            publish(system, accounts=logins.read_accounts(system, directory, logins.POSTGRES_ACCOUNTS_FILE))
    taken = 'LOG:  could not bind IPv4 address "0.0.0.0": Address already in use'
    return standin.serve(system, [port], f"{taken}\nFATAL:  could not create any TCP/IP sockets")


def mysql_entrypoint(system: System) -> None:
    """Initialize an empty data directory, which needs a password option."""
    command = command_of(system)
    if command[0] in ("mysqld", "mariadbd"):
        env, directory = read_variables(system), standin.option(command, "--datadir") or MYSQL_DATA
        _make_directories(system, directory)
        become(system, "mysql", [directory])
        if not system.kind_of(f"{directory}/{MYSQL_MARK}"):
            check_variables(system, env)
            _initialize_mysql(system, directory, command)
            has_scripts = _skip_scripts(system) or standin.option(command, "--init-file", "--init_file")
            system.print("[Note] [Entrypoint]: Database files initialized")
            accounts = logins.accounts_of(env, is_complete=not has_scripts)
            system.write_file(f"{directory}/{logins.ACCOUNTS_FILE}", accounts, permissions=0o600)
    execute(system, command)


def mysqld(system: System) -> int:
    """Listen on the port of the arguments, or on the usual ones."""
    port = port_of(standin.option(system.argv, "-P", "--port") or system.env.get("MYSQL_TCP_PORT", ""))
    if not is_running(system):
        directory = standin.option(system.argv, "--datadir") or MYSQL_DATA
        accounts = logins.read_accounts(system, directory)
        publish(system, accounts=[] if "--skip-grant-tables" in system.argv else accounts, directory=directory)
    usual = system.spec.application["ports"]
    taken = "[ERROR] Can't start server: Bind on TCP/IP port: Address already in use"
    return standin.serve(system, [port, *(each for each in usual[1:] if each != port)] if port else usual, taken)


def mongo_entrypoint(system: System) -> None:
    """Check the variables of the first user."""
    command = command_of(system)
    if starts_server(system, command):
        check_variables(system, read_variables(system))
        become(system, "mongodb", [MONGO_DATA])
    execute(system, command)


def mongod(system: System) -> int:
    """Check the data directory, and listen."""
    if not is_running(system):
        directory = standin.option(system.argv, "--dbpath") or MONGO_DATA
        if not system.kind_of(directory):
            refuse(system, f"NonExistentPath: Data directory {directory} not found.", 100)
        if not system.access(directory, WRITE | EXECUTE):
            refuse(
                system, f"IllegalOperation: Attempted to create a lock file on a read-only directory: {directory}", 100
            )
        _create(system, f"{directory}/{MONGO_MARK}", "Unable to create/open the lock file")
    return standin.serve(system, [port_of(standin.option(system.argv, "--port")) or 27017])


def _initdb(system: System, directory: str) -> None:
    try:
        names = system.listdir(directory)
    except SystemCallError as error:
        refuse(system, f'initdb: error: could not access directory "{directory}": {error}')
    if names:
        detail = f"\n{MOUNT_POINT}" if names == [LOST_AND_FOUND] else ""
        refuse(system, f'initdb: error: directory "{directory}" exists but is not empty{detail}')
    try:
        system.chmod(directory, 0o700)
    except SystemCallError as error:
        refuse(system, f'initdb: error: could not change permissions of directory "{directory}": {error}')
    for name in ("base", "global", "pg_wal"):
        system.mkdir(f"{directory}/{name}", 0o700)
    for name in ("pg_hba.conf", "postgresql.conf"):
        system.write_file(f"{directory}/{name}", "# cluster-viz does not read this file.\n", permissions=0o600)
    system.write_file(f"{directory}/{POSTGRES_MARK}", f"{system.spec.application['major']}\n", permissions=0o600)
    _skip_scripts(system)
    system.print("PostgreSQL init process complete; ready for start up.")


def _initialize_mysql(system: System, directory: str, command: Sequence[str]) -> None:
    """MySQL 5.7 takes lost+found for a database. Later versions ignore it, and MariaDB and 5.6 do not check."""
    application = system.spec.application
    is_strict = application["program"] == "mysqld" and not application["version"].startswith("5.6")
    ignored = standin.option(command, "--ignore-db-dir") if application["major"] == "5" else LOST_AND_FOUND
    system.print("[Note] [Entrypoint]: Initializing database files")
    try:
        if is_strict and any(name != ignored and not name.startswith(".") for name in system.listdir(directory)):
            refuse(system, "[ERROR] --initialize specified but the data directory has files in it. Aborting.")
        system.mkdir(f"{directory}/{MYSQL_MARK}", 0o750)
    except SystemCallError as error:
        refuse(
            system,
            f"mysqld: Can't create/write to file '{directory}/is_writable' (OS errno {int(error.errno)} - {error})",
        )
    _create(system, f"{directory}/ibdata1", "[ERROR] [InnoDB] Cannot create ibdata1")


def _skip_scripts(system: System) -> bool:
    """Return whether there are any."""
    with suppress(SystemCallError):
        if names := [name for name in system.listdir(INIT_SCRIPTS) if not name.startswith(".")]:
            system.print(
                f"cluster-viz: the database is not simulated, so {', '.join(names)} in {INIT_SCRIPTS} did not run"
            )
            return True
    return False


def _make_directories(system: System, directory: str) -> None:
    for path in accumulate(directory.split("/")[:32], lambda parent, name: f"{parent}/{name}"):
        try:
            if path and not system.kind_of(path):
                system.mkdir(path)
        except SystemCallError as error:
            refuse(system, f"mkdir: cannot create directory '{path}': {error}")


def _create(system: System, path: str, failure: str) -> None:
    try:
        system.write_file(path, "", "a", 0o600)
    except SystemCallError as error:
        refuse(system, f"{failure}: {error}")
