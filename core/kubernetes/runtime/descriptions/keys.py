"""The keys of a description, each with its type."""

import re
from typing import Any

from core.kubernetes.runtime.catalog import entry_named
from core.kubernetes.runtime.descriptions.values import (
    InvalidValue,
    Type,
    flag,
    fraction,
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
from core.kubernetes.runtime.descriptions.variables import or_variable
from core.kubernetes.runtime.layers import base_layer
from core.lib.kube import rates
from core.lib.kube.aliases import CONTROLLERS
from core.linux.kernel.inodes import DIRECTORY
from core.linux.programs.servers.calls import SCHEMES
from core.linux.programs.servers.page_html import COLORS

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


def _original(value: Any) -> str:
    if text(value) not in CONTROLLERS and not entry_named(value):
        raise InvalidValue('must be "ingress", "gateway", or an image of the catalog without a tag')
    return str(value)


def _variable_value(value: Any) -> str:
    return str(value) if type(value) is int else text(value)


def _rate(value: Any) -> list[list[float]]:
    if not (stages := rates.parse_rate(str(value))):
        raise InvalidValue(f"must be {rates.EXPECTED}")
    return stages


VARIABLE = matching(r"[A-Za-z_][\w.-]*", "the name of an environment variable")
USER = matching(r"\d{1,9}(:\d{1,9})?|[a-z_][a-z0-9_-]{0,31}", 'a user such as "1000", "1000:1000" or "app"')
EXIT_CODE = matching(r"[1-9]\d?|1\d\d|2[0-4]\d|25[0-5]", "an exit code from 1 to 255")

URL = matching(
    rf"(?:(?:{'|'.join(SCHEMES)})://|\$)[!-~]{{1,500}}", f"a URL that starts with {'://, '.join(SCHEMES)}://"
)

METHOD = one_of("GET", "POST", "PUT", "PATCH", "DELETE")

REQUEST: dict[str, Type] = {
    "url": URL,
    "method": METHOD,
    "command": matching(r"\w[ -~]{0,500}", 'a Redis command such as "GET cart"'),
    "timeout": or_variable(seconds(3600, 0.001)),
    "retries": or_variable(whole(0, 10)),
    "backoff": or_variable(seconds(60)),
    "connections": or_variable(whole(0, 10_000)),
}
LOAD: dict[str, Type] = {
    "rate": or_variable(_rate),
    "users": or_variable(whole(0, 100_000)),
    "share": fraction,
    "pause": or_variable(seconds(3600)),
}


def _request(keys: dict[str, Type], value: Any) -> dict[str, Any]:
    request: dict[str, Any] = table(REQUEST | keys, required=("url",))(value)
    for key, scheme in (("method", "http"), ("command", "redis")):
        if key in request and not request["url"].startswith((scheme, "$")):
            raise InvalidValue(f"has no effect unless the URL starts with {scheme}://", key)
    return request


def _call(value: Any) -> dict[str, Any]:
    return _request({"optional": or_variable(flag), "times": whole(1, 20)}, value)


def _load(value: Any) -> dict[str, Any]:
    load = _request(LOAD, value)
    if ("rate" in load) == ("users" in load):
        raise InvalidValue('needs either the key "rate" or the key "users"')
    for key in ("pause", "share"):
        if key in load and "rate" in load:
            raise InvalidValue('has no effect without "users"', key)
    return load


PAGE = table({"title": text, "text": text, "items": list_of(text), "color": one_of(*COLORS)})

RESPONSE: dict[str, Type] = {
    "path": text,
    "method": METHOD,
    "tag": text,
    "if_env": VARIABLE,
    "after": seconds(DAY),
    "after_requests": whole(0, 10**9),
    "status": whole(200, 599),
    "type": text,
    "body": text,
    "page": PAGE,
    "cpu": or_variable(seconds(60)),
    "delay": or_variable(seconds(3600)),
    "calls": list_of(_call),
    "run": text,
    "status_by_exit_code": map_of(EXIT_CODE, whole(200, 599)),
    "quiet": flag,
}


def _response(value: Any) -> dict[str, Any]:
    response: dict[str, Any] = table(RESPONSE)(value)
    if "status_by_exit_code" in response and "run" not in response:
        raise InvalidValue('has no effect without "run"', "status_by_exit_code")
    return response


IMAGE: dict[str, Type] = {
    "tags": list_of(text),
    "logins": list_of(text),
    "behaves_as": _original,
    "required": list_of(text),
    "env": map_of(VARIABLE, _variable_value),
    "user": USER,
    "files": map_of(_file_path, text),
    "commands": list_of(_command),
    "script": text,
    "takes_args": flag,
    "distroless": flag,
    "memory": mebibytes,
    "memory_growth": mebibytes,
    "on_sigterm": one_of("exit", "drain", "ignore"),
    "start_cpu": seconds(3600),
    "start_seconds": seconds(DAY),
    "ports": list_of(whole(1, 65535)),
    "port_env": VARIABLE,
    "log": list_of(text),
    "access_log": text,
    "responses": list_of(_response),
    "page": PAGE,
    "workers": or_variable(whole(1, 10_000)),
    "queue": or_variable(whole(0, 100_000)),
    "keepalive_requests": or_variable(whole(0, 10**9)),
    "request_memory": mebibytes,
    "load": list_of(_load),
}

OF_REGISTRY = ("tags", "logins")
"""The keys that a tag cannot override."""
OF_ALIAS = (*OF_REGISTRY, "behaves_as", "env", "files", "by_tag")
"""The keys that have an effect on an image that behaves as another."""
OF_SERVER = (
    "start_cpu",
    "start_seconds",
    "ports",
    "port_env",
    "log",
    "access_log",
    "responses",
    "page",
    "workers",
    "queue",
    "keepalive_requests",
    "request_memory",
    "load",
)
"""The keys that have no effect unless the server runs."""
OVERRIDE = {key: kind for key, kind in IMAGE.items() if key not in OF_REGISTRY}
DESCRIPTION = table(IMAGE | {"by_tag": map_of(text, table(OVERRIDE))})
