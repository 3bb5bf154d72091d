"""Reads an nginx configuration from the container, and checks what it needs there.

The result is JSON, which the server keeps until it reloads. A file that equals the image's is kept as None.
"""

from contextlib import suppress
from fnmatch import fnmatchcase
from functools import partial
from itertools import islice
from posixpath import dirname, join
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import EXECUTE, WRITE
from core.linux.kernel.state import DEVICE, LOG
from core.linux.programs.accounts import read_accounts
from core.linux.programs.patterns import PERL, PatternError, compile_pattern
from core.linux.programs.resolver import resolve
from core.linux.programs.servers.certificates import chain_in
from core.linux.programs.servers.nginx.config import Config, Sources, build, include_path
from core.linux.programs.servers.nginx.directives import declaration
from core.linux.programs.servers.nginx.syntax import ConfigError, parse, walk

CERTIFICATES_MAX = 8
Loaded = dict[str, Any]

PREFIX, DEFAULT_PID = "/etc/nginx", "/run/nginx.pid"
ACCESS_LOG, ERROR_LOG = "/var/log/nginx/access.log", "/var/log/nginx/error.log"
TEMPORARY = {f"{name}_temp_path": f"/var/cache/nginx/{name}_temp" for name in ("proxy", "fastcgi", "uwsgi", "scgi")}
TEMPORARY = {"client_body_temp_path": "/var/cache/nginx/client_temp"} | TEMPORARY
SIZE_MAX, FILES_MAX, HOSTS_MAX = 256 << 10, 256, 64
TO_FILE, DISCARDED = 0, -1
"""Where a log goes, besides the descriptors 1 and 2."""


def failed(call: str, path: str, error: SystemCallError) -> str:
    """Return nginx's message for a system call that failed."""
    return f'{call}() "{path}" failed ({int(error.errno)}: {error})'


def read_files(system: System, main: str, command_line: str) -> Loaded:
    """Return the main file and all that it includes. Raises ConfigError."""

    def read() -> Loaded | str:
        try:
            return _Gatherer(system, main).gather(command_line)
        except ConfigError as error:
            return str(error)

    if isinstance(loaded := system.once(read, "read configuration"), str):
        raise ConfigError(loaded)
    return loaded


def config_of(system: System, loaded: Loaded) -> Config:
    """Return the configuration in files that were read. Raises ConfigError."""
    return build(sources_of(loaded, files_of(system, loaded)))


def sources_of(loaded: Loaded, files: tuple[tuple[str, str], ...]) -> Sources:
    """Return the input of `build`, given the path and the content of each file."""
    includes = tuple(
        (key, found if isinstance(found, str) else tuple(found)) for key, found in loaded["includes"].items()
    )
    return Sources(loaded["main"], loaded["command line"], files, includes)


def files_of(system: System, loaded: Loaded) -> tuple[tuple[str, str], ...]:
    """Return the path and the content of each file."""
    return tuple(
        (path, (_in_image(system, path) or "") if text is None else text) for path, text in loaded["files"].items()
    )


def check(system: System, loaded: Loaded, config: Config) -> Loaded:
    """Check the patterns, certificates and hosts, and return the hosts' addresses. Raises ConfigError."""
    for pattern, directive in config.patterns:
        try:
            compile_pattern(system, pattern, PERL)
        except PatternError as error:
            raise ConfigError(f'pcre2_compile() failed: {error} in "{pattern}"', directive) from None
    for name, what, mark in (("ssl_certificate", "", "CERTIFICATE"), ("ssl_certificate_key", " key", "PRIVATE KEY")):
        for path in dict.fromkeys(include_path(loaded["main"], each.args[0]) for each in config.all.get(name, ())):
            if "$" not in path and (problem := system.once(partial(_pem_problem, system, path, mark))):
                raise ConfigError(f'cannot load certificate{what} "{path}": {problem}')
    _check_files(system, loaded, config)
    if len(config.hosts) > HOSTS_MAX:
        raise ConfigError(f"cluster-viz: a configuration can name {HOSTS_MAX} upstream hosts")
    addresses = {}
    for host, (word, directive) in config.hosts.items():
        try:
            addresses[host] = resolve(system, host)
        except SystemCallError:
            addresses[host] = []
        if not addresses[host]:
            raise ConfigError(f'host not found in upstream "{word}"', directive)
    return {"addresses": addresses}


