"""agnhost's subcommands that are not servers."""

from collections.abc import Callable

from core.lib.kube.go.flags import Syntax
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.programs.resolver import read_config
from core.linux.programs.servers import golang, web
from core.linux.programs.servers.agnhost import mounttest, servers
from core.linux.programs.servers.lifecycle import format_time, is_running, log, next_signal, start_running


def main(system: System) -> int | None:
    """Run the subcommand of the first argument."""
    name = system.argv[1] if len(system.argv) > 1 else ""
    if name not in SUBCOMMANDS:
        system.not_simulated(f"agnhost {name}".rstrip())
    return SUBCOMMANDS[name](system)


def _pause(system: System) -> int:
    if not is_running(system):
        system.print("Paused")
        start_running(system)
    return 1 if next_signal(system) == Signal.INT else 2


def _generate_logs(system: System) -> int:
    flags = golang.parse_flags(
        system, {"log-lines-total/t": 0, "run-duration/d": 0.0}, system.argv[2:], syntax=Syntax.PFLAG
    )
    total, duration = flags["log-lines-total"], flags["run-duration"]
    if total <= 0 or duration <= 0:
        log(system, f"Invalid total number of lines: {total}" if total <= 0 else "Invalid duration: 0s")
        return 255
    for state in system.loop(number=0):
        if state["number"] >= total:
            break
        draw, stamp = system.random(), format_time(system.time(), "I%m%d %H:%M:%S.%f")
        url = f"/api/v1/namespaces/{draw.choice(('kube-system', 'default', 'ns'))}/pods/{draw.getrandbits(16):04x}"
        line = f"{state['number']} {draw.choice(('GET', 'POST', 'PUT'))} {url} {draw.randrange(200, 600)}"
        log(system, f"{stamp} {system.pid:7} logs_generator.go:76] {line}")
        system.sleep(duration / total)
        state["number"] += 1
    return 0


def _connect(system: System) -> int:
    flags = golang.parse_flags(
        system, {"timeout": 0.0, "protocol": "tcp"}, system.argv[2:], syntax=Syntax.PFLAG, operands=1
    )
    if flags["protocol"] != "tcp":
        system.not_simulated(f"agnhost connect with {flags['protocol']}")
    try:
        web.dial(system, *web.split_url("".join(flags[""]))[:2], flags["timeout"])
    except web.FetchError as error:
        is_refused = str(SystemCallError(Errno.ECONNREFUSED)).lower() in str(error)
        log(system, f"DNS: {error}" if "lookup" in str(error) else "REFUSED" if is_refused else "TIMEOUT")
        return 1
    return 0


SUBCOMMANDS: dict[str, Callable[[System], int | None]] = {
    "pause": _pause,
    "entrypoint-tester": lambda system: system.print(f"[{' '.join(system.argv)}]"),
    "etc-hosts": lambda system: system.print(system.read_file("/etc/hosts")),
    "dns-suffix": lambda system: system.print(",".join(read_config(system).searches)),
    "dns-server-list": lambda system: system.print(",".join(read_config(system).servers)),
    "logs-generator": _generate_logs,
    "connect": _connect,
    "mounttest": mounttest.main,
    **dict.fromkeys(servers.FLAGS, servers.main),
}
