"""The keys of a description, each with its type."""

import re
from typing import Any

from core.kernel.inodes import DIRECTORY
from core.runtime.descriptions.values import (
    InvalidValue,
    Type,
    list_of,
    map_of,
    matching,
    mebibytes,
    one_of,
    seconds,
    table,
    text,
    whole,
)
from core.runtime.layers import base_layer

BASE, OWN_DIRECTORY = "alpine", "/usr/local/bin"
DAY = 86_400
FILE_PATH = re.compile(r"(?!/(?:dev|proc|sys|var/run|var/lock)/)(?:/[\w-][\w.-]{0,99}){1,16}", re.ASCII)


def _file_path(value: Any) -> str:
    existing = base_layer(BASE, "").tree.get(value)
    if not FILE_PATH.fullmatch(value) or (existing is not None and existing.kind == DIRECTORY):
        raise InvalidValue("must be the absolute path of a file")
    return str(value)


def _command(value: Any) -> str:
    """Return the path of a command, which may be given by its name."""
    return _file_path(value if text(value).startswith("/") else f"{OWN_DIRECTORY}/{value}")


def _variable_value(value: Any) -> str:
    return str(value) if type(value) is int else text(value)


VARIABLE = matching(r"[A-Za-z_][\w.-]*", "the name of an environment variable")
USER = matching(r"\d{1,9}(:\d{1,9})?|[a-z_][a-z0-9_-]{0,31}", 'a user such as "1000", "1000:1000" or "app"')

RESPONSE: dict[str, Type] = {
    "path": text,
    "tag": text,
    "after": seconds(DAY),
    "after_requests": whole(0, 10**9),
    "status": whole(200, 599),
    "type": text,
    "body": text,
    "delay": seconds(3600),
    "run": text,
}

IMAGE: dict[str, Type] = {
    "tags": list_of(text),
    "logins": list_of(text),
    "required": list_of(text),
    "env": map_of(VARIABLE, _variable_value),
    "user": USER,
    "files": map_of(_file_path, text),
    "commands": list_of(_command),
    "script": text,
    "memory": mebibytes,
    "memory_growth": mebibytes,
    "on_sigterm": one_of("exit", "drain", "ignore"),
    "start_seconds": seconds(DAY),
    "ports": list_of(whole(1, 65535)),
    "log": list_of(text),
    "access_log": text,
    "responses": list_of(table(RESPONSE)),
}

OF_REGISTRY = ("tags", "logins")
"""The keys that a tag cannot override."""
OF_SERVER = ("start_seconds", "ports", "log", "access_log", "responses")
"""The keys that have no effect unless the server runs."""
OVERRIDE = {key: kind for key, kind in IMAGE.items() if key not in OF_REGISTRY}
DESCRIPTION = table(IMAGE | {"by_tag": map_of(text, table(OVERRIDE))})
