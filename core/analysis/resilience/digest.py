"""The fields of an application by which two reports are compared. Pure."""

import re
from collections.abc import Callable, Iterable

from core.analysis.incidents.changes import fields_of
from core.lib.kube.objects import Obj, key_of

# Values that can hold credentials, and those that the cluster assigns.
LEFT_OUT = re.compile(
    r"\.(env|args|command|httpHeaders|annotations|clusterIPs?|nodePort|healthCheckNodePort|volumeName|nodeName)\b"
    r"|kube-api-access"
)
VALUE_MAX = 200  # characters


def digest_of(objects: Iterable[Obj], redact: Callable[[str], str]) -> dict[str, dict[str, str]]:
    """Return the values in each object's `spec`, by path."""
    return {f"{obj['kind']}/{key_of(obj)}": _fields(obj, redact) for obj in objects}


def _fields(obj: Obj, redact: Callable[[str], str]) -> dict[str, str]:
    fields = {}
    for path, value in fields_of(obj.get("spec"), "spec").items():
        left_out = LEFT_OUT.search(path)
        if left_out and left_out[1] == "command":  # an added hook or probe still shows
            fields[path[: left_out.end()]] = "…"
        elif not left_out and value not in (None, {}, []):
            fields[path] = redact(str(value))[:VALUE_MAX]
    return fields
