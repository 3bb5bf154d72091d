"""The time record: what the API server stores with an object, mostly about its timestamps, and never shows to a client.

The record is JSON text in `metadata.selfLink`. Kubernetes has not filled that field since 1.20 and ignores it in requests,
so a stored object stays valid for its schema and for cluster files, and the record is versioned together with its object.
Few objects have a record. An imported file can hold any text in the field, so an unreadable record counts as empty.
"""

from dataclasses import dataclass, field

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.times import is_timestamp

FIELD = "selfLink"

ClientTimes = dict[str, tuple[str, str]]
"""Path of a field → its stored value in cluster time, and the value that the client wrote."""


@dataclass(frozen=True, slots=True)
class TimeRecord:
    """
    client_times   the timestamps that clients wrote; an entry applies as long as its field has the stored value
    tainted        `key=value` of a Node's NoExecute taint → when it was added, if its `timeAdded` says otherwise
    encryption_key   the ID of the key that the object is encrypted with at rest
    overwritten    fields of the object as they were before a client wrote them (`overwritten.py`)
    is_adopted     the Pod has a controller that did not create it
    is_miscounted  the Job has counted a Pod that a client marked as finished
    """

    client_times: ClientTimes = field(default_factory=dict)
    tainted: dict[str, str] = field(default_factory=dict)
    encryption_key: str = ""
    overwritten: Obj = field(default_factory=dict)
    is_adopted: bool = False
    is_miscounted: bool = False


def record_of(obj: Obj) -> TimeRecord:
    """Return the record of a stored object, or an empty one."""
    if FIELD not in obj["metadata"]:
        return TimeRecord()
    try:
        found = orjson.loads(obj["metadata"][FIELD])
        times = {path: (stored, written) for path, (stored, written) in found["client_times"].items()}
        stamps = [*found["tainted"].values(), *(written for _, written in times.values())]
        record = TimeRecord(
            times,
            found["tainted"],
            str(found.get("encryption_key", "")),
            dict(found.get("overwritten", ())),
            "is_adopted" in found,
            "is_miscounted" in found,
        )
        return record if all(map(is_timestamp, stamps)) else TimeRecord()
    except ValueError, TypeError, KeyError, AttributeError:
        return TimeRecord()


def encryption_key_of(obj: Obj) -> str:
    """Return the key ID of a stored object, or an empty string if it is not encrypted."""
    return record_of(obj).encryption_key if FIELD in obj["metadata"] else ""


def set_record(obj: Obj, record: TimeRecord) -> None:
    """Replace the record of `obj`, in place."""
    if (
        record.client_times
        or record.tainted
        or record.encryption_key
        or record.overwritten
        or record.is_adopted
        or record.is_miscounted
    ):
        fields: Obj = {"client_times": record.client_times, "tainted": record.tainted}
        if record.encryption_key:
            fields["encryption_key"] = record.encryption_key
        if record.overwritten:
            fields["overwritten"] = record.overwritten
        if record.is_adopted:
            fields["is_adopted"] = True
        if record.is_miscounted:
            fields["is_miscounted"] = True
        obj["metadata"][FIELD] = orjson.dumps(fields, option=orjson.OPT_SORT_KEYS).decode()
    else:
        obj["metadata"].pop(FIELD, None)


def without_record(obj: Obj) -> Obj:
    """Return `obj` itself if it has no record, or else a shallow copy without it."""
    if FIELD not in obj.get("metadata", ()):
        return obj
    return obj | {"metadata": {name: value for name, value in obj["metadata"].items() if name != FIELD}}
