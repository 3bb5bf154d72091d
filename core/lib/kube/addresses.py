"""Reads the host and the port from a setting's value: a URL, `host:port`, a host name or a connection string. Pure."""

import re
from typing import NamedTuple

PORT_MAX = 65535
VALUE_MAX = 2048  # characters in which to look for an address
WEB_PORTS = {"http": 80, "https": 443, "ws": 80, "wss": 443}
STORE_PORTS = {
    "postgres": 5432,
    "mysql": 3306,
    "mariadb": 3306,
    "wordpress_db": 3306,
    "pma_host": 3306,  # phpMyAdmin
    "mongo": 27017,
    "redis": 6379,
    "valkey": 6379,
    "amqp": 5672,
    "rabbit": 5672,
    "kafka": 9092,
    "nats": 4222,
    "memcache": 11211,
    "sqlserver": 1433,
    "mssql": 1433,
    "cassandra": 9042,
    "elastic": 9200,
}
"""The usual port of a database or broker, by a word in its URL scheme or in the name of its variable."""

HOST = r"(?P<host>[A-Za-z0-9_][A-Za-z0-9_.-]*+)"
PORT = r"(?P<port>[0-9]{1,5})(?![0-9])"
URL = re.compile(rf"(?P<scheme>[A-Za-z][\w+.:-]{{0,40}})://(?:\S*@)?{HOST}(?::{PORT})?(?=[/?;,\s\"']|$)")
GO_DSN = re.compile(rf"@tcp\({HOST}(?::{PORT})?\)")
HOST_KEY = re.compile(rf"(?:^|[; ])(?:host|server|data source) ?= ?(?:tcp:)?{HOST}(?:[,:]{PORT})?", re.IGNORECASE)
PORT_KEY = re.compile(rf"(?:^|[; ])port ?= ?{PORT}", re.IGNORECASE)
PLAIN = re.compile(rf"{HOST}(?::{PORT})?(?=[/,]|$)")


class Address(NamedTuple):
    """A server's address. `port` is 0 and `scheme` is empty if the value has none."""

    host: str
    port: int = 0
    scheme: str = ""

    @property
    def usual_port(self) -> int:
        """The port that the value names, or else that of its scheme, or else 0."""
        return self.port or WEB_PORTS.get(self.scheme) or store_port(self.scheme)


def address_in(value: str) -> Address | None:
    """Return the first address of a value, or None if it has none."""
    text = value[:VALUE_MAX].strip().strip("\"'")
    found = URL.match(text) or GO_DSN.search(text) or HOST_KEY.search(text) or PLAIN.match(text)
    if found is None:
        return None
    separate = PORT_KEY.search(text)
    port = found["port"] or (separate["port"] if separate else "")
    scheme = found.groupdict().get("scheme") or ""
    return Address(found["host"].lower(), port_in(port), scheme.lower())


def port_in(value: str) -> int:
    """Return the port that a value is, or 0. A Service link has the form `tcp://10.96.0.7:5432`."""
    digits = value.strip().rpartition(":")[2]
    is_number = digits.isascii() and digits.isdecimal() and len(digits) <= len(str(PORT_MAX))
    return int(digits) if is_number and int(digits) <= PORT_MAX else 0


def store_port(name: str) -> int:
    """Return the usual port of the database or broker that a name mentions, or 0."""
    return next((port for word, port in STORE_PORTS.items() if word in name.lower()), 0)
