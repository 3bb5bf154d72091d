"""Sends Celery tasks by name, from any process. It imports neither Django nor the tasks."""

from collections.abc import Sequence

import redis
from celery import Celery
from kombu.exceptions import OperationalError  # type: ignore[import-untyped,unused-ignore]

from core.lib.instance.broker import broker_url, verified

TRANSPORT_OPTIONS = {"max_retries": 0, "socket_timeout": 2, "socket_connect_timeout": 1, "ack_emulation": False}


class TaskSender:
    """A Celery client that never waits for a missing Redis, because the sweep makes up for a lost task."""

    def __init__(self, redis_url: str) -> None:
        self._app = Celery("cluster_viz", broker=verified(broker_url(redis_url)), fixups=[], set_as_current=False)
        self._app.conf.update(broker_transport_options=TRANSPORT_OPTIONS, task_publish_retry=False)

    def send(self, task: str, arguments: Sequence[int | str], queue: str) -> None:
        """Put a task on a queue. Raises RedisError."""
        try:
            self._app.send_task(task, arguments, queue=queue, ignore_result=True, declare=[])
        except OperationalError as error:
            raise redis.ConnectionError(str(error)) from error
