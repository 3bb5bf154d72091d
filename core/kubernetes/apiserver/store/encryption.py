"""Encryption at rest: records the key that an object is written with, and refuses to read an object without that key."""

from collections.abc import Iterable
from dataclasses import replace

from core.kubernetes.apiserver.configuration import Configuration
from core.lib.apimachinery.serverconfig.encryption import IDENTITY, keys_for, read_error
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import Resource
from core.lib.kube.timerecord import encryption_key_of, record_of, set_record

UNREADABLE = "Internal error occurred: {error} (cluster-viz: only here, kubelets and controllers still see the object)"


def record_key(configuration: Configuration, row: Resource, obj: Obj) -> None:
    """Record the current write key in `obj`. So an update that changes nothing else still re-encrypts the object."""
    if configuration.node:
        key = next(iter(keys_for(configuration.encryption, row)), IDENTITY)
        if key != encryption_key_of(obj):
            set_record(obj, replace(record_of(obj), encryption_key=key))


def check_readable(configuration: Configuration, row: Resource, objects: Iterable[Obj], *, in_list: bool) -> None:
    """Raise an internal error if the API server lacks the key of one of the objects."""
    keys = keys_for(configuration.encryption, row)
    for obj in objects:
        if error := read_error(keys, encryption_key_of(obj)):
            if in_list:
                error = f'unable to transform key "{row.storage_key(*key_of(obj))}": {error}'
            raise ApiError(UNREADABLE.format(error=error))
