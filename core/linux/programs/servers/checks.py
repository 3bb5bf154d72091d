"""The tools with which probes and tests check a server: podcli, grpc_health_probe, pg_isready and the SQL clients."""

import re

from core.lib.kube.go.flags import Syntax
from core.linux.kernel.calls import System
from core.linux.programs.options import parse
from core.linux.programs.servers import golang, logins, psql, standin, web
from core.linux.programs.servers.lifecycle import log, port_of

MYSQL_OPTIONS = {"host": "h:", "port": "P:", "user": "u:", "execute": "e:", "silent": "s", "protocol": "protocol:"}
MYSQL_OPTIONS |= {"wait": "wait:", "connect-timeout": "timeout:", "socket": "socket:"}
POSTGRES_OPTIONS = {"host": "h:", "port": "p:", "username": "U:", "dbname": "d:", "timeout": "t:", "quiet": "q"}
WITHOUT_INPUT = re.compile(r"-[BNs]*e|--execute|--version|-V|--help")  # with these options, mysql reads no statements
MAY_CREATE = re.compile(r"(?:create|grant|rename|source)\s", re.IGNORECASE)


def podcli(system: System) -> int:
    """`podcli check http|tcp|grpc ADDRESS`."""
    defaults = {"retry": 0, "delay": 1.0, "timeout": 5.0, "method": "GET", "body": "", "service": ""}
    flags = golang.parse_flags(system, defaults, syntax=Syntax.PFLAG, operands=3)
    if flags[""][:2] not in (["check", "http"], ["check", "tcp"], ["check", "grpc"]) or len(flags[""]) != 3:
        system.not_simulated(f"podcli {' '.join(flags[''])}")
    _, kind, address = flags[""]
    for attempt in range(min(flags["retry"], 100) + 1):
        if attempt:
            system.sleep(flags["delay"])
        problem = _podcli_problem(system, kind, address, flags)
        log(system, f"check failed: {address}: {problem}" if problem else f"check succeed: {address}")
        if not problem:
            return 0
    return 1


def grpc_health_probe(system: System) -> int:
    """Exit with 2 without a connection, 3 if the call fails, and 4 if the service is not serving."""
    flags = golang.parse_flags(system, {"addr": "", "service": "", "connect-timeout": 1.0, "rpc-timeout": 1.0})
    if not flags["addr"]:
        log(system, "error: -addr not specified")
        return 1
    try:
        status = _grpc_status(
            system, flags["addr"], flags["service"], max(flags["connect-timeout"], flags["rpc-timeout"])
        )
    except web.FetchError:
        log(system, f'timeout: failed to connect service "{flags["addr"]}" within {flags["connect-timeout"]:g}s')
        return 2
    messages = {web.SERVING: f"status: {status}", web.NOT_SERVING: f'service unhealthy (responded with "{status}")'}
    log(system, messages.get(status, "error: health rpc failed: rpc error: code = NotFound desc = unknown service"))
    return {web.SERVING: 0, web.NOT_SERVING: 4}.get(status, 3)


def pg_isready(system: System) -> int:
    """Report whether the server accepts connections. A directory as the host stands for the server in this Pod."""
    options = parse(system, "h:p:U:d:t:q", POSTGRES_OPTIONS, status=3)
    host = options.get("h", system.env.get("PGHOST", "/var/run/postgresql"))
    port = port_of(options.get("p", system.env.get("PGPORT", "5432")))
    problem = _connection_problem(system, "" if host.startswith("/") else host, port, port_of(options.get("t", "3")))
    if "q" not in options:
        system.print(f"{host}:{port} - {'no response' if problem else 'accepting connections'}")
    return 2 if problem else 0


def mysqladmin(system: System) -> int:
    """`mysqladmin ping`, which succeeds whatever the password is."""
    words = [word for word in system.argv[1:] if not word.startswith(("-p", "--password"))]
    options = parse(system, "h:P:u:s", MYSQL_OPTIONS, arguments=words)
    host, port = options.get("h", "localhost"), port_of(options.get("P", "3306"))
    if _connection_problem(system, host, port, port_of(options.get("timeout")) or 127):
        system.error(f"connect to server at '{host}' failed\nerror: 'Can't connect to MySQL server on '{host}:{port}''")
        return 1
    if "create" in options.operands:
        logins.report_statements(system, f"{host}:{port}")
    if options.operands != ["ping"]:
        return standin.own_tool(system)
    system.print("mysqld is alive")
    return 0


