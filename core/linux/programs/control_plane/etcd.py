"""etcd: checks its flags, certificates and data directory, and accepts the connections of API servers.

The simulator's API server reaches the Raft group directly. Its program still holds a connection to this one, so that it
notices a wrong address, a bad certificate and the end of its etcd. On that connection, each side sends its certificate.
"""

from contextlib import suppress
from typing import Any, NoReturn

from core.lib.kube.controlplane import ETCD
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.metrics.exposition import CONTENT_TYPE
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.control_plane import component, credentials, etcd_health, flag_files
from core.linux.programs.control_plane import flags as command_line
from core.linux.programs.control_plane.component import Condition, StartError
from core.linux.programs.control_plane.flags import HELP, VERSION, FlagError, Flags
from core.linux.programs.control_plane.formats import FATAL, INFO, WARNING, zap
from core.linux.programs.control_plane.validation import flag_errors
from core.linux.programs.etcdctl.startup import start_member
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import is_running, log, publish, published, start_running

HANDSHAKE = "/etcdserverpb.Watch/Watch"
CLIENT_URLS = "http://localhost:2379"


def main(system: System) -> None:
    """Run the member."""
    flags = _read_flags(system)
    if not is_running(system):
        try:
            _start(system, flags)
        except StartError as error:
            _fatal(system, str(error))
    component.supervise(system, ETCD, lambda state: _examine(system, flags, state))
    _say(system, "osutil/interrupt_unix.go:64", "received signal; shutting down", signal="terminated")
    _say(system, "embed/etcd.go:428", "closed etcd server", name=flags.get("name", "default"))


def client_connection(system: System) -> None:
    """Check the client's certificate, send the server's, and keep the connection open while the member has peers."""
    if (request := web.receive(system)) is None:
        return
    tls = published(system, "tls") or {}
    offered = request.body if request.path == HANDSHAKE else ""
    if tls.get("client_cert_auth") and system.socket(CONNECTION_FD).tls is not None:
        error = "tls: client didn't provide a certificate"
        if offered and (error := credentials.rejection(offered, tls["trusted_ca"], system.time(), "client")):
            error = f"tls: failed to verify certificate: {error}"
        if error:
            values = {"remote-addr": system.socket(CONNECTION_FD).remote, "error": error}
            _say(system, "embed/config_logging.go:188", "rejected connection on client endpoint", WARNING, **values)
            cause = ServerReason(ReasonKind.WRONG_LOGIN if offered else ReasonKind.NO_LOGIN, "--trusted-ca-file")
            web.send(system, request, web.text("remote error: tls: bad certificate", 400, cause=cause))
            return
    if request.path != HANDSHAKE:
        web.send(system, request, _metrics_or_health(system, request))
        return
    if published(system, "failing"):
        cause = ServerReason(ReasonKind.CHECK_FAILED, "leader")
        web.send(system, request, web.text("etcdserver: no leader", 400, cause=cause))
        return
    web.send(system, request, web.text(tls.get("cert", "")))
    with suppress(SystemCallError):
        system.wait_for_update(lambda: bool(system.server.get("failing")), CONNECTION_FD)


def metrics_connection(system: System) -> None:
    """Serve a request to one of `--listen-metrics-urls`."""
    web.answer(system, _metrics_or_health)


def _metrics_or_health(system: System, request: Request) -> Response:
    try:
        if request.path != "/metrics":
            return etcd_health.respond(system, request)
        return web.text(str(system.host_call("etcd/metrics")), kind=CONTENT_TYPE)
    except HostCallError as error:
        return web.text(f"cluster-viz: {error}\n", 503, cause=ServerReason(ReasonKind.CHECK_FAILED, "member"))


