"""kube-apiserver: starts to serve once it has a connection to etcd and a certificate that clients accept.

If it loses either later, it keeps running. Certificates are verified in handshakes, so open connections outlast them.
"""

import re
from contextlib import suppress
from typing import Any

from core.lib.kube.controlplane import (
    ADMISSION,
    API_ADDRESS,
    APISERVER,
    CLIENT_ERROR,
    CLIENT_ERROR_SINCE,
    CONFIGURATION,
    CURRENT_TIME,
    ETCD,
    ETCD_MEMBER,
    REJECTED_BY_KUBELETS,
    UNAUTHORIZED,
    node_at,
    target_on,
)
from core.lib.kube.errors import Unauthorized
from core.lib.kube.health import (
    API_SERVER_CHECKS,
    ETCD_CHECK_ERROR,
    ETCD_CHECK_SECONDS,
    ETCD_CHECKS,
    PROBLEM,
    Problem,
    report,
)
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.control_plane import (
    admission,
    apiserver_files,
    component,
    credentials,
    etcd_client,
    flag_files,
)
from core.linux.programs.control_plane.component import Condition, StartError
from core.linux.programs.control_plane.flags import Flags
from core.linux.programs.control_plane.formats import ERROR, FATAL, INFO, WARNING, klog, structured
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import publish, published, report_ignored, start_running

NAME = "kube-apiserver"
ETCD_DEADLINE = 20  # seconds after the start
NO_STORAGE = "Error creating leases: error creating storage factory: context deadline exceeded"
HOOK_DEADLINE = 60
HOOK_FAILED = (
    'PostStartHook "start-service-ip-repair-controllers" failed: unable to perform initial IP and Port allocation check'
)
REQUIRED = {
    "etcd-servers": "--etcd-servers must be specified",
    "service-account-issuer": "service-account-issuer is a required flag",
    "service-account-signing-key-file": "--service-account-signing-key-file and --service-account-issuer are required flags",
}
FILES = ("service-account-key-file", "requestheader-client-ca-file", "proxy-client-cert-file", "proxy-client-key-file")
TIME_IN_ERROR = re.compile(r"(?<=current time )\S+")


def main(system: System) -> None:
    """Run the API server."""
    flags = component.read_flags(system, NAME)
    component.ensure_started(system, lambda _: _start(system, flags))
    component.supervise(system, APISERVER, lambda state: _examine(system, flags, state))
    component.say(system, "controller.go:128", "Shutting down kubernetes service endpoint reconciler")


def connection(system: System) -> None:
    """Respond to a health check, and pass any other request to the simulator's API server."""
    if (request := web.receive(system)) is None:
        return
    if (response := _health(system, request)) is not None:
        web.send(system, request, response)
        return
    with suppress(SystemCallError):
        system.write(_forward(system, request), CONNECTION_FD)


def _forward(system: System, request: Request) -> str:
    fd = system.connect(API_SERVER_ADDRESS, API_SERVER_PORT, tls="kubernetes")
    system.write(request.encode(), fd)
    return system.read_all(fd, timeout=web.IDLE_SECONDS)


def _is_unauthorized(system: System, request: Request) -> bool:
    """Return whether `--anonymous-auth=false` rejects a health check. Only the simulator's API server knows tokens."""
    if not (published(system, "configuration") or {}).get("rejects_anonymous"):
        return False
    if not request.header("Authorization"):
        return True
    try:
        return _forward(system, request).startswith(f"HTTP/1.1 {Unauthorized.code}")
    except SystemCallError:
        return False


