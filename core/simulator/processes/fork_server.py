"""A server process that imports everything once, and then forks a child for each request. `fork_client` starts it.

A child works in an in-memory database, sends its results and exits. It has limits on CPU time and memory, runs at a low
priority, and exits as soon as the client closes the connection. On a busy machine it can take long, so it sends WORKING
while it gets CPU time.
"""

import gc
import os
import resource
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterable
from multiprocessing.connection import Connection
from typing import Any

from core.lib.instance import environment
from core.lib.instance.frame_stack import call_with_reserve
from core.simulator.processes.limits import limit_self

IDLE = 900.0  # seconds without a message after which the process exits
NICE = 5
MEMORY_MAX = 4 << 30  # bytes of address space of one child
CPU_MAX = 30  # seconds of one child
WORKING = ...  # sent in place of a result
WORKING_EVERY = 2.0  # wall seconds
WORK_MIN = 0.01  # seconds of CPU time in that interval; a child that hangs uses less
DATABASE_URL = "sqlite://:memory:"
APPS = ["django.contrib.auth", "django.contrib.contenttypes", "core"]  # it serves no pages, and starts in half the time

Handler = Callable[..., Iterable[Any]]
"""Takes the items of a request, and yields its results."""


def serve(
    prepare: Callable[[], None], handler: Handler, control: socket.socket | None = None, cpu_max: int | None = None
) -> None:
    """Serve requests until the control socket is closed or has been idle for IDLE seconds.

    A server that was forked gets its socket as `control`, and any other on the command line. `cpu_max` replaces
    CPU_MAX.
    """
    control = control or socket.socket(fileno=int(sys.argv[1]))
    control.settimeout(IDLE)
    os.nice(NICE)
    call_with_reserve(set_up_django)
    call_with_reserve(prepare)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # the kernel reaps the children
    while True:
        try:
            message, sockets, _, _ = socket.recv_fds(control, 1, 1)
        except TimeoutError:
            return
        if not message:
            return
        for fd in sockets:  # a message without one only keeps the server alive
            if os.fork() == 0:
                control.close()
                call_with_reserve(serve_request, Connection(fd), handler, cpu_max)
            os.close(fd)


def set_up_django() -> None:
    """Load the models, and create their tables. Each child gets its own copy of the database with the memory."""
    gc.disable()  # importing leaves nothing for it, and a child does not live long enough
    import django
    from django.apps import apps
    from django.conf import settings
    from django.db import DEFAULT_DB_ALIAS, connection, connections

    if apps.ready:  # a fork of a web process, whose settings name the real database
        settings.DATABASES[DEFAULT_DB_ALIAS] = environment.database_url(DATABASE_URL)
        connections.settings = connections.configure_settings(settings.DATABASES)
        connections[DEFAULT_DB_ALIAS] = connections.create_connection(DEFAULT_DB_ALIAS)
    else:
        settings.INSTALLED_APPS = APPS
        django.setup()
    with connection.schema_editor() as editor:
        for model in apps.get_app_config("core").get_models():
            editor.create_model(model)
    connection.disable_constraint_checking()  # users are not copied, so a cluster's owner does not exist here


def serve_request(client: Connection, handler: Handler, cpu_max: int | None = None) -> None:
    """In a child: receive one request, send each result and then None, and exit."""
    limit_self({resource.RLIMIT_AS: MEMORY_MAX, resource.RLIMIT_CPU: cpu_max or CPU_MAX})
    code, sending = 1, threading.Lock()

    def send(message: object) -> None:
        with sending:
            client.send(message)

    try:
        request = client.recv()
        threading.Thread(target=exit_on_disconnect, args=(client, send), daemon=True).start()
        for result in handler(*request):
            send(result)
        send(None)
        code = 0
    except BaseException:
        sys.excepthook(*sys.exc_info())
    finally:
        sys.stderr.flush()
        os._exit(code)


def exit_on_disconnect(client: Connection, send: Callable[[object], None]) -> None:
    """Report progress, and exit when the client disconnects."""
    try:
        report_progress(client, send)
    finally:
        os._exit(1)


def report_progress(client: Connection, send: Callable[[object], None]) -> None:
    """Return when the client disconnects. It sends nothing after its request, so any readable event means that."""
    used = time.process_time()
    while not client.poll(WORKING_EVERY):
        before, used = used, time.process_time()
        if used - before >= WORK_MIN:
            send(WORKING)
