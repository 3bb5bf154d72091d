"""JSON for responses, with the exact bytes of Go's encoder where clients compare bytes.

A Go client keeps the `data` of a ControllerRevision as raw bytes. To find the current revision of a DaemonSet or a
StatefulSet, it encodes the template itself and compares: keys sorted, and the characters of HTML escaped.
"""

from typing import Any

import orjson

from core.lib.kube.objects import Obj

REVISION, REVISIONS = "ControllerRevision", "ControllerRevisionList"
ESCAPES = tuple((character.encode(), rb"\u%04x" % ord(character)) for character in "<>&\u2028\u2029")


def dumps(obj: Any, option: int = 0) -> bytes:
    """Encode an object, a list of objects or a watch event. `option` is orjson's."""
    exact = _with_sorted_data(obj) if isinstance(obj, dict) else None
    if exact is None:
        return orjson.dumps(obj, option=option)
    text = orjson.dumps(exact, option=option)
    for character, escape in ESCAPES:
        text = text.replace(character, escape)
    return text


def _with_sorted_data(obj: Obj) -> Obj | None:
    """None unless it holds ControllerRevisions."""
    kind = obj.get("kind")
    if kind is not None and obj.get("apiVersion") != "apps/v1":  # a custom resource can have the same kind
        return None
    if kind == REVISION:
        return _revision(obj)
    if kind == REVISIONS:
        return obj | {"items": [_revision(item) for item in obj["items"]]}
    if kind is None and isinstance(inner := obj.get("object"), dict) and inner.get("kind") == REVISION:
        return obj | {"object": _revision(inner)}
    return None


def _revision(revision: Obj) -> Obj:
    """Only a template patch is sorted: any other data keeps the order in which its client wrote it."""
    text = orjson.dumps(revision.get("data"), option=orjson.OPT_SORT_KEYS)
    return revision | {"data": orjson.loads(text)} if b'"$patch":"replace"' in text else revision
