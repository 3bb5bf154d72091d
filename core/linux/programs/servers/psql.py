"""Where psql connects, and whether the server accepts its password."""

import re
from urllib.parse import unquote

from core.linux.kernel.calls import System
from core.linux.programs.servers import logins, standin

SETTINGS = {"host": ("-h", "--host"), "port": ("-p", "--port"), "user": ("-U", "--username"), "password": ()}
URI = re.compile(
    r"postgres(?:ql)?://(?:(?P<user>[^:@/]*)(?::(?P<password>[^@/]*))?@)?(?P<host>[^:/?]*)(?::(?P<port>\d+))?"
)
CONNECTION_STRING = re.compile(r"(?:host|port|user|password|dbname|sslmode)=")
KEYWORD = re.compile(r"\b(host|port|user|password)=(?:'([^']*)'|([^\s&]+))")


def settings_of(system: System) -> dict[str, str]:
    """Return the host, port, user and password. A URI or connection string overrides options, and those variables."""
    words = [re.sub(r"^(-[hpU])(?=.)", r"\1=", word) for word in system.argv]
    found = {
        name: standin.option(words, *options) or system.env.get(f"PG{name.upper()}", "")
        for name, options in SETTINGS.items()
    }
    for word in (word.removeprefix("--dbname=") for word in words):
        if uri := URI.match(word):
            found |= {name: unquote(value, "latin-1") for name, value in uri.groupdict().items() if value}
        if uri or CONNECTION_STRING.match(word):
            found |= {name: quoted or plain for name, quoted, plain in KEYWORD.findall(word)}
    return found


def login_error(system: System, host: str, port: int, user: str, password: str) -> str:
    """Return why the server refuses the login, or nothing. The official image trusts clients in its own Pod."""
    if host == "localhost" or host.startswith("127.") or (not password and _may_find_password(system)):
        return ""
    if logins.is_denied(system, f"{host}:{port}", user, password):
        wrong = f'FATAL:  password authentication failed for user "{user}"'
        return wrong if password else "fe_sendauth: no password supplied"
    return ""


def _may_find_password(system: System) -> bool:
    """The real psql would prompt, or read a file."""
    path = system.env.get("PGPASSFILE") or f"{system.env.get('HOME', '')}/.pgpass"
    return system.isatty(0) or bool(system.kind_of(path))
