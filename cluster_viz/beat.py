"""Celery's beat, in a process that loads no Django: it only puts the sweep on the queue every few seconds.

`python -m cluster_viz.beat`. Half the memory of a beat that imports the tasks it names.
"""

import os
import socket
from functools import cached_property
from typing import Any

import redis
from celery import Celery
from celery.beat import PersistentScheduler, ScheduleEntry

from cluster_viz import paths, settings, titles
from cluster_viz.broker import SWEEP_MARK, verified

SWEEP = "core.processes.tasks.sweep"
SWEEP_EVERY = 3.0  # wall seconds
SENDER = "sweep:sender"  # the key that names the beat that sent the last sweep, for one period
MARK_SECONDS = 8  # the longest that the mark of a lost sweep holds back the next one


class SweepScheduler(PersistentScheduler):
    """Sends no sweep while one is waiting, or if another beat has just sent one. So each machine can run a beat.

    Celery's `expires` would compare the clocks of two machines instead.
    """

    @cached_property
    def sender(self) -> bytes:
        """The name of this beat."""
        return f"{socket.gethostname()}:{os.getpid()}:{id(self)}".encode()

    @cached_property
    def server(self) -> redis.Redis:
        """Where the mark is kept."""
        return redis.Redis.from_url(settings.REDIS_URL, socket_timeout=2, socket_connect_timeout=1)

    def apply_entry(self, entry: ScheduleEntry, producer: Any = None) -> None:
        """Send the sweep if its mark is new. While Redis is away, there is no queue to send it to either."""
        try:
            if self.server.get(SENDER) not in (None, self.sender):
                return
            if is_new := self.server.set(SWEEP_MARK, 1, nx=True, ex=MARK_SECONDS):
                self.server.set(SENDER, self.sender, px=int(SWEEP_EVERY * 1000))
        except redis.RedisError:
            return
        if is_new:
            super().apply_entry(entry, producer)


os.environ.pop("DJANGO_SETTINGS_MODULE", None)  # its presence makes Celery load Django
app = Celery("cluster_viz", broker=verified(settings.CELERY_BROKER_URL))
app.conf.update(
    broker_connection_retry_on_startup=True,
    beat_scheduler=SweepScheduler,
    beat_schedule={
        "sweep": {
            "task": SWEEP,
            "schedule": SWEEP_EVERY,
            "options": {"queue": "control-plane"},
        },
    },
)

if __name__ == "__main__":
    titles.set_title([*paths.PYTHON_ARGUMENTS, "up", "--role", "beat"])
    app.Beat(schedule=str(settings.DATA_DIR / "beat"), loglevel="WARNING", quiet=True, pidfile=None).run()
