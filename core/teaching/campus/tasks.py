"""The Celery task that sends scores. The sweep queues it while a platform is due."""

import threading

from django.db import connection

from core.lib.instance.broker import SEND_SCORES
from core.simulator.processes.celery_app import app

_running = threading.Lock()


@app.task(name=SEND_SCORES)
def send_scores() -> None:
    """Deliver in a thread, because a worker has one process, and a slow platform must not stop its clusters."""
    if _running.acquire(blocking=False):
        threading.Thread(target=_deliver, name="scores", daemon=True).start()


def _deliver() -> None:
    try:
        from core.teaching.campus import outbox  # a worker without a platform never loads the labs

        outbox.deliver_due()
    finally:
        _running.release()
        connection.close()
