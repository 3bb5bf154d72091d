"""The nginx command and its master process."""

from contextlib import suppress
from posixpath import join

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.tls import STATE_KEY
from core.linux.programs.options import Options, parse
from core.linux.programs.servers.lifecycle import (
    format_time,
    is_running,
    log,
    next_signal,
    number_of,
    published,
    report_ignored,
    start_running,
)
from core.linux.programs.servers.nginx import loading
from core.linux.programs.servers.nginx.config import Block, Config
from core.linux.programs.servers.nginx.directives import is_usual
from core.linux.programs.servers.nginx.loading import ERROR_LOG, PREFIX, TO_FILE, Loaded, failed
from core.linux.programs.servers.nginx.syntax import ConfigError
from core.linux.programs.servers.nginx.version import version_of

MAIN_FILE = f"{PREFIX}/nginx.conf"
SIGNALS = {"stop": Signal.TERM, "quit": Signal.QUIT, "reload": Signal.HUP, "reopen": Signal.USR1}
CAUGHT = (*SIGNALS.values(), Signal.INT)
LEVELS = ("debug", "info", "notice", "warn", "error", "crit", "alert", "emerg")
ACTIONS = {Signal.HUP: "reconfiguring", Signal.QUIT: "shutting down", Signal.USR1: "reopening logs"}
BIND_ATTEMPTS, BIND_PAUSE = 5, 0.5
NOT_ROOT = 'the "user" directive makes sense only if the master process runs with super-user privileges, ignored'


def main(system: System) -> int:
    """Test the configuration, signal the server, or run it."""
    if not is_running(system):
        options = parse(system, "vVtTqs:c:g:")
        if options.operands or options.get("s", "stop") not in SIGNALS:
            log(
                system,
                f'nginx: invalid option: "{options.operands[0] if options.operands else "-s " + options.get("s")}"',
            )
            return 1
        if "v" in options or "V" in options:
            log(system, f"nginx version: nginx/{version_of(system)}")
            return 0
        if (status := _run(system, options)) is not None:
            return status
    while (signal := next_signal(system)) in (Signal.HUP, Signal.USR1, 0):
        _note_signal(system, signal)
        if signal == Signal.HUP:
            _reload(system)
        system.commit()
    config = _note_signal(system, signal)
    if signal == Signal.QUIT:
        system.stop_listening()
        system.drain()
    write_error_log(system, published(system, "loaded"), config.main, "notice", ["exit"])
    with suppress(SystemCallError):
        system.unlink(loading.pid_path(config))
    return 0


def write_error_log(
    system: System, loaded: Loaded, block: Block, level: str, messages: list[str], fds: dict[str, int] | None = None
) -> None:
    """Write messages to the error logs of a block that want their level. `fds` are files that a worker has opened."""
    for path, *least in [each.args for each in block.inherited("error_log")] or [[ERROR_LOG]]:
        if LEVELS.index(level) >= LEVELS.index(least[0] if least and least[0] in LEVELS else "error"):
            write_log(system, loaded, path, "".join(_line(system, level, each) for each in messages), fds or {})


def write_log(system: System, loaded: Loaded, path: str, text: str, fds: dict[str, int]) -> None:
    """Add to a log, and go on if that fails."""
    with suppress(SystemCallError):
        if (fd := fds.get(path) or loaded["logs"].get(path, -1)) > 0:
            system.write(text, fd)
        elif fd == TO_FILE:
            system.write_file(join(PREFIX, path), text, "a")


def _run(system: System, options: Options) -> int | None:
    """Return the exit status, or None once the server runs."""
    path, is_test = join(PREFIX, options.get("c", MAIN_FILE)), "t" in options or "T" in options
    try:
        loaded, config = _load(system, path, options.get("g"))
        if "s" in options:
            return _send_signal(system, config, SIGNALS[options.get("s")])
        if is_test and "q" not in options:
            log(system, f"nginx: the configuration file {path} syntax is ok")
        loaded |= loading.prepare(system, config)
        if not is_test:
            return _start(system, loaded, config)
        _write_pid(system, config, "", "a")
    except ConfigError as error:
        _complain(system, "emerg", str(error))
        if is_test:
            log(system, f"nginx: configuration file {path} test failed")
        return 1
    if "q" not in options:
        log(system, f"nginx: configuration file {path} test is successful")
    for name, content in loading.files_of(system, loaded) if "T" in options else ():
        system.write(f"# configuration file {name}:\n{content}\n")
    return 0


def _load(system: System, path: str, command_line: str) -> tuple[Loaded, Config]:
    loaded = loading.read_files(system, path, command_line)
    config = loading.config_of(system, loaded)
    warnings = config.warnings[:20]
    if (user := config.main.inherited("user")) and system.identity()[0] != 0:
        warnings = [f"{NOT_ROOT} in {user[0].place}", *warnings]
    for warning in warnings:
        _complain(system, "warn", warning)
    ignored = (each for each in config.ignored if loaded["files"].get(each.path, "") is not None)
    report_ignored(system, "directives", dict.fromkeys(each.name for each in ignored if not is_usual(each)))
    return loaded | loading.check(system, loaded, config), config


