"""kube-apiserver: serves while it has a connection to etcd and a certificate that clients accept."""

import re
from contextlib import suppress
from typing import Any

from core.kernel.calls import System
from core.kernel.errors import SystemCallError
from core.kernel.sockets import CONNECTION_FD
from core.kube.controlplane import (
    ADMISSION,
    API_ADDRESS,
    APISERVER,
    CLIENT_ERROR,
    CONFIGURATION,
    CURRENT_TIME,
    REJECTED_BY_KUBELETS,
    UNAUTHORIZED,
)
from core.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.programs.control_plane import admission, apiserver_files, component, credentials, etcd_client, flag_files
from core.programs.control_plane.component import HEALTH_PATHS, Condition, StartError
from core.programs.control_plane.flags import Flags
from core.programs.control_plane.formats import ERROR, FATAL, INFO, WARNING, klog, structured
from core.programs.servers import web
from core.programs.servers.lifecycle import is_running, publish, published, report_ignored, start_running

NAME = "kube-apiserver"
ETCD_DEADLINE = 20  # seconds after the start
NO_STORAGE = "Error creating leases: error creating storage factory: context deadline exceeded"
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
    if not is_running(system):
        try:
            _start(system, flags)
        except StartError as error:
            component.fail(system, error)
    component.supervise(system, APISERVER, lambda state: _examine(system, flags, state))
    component.say(system, "controller.go:128", "Shutting down kubernetes service endpoint reconciler")


def connection(system: System) -> None:
    """Respond to a health check, and pass any other request to the simulator's API server."""
    if (request := web.receive(system)) is None:
        return
    if request.path in HEALTH_PATHS:
        web.send(system, request, component.health(system, request))
        return
    with suppress(SystemCallError):
        fd = system.connect(API_SERVER_ADDRESS, API_SERVER_PORT, tls="kubernetes")
        system.write(request.encode(), fd)
        system.write(system.read_all(fd, timeout=web.IDLE_SECONDS), CONNECTION_FD)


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
    if configuration := published(system, "configuration"):
        settings[CONFIGURATION] = configuration
    if etcd_error:
        if "fd" not in state and now >= published(system, "started") + ETCD_DEADLINE:
            component.say(system, "instance.go:232", NO_STORAGE, FATAL)
            system.exit(255)
        return Condition(klog(now, WARNING, "logging.go:55", f"[core] {etcd_error}"), settings)
    if (
        flags.get("secure-port", str(API_SERVER_PORT)) != str(API_SERVER_PORT)
        or flags.get("bind-address") == "127.0.0.1"
    ):
        problem = f"cluster-viz: the load balancer reaches this API server only at {system.address}:{API_SERVER_PORT}"
        return Condition(problem, settings, fd=state["fd"])
    if error := _client_error(tls, now):
        settings[CLIENT_ERROR] = TIME_IN_ERROR.sub(CURRENT_TIME, error)
        return Condition(_log_line(error, now), settings, fd=state["fd"])
    if credentials.rejection(tls["kubelet"], tls["client_ca"], now, "client"):
        settings[REJECTED_BY_KUBELETS] = True
    expiries = (credentials.first_expiry(pem) for pem in (*tls.values(), state["certificate"]))
    return Condition("", settings, min((each for each in expiries if each and each >= now), default=None), state["fd"])


def _keep_etcd_connection(system: System, flags: Flags, tls: dict[str, str], state: dict[str, Any]) -> str:
    """Connect again if the connection has ended or one of its certificates has expired. Return the error."""
    if state.get("fd") is not None:
        expiry = credentials.first_expiry(tls["etcd"], tls["etcd_ca"], state["certificate"])
        if not system.poll([state["fd"]], 0) and (expiry is None or system.time() <= expiry):
            return ""
        system.close(state["fd"])
        state["fd"] = None
    problem = ""
    for url in flags.items_of("etcd-servers")[:8]:
        try:
            state["fd"], state["certificate"] = etcd_client.connect(system, url, tls["etcd"], tls["etcd_ca"])
        except etcd_client.EtcdError as error:
            problem = str(error)
        else:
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
