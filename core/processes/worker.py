"""Running one role in this process: a Celery worker for `control-plane` or `nodes`, Celery's beat, or the web server."""

import ctypes
import gc
import os
import socket
import sys
import threading
import warnings

from celery.exceptions import SecurityWarning
from celery.signals import worker_shutting_down
from django.conf import settings
from django.utils.module_loading import import_string

from cluster_viz.celery import app
from core.apiserver.http.certificates import ServerCertificate, server_certificate
from core.engine import memory
from core.processes.heartbeats import send_heartbeats
from core.processes.lifetime import death_signal
from core.processes.placement import HEARTBEAT_EVERY, own_queue

GC_THRESHOLDS = 20_000, 20, 20
M_TRIM_THRESHOLD, M_MMAP_THRESHOLD, M_ARENA_MAX = -1, -3, -8  # <malloc.h>
# uvloop allocates 256 KiB for each read from TLS. With lower thresholds, every request would map and unmap memory.
TRIM_BYTES, MMAP_BYTES, ARENAS = 2 << 20, 1 << 20, 2


def spare_memory() -> None:
    """Leave what was imported alone from now on, look at everything rarely, and give back what was freed.

    Objects of the API are trees: counting references frees them. A full look at a hundred thousand of them took 0.1 s,
    mostly while holding some cluster's lock. glibc gives each thread an arena of its own and keeps what was freed in it: a
    tenth of the web process for nothing.
    """
    if mallopt := getattr(ctypes.CDLL(None), "mallopt", None):  # only glibc has it
        mallopt(M_ARENA_MAX, ARENAS)
        mallopt(M_TRIM_THRESHOLD, TRIM_BYTES)
        mallopt(M_MMAP_THRESHOLD, MMAP_BYTES)
    gc.collect()
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)
    memory.keep_giving_back()


def run_worker(role: str) -> None:
    """A Celery worker of one process (`--pool solo`): a cluster's caches live in one place."""
    stopping = threading.Event()
    heartbeats = threading.Thread(
        target=send_heartbeats, args=(role, death_signal(), stopping), name="broker", daemon=True
    )
    heartbeats.start()
    worker_shutting_down.connect(lambda **_: stopping.set(), weak=False)
    from core.processes import tasks  # noqa: F401  registers the tasks

    spare_memory()
    # Celery warns of root because of pickle; only JSON is accepted here.
    warnings.filterwarnings("ignore", category=SecurityWarning)
    # Made as the `celery` command makes it, without importing that command: 10 MiB, mostly of an interactive shell.
    worker = app.Worker(
        hostname=f"{role}@{socket.gethostname()}:{os.getpid()}",
        pool_cls="solo",
        concurrency=1,
        queues=[role, own_queue(role)],
        loglevel="WARNING",
        quiet=True,
        without_gossip=True,
        without_mingle=True,
        without_heartbeat=True,
    )
    worker.start()
    stopping.set()
    heartbeats.join(HEARTBEAT_EVERY)
    sys.exit(worker.exitcode)


def run_beat() -> None:
    """Replace this process with Celery's beat, which does not need Django."""
    os.execv(sys.executable, [sys.executable, "-m", "cluster_viz.beat"])


def prepare_certificate() -> ServerCertificate:
    """Return the API server's certificate, after creating or renewing it if necessary."""
    public = settings.PUBLIC.origin
    return server_certificate(settings.DATA_DIR, settings.HOST, public.host if public else "")


def run_web() -> None:
    """Serve the dashboard with daphne, and the Kubernetes API over TLS with uvicorn."""
    from core.processes.web import run

    certificate = prepare_certificate()
    application = import_string(settings.ASGI_APPLICATION)  # by name: it knows the dashboard, which is above us
    spare_memory()
    run(application, settings.HOST, settings.WEB_PORT, settings.API_PORT, certificate)


ROLES = {
    "control-plane": lambda: run_worker("control-plane"),
    "nodes": lambda: run_worker("nodes"),
    "beat": run_beat,
    "web": run_web,
}
