"""The controller of ingress-nginx. It passes its HTTP ports to the built-in proxy, which reads this process's flags."""

from contextlib import suppress

import orjson

from core.lib.kube.ingresses import NGINX_CLASS, NGINX_CONTROLLER, PROXY_NAME
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes
from core.linux.kernel.errors import HostCallError, Signal, SystemCallError
from core.linux.kernel.sockets import BUILTIN_HANDLER
from core.linux.programs.addons import startup
from core.linux.programs.control_plane.formats import ERROR
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import certificates, golang, web
from core.linux.programs.servers.lifecycle import is_running, log, next_signal, publish, published, start_running

NAME = "nginx-ingress-controller"
SYNC_SECONDS, RETRY_SECONDS = 10, 2
ACTING: golang.Flags = {
    "controller-class": NGINX_CONTROLLER,
    "ingress-class": NGINX_CLASS,
    "ingress-class-by-name": False,
    "watch-ingress-without-class": False,
    "watch-namespace": "",
    "configmap": "",
    "default-backend-service": "",
    "default-ssl-certificate": "",
    "publish-service": "",
    "publish-status-address": "",
    "update-status": True,
    "update-status-on-shutdown": True,
    "http-port": 80,
    "https-port": 443,
    "healthz-port": 10254,
    "health-check-path": "/healthz",
    "validating-webhook": "",
    "validating-webhook-certificate": "",
    "validating-webhook-key": "",
    "shutdown-grace-period": 0,
    "version": False,
}
WITHOUT_EFFECT = """
    annotations-prefix=S apiserver-host=S bucket-factor=S certificate-authority=S deep-inspect default-server-port=INT
    disable-catch-all disable-full-test disable-leader-election disable-svc-external-name disable-sync-events
    dynamic-configuration-retries=INT election-id=S election-ttl=DURATION enable-annotation-validation enable-metrics
    enable-ssl-chain-completion enable-ssl-passthrough enable-topology-aware-routing exclude-socket-metrics=S
    health-check-timeout=INT healthz-host=S internal-logger-address=S kubeconfig=S length-buckets=S max-buckets=INT
    maxmind-edition-ids=S maxmind-license-key=S maxmind-mirror=S maxmind-retries-count=INT maxmind-retries-timeout=DURATION
    metrics-per-host metrics-per-undefined-host monitor-max-batch-size=INT post-shutdown-grace-period=INT
    profiler-address=S profiler-port=INT profiling report-node-internal-ip-address report-status-classes size-buckets=S
    ssl-passthrough-proxy-port=INT status-port=INT status-update-interval=INT stream-port=INT sync-period=DURATION
    sync-rate-limit=S tcp-services-configmap=S time-buckets=S udp-services-configmap=S watch-namespace-selector=S
"""


def entrypoint(system: System) -> int:
    """Run the command after `dumb-init --`."""
    command = [word for word in system.argv[1:2] if word != "--"] + list(system.argv[2:])
    try:
        system.exec(command or [f"/{NAME}"])
    except SystemCallError as error:
        log(system, f"[dumb-init] {' '.join(command[:1])}: {error}")
    return 2


def wait_shutdown(system: System) -> None:
    """The `preStop` hook: stop the controller."""
    with suppress(SystemCallError):
        system.kill(1, Signal.TERM)


def main(system: System) -> None:
    """Keep the status of the Ingresses current until a signal arrives."""
    if not is_running(system):
        _start(system)
    for state in system.loop(logged=[]):
        state["logged"] = _sync(system, state["logged"])
        if next_signal(system, SYNC_SECONDS if published(system, "ready") else RETRY_SECONDS):
            return _stop(system)
    return None


def health_connection(system: System) -> None:
    """Serve a probe."""
    web.answer(system, _health)


def webhook_connection(system: System) -> None:
    """Serve an AdmissionReview."""
    web.answer(system, _review)


def _start(system: System) -> None:
    log(system, f"NGINX Ingress controller v{system.spec.application.get('version')} (simulated by cluster-viz)", 1)
    flags = startup.read_flags(system, ACTING, WITHOUT_EFFECT, system.argv[1:])
    if flags["version"]:
        system.exit(0)
    if flags["publish-service"] and flags["publish-status-address"]:
        startup.fatal(system, "flags --publish-service and --publish-status-address are mutually exclusive")
    startup.require_token(system)
    publish(system, flags=flags, ready=False)
    try:
        system.host_call("ingress/start")
    except HostCallError as error:
        startup.fatal(system, str(error))
    paths = flags["validating-webhook-certificate"], flags["validating-webhook-key"]
    if flags["validating-webhook"] and (problem := certificates.load_key_pair(system, *paths)):
        startup.fatal(system, problem)
    golang.listen(system, flags["healthz-port"], f"{NAME}/health")
    start_running(system)


def _sync(system: System, logged: list[str]) -> list[str]:
    """Log the new messages, and return all current ones. The ports open after the first success."""
    try:
        messages: list[str] = system.host_call("ingress/sync")
    except HostCallError as error:
        if [str(error)] != logged:
            startup.say(system, str(error), ERROR)
        return [str(error)]
    for message in (each for each in messages if each not in logged):
        if message.startswith("cluster-viz: "):
            log(system, from_text(message))
        else:
            startup.say(system, message)
    if not published(system, "ready"):
        _listen(system, published(system, "flags"))
    return messages


def _listen(system: System, flags: golang.Flags) -> None:
    startup.say(system, '"Starting NGINX process"')
    golang.listen(system, flags["http-port"], BUILTIN_HANDLER + PROXY_NAME)
    golang.listen(system, flags["https-port"], BUILTIN_HANDLER + PROXY_NAME, tls=True)
    if flags["validating-webhook"]:
        golang.listen(system, flags["validating-webhook"], f"{NAME}/webhook", tls=True)
    publish(system, ready=True)


def _stop(system: System) -> None:
    startup.say(system, '"Received SIGTERM, shutting down"')
    publish(system, ready=False)
    system.sleep(max(published(system, "flags")["shutdown-grace-period"], 0))
    with suppress(HostCallError):
        system.host_call("ingress/stop")


def _health(system: System, request: Request) -> Response:
    if request.path == "/metrics":
        return web.text("# cluster-viz: the metrics of ingress-nginx are not simulated\n")
    if request.path != (path := published(system, "flags")["health-check-path"]):
        return web.not_found(request, (path, "/metrics"))
    if published(system, "ready"):
        return web.text("ok")
    cause = ServerReason(ReasonKind.CHECK_FAILED, "nginx-ingress-controller")
    return web.text("healthz check failed\n", 500, cause=cause)


def _review(system: System, request: Request) -> Response:
    try:
        asked = orjson.loads(to_bytes(request.body))["request"]
        uid, ingress = str(asked["uid"]), orjson.dumps(asked["object"]).decode()
        denial = system.host_call("ingress/review", ingress=ingress)
    except ValueError, LookupError, TypeError, HostCallError:
        return web.text("", 400, cause=ServerReason(ReasonKind.BAD_REQUEST, "not an AdmissionReview"))
    response: dict[str, object] = {"uid": uid, "allowed": not denial}
    if denial:
        response["status"] = {"status": "Failure", "code": 400, "reason": "BadRequest", "message": denial}
        startup.say(system, f'"invalid ingress configuration" err={denial}', ERROR)
    review = {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "response": response}
    return web.text(from_bytes(orjson.dumps(review)), kind="application/json")