def _read_flags(system: System) -> Flags:
    try:
        flags = command_line.parse(ETCD, system.argv[1:])
        errors = [] if is_running(system) else flag_errors(ETCD, flags)
    except FlagError as error:
        log(system, f"{error}\nUsage:\n\n  etcd [flags]\n    Start an etcd server.")
        system.exit(2)
    if VERSION in flags:
        system.print(f"etcd Version: {system.spec.application.get('version')}\nGo OS/Arch: linux/amd64")
        system.exit(0)
    if HELP in flags:
        component.print_help(system, ETCD)
    if errors:
        _say(system, "etcdmain/etcd.go:75", "failed to verify flags", WARNING, error=errors[0])
        system.exit(1)
    return flags


def _start(system: System, flags: Flags) -> None:
    values = {"etcd-version": str(system.spec.application.get("version")), "name": flags.get("name", "default")}
    _say(system, "embed/etcd.go:323", "starting an etcd server", **values, **{"data-dir": flags.get("data-dir", "")})
    flag_files.check(system, ETCD, flags)
    component.report_unused(system, ETCD, flags)
    _read_tls(system, flags)
    for name, default, handler in (
        ("listen-peer-urls", "http://localhost:2380", "component/health"),
        ("listen-client-urls", CLIENT_URLS, "etcd/client"),
        ("listen-metrics-urls", "", "etcd/metrics"),
    ):
        for url in flags.items_of(name, default):
            host, port, _, is_tls = web.split_url(url)
            if not url.startswith(("http://", "https://")) or not port:
                raise StartError(f'invalid value "{url}" for flag -{name}: URL scheme must be http or https')
            if is_tls and not flags.get("peer-cert-file" if "peer" in name else "cert-file"):
                raise StartError(f"TLS key/cert (--cert-file, --key-file) must be provided for {url} with HTTPS scheme")
            component.listen(system, host, port, handler, tls=is_tls)
    if problem := start_member(system, flags):
        raise StartError(problem)
    _say(system, "embed/serve.go:138", "ready to serve client requests")
    start_running(system)


def _read_tls(system: System, flags: Flags) -> dict[str, str]:
    def read() -> dict[str, str]:
        return {
            "peer_cert": credentials.read_pair(system, flags, "peer-cert-file", "peer-key-file"),
            "peer_ca": credentials.read_authority(system, flags, "peer-trusted-ca-file"),
            "cert": credentials.read_pair(system, flags, "cert-file", "key-file"),
            "trusted_ca": credentials.read_authority(system, flags, "trusted-ca-file"),
        }

    return credentials.checked(system, read)


def _examine(system: System, flags: Flags, state: dict[str, Any]) -> Condition:
    """etcd reads its certificates again for each connection. Files that it cannot use leave the earlier ones in force."""
    tls = before = published(system, "tls")
    with suppress(StartError):
        checks_clients = flags.get("client-cert-auth") == "true" or bool(flags.get("trusted-ca-file"))
        tls = {**_read_tls(system, flags), "client_cert_auth": checks_clients}
    if tls is None:
        _fatal(system, "the certificates changed during the start")
    if tls != before:
        publish(system, tls=tls)
    now, urls = system.time(), flags.items_of("listen-client-urls", CLIENT_URLS)
    settings = {"client_urls": urls, **{name: tls[name] for name in ("trusted_ca", "cert", "client_cert_auth")}}
    if len(flags.items_of("initial-cluster")) < 2 or not (tls["peer_cert"] and tls["peer_ca"]):
        return Condition("", settings)
    # The connections to the peers stay open, so their certificate matters only until they are established.
    error = "" if state.get("has_peers") else credentials.rejection(tls["peer_cert"], tls["peer_ca"], now, "client")
    state["has_peers"] = not error
    component.set_failing_check(system, "linearizable_read" if error else "")
    line = zap(now, WARNING, "rafthttp/probing_status.go:68", "prober detected unhealthy status", {"error": error})
    return Condition(line if error else "", settings, credentials.next_expiry(now, tls["peer_cert"], tls["peer_ca"]))


def _say(system: System, source: str, message: str, level: str = INFO, /, **values: str) -> None:
    log(system, zap(system.time(), level, source, message, values))


def _fatal(system: System, error: str) -> NoReturn:
    _say(system, "etcdmain/etcd.go:183", "discovery failed", FATAL, error=error)
    system.exit(1)
