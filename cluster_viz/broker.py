"""What Celery's workers and beat share about the broker. Imports neither Django nor Celery."""

import base64
import json
import os
from urllib.parse import parse_qsl, urlencode, urlsplit

SWEEP = "core.processes.tasks.sweep"
SWEEP_EVERY = 3.0  # wall seconds
SWEEP_MARK = "wake:sweep"
"""The Redis key that says that a sweep is waiting in the queue. Beat sets it, and the sweep deletes it."""


def verified(url: str) -> str:
    """The broker URL with certificate and host name verification on for `rediss://`, unless the URL sets them itself.

    redis-py verifies both by default, but kombu verifies neither. The options go into the URL, because kombu discards
    `broker_use_ssl` when the URL has any `ssl_` option, such as `ssl_ca_certs`.
    """
    parts = urlsplit(url)
    if parts.scheme != "rediss":
        return url
    options = {"ssl_cert_reqs": "required"} | dict(parse_qsl(parts.query))
    return parts._replace(query=urlencode(options)).geturl()


def task_message(task: str, arguments: list[int | str], queue: str) -> str:
    """Return a task as it is stored in a queue in Redis: Celery's message protocol 2, in kombu's envelope.

    A script can push this text in the round trip that deduplicates the task. `send_task` needs three more round trips,
    and takes longer than a small task does. A worker that stops before it runs the task returns it to `queue`.
    """
    id, route = os.urandom(16).hex(), {"exchange": "", "routing_key": queue}
    return json.dumps(
        {
            "body": base64.b64encode(json.dumps([arguments, {}, {}]).encode()).decode(),
            "content-encoding": "utf-8",
            "content-type": "application/json",
            "headers": {"lang": "py", "task": task, "id": id, "ignore_result": True},
            "properties": {"body_encoding": "base64", "delivery_tag": id, "delivery_info": route},
        }
    )
