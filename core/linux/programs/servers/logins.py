"""Logins to the stand-in of an SQL server, which knows the accounts that its variables created with the data directory."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from hashlib import sha256

from core.lib.kube.failed_calls import Cause
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel.calls import System
from core.linux.kernel.calls.network import SYN_RETRIES
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import publish, published

LOGIN_PATH, DENIED, NO_USER, NO_DATABASE = "/cluster-viz/login", 401, 407, 424
VERIFIED = 202  # 200 only means that the server cannot check the login
STATEMENTS_PATH = "/cluster-viz/statements"
CAUSES = {DENIED: Cause.WRONG_PASSWORD, NO_USER: Cause.NO_SUCH_USER, NO_DATABASE: Cause.NO_SUCH_DATABASE}
DATABASE_MARK = "/"  # begins the line with the only database
ACCOUNTS_FILE = "mysql/accounts"  # in the data directory
POSTGRES_ACCOUNTS_FILE = "global/accounts"
CONNECT_SECONDS = 10


def accounts_of(env: Mapping[str, str], *, is_complete: bool = False) -> str:
    """Return a line `user:hash` for each account that the variables create, or nothing if they hold a password's hash.

    If no script can have created more, the list `is_complete`, and a last line has the database.
    """
    if any(value for name, value in env.items() if name.endswith("_PASSWORD_HASH")):
        return ""
    user, password, root, database = (
        env.get(f"MARIADB_{name}") or env.get(f"MYSQL_{name}", "")
        for name in ("USER", "PASSWORD", "ROOT_PASSWORD", "DATABASE")
    )
    lines = [_line(*account) for account in [("root", root), *[(user, password)] * bool(user)]]
    return "\n".join([*lines, DATABASE_MARK + database] if is_complete else lines)


def postgres_accounts_of(env: Mapping[str, str]) -> str:
    """Return the line of PostgreSQL's superuser, or nothing if the server trusts every client."""
    if env.get("POSTGRES_HOST_AUTH_METHOD") == "trust" or not env.get("POSTGRES_PASSWORD"):
        return ""
    return _line(env.get("POSTGRES_USER") or "postgres", env.get("POSTGRES_PASSWORD", "").partition("\n")[0])


def ignored_variables(env: Mapping[str, str], lines: Sequence[str], *, is_postgres: bool) -> list[str]:
    """Return the variables that are set, but would create other accounts than the `lines` of a data directory."""
    stored = dict(line.rpartition(":")[::2] for line in lines if not line.startswith(DATABASE_MARK))
    current = (postgres_accounts_of(env) if is_postgres else accounts_of(env, is_complete=True)).splitlines()
    is_complete = is_postgres or any(line.startswith(DATABASE_MARK) for line in lines)
    changed = []
    for number, line in enumerate(current):
        if line in lines:
            continue
        if line.startswith(DATABASE_MARK):
            changed += ["DATABASE"] * is_complete
        elif line.rpartition(":")[0] not in stored:
            changed += ["USER"] * is_complete
        else:
            changed.append("PASSWORD" if is_postgres or number else "ROOT_PASSWORD")
    return [name for part in changed if (name := variable_for(env, part, is_postgres=is_postgres)) in env]


def variable_for(env: Mapping[str, str], part: str, *, is_postgres: bool = False) -> str:
    """Return the server's variable for a part of a login, such as `USER`."""
    if is_postgres:
        return f"POSTGRES_{part}"
    return f"MARIADB_{part}" if env.get(f"MARIADB_{part}") else f"MYSQL_{part}"


def read_accounts(system: System, directory: str, file: str = ACCOUNTS_FILE) -> list[str]:
    """Return the lines in a data directory. An earlier release wrote none."""
    try:
        return system.read_file(f"{directory}/{file}").splitlines()[:3]
    except SystemCallError:
        return []


def status_of_login(system: System, body: str) -> int:
    """In the server, refuse the wrong password of a known account.

    A login that names a database can also fail in other ways, unless a script may have created accounts and databases.
    """
    login, _, database = body.partition("\0")
    user, _, password = login.partition(":")
    lines = published(system, "accounts") or ()
    is_known, is_accepted = any(line.startswith(f"{user}:") for line in lines), _line(user, password) in lines
    if is_known and not is_accepted and (password or not database):
        return DENIED
    databases = [line.removeprefix(DATABASE_MARK) for line in lines if line.startswith(DATABASE_MARK)]
    is_refused = database and databases and not (is_accepted and database in (*databases, "mysql"))
    if not is_refused:
        return VERIFIED if is_accepted else 200
    return NO_DATABASE if is_accepted else DENIED if is_known else NO_USER