def _start(system: System, loaded: Loaded, config: Config) -> int | None:
    system.update(lambda: _activate(system, loaded, config))
    for attempt in range(BIND_ATTEMPTS + 1):
        if attempt == BIND_ATTEMPTS:
            raise ConfigError("still could not bind()")
        if not (problem := _bind(system, config)):
            break
        _complain(system, "emerg", problem)
        system.stop_listening()
        system.sleep(BIND_PAUSE)
    _write_pid(system, config, f"{system.pid}\n", "w")
    if config.main.value("daemon", "on") == "on" and "is daemon" not in system.state:
        system.stop_listening()
        system.fork({"is daemon": True}, {0: None})
        return 0
    worker, capabilities = loaded["worker"], system.spec.capabilities
    if worker and worker[0] and not {"CAP_SETUID", "CAP_SETGID"} <= capabilities:
        call = f"setuid({worker[0]})" if "CAP_SETGID" in capabilities else f"setgid({worker[1]})"
        write_error_log(system, loaded, config.main, "emerg", [f"{call} failed (1: Operation not permitted)"])
        system.stop_listening()
    started = [f"nginx/{version_of(system)}", "start worker processes"]
    write_error_log(system, loaded, config.main, "notice", started)
    system.set_title(f"nginx: master process {' '.join(system.argv)}")
    start_running(system, CAUGHT)
    return None


def _activate(system: System, loaded: Loaded, config: Config) -> None:
    system.server["loaded"] = loaded
    system.server.pop(STATE_KEY, None)
    if chains := loading.certificates(system, loaded, config):
        system.server[STATE_KEY] = chains


def _addresses(config: Config) -> dict[tuple[str, int], bool]:
    """Return the sockets to bind, and whether each uses TLS. One on all addresses covers the others of its port."""
    return {
        (host, port): socket.is_tls
        for (host, port), socket in config.sockets.items()
        if host == "0.0.0.0" or ("0.0.0.0", port) not in config.sockets
    }


def _bind(system: System, config: Config) -> str:
    for (host, port), is_tls in _addresses(config).items():
        try:
            system.listen(port, "nginx/connection", address=host, tls=is_tls, keepalive_requests=1000)
        except SystemCallError as error:
            return f"bind() to {host}:{port} failed ({int(error.errno)}: {error})"
    return ""


def _reload(system: System) -> None:
    """A configuration with an error leaves the old one in effect."""
    before = published(system, "loaded")
    old = loading.config_of(system, before)
    try:
        loaded, config = _load(system, before["main"], before["command line"])
        loaded |= loading.prepare(system, config)
    except ConfigError as error:
        write_error_log(system, before, old.main, "emerg", [str(error)])
        return

    def switch() -> str:
        system.stop_listening()
        if problem := _bind(system, config):
            system.stop_listening()
            _bind(system, old)
        else:
            _activate(system, loaded, config)
        return problem

    if problem := system.update(switch):
        write_error_log(system, before, old.main, "emerg", [problem])
    else:
        write_error_log(system, loaded, config.main, "notice", ["start worker processes"])


def _note_signal(system: System, signal: int) -> Config:
    loaded = published(system, "loaded")
    config = loading.config_of(system, loaded)
    if signal:
        message = f"signal {signal} (SIG{Signal(signal).name}) received, {ACTIONS.get(Signal(signal), 'exiting')}"
        write_error_log(system, loaded, config.main, "notice", [message])
    return config


def _write_pid(system: System, config: Config, text: str, mode: str) -> None:
    try:
        system.write_file(loading.pid_path(config), text, mode, 0o644)
    except SystemCallError as error:
        raise ConfigError(failed("open", loading.pid_path(config), error)) from None


def _send_signal(system: System, config: Config, signal: int) -> int:
    system.write(_line(system, "notice", "signal process started"), 2)
    path = loading.pid_path(config)
    try:
        text = system.read_file(path).strip("\n")[:20]
    except SystemCallError as error:
        _complain(system, "error", failed("open", path, error))
        return 1
    if not (pid := number_of(text)):
        _complain(system, "error", f'invalid PID number "{text}" in "{path}"')
        return 1
    try:
        system.kill(pid, signal)
    except SystemCallError as error:
        _complain(system, "alert", f"kill({pid}, {int(signal)}) failed ({int(error.errno)}: {error})")
        return 1
    return 0


def _line(system: System, level: str, message: str) -> str:
    pid = system.process.parent if system.process.is_thread else system.pid
    return f"{format_time(system.time(), '%Y/%m/%d %H:%M:%S')} [{level}] {pid}#{pid}: {message}\n"


def _complain(system: System, level: str, message: str) -> None:
    """Before its configuration is in effect, nginx writes to its default error log and to standard error."""
    with suppress(SystemCallError):
        system.write_file(ERROR_LOG, _line(system, level, message), "a")
    log(system, f"nginx: [{level}] {message}")
