"""Celery's beat, which only puts the sweep on the queue every few seconds.

`python -m cluster_viz.beat` runs it without Django, in half the memory of a beat that imports the tasks that it names.
"""

import os
import socket
from contextlib import suppress
from functools import cached_property
from typing import Any

import redis
from celery import Celery
from celery.apps.beat import Beat
from celery.beat import PersistentScheduler, ScheduleEntry
from redis.commands.core import Script

from cluster_viz import settings
from core.lib.instance import paths, titles
from core.lib.instance.broker import SHARED_QUEUE, SWEEP, SWEEP_EVERY, SWEEP_MARK, verified
from core.simulator.processes.task_sender import TaskSender

SENDER = "sweep:sender"  # the key that names the beat that sent the last sweep, for one period
MARK_SECONDS = 8  # the longest that the mark of a lost sweep holds back the next one
CLAIM = f"""
local sender, mark, me, period = KEYS[1], KEYS[2], ARGV[1], ARGV[2]
if (redis.call('GET', sender) or me) == me and redis.call('SET', mark, 1, 'NX', 'EX', {MARK_SECONDS}) then
  return redis.call('SET', sender, me, 'PX', period)
end
"""


class SweepScheduler(PersistentScheduler):
    """Sends no sweep while one is waiting, or if another beat has just sent one. So each machine can run a beat.

    Celery's `expires` would compare the clocks of two machines instead.
    """

    producer: Any = None  # `apply_entry` uses its own connection, which does not wait for Redis

    @cached_property
    def sender(self) -> str:
        """The name of this beat."""
        return f"{socket.gethostname()}:{os.getpid()}:{id(self)}"

    @cached_property
    def server(self) -> redis.Redis:
        """The broker, which also keeps the mark."""
        return redis.Redis.from_url(settings.REDIS_URL, socket_timeout=2, socket_connect_timeout=1)

    @cached_property
    def _claim(self) -> Script:
        return self.server.register_script(CLAIM)

    @cached_property
    def _tasks(self) -> TaskSender:
        return TaskSender(settings.REDIS_URL)

    def adjust(self, n: float, drift: float = 0.0) -> float:
        """Sleep until the sweep is due. Celery would wake up 10 ms early, and spend that time in a busy loop."""
        return n

    def apply_entry(self, entry: ScheduleEntry, producer: Any = None) -> None:
        """Send the sweep if its mark is new. While Redis is away, there is no queue to send it to either."""
        with suppress(redis.RedisError):
            if self._claim([SENDER, SWEEP_MARK], [self.sender, int(SWEEP_EVERY * 1000)]):
                self._tasks.send(SWEEP, [], SHARED_QUEUE)


class RoleBeat(Beat):
    """A beat whose process title names the instance and the role."""

    def set_process_title(self) -> None:
        """Show the command that runs this role."""
        titles.set_title([*paths.PYTHON_ARGUMENTS, "up", "--role", "beat"])


app = Celery("cluster_viz", broker=verified(settings.CELERY_BROKER_URL), fixups=[], set_as_current=False)
app.conf.update(beat_scheduler=SweepScheduler, beat_schedule={"sweep": {"task": SWEEP, "schedule": SWEEP_EVERY}})


def main() -> None:
    """Run until a signal stops the process."""
    RoleBeat(app=app, schedule=str(settings.DATA_DIR / "beat"), loglevel="WARNING", quiet=True, pidfile=None).run()


if __name__ == "__main__":
    main()
