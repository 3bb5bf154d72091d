"""The log formats of the control plane: klog for Kubernetes, and zap's JSON for etcd."""

from collections.abc import Mapping

import orjson

from core.linux.kernel.encoding import from_bytes, to_text
from core.linux.programs.servers.lifecycle import format_time

INFO, WARNING, ERROR, FATAL = "info", "warn", "error", "fatal"


def klog(time: float, level: str, source: str, message: str) -> str:
    """Return a line such as `I0102 15:04:05.000000       1 server.go:150] Version: v1.37.0`."""
    return f"{level[0].upper()}{format_time(time, '%m%d %H:%M:%S.%f')}       1 {source}] {message}"


def structured(message: str, /, **values: object) -> str:
    """Return a message of klog's structured format. Strings are quoted."""
    pairs = (f"{name}={_quoted(value) if isinstance(value, str) else value}" for name, value in values.items())
    return " ".join([_quoted(message), *pairs])


def zap(time: float, level: str, source: str, message: str, values: Mapping[str, str | int] | None = None) -> str:
    """Return a line of etcd's log. The strings and the result are byte strings."""
    line = {"level": level, "ts": format_time(time, "%Y-%m-%dT%H:%M:%S.%fZ"), "caller": source, "msg": message}
    fields = {
        name: to_text(each) if isinstance(each, str) else each for name, each in {**line, **(values or {})}.items()
    }
    return from_bytes(orjson.dumps(fields))


def _quoted(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
