"""The frames in which a stream travels through Redis lists.

A web process appends to the list of the cluster and wakes its worker. The worker appends to the list of the web
process. Each side sends at most WINDOW bytes that the other has not acknowledged. Frames are numbered, so a frame that
Redis has lost ends its stream instead of corrupting it.
"""

import struct
from dataclasses import asdict
from enum import IntEnum
from typing import NamedTuple, Self

import orjson

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import Attach, Channel, Dial, Exec, ExternalDial, Login, PortForward, Preview, Target

PING_EVERY = 3.0  # wall seconds
SILENCE_MAX = 30.0  # wall seconds without a frame, after which a side gives the stream up
WORKER_LIST = "streams:cluster:"
LIST_SECONDS = 60  # after which Redis drops a list that nobody reads
HEAD = struct.Struct("!8sIIBI")
TARGETS = {kind.__name__: kind for kind in (Attach, Channel, Dial, Exec, ExternalDial, Login, PortForward, Preview)}
WORKER_LOST = "cluster-viz: the stream ended because the cluster was stepped, reset or deleted, or its worker restarted"


class Kind(IntEnum):
    """What a frame means."""

    OPEN = 0  # the payload is the target; in the reply, it is empty or holds the error
    DATA = 1  # `value` is the channel
    ACK = 2  # `value` bytes were consumed. With 0, the frame only shows that the sender is alive
    CLOSE_INPUT = 3
    END = 4  # from the worker, the payload is the End


class Frame(NamedTuple):
    """`client` identifies the web process, and `stream` a stream of it. `number` counts the sender's frames in it."""

    client: bytes
    stream: int
    number: int
    kind: Kind
    value: int = 0
    payload: bytes = b""

    def encode(self) -> bytes:
        """Return the frame as an item of a list."""
        return HEAD.pack(*self[:5]) + self.payload

    @classmethod
    def decode(cls, item: bytes) -> Self:
        """Return the frame that `encode` turned into `item`."""
        client, stream, number, kind, value = HEAD.unpack_from(item)
        return cls(client, stream, number, Kind(kind), value, item[HEAD.size :])


def worker_list(cluster_id: int) -> str:
    """Return the key of the frames for a cluster's worker."""
    return f"{WORKER_LIST}{cluster_id}"


def client_list(client: bytes) -> str:
    """Return the key of the frames for a web process."""
    return f"streams:client:{client.hex()}"


def encode_target(target: Target) -> bytes:
    """Return the payload of an OPEN frame."""
    return orjson.dumps([type(target).__name__, asdict(target)])


def decode_target(payload: bytes) -> Target:
    """Return the target of an OPEN frame."""
    kind, fields = orjson.loads(payload)
    if "command" in fields:
        fields["command"] = tuple(fields["command"])
    if "ports" in fields:
        fields["ports"] = tuple(map(tuple, fields["ports"]))
    target: Target = TARGETS[kind](**fields)
    return target


def encode_error(error: ApiError) -> bytes:
    """Return the payload that refuses an OPEN frame."""
    return orjson.dumps(
        {"message": error.message, "code": error.code, "reason": error.reason, "details": error.details}
    )


def decode_error(payload: bytes) -> ApiError:
    """Return the error that refused an OPEN frame."""
    return ApiError(**orjson.loads(payload))
