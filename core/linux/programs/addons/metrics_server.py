"""metrics-server. The API server computes `metrics.k8s.io` itself, while its APIService leads to this process."""

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError
from core.linux.programs.addons import startup
from core.linux.programs.control_plane.formats import ERROR
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import certificates, golang, web
from core.linux.programs.servers.lifecycle import is_running, log, next_signal, publish, published, start_running

RESOLUTION_MIN = 10  # seconds
ACTING: golang.Flags = {
    "secure-port": 443,
    "kubelet-insecure-tls": False,
    "metric-resolution": 60.0,
    "tls-cert-file": "",
    "tls-private-key-file": "",
    "version": False,
}
WITHOUT_EFFECT = """
    advertise-address=S audit-log-batch-buffer-size=INT audit-log-batch-max-size=INT audit-log-batch-max-wait=DURATION
    audit-log-batch-throttle-burst=INT audit-log-batch-throttle-enable audit-log-batch-throttle-qps=S audit-log-compress
    audit-log-format=S audit-log-maxage=INT audit-log-maxbackup=INT audit-log-maxsize=INT audit-log-mode=S
    audit-log-path=S audit-log-truncate-enabled audit-log-truncate-max-batch-size=INT
    audit-log-truncate-max-event-size=INT audit-log-version=S audit-policy-file=S audit-webhook-batch-buffer-size=INT
    audit-webhook-batch-max-size=INT audit-webhook-batch-max-wait=DURATION audit-webhook-batch-throttle-burst=INT
    audit-webhook-batch-throttle-enable audit-webhook-batch-throttle-qps=S audit-webhook-config-file=S
    audit-webhook-initial-backoff=DURATION audit-webhook-mode=S audit-webhook-truncate-enabled
    audit-webhook-truncate-max-batch-size=INT audit-webhook-truncate-max-event-size=INT audit-webhook-version=S
    authentication-kubeconfig=S authentication-skip-lookup authentication-token-webhook-cache-ttl=DURATION
    authentication-tolerate-lookup-failure authorization-always-allow-paths=S authorization-kubeconfig=S
    authorization-webhook-cache-authorized-ttl=DURATION authorization-webhook-cache-unauthorized-ttl=DURATION
    bind-address=S cert-dir=S client-ca-file=S contention-profiling cors-allowed-origins=S debug-socket-path=S
    deprecated-kubelet-completely-insecure disable-http2-serving emulated-version=S emulation-forward-compatible
    enable-priority-and-fairness external-hostname=S feature-gates=S goaway-chance=S
    http2-max-streams-per-connection=INT kubeconfig=S kubelet-certificate-authority=S kubelet-client-certificate=S
    kubelet-client-key=S kubelet-port=INT kubelet-preferred-address-types=S kubelet-request-timeout=DURATION
    kubelet-use-node-status-port livez-grace-period=DURATION log-flush-frequency=DURATION log-json-info-buffer-size=S
    log-json-split-stream log-text-info-buffer-size=S log-text-split-stream logging-format=S
    max-mutating-requests-inflight=INT max-requests-inflight=INT min-compatibility-version=S min-request-timeout=INT
    node-selector/l=S permit-address-sharing permit-port-sharing profiling request-timeout=DURATION
    requestheader-allowed-names=S requestheader-client-ca-file=S requestheader-extra-headers-prefix=S
    requestheader-group-headers=S requestheader-uid-headers=S requestheader-username-headers=S
    runtime-config-emulation-forward-compatible shutdown-delay-duration=DURATION shutdown-send-retry-after
    shutdown-watch-termination-grace-period=DURATION storage-initialization-timeout=DURATION
    strict-transport-security-directives=S tls-cipher-suites=S tls-curve-preferences=S tls-min-version=S
    tls-sni-cert-key=S
"""


def main(system: System) -> None:
    """Try to reach the kubelets until that succeeds, and serve until a signal arrives."""
    if not is_running(system):
        _start(system)
    for _ in system.loop():
        flags = published(system, "flags")
        if next_signal(system, None if _scrape(system, flags) else flags["metric-resolution"]):
            return


def connection(system: System) -> None:
    """Serve a probe."""
    web.answer(system, _respond)


def _start(system: System) -> None:
    flags = startup.read_flags(system, ACTING, WITHOUT_EFFECT, system.argv[1:])
    if flags["version"]:
        log(system, f"v{system.spec.application.get('version')}", 1)
        system.exit(0)
    if flags["metric-resolution"] < RESOLUTION_MIN:
        startup.fatal(system, f"metric-resolution should be a time duration at least {RESOLUTION_MIN}s")
    startup.require_token(system)
    paths = flags["tls-cert-file"], flags["tls-private-key-file"]
    if any(paths) and (problem := certificates.load_key_pair(system, *paths)):
        startup.fatal(system, problem)
    publish(system, flags=flags, ready=False)
    golang.listen(system, flags["secure-port"], "metrics-server/connection", tls=True)
    startup.say(system, f"Serving securely on [::]:{flags['secure-port']}")
    start_running(system)


def _scrape(system: System, flags: golang.Flags) -> bool:
    try:
        system.host_call("addon/scrape", verifies_tls=not flags["kubelet-insecure-tls"])
    except HostCallError as error:
        startup.say(system, str(error), ERROR)
        return False
    publish(system, ready=True)
    return True


def _respond(system: System, request: Request) -> Response:
    if request.path == "/readyz" and not published(system, "ready"):
        cause = ServerReason(ReasonKind.CHECK_FAILED, "metric-storage-ready")
        return web.text("[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n", 500, cause=cause)
    if request.path in (checks := ("/livez", "/healthz", "/readyz")):
        return web.text("ok")
    hint = "cluster-viz: request metrics through the API server, at /apis/metrics.k8s.io/v1beta1\n"
    return web.text(hint, 403, cause=web.no_route(request, checks))
