"""Apache httpd: static files, by its Listen, DocumentRoot, DirectoryIndex and log directives."""

import re
from contextlib import suppress
from dataclasses import replace
from fnmatch import fnmatchcase
from posixpath import join
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.programs.accounts import read_accounts
from core.linux.programs.http import REASONS, Request, Response
from core.linux.programs.options import parse
from core.linux.programs.servers import guestbook, pages, static, web
from core.linux.programs.servers.lifecycle import (
    address_of,
    format_time,
    is_running,
    log,
    next_signal,
    number_of,
    port_of,
    publish,
    published,
    report_ignored,
    start_running,
)

Settings = dict[str, Any]
MAIN_FILES = ("/usr/local/apache2/conf/httpd.conf", "/etc/apache2/apache2.conf")
SINGLE = ("serverroot", "documentroot", "servername", "pidfile", "errorlog", "user", "group")
CONTROL = {"graceful": Signal.USR1, "restart": Signal.HUP, "stop": Signal.TERM, "graceful-stop": Signal.WINCH}
WORD, FIELD = re.compile(r'"((?:[^"\\]|\\.)*+)"|([^ \t]+)'), re.compile(r"%>?(?:\{([\w-]+)\})?([a-zA-Z])")
PAGES = {
    403: "You don't have permission to access this resource.",
    404: "The requested URL was not found on this server.",
}
METHODS = ("GET", "HEAD", "POST")
FILES_MAX, LINES_MAX = 32, 5000


class ConfigError(Exception):
    """Apache does not start."""


def foreground(system: System) -> None:
    """The image's command."""
    name = system.name.removesuffix("-foreground")
    system.exec([name, "-DFOREGROUND", *system.argv[1:]], program="apache")


def control(system: System) -> None:
    """apachectl, which takes its actions without -k too."""
    words = [part for word in system.argv[1:] for part in {"configtest": ["-t"]}.get(word, [word])]
    system.exec(["httpd", *["-k"] * (words[:1] != [] and words[0][:1] != "-"), *words], program="apache")


def main(system: System) -> int:
    """Test the configuration, signal the server, or run it."""
    try:
        if not is_running(system) and not _start(system):
            return 0
        while (signal := next_signal(system)) in (Signal.HUP, Signal.USR1, 0):
            settings = _read(system, published(system, "settings")["main"])
            system.stop_listening()
            _bind(system, settings)
            system.commit()
    except ConfigError as error:
        log(system, str(error))
        return 1
    settings = published(system, "settings")
    if signal == Signal.WINCH:
        _notice(system, settings, "AH00492: caught SIGWINCH, shutting down gracefully")
        system.stop_listening()
        system.drain()
    else:
        _notice(system, settings, "AH00491: caught SIGTERM, shutting down")
    return 0


def connection(system: System) -> None:
    """Serve a request as the workers' user, and log it."""
    if (request := web.receive(system)) is None:
        return
    settings, logs = published(system, "settings"), []
    for path, pattern in settings["logs"]:
        with suppress(SystemCallError):
            logs.append((_open_log(system, path), settings["formats"].get(pattern, pattern)))
    if settings["worker"]:
        system.set_identity(*settings["worker"])
    response = _respond(system, request, settings)
    signature = ("Server", f"Apache/{_version(system)} (Unix)")
    now = web.send(system, request, replace(response, headers=[signature, *response.headers]))
    client = web.client_of(system)
    values = {"h": client, "a": client, "t": f"[{format_time(now, web.LOG_TIME)}]", "r": request.line[:2048]}
    values |= {"s": str(response.status), "b": str(len(response.body) or "-"), "m": request.method[:32]}
    for fd, pattern in logs:
        log(
            system,
            FIELD.sub(lambda f: request.header(f[1], "-")[:2048] if f[1] else values.get(f[2], "-"), pattern),
            fd,
        )


def _respond(system: System, request: Request, settings: Settings) -> Response:
    is_guestbook = "guestbook" in system.spec.application.get("adds", ())
    if is_guestbook and request.path == "/guestbook.php":
        return guestbook.respond(system, request)
    root, title = settings["documentroot"], "Index of" * settings["lists"]
    found = static.serve_root(system, request, root, settings["indexes"], title)
    if request.method not in METHODS:
        found = static.Unserved(405, web.wrong_method(request, METHODS))
    if isinstance(found, static.Unserved):
        status, cause = found
        head = f"<html><head>\n<title>{status} {REASONS[status]}</title>\n</head><body>\n<h1>{REASONS[status]}</h1>"
        return web.text(f"{head}\n<p>{PAGES.get(status, '')}</p>\n</body></html>\n", status, web.HTML, cause=cause)
    if "<?php" in found.body and "php-apache" in system.spec.application.get("adds", ()):
        return web.not_simulated("PHP", "running PHP is not simulated")
    if is_guestbook and pages.is_own_index(system, request, found):
        return guestbook.show_messages(system, request)
    return pages.for_index(system, request, found)


def _version(system: System) -> str:
    return str(system.spec.application["version"]) if "HTTPD_VERSION" in system.env else "2.4.62"


