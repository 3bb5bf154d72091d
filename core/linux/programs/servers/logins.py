"""Logins to the stand-in of an SQL server, which knows the accounts that its variables created with the data directory."""

from collections.abc import Mapping
from hashlib import sha256

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import published

LOGIN_PATH, DENIED = "/cluster-viz/login", 401
ACCOUNTS_FILE = "mysql/accounts"  # in the data directory
POSTGRES_ACCOUNTS_FILE = "global/accounts"
CONNECT_SECONDS = 10


def accounts_of(env: Mapping[str, str]) -> str:
    """Return a line `user:hash` for each account that the variables create, or nothing if they hold a password's hash."""
    if any(value for name, value in env.items() if name.endswith("_PASSWORD_HASH")):
        return ""
    user, password, root = (
        env.get(f"MARIADB_{name}") or env.get(f"MYSQL_{name}", "") for name in ("USER", "PASSWORD", "ROOT_PASSWORD")
    )
    return "\n".join(_line(*account) for account in [("root", root), *[(user, password)] * bool(user)])


def postgres_accounts_of(env: Mapping[str, str]) -> str:
    """Return the line of PostgreSQL's superuser, or nothing if the server trusts every client."""
    if env.get("POSTGRES_HOST_AUTH_METHOD") == "trust":
        return ""
    return _line(env.get("POSTGRES_USER") or "postgres", env.get("POSTGRES_PASSWORD", "").partition("\n")[0])


def read_accounts(system: System, directory: str, file: str = ACCOUNTS_FILE) -> list[str]:
    """Return the lines in a data directory. An earlier release wrote none."""
    try:
        return system.read_file(f"{directory}/{file}").splitlines()[:2]
    except SystemCallError:
        return []


def status_of_login(system: System, body: str) -> int:
    """In the server, refuse the wrong password of a known account. A script may have created any other account."""
    user, _, password = body.partition(":")
    lines = [line for line in published(system, "accounts") or () if line.startswith(f"{user}:")]
    return DENIED if lines and _line(user, password) not in lines else 200


def is_denied(system: System, address: str, user: str, password: str) -> bool:
    """In a client, return whether the server at `host:port` refuses a login. Raises FetchError."""
    return web.fetch(system, address + LOGIN_PATH, "POST", f"{user}:{password}", CONNECT_SECONDS).status == DENIED


def reaches_database(system: System, variables: Mapping[str, str]) -> bool:
    """Return whether an application can log in to its database, or is given none. `variables` is from the catalog."""
    host, user, password = (system.env.get(variables[part], "") for part in ("host", "user", "password"))
    if not host:
        return True
    try:
        return not is_denied(system, host if ":" in host else f"{host}:3306", user if password else "", password)
    except web.FetchError:
        return False


def _line(user: str, password: str) -> str:
    return f"{user}:{sha256(to_bytes(password)).hexdigest()}"
