"""The web process: daphne with the dashboard, and uvicorn with the Kubernetes API over TLS, in one event loop.

One loop and one process, so that one tail and one watch cache serve both ports, and the supervisor looks after one role.
Which server has which port, and what it costs: docs/decisions/0008-daphne-serves-the-dashboard.md.
"""

import asyncio
import logging
import signal
import sys
from typing import Any

import uvloop
from django.conf import settings
from django.utils.module_loading import import_string

from core.kubernetes.apiserver.http.certificates import ServerCertificate, server_certificate
from core.kubernetes.apiserver.http.serve import CannotListen, create_listener, is_ours, listen, tls_context
from core.lib.instance.peers import peers
from core.simulator import periodic
from core.simulator.engine import memory
from core.simulator.processes.daphne_server import Dashboard, put_reactor_on

GRACE = 1.0  # seconds from the first signal until connections are cut; a watch would never end by itself
LOGS = ("uvicorn.error", "daphne.server", "daphne.http_protocol", "daphne.ws_protocol", "asyncio")


def prepare_certificate() -> ServerCertificate:
    """Return the API server's certificate, after creating or renewing it if necessary."""
    public = settings.PUBLIC.origin
    return server_certificate(settings.DATA_DIR, settings.HOST, public.host if public else "")


def run_web() -> None:
    """Serve the dashboard with daphne, and the Kubernetes API over TLS with uvicorn."""
    certificate = prepare_certificate()
    application = import_string(settings.ASGI_APPLICATION)  # by name, because it belongs to a higher layer
    memory.configure()
    try:
        peers.join(settings.DATA_DIR)
    except OSError as error:
        logging.getLogger(__name__).warning("this web process cannot share limits and terminals with others: %s", error)
    periodic.start_all(periodic.WEB)
    run(application, settings.HOST, settings.WEB_PORT, settings.API_PORT, certificate)


def run(application: Any, host: str, port: int, api_port: int, certificate: ServerCertificate) -> None:
    """Serve until told to stop. A port that is taken ends the process with one sentence."""
    try:
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            put_reactor_on(runner.get_loop())
            runner.run(serve(application, host, port, api_port, certificate))
    except CannotListen as error:
        sys.exit(str(error))


async def serve(application: Any, host: str, port: int, api_port: int, certificate: ServerCertificate) -> None:
    """Open both ports, and serve until SIGINT or SIGTERM. Raises CannotListen."""
    logs = [logging.getLogger(name) for name in LOGS]
    for log in logs:
        log.addFilter(is_ours)
    is_shared = (settings.WEB_PROCESSES or 1) > 1
    pages, api = listen(host, port, is_shared=is_shared), listen(host, api_port, is_shared=is_shared)
    dashboard = Dashboard(application)
    dashboard.open(pages)
    kubernetes = create_listener(application, tls=tls_context(certificate))
    serving = asyncio.create_task(kubernetes.serve([api]))
    ending = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(number, ending.set)
    await ending.wait()
    kubernetes.stop()
    await asyncio.wait([serving, asyncio.create_task(dashboard.close(GRACE))], timeout=GRACE)
    for log in logs:
        log.disabled = True  # what is cut off from here on is no error
    kubernetes.force_exit = True
    await serving