def _health(system: System, request: Request) -> Response | None:
    """Return None for a path that is not a health check."""
    errors = dict.fromkeys(ETCD_CHECKS, ETCD_CHECK_ERROR) if component.current_problem(system) else {}
    path = request.path[1:]
    found = report(API_SERVER_CHECKS, path, component.query_of(request), lambda name: errors.get(name, ""))
    if found is None:
        return None
    if _is_unauthorized(system, request):
        body, cause = (
            web.to_json(Unauthorized("Unauthorized").status),
            ServerReason(ReasonKind.NO_LOGIN, "--anonymous-auth"),
        )
        return web.text(body, Unauthorized.code, "application/json", cause=cause)
    status, text = found
    if status != 200:
        system.sleep(ETCD_CHECK_SECONDS)
        component.say(system, "healthz.go:311", f"etcd check failed: {path}\n[-]etcd failed: {ETCD_CHECK_ERROR}")
    return web.text(text, status, cause=ServerReason(ReasonKind.CHECK_FAILED, "etcd"))


def _start(system: System, flags: Flags) -> None:
    for name, message in REQUIRED.items():
        if not flags.get(name):
            raise StartError(message)
    plugins = admission.choices(flags.items_of("enable-admission-plugins"), flags.items_of("disable-admission-plugins"))
    component.say(system, "server.go:150", f"Version: {component.version_of(system)}")
    credentials.checked(system, lambda: _check_files(system, flags))
    tls = _read_tls(system, flags)
    configuration = credentials.checked(system, lambda: apiserver_files.read_settings(system, flags, plugins))
    flag_files.check(system, NAME, flags)
    component.report_unused(system, NAME, flags, {"advertise-address": system.address})
    missing = [name for name, is_on in plugins.items() if is_on and name not in admission.SIMULATED]
    report_ignored(system, "admission plugins", missing)
    component.serve_securely(system, flags, API_SERVER_PORT, "kube-apiserver/connection")
    plugins = {name: is_on for name, is_on in plugins.items() if name in admission.SIMULATED}
    publish(
        system,
        tls=tls,
        certificates={"": tls["serving"]},
        builtin_server="apiserver",
        admission=plugins,
        configuration=configuration,
        failing="etcd",
        started=system.time(),
    )
    start_running(system)


def _check_files(system: System, flags: Flags) -> None:
    prefix = "failed to parse service-account-issuer-key-file: "
    credentials.require_files(system, flags, ["service-account-signing-key-file"], prefix)
    credentials.require_files(system, flags, FILES)


def _read_tls(system: System, flags: Flags) -> dict[str, str]:
    def read() -> dict[str, str]:
        return {
            "serving": credentials.read_pair(system, flags, "tls-cert-file", "tls-private-key-file"),
            "client_ca": credentials.read_authority(system, flags, "client-ca-file"),
            "kubelet": credentials.read_pair(system, flags, "kubelet-client-certificate", "kubelet-client-key"),
            "etcd": credentials.read_pair(system, flags, "etcd-certfile", "etcd-keyfile"),
            "etcd_ca": credentials.read_authority(system, flags, "etcd-cafile"),
        }

    return credentials.checked(system, read)


def _examine(system: System, flags: Flags, state: dict[str, Any]) -> Condition:
    """The API server reloads its certificates. Files that it cannot use leave the earlier ones in force."""
    tls = published(system, "tls")
    with suppress(StartError):
        if (reloaded := _read_tls(system, flags)) != tls:
            publish(system, tls=(tls := reloaded), certificates={"": tls["serving"]})
            component.say(system, "dynamic_serving_content.go:116", structured("Loaded a new cert/key pair"))
    etcd_error = _keep_etcd_connection(system, flags, tls, state)
    component.set_failing_check(system, "etcd" if etcd_error else "")
    now = system.time()
    settings: dict[str, Any] = {ADMISSION: published(system, "admission"), "version": component.version_of(system)}
    if configuration := system.state.get("configuration"):  # it never changes, so it needs no recorded call
        settings[CONFIGURATION] = configuration
    if etcd_error:
        if "fd" not in state and now >= published(system, "started") + ETCD_DEADLINE:
            component.say(system, "instance.go:232", NO_STORAGE, FATAL)
            system.exit(255)
        settings[ETCD_MEMBER] = ""
    elif (node := node_at(state.get("etcd_host", ""))) not in ("", system.task.pod.node):
        settings[ETCD_MEMBER] = target_on(ETCD, node)
    found = _examine_clients(system, flags, tls, state, settings, now)
    if etcd_error:
        line = klog(now, WARNING, "logging.go:55", f"[core] {etcd_error}")
        return Condition(line, found.settings, is_degraded=found.is_serving and "fd" in state)
    if found.is_serving and not _have_hooks_run(system, state, now):
        found = found._replace(until=now + ETCD_CHECK_SECONDS)
    state["has_clients"] = found.is_serving
    return found._replace(fd=state["fd"])


