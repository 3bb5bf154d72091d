"""The main process of CoreDNS: loads the Corefile, listens, and reloads the file when it changes."""

import hashlib
from collections.abc import Mapping
from typing import Any, NoReturn

from core.lib.kube.failed_calls import denied_call
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.kube.settings.setting import no_effect
from core.lib.kubeadm.config import DNS_ADDRESS
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.interfaces import TCP, UDP
from core.linux.programs.coredns import config as configuration
from core.linux.programs.coredns.corefile import CorefileError
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import golang, web
from core.linux.programs.servers.lifecycle import is_running, log, publish, published, report_ignored, start_running

FILE_MAX = 16 << 10
DEFAULT_COREFILE = ".:53 {\n    whoami\n    log\n}\n"
RELOAD_SECONDS, RETRY_SECONDS = 30, 10
LOOP = (
    '[FATAL] plugin/loop: Loop ({source}:55953 -> :53) detected for zone "{zone}.", '
    'see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 4547991504243258144.3688648895315093531.{zone}"'
)

Config = Mapping[str, Any]


def main(system: System) -> None:
    """Serve until a signal arrives."""
    flags = golang.parse_flags(system, {"conf": "", "version": False})
    if not is_running(system):
        _start(system, flags)
    for state in system.loop(checksum=published(system, "config")["checksum"]):
        is_waiting = _check_access(system)
        system.wait_for_file_change(RETRY_SECONDS if is_waiting else None)
        has_changed = _should_reload(system, flags["conf"], state["checksum"])
        if has_changed and system.sleep(RELOAD_SECONDS - system.time() % RELOAD_SECONDS, interruptible=True):
            state["checksum"] = _reload(system, flags["conf"]) or state["checksum"]
        if system.take_signals():
            log(system, "[INFO] SIGTERM: Shutting down servers then terminating", 1)
            return


def health_connection(system: System) -> None:
    """Serve a request of the plugins `health` and `ready`."""
    web.answer(system, _health)


def _health(system: System, request: Request) -> Response:
    name = request.path.removeprefix("/")
    ports, port = published(system, "ports"), web.local_port(system)
    if ports.get(name) != port:
        return web.not_found(request, (f"/{each}" for each in ports if ports[each] == port))
    if name == "ready" and published(system, "waiting"):
        return web.text("kubernetes", 503, cause=ServerReason(ReasonKind.CHECK_FAILED, "kubernetes"))
    return web.text("OK")


def _start(system: System, flags: Config) -> None:
    banner = f"CoreDNS-{system.spec.application.get('version')}\nlinux/amd64, go1.24.1"
    if flags["version"]:
        log(system, banner, 1)
        system.exit(0)
    config = _load(system, flags["conf"])
    if "error" in config:
        _fatal(system, config["error"])
    zones = (f"{zone}.:{server['port']}" for server in config["servers"] for zone in server["zones"])
    log(system, "\n".join((*zones, banner)), 1)
    _apply(system, config)
    start_running(system)


def _load(system: System, path: str) -> Config:
    """Return the configuration with its `size` and the `checksum` of its file, or only an `error`."""

    def load() -> Config:
        try:
            text = _read(system, path)
            config = configuration.load(path, text, lambda file: _resolvers(system, file))
            size = len(text) * len(config["servers"])
            system.work(size // 16)
            return config | {"checksum": _checksum(text), "size": size}
        except CorefileError as error:
            return {"error": str(error)}

    return system.once(load, "load")


def _read(system: System, path: str) -> str:
    if not path and not system.kind_of("Corefile"):
        return DEFAULT_COREFILE
    try:
        text = system.read_file(path or "Corefile")
    except SystemCallError as error:
        raise CorefileError(f"loading Caddyfile via flag: open {path}: {str(error).lower()}") from None
    if len(text) > FILE_MAX:
        raise CorefileError(f"cluster-viz: a Corefile can have at most {FILE_MAX >> 10} KiB")
    return text


def _resolvers(system: System, path: str) -> list[str] | None:
    try:
        lines = [line.replace("\t", " ").split(" ") for line in system.read_file(path)[:FILE_MAX].split("\n")]
    except SystemCallError:
        return None
    return [words[-1] for words in lines if words[0] == "nameserver" and is_address(words[-1])][:3]


def _checksum(text: str) -> str:
    return hashlib.sha512(to_bytes(text)).hexdigest()


def _apply(system: System, config: Config) -> None:
    for server in config["servers"]:
        _check_loop(system, server)
    publish(system, config=config, ports=config["ports"])
    system.stop_listening()
    for port in sorted({server["port"] for server in config["servers"]}):
        for protocol in (UDP, TCP):
            golang.listen(system, port, "coredns/query", protocol)
    for port in config["ports"].values():
        golang.listen(system, port, "coredns/health")
    if _has_reload(config):
        log(system, f"[INFO] plugin/reload: Running configuration SHA512 = {config['checksum']}", 1)
    if defaults := config.get("unused defaults"):
        log(system, f"cluster-viz: {no_effect('default settings', defaults)}")
    report_ignored(system, "settings", config["unused"])


def _check_loop(system: System, server: Config) -> None:
    """End the process if the server forwards its own zone to itself."""
    for zone, _, addresses in server["forwards"] if "loop" in server["flags"] else ():
        own = [each for each in addresses if each.startswith("127.") or each in (system.address, DNS_ADDRESS)]
        if own and zone in server["zones"]:
            _fatal(system, LOOP.format(source="127.0.0.1" if own[0].startswith("127.") else system.address, zone=zone))


def _check_access(system: System) -> bool:
    """Return whether the plugin `kubernetes` is still waiting for its first list of objects."""
    before = published(system, "waiting")
    if before is False or not any(server["kubernetes"] for server in published(system, "config")["servers"]):
        return False
    try:
        error = system.host_call("dns/access")
    except HostCallError as refusal:
        error = str(refusal)
    if error:
        log(system, f'[ERROR] plugin/kubernetes: {error}\n[INFO] plugin/ready: Still waiting on: "kubernetes"', 1)
        if call := denied_call(system.task.pod.name, error):
            system.kernel.network.count_failure(call, 1)
    if before != bool(error):
        publish(system, waiting=bool(error))
    return bool(error)


def _has_reload(config: Config) -> bool:
    return any("reload" in server["flags"] for server in config["servers"])


def _should_reload(system: System, path: str, checksum: str) -> bool:
    return _has_reload(published(system, "config")) and _current_checksum(system, path) not in ("", checksum)


def _current_checksum(system: System, path: str) -> str:
    def read() -> str:
        try:
            return _checksum(_read(system, path))
        except CorefileError:
            return ""

    return system.once(read, "checksum")


def _reload(system: System, path: str) -> str:
    """Return the checksum of the file. An invalid file leaves the running configuration in force."""
    log(system, "[INFO] Reloading", 1)
    config = _load(system, path)
    if "error" in config:
        log(system, f"[ERROR] plugin/reload: Corefile changed but reload failed: {config['error']}", 1)
        return _current_checksum(system, path)
    _apply(system, config)
    log(system, "[INFO] Reloading complete", 1)
    return str(config["checksum"])


def _fatal(system: System, message: str) -> NoReturn:
    log(system, message)
    system.exit(1)
