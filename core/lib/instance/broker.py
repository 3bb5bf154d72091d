"""What Celery's workers and beat share about the broker. Imports neither Django nor Celery."""

from urllib.parse import parse_qsl, urlencode, urlsplit

SHARED_QUEUE = "workers"  # every worker consumes it, besides a queue of its own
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
    parts = urlsplit(redis_url)
    options = dict(parse_qsl(parts.query))
    database = options.pop("db", None)  # kombu does not read this option
    if parts.scheme == "unix":
        query = urlencode(options | ({"virtual_host": database} if database else {}))
        return f"redis+socket://{parts.netloc}{parts.path}?{query}".removesuffix("?")
    return parts._replace(path=f"/{database}", query=urlencode(options)).geturl() if database else redis_url


def channel_prefix(redis_url: str) -> str:
    """Return the prefix of an instance's Pub/Sub channels.

    The database number separates the keys of instances on one server, but Redis shares channels among all databases.
    """
    parts = urlsplit(redis_url)
    in_path = "" if parts.scheme == "unix" else parts.path.strip("/")
    database = dict(parse_qsl(parts.query)).get("db", in_path).lstrip("0")
    return f"cluster-viz:{database}:" if database else "cluster-viz:"