def assume_statements_ran(system: System) -> None:
    """In the server, stop refusing unknown users and databases, also after a restart."""
    lines = published(system, "accounts") or []
    accounts = [line for line in lines if not line.startswith(DATABASE_MARK)]
    if len(accounts) == len(lines):
        return
    publish(system, accounts=accounts)
    system.print("cluster-viz: a client's SQL is not simulated, so the server now accepts any user and database")
    with suppress(SystemCallError):
        system.write_file(f"{published(system, 'directory')}/{ACCOUNTS_FILE}", "\n".join(accounts))


def report_statements(system: System, address: str) -> None:
    """In a client, tell the server at `host:port` about statements that may create users or databases."""
    with suppress(web.FetchError):
        web.fetch(system, address + STATEMENTS_PATH, "POST", "", CONNECT_SECONDS)


def is_denied(system: System, address: str, user: str, password: str) -> bool:
    """In a client, return whether the server at `host:port` refuses a login. Raises FetchError if it cannot connect."""
    _note_login(system, address, user, password)
    try:
        status = _log_in(system, address, f"{user}:{password}", {DENIED: ""}, SYN_RETRIES[-1])
    except web.FetchError as error:
        if str(error).startswith("dial "):
            raise
        return False
    if status == VERIFIED:
        system.once(lambda: system.write_notice("the login succeeded, but the server runs no queries"), "notice")
    return status == DENIED


def _note_login(system: System, address: str, user: str, password: str) -> None:
    """Describe a typed login. In place of the password, name a container's variable that has it, the client's own first."""
    if not system.is_typed:
        return
    host, port, *_ = web.split_url(address)
    connection = TypedRequest(host or "localhost", port)
    tasks = system.task, *system.kernel.tasks.values()
    holders = ((task, name) for task in tasks for name, value in task.spec.env.items() if value == password)
    if not password:
        system.note_request(connection._replace(user=user))
    elif holder := next(holders, None):
        task, variable = holder
        pod = "" if task is system.task else task.pod.name
        system.note_request(connection._replace(user=user, password_in=variable, password_pod=pod))
    else:
        system.note_request(connection._replace(is_partial=True))


def database_failure(system: System, variables: Mapping[str, str]) -> ServerReason | None:
    """Return why an application cannot log in to its database, if it is given one. `variables` is from the catalog."""
    host, user, password = (system.env.get(variables[part], "") for part in ("host", "user", "password"))
    if not host:
        return None
    login, refusals = f"{user if password else ''}:{password}", {DENIED: variables["password"]}
    if name := system.spec.application.get("database_name"):
        refusals |= {NO_USER: variables["user"], NO_DATABASE: name["variable"]}
        reads_files = any(f"{variable}_FILE" in system.env for variable in refusals.values())
        if not reads_files:
            login = f"{user}:{password}\0{system.env.get(name['variable']) or name['default']}"
    address = host if ":" in host else f"{host}:3306"
    pending = ServerReason(ReasonKind.CALL_PENDING, address, place=f"${variables['host']}")
    system.give_reason(pending)
    try:
        error = "access denied" if _log_in(system, address, login, refusals) in refusals else ""
    except web.FetchError as failure:
        error = str(failure)
    system.give_reason(None)
    return pending._replace(kind=ReasonKind.CALL_FAILED, detail=error) if error else None


def _log_in(
    system: System, address: str, login: str, refusals: Mapping[int, str], timeout: float = CONNECT_SECONDS
) -> int:
    """Return the server's status. `refusals` has the variable that is wrong for each status that refuses the login."""
    recorded = len(system.process.results)
    status = web.fetch(system, address + LOGIN_PATH, "POST", login, timeout).status
    is_replayed = len(system.process.results) == recorded
    if status in refusals and not is_replayed:
        system.report_failure(CAUSES[status], address.partition(":")[0], refusals[status])
    return status


def _line(user: str, password: str) -> str:
    return f"{user}:{sha256(to_bytes(password)).hexdigest()}"
