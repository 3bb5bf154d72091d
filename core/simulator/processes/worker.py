"""Runs a Celery worker, or Celery's beat, in this process."""

import os
import socket
import sys
import threading
import warnings

from celery.apps.worker import Worker
from celery.exceptions import SecurityWarning
from celery.signals import worker_init, worker_shutting_down
from django.db import connection

from core.lib.instance.broker import SHARED_QUEUE, SWEEP
from core.simulator import periodic
from core.simulator.engine import memory
from core.simulator.processes import tasks
from core.simulator.processes.celery_app import app
from core.simulator.processes.heartbeats import send_heartbeats
from core.simulator.processes.lifetime import death_signal
from core.simulator.processes.placement import DRIVE_TASK, HEARTBEAT_EVERY, own_queue
from core.simulator.processes.priority import lower_priority
from core.simulator.processes.request_totals import start_sharing

POSTGRESQL_NICE = 3

app.task(name=DRIVE_TASK)(tasks.drive_queue)
app.task(name=SWEEP)(tasks.sweep)


def enable_watchdog(**_: object) -> None:
    """This process is a worker, so its tasks get a time limit."""
    tasks.watchdog.enable(app.conf.task_time_limit)


worker_init.connect(enable_watchdog)
worker_init.connect(start_sharing)


class RoleWorker(Worker):
    """A worker that keeps its process title, which names the instance and the role."""

    def set_process_status(self, info: str) -> None:
        """Leave the title unchanged."""


def run_worker() -> None:
    """A Celery worker of one process (`--pool solo`): a cluster's caches live in one place."""
    if connection.vendor == "postgresql":  # with SQLite, every writer would wait for a preempted worker
        lower_priority(POSTGRESQL_NICE)  # a client's request makes many round trips, and each would wait for a core
    stopping = threading.Event()
    heartbeats = threading.Thread(target=send_heartbeats, args=(death_signal(), stopping), name="broker", daemon=True)
    heartbeats.start()
    worker_shutting_down.connect(lambda **_: stopping.set(), weak=False)
    memory.configure()
    periodic.start_all(periodic.WORKER)
    # Celery warns of root because of pickle; only JSON is accepted here.
    warnings.filterwarnings("ignore", category=SecurityWarning)
    # Made as the `celery` command makes it, without importing that command: 10 MiB, mostly of an interactive shell.
    worker = RoleWorker(
        app=app,
        hostname=f"worker@{socket.gethostname()}:{os.getpid()}",
        pool_cls="solo",
        concurrency=1,
        queues=[SHARED_QUEUE, own_queue()],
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
