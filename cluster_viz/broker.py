"""What Celery's workers and beat share about the broker. Imports neither Django nor Celery."""

from urllib.parse import parse_qsl, urlencode, urlsplit

SEND_SCORES = "core.campus.tasks.send_scores"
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


def broker_url(redis_url: str) -> str:
    """Return the URL of a Redis server as Celery spells it."""
    return redis_url.replace("unix://", "redis+socket://", 1)