def certificates(system: System, loaded: Loaded, config: Config) -> dict[str, str]:
    """Return the certificate of each TLS port's default server, and of each server name that has another one."""
    paths: dict[str, str] = {}
    for (_, port), socket in config.sockets.items():
        for server in socket.servers if socket.is_tls else ():
            path = server.value("ssl_certificate")
            if paths.setdefault(str(port), path) != path:
                paths |= {f"{port} {name}": path for each in server.inherited("server_name") for name in each.args}
    chains = {}
    for key, path in islice(paths.items(), CERTIFICATES_MAX):
        with suppress(SystemCallError):  # the path has a variable
            chains[key] = chain_in(system.read_file(include_path(loaded["main"], path)))
    return chains


def prepare(system: System, config: Config) -> Loaded:
    """Check the directories and open the logs. Return where each log goes, and the workers' user. Raises ConfigError."""

    def run() -> Loaded | str:
        try:
            worker = _worker(system, config)
            _check_temporary_directories(system, config, worker)
            return {"worker": worker, "logs": {path: _open_log(system, path) for path in _log_paths(config)}}
        except ConfigError as error:
            return str(error)

    if isinstance(prepared := system.once(run, "prepare"), str):
        raise ConfigError(prepared)
    return prepared


def pid_path(config: Config) -> str:
    """Return the file that holds the server's process id."""
    return join(PREFIX, config.main.value("pid", DEFAULT_PID))


