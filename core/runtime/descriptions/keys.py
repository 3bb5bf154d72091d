"""The keys of a description, each with its type."""

import re
from typing import Any

from core.kernel.inodes import DIRECTORY
from core.runtime.descriptions.values import InvalidValue, Type, list_of, map_of, seconds, table, text, whole
from core.runtime.layers import base_layer

BASE = "alpine"
FILE_PATH = re.compile(r"(?!/(?:dev|proc|sys|var/run|var/lock)/)(?:/[\w-][\w.-]{0,99}){1,16}", re.ASCII)


def _file_path(value: Any) -> str:
    existing = base_layer(BASE, "").tree.get(value)
    if not FILE_PATH.fullmatch(value) or (existing is not None and existing.kind == DIRECTORY):
        raise InvalidValue("must be the absolute path of a file")
    return str(value)


RESPONSE: dict[str, Type] = {
    "path": text,
    "tag": text,
    "status": whole(200, 599),
    "type": text,
    "body": text,
    "delay": seconds(3600),
}

IMAGE: dict[str, Type] = {
    "tags": list_of(text),
    "logins": list_of(text),
    "required": list_of(text),
    "files": map_of(_file_path, text),
    "ports": list_of(whole(1, 65535)),
    "log": list_of(text),
    "responses": list_of(table(RESPONSE)),
}