def _have_hooks_run(system: System, state: dict[str, Any], now: float) -> bool:
    """The post-start hooks need a quorum, and end the process without one. It learns of that only once it serves."""
    if state.get("has_clients") and not state.get("have_hooks_run"):
        state["have_hooks_run"] = published(system, PROBLEM) != Problem.NO_QUORUM
        if not state["have_hooks_run"] and now >= published(system, "started") + HOOK_DEADLINE:
            component.say(system, "hooks.go:204", HOOK_FAILED, FATAL)
            system.exit(255)
    return bool(state.get("have_hooks_run"))


def _examine_clients(
    system: System, flags: Flags, tls: dict[str, str], state: dict[str, Any], settings: dict[str, Any], now: float
) -> Condition:
    """Return whether clients reach the API server, and whether they accept its certificates."""
    if (
        flags.get("secure-port", str(API_SERVER_PORT)) != str(API_SERVER_PORT)
        or flags.get("bind-address") == "127.0.0.1"
    ):
        problem = f"cluster-viz: the load balancer reaches this API server only at {system.address}:{API_SERVER_PORT}"
        return Condition(problem, settings)
    if error := _client_error(tls, now):
        settings[CLIENT_ERROR] = TIME_IN_ERROR.sub(CURRENT_TIME, error)
        if is_degraded := bool(state.get("has_clients")) and error != UNAUTHORIZED:
            settings[CLIENT_ERROR_SINCE] = state.setdefault(CLIENT_ERROR_SINCE, now)
        return Condition(_log_line(error, now), settings, is_degraded=is_degraded)
    state.pop(CLIENT_ERROR_SINCE, None)
    if credentials.rejection(tls["kubelet"], tls["client_ca"], now, "client"):
        settings[REJECTED_BY_KUBELETS] = True
    return Condition("", settings, credentials.next_expiry(now, *tls.values()))


def _keep_etcd_connection(system: System, flags: Flags, tls: dict[str, str], state: dict[str, Any]) -> str:
    """Connect again if the connection has ended. Return the error."""
    if state.get("fd") is not None:
        if not system.poll([state["fd"]], 0):
            return ""
        system.close(state["fd"])
        state["fd"] = None
    problem = ""
    for url in flags.items_of("etcd-servers")[:8]:
        try:
            state["fd"] = etcd_client.connect(system, url, tls["etcd"], tls["etcd_ca"]).fd
        except etcd_client.EtcdError as error:
            problem = str(error)
        else:
            state["etcd_host"] = web.split_url(url)[0]
            return ""
    return problem or "no etcd server is configured"


def _client_error(tls: dict[str, str], now: float) -> str:
    """Return what every client gets instead of a response. The kubelet certificate shows which file is wrong."""
    error = (
        credentials.rejection(tls["serving"], tls["client_ca"], now, "server", API_ADDRESS) if tls["serving"] else ""
    )
    is_ca_foreign = "unknown authority" in credentials.rejection(tls["kubelet"], tls["client_ca"], now, "client")
    if tls["serving"] and (not tls["client_ca"] or (error and is_ca_foreign)):
        return UNAUTHORIZED
    return error if tls["serving"] else "x509: certificate signed by unknown authority"


def _log_line(client_error: str, now: float) -> str:
    if client_error == UNAUTHORIZED:
        error = "x509: certificate signed by unknown authority"
        return klog(now, ERROR, "authentication.go:75", structured("Unable to authenticate the request", err=error))
    message = f"http: TLS handshake error from {API_ADDRESS}:41522: remote error: tls: bad certificate"
    return klog(now, INFO, "log.go:245", message)