class _Gatherer:
    def __init__(self, system: System, main: str) -> None:
        self.system, self.main = system, main
        self.files: dict[str, str] = {}
        self.includes: dict[str, list[str] | str] = {}

    def gather(self, command_line: str) -> Loaded:
        waiting = [("", command_line), (self.main, self._read(self.main))]
        while waiting:
            path, text = waiting.pop()
            for each in walk(parse(text, path)) if "include" in text else ():
                if each.name == "include" and each.args and each.args[0] not in self.includes:
                    known = set(self.files)
                    self.includes[each.args[0]] = self._include(include_path(self.main, each.args[0]))
                    waiting += [(name, content) for name, content in self.files.items() if name not in known]
        files = {path: None if text == _in_image(self.system, path) else text for path, text in self.files.items()}
        return {"main": self.main, "command line": command_line, "files": files, "includes": self.includes}

    def _include(self, pattern: str) -> list[str] | str:
        directory, _, name = pattern.rpartition("/")
        if "*" in directory:
            return "cluster-viz: a wildcard in the directory of an include is not simulated"
        paths = [pattern]
        if any(sign in name for sign in "*?["):
            try:
                names = self.system.listdir(directory or "/")
            except SystemCallError:
                names = []
            paths = [f"{directory}/{each}" for each in names if each[0] != "." and fnmatchcase(each, name[:255])]
        try:
            for path in paths:
                self._read(path)
        except ConfigError as error:
            return str(error)
        return paths

    def _read(self, path: str) -> str:
        if path not in self.files:
            try:
                fd = self.system.open(path)
            except SystemCallError as error:
                raise ConfigError(failed("open", path, error)) from None
            try:
                self.files[path] = text = self.system.read(fd, SIZE_MAX + 1, timeout=0)
            except SystemCallError as error:
                raise ConfigError(failed("pread", path, error)) from None
            finally:
                self.system.close(fd)  # inside `once`, where nothing blocks
            if len(self.files) > FILES_MAX or sum(map(len, self.files.values())) > SIZE_MAX:
                del self.files[path]
                raise ConfigError(f"cluster-viz: a configuration can have {SIZE_MAX >> 10} KiB in {FILES_MAX} files")
            self.system.work(len(text) // 128)
        return self.files[path]


def _check_files(system: System, loaded: Loaded, config: Config) -> None:
    """nginx opens the other files for TLS only if a server has a certificate."""
    for each in config.ignored if "ssl_certificate" in config.all else ():
        setting = declaration(each.name)
        if (
            setting
            and setting.type == "file"
            and not system.kind_of(path := include_path(loaded["main"], each.args[0]))
        ):
            raise ConfigError(
                f'BIO_new_file("{path}") failed (SSL: error:80000002:system library::No such file or directory)'
            )


def _in_image(system: System, path: str) -> str | None:
    return next((layer.tree[path].data for layer in reversed(system.spec.layers) if path in layer.tree), None)


def _pem_problem(system: System, path: str, mark: str) -> str:
    try:
        content = system.read_file(path) if system.stat(path).kind == "file" else ""
    except SystemCallError as error:
        return f"BIO_new_file() failed (SSL: error:8000000{int(error.errno):X}:system library::{error})"
    return (
        "" if f"{mark}-----" in content else "PEM_read_bio() failed (SSL: error:0480006C:PEM routines::no start line)"
    )


def _worker(system: System, config: Config) -> list[int] | None:
    """Only root can give its workers another user."""
    if system.identity()[0] != 0:
        return None
    if (user := read_accounts(system).user(name := config.main.value("user", "nginx"))) is None:
        raise ConfigError(f'getpwnam("{name}") failed', next(iter(config.main.inherited("user")), None))
    return [user.uid, user.gid]


def _check_temporary_directories(system: System, config: Config, worker: list[int] | None) -> None:
    """nginx creates them. The simulator only checks that it could, because it never stores anything there."""
    paths = [config.all[name][0].args[0] if name in config.all else path for name, path in TEMPORARY.items()]
    paths += [each.args[0].rstrip("/") for each in config.ignored if each.name.endswith("_cache_path") and each.args]
    writable: set[str] = set()
    for path in paths if "http" in config.all else ():
        if (parent := dirname(path := join(PREFIX, path))) not in writable:
            try:
                if system.access(parent, WRITE | EXECUTE):
                    writable.add(parent)
                else:
                    system.mkdir(path, 0o700)
            except SystemCallError as error:
                if error.errno != Errno.EEXIST:
                    raise ConfigError(failed("mkdir", path, error)) from None
        if worker and worker[0] and "CAP_CHOWN" not in system.spec.capabilities:
            raise ConfigError(f'chown("{path}", {worker[0]}) failed (1: Operation not permitted)')


def _log_paths(config: Config) -> list[str]:
    named = [each.args[0] for name in ("error_log", "access_log") for each in config.all.get(name, ())]
    has_own = any(inner.name == "access_log" for each in config.all.get("http", ()) for inner in each.block or ())
    defaults = [ERROR_LOG] * ("error_log" not in config.main.settings) + [ACCESS_LOG] * (not has_own)
    return [path for path in dict.fromkeys(defaults + named) if path != "off"][:FILES_MAX]


def _open_log(system: System, path: str) -> int:
    if path == "stderr" or path.startswith("syslog:"):
        return 2 if path == "stderr" else DISCARDED
    try:
        fd = system.open(join(PREFIX, path), "a", 0o644)
    except SystemCallError as error:
        raise ConfigError(failed("open", join(PREFIX, path), error)) from None
    found = system.describe(fd)
    system.close(fd)
    if found is not None and found.kind == LOG and found == system.describe(int(found.path)):
        return int(found.path)
    return DISCARDED if found is not None and found.kind == DEVICE else TO_FILE