def sql_client(system: System) -> int:
    """psql and mysql fail as the real ones do if they cannot connect or log in. They run no query."""
    return _psql(system) if system.name == "psql" else _mysql(system)


def _psql(system: System) -> int:
    settings = psql.settings_of(system)
    host, port = settings["host"], port_of(settings["port"]) or 5432
    if not host or host.startswith("/"):
        return standin.own_tool(system)
    try:
        why = psql.login_error(system, host, port, settings["user"], settings["password"])
        problem = "" if why else _connection_problem(system, host, port, 127)
    except web.FetchError as error:
        problem = str(error)
    if "lookup" in problem:
        system.error(f'error: could not translate host name "{host}" to address: Name or service not known')
        return 2
    if problem:
        why = "Connection refused" if "refused" in problem else "Connection timed out"
    elif not why:
        return standin.own_tool(system)
    system.error(f'error: connection to server at "{host}", port {port} failed: {why}')
    return 2


def _mysql(system: System) -> int:
    words = [part for word in system.argv for part in ((word[:2], word[2:]) if word[:2] == "-h" else (word,)) if part]
    host = standin.option(words, "-h", "--host") or system.env.get("MYSQL_HOST", "")
    port = port_of(standin.option(words, "--port", "-P")) or 3306
    is_local = not host or host.startswith("/")
    try:
        if _is_denied(system, f"{host}:{port}"):
            return 1
        problem = "" if is_local else _connection_problem(system, host, port, 127)
    except web.FetchError as error:
        problem = "" if is_local else str(error)
    if not problem:
        if any(map(MAY_CREATE.search, words)) or not any(map(WITHOUT_INPUT.match, words)):
            logins.report_statements(system, f"{host}:{port}")
        return standin.own_tool(system)
    is_unknown, is_refused = "lookup" in problem, "refused" in problem
    why = f"ERROR 2003 (HY000): Can't connect to MySQL server on '{host}:{port}' ({111 if is_refused else 110})"
    log(system, f"ERROR 2005 (HY000): Unknown MySQL server host '{host}' (-2)" if is_unknown else why)
    return 1


def _is_denied(system: System, address: str) -> bool:
    """Check a password on mysql's command line or in MYSQL_PWD, and print the error if it is wrong."""
    words = [part for word in system.argv for part in ((word[:2], word[2:]) if word[:2] == "-u" else (word,)) if part]
    user = standin.option(words, "-u", "--user") or "root"
    given = (word.removeprefix(flag) for word in words for flag in ("-p", "--password=") if word.startswith(flag))
    password = next(given, system.env.get("MYSQL_PWD", ""))
    if password and logins.is_denied(system, address, user, password):
        client = "localhost" if address.startswith((":", "localhost:", "127.")) else system.address
        log(system, f"ERROR 1045 (28000): Access denied for user '{user}'@'{client}' (using password: YES)")
        return True
    return False


def _connection_problem(system: System, host: str, port: int, timeout: float) -> str:
    try:
        system.close(web.dial(system, host, port, timeout))
    except web.FetchError as error:
        return str(error)
    return ""


def _grpc_status(system: System, address: str, service: str, timeout: float) -> str:
    response = web.fetch(system, address + web.GRPC_HEALTH, "POST", service, timeout)
    return response.body if response.status == 200 else ""


def _podcli_problem(system: System, kind: str, address: str, flags: golang.Flags) -> str:
    if kind == "tcp":
        return _connection_problem(system, *web.split_url(address)[:2], flags["timeout"])
    try:
        if kind == "grpc":
            return (
                ""
                if _grpc_status(system, address, flags["service"], flags["timeout"]) == web.SERVING
                else "not serving"
            )
        status = web.fetch(system, address, flags["method"], flags["body"], flags["timeout"]).status
    except web.FetchError as error:
        return str(error)
    return "" if 200 <= status < 400 else f"status code {status}"