def _start(system: System) -> bool:
    """Return whether the server runs in this process."""
    options = parse(system, "D:f:k:tv")
    if "v" in options:
        system.print(f"Server version: Apache/{_version(system)} (Unix)")
        return False
    settings = _read(system, options.get("f", MAIN_FILES["HTTPD_VERSION" not in system.env]))
    if "t" in options:
        log(system, "Syntax OK")
        return False
    pid_file = join(settings["serverroot"], settings["pidfile"])
    if (action := options.get("k", "start")) != "start":
        if action not in CONTROL:
            system.not_simulated(f"the action {action} of {system.name}")
        system.kill(number_of(system.read_file(pid_file).strip("\n")) or 0, CONTROL[action])
        return False
    _bind(system, settings)
    try:
        system.write_file(pid_file, f"{system.pid}\n")
    except SystemCallError as error:
        raise ConfigError(f"({int(error.errno)}){error}: AH00099: could not create {pid_file}") from None
    if "FOREGROUND" not in options.all("D") and "is daemon" not in system.state:
        system.stop_listening()
        system.fork({"is daemon": True}, {0: None})
        return False
    _notice(system, settings, f"AH00094: Command line: '{system.name} -D FOREGROUND'")
    start_running(system, (*CONTROL.values(), Signal.INT))
    return True


def _bind(system: System, settings: Settings) -> None:
    user = read_accounts(system).user(settings["user"])
    may_change = system.identity()[0] == 0 and {"CAP_SETUID", "CAP_SETGID"} <= system.spec.capabilities
    publish(system, settings=settings | {"worker": [user.uid, user.gid] if user and may_change else None})
    problem = "" if settings["listen"] else "\n"
    for host, port in settings["listen"]:
        try:
            system.listen(port, "apache/connection", address=host, keepalive_requests=100)
        except SystemCallError as error:
            problem = f"({int(error.errno)}){error}: AH00072: make_sock: could not bind to address {host}:{port}\n"
    if problem:
        raise ConfigError(
            f"{problem}no listening sockets available, shutting down\nAH00015: Unable to open logs".lstrip()
        )
    _notice(system, settings, f"AH00489: Apache/{_version(system)} (Unix) configured -- resuming normal operations")


def _open_log(system: System, path: str) -> int:
    return int(path[-1]) if path in ("/proc/self/fd/1", "/proc/self/fd/2") else system.open(path, "a")


def _notice(system: System, settings: Settings, message: str) -> None:
    with suppress(SystemCallError):
        fd = _open_log(system, join(settings["serverroot"], settings["errorlog"]))
        log(
            system,
            f"[{format_time(system.time(), '%a %b %d %H:%M:%S.%f %Y')}] [core:notice] [pid {system.pid}] {message}",
            fd,
        )
        if fd > 2:
            system.close(fd)


def _read(system: System, path: str) -> Settings:
    settings: Settings = {"main": path, "serverroot": "/usr/local/apache2", "documentroot": "/usr/local/apache2/htdocs"}
    settings |= {"pidfile": "logs/httpd.pid", "errorlog": "logs/error_log", "user": "", "lists": False, "read": 0}
    settings |= {"indexes": ["index.html"], "listen": [], "logs": [], "formats": {}, "ignored": {}}
    _read_file(system, settings, join(settings["serverroot"], path))
    report_ignored(system, "directives", settings["ignored"])
    return settings


def _read_file(system: System, settings: Settings, path: str) -> None:
    try:
        lines = system.read_file(path).split("\n")
    except SystemCallError as error:
        raise ConfigError(f"{system.name}: Could not open configuration file {path}: {error}") from None
    settings["read"] += 1
    if settings["read"] > FILES_MAX or len(lines) > LINES_MAX:
        raise ConfigError(f"cluster-viz: a configuration can have {FILES_MAX} files of {LINES_MAX} lines")
    system.work(len(lines) // 4)
    for number, line in enumerate(lines, 1):
        words = [quoted.replace('\\"', '"') or plain for quoted, plain in WORD.findall(line[:1024].rstrip("\r"))]
        if words and words[0][:1] != "#" and (problem := _apply(system, settings, words[0], words[1:])):
            raise ConfigError(f"AH00526: Syntax error on line {number} of {path}:\n{problem}")


def _apply(system: System, settings: Settings, word: str, args: list[str]) -> str:
    """Return what is wrong with a directive, or nothing. Sections are not told apart."""
    name, root = word.lower(), settings["serverroot"]
    if name.startswith(("</", "<directory", "<ifmodule")) or (name == "require" and args[-1:] == ["granted"]):
        return ""
    if not args:
        return f"Invalid command '{word}', perhaps misspelled or defined by a module that is not included"
    if name in SINGLE:
        settings[name] = join(root, args[0]) if name == "documentroot" else args[0]
        is_missing = name == "documentroot" and system.kind_of(settings[name]) != "directory"
        return f"DocumentRoot '{settings[name]}' is not a directory, or is not readable" * is_missing
    if name == "listen":
        host, _, port = args[0].rpartition(":")
        settings["listen"].append([address_of(host), port_of(port)])
        return "" if port_of(port) else "Port must be specified"
    if name in ("include", "includeoptional"):
        for path in _matching(system, join(root, args[0]), is_optional=name != "include"):
            _read_file(system, settings, path)
    elif name == "directoryindex":
        settings["indexes"] = args[:16]
    elif name == "options":
        settings["lists"] = "Indexes" in args or "+Indexes" in args
    elif name == "logformat":
        settings["formats"][args[-1]] = args[0]
    elif name == "customlog":
        settings["logs"] = [*settings["logs"][:3], [join(root, args[0]), args[-1]]]
    else:
        settings["ignored"][word.lstrip("<")] = True
    return ""


def _matching(system: System, pattern: str, *, is_optional: bool) -> list[str]:
    directory, _, name = pattern.rpartition("/")
    if "*" not in name and not is_optional:
        return [pattern]
    with suppress(SystemCallError):
        return [
            f"{directory}/{each}" for each in system.listdir(directory) if each[0] != "." and fnmatchcase(each, name)
        ]
    return []
