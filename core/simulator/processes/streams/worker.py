"""The worker's end of the streams: applies the frames of web processes to a host, and makes the replies."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from time import monotonic

import orjson

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import WINDOW, End
from core.simulator.engine.loop.host import Host
from core.simulator.engine.streams.kinds import Stream
from core.simulator.processes.streams.frames import SILENCE_MAX, WORKER_LOST, Frame, Kind, decode_target, encode_error

RUN_EVERY = 0.02  # wall seconds between two runs for processes whose output a client waits for


@dataclass(slots=True)
class Served:
    """An open stream.

    received, sent   count frames;  heard  when the last one arrived
    room             bytes of output that the client accepts;  input  bytes of input that are not acknowledged
    """

    stream: Stream
    heard: float
    received: int = 1
    sent: int = 0
    room: int = WINDOW
    input: int = 0
    is_pinged: bool = False


class Relay:
    """The streams of one cluster. `send` passes frames to their web processes."""

    def __init__(self, send: Callable[[list[Frame]], None], wall: Callable[[], float] = monotonic) -> None:
        self._send = send
        self._wall = wall
        self._served: dict[tuple[bytes, int], Served] = {}
        self._replies: list[Frame] = []

    def __bool__(self) -> bool:
        return bool(self._served)

    def serve(self, host: Host, frames: Iterable[Frame] = ()) -> bool:
        """Apply `frames`, run the processes for at most one slice, and reply. Return whether work is left."""
        deadline = monotonic() + host.cluster.limits.slice / 2

        def should_stop() -> bool:
            return monotonic() > deadline

        host.streams.run_processes(should_stop)
        for frame in frames:
            self._apply(host, frame)
        for key in [key for key, served in self._served.items() if self._wall() - served.heard > SILENCE_MAX]:
            self._abort(key)
        is_done = host.streams.exchange(should_stop)
        for key, served in list(self._served.items()):
            was_full = served.stream.is_full
            self._reply(key, served)
            is_done &= not was_full or served.stream.is_full or not served.room
        self._flush()
        return not is_done

    def wall_delay(self, host: Host) -> float:
        """Return the wall seconds after which `serve` is needed again, if no frame arrives."""
        due = host.streams.next_due()
        latest = host.streams.save_delay or SILENCE_MAX
        return latest if due is None else min(max(host.cluster.wall_delay(due, host.clock.wall()), RUN_EVERY), latest)

    def abandon(self, frames: Iterable[Frame] = ()) -> None:
        """The host is gone. End its streams, and those that `frames` belong to."""
        keys = {*self._served, *(frame[:2] for frame in (*frames, *self._replies) if frame.kind != Kind.END)}
        self._served, self._replies = {}, [_lost(key) for key in keys]
        self._flush()

    def _apply(self, host: Host, frame: Frame) -> None:
        key = frame.client, frame.stream
        if frame.kind == Kind.OPEN:
            try:
                served = self._served[key] = Served(host.streams.open(decode_target(frame.payload)), self._wall())
            except ApiError as error:
                self._replies.append(Frame(*key, 0, Kind.OPEN, 0, encode_error(error)))
            else:
                self._add(key, served, Kind.OPEN)
        elif key not in self._served:
            self._replies += [] if frame.kind == Kind.END else [_lost(key)]
        elif frame.kind == Kind.END:
            self._served.pop(key).stream.close()
        elif frame.number != self._served[key].received:
            self._abort(key)
        else:
            self._receive(self._served[key], frame)

    def _receive(self, served: Served, frame: Frame) -> None:
        served.received, served.heard = served.received + 1, self._wall()
        if frame.kind == Kind.DATA:
            served.stream.write(frame.payload)
            served.input += len(frame.payload)
        elif frame.kind == Kind.ACK:
            served.room += frame.value
            served.is_pinged |= not frame.value
        else:
            served.stream.close_input()

    def _reply(self, key: tuple[bytes, int], served: Served) -> None:
        stream = served.stream
        for channel, data in stream.read(served.room):
            served.room -= len(data)
            self._add(key, served, Kind.DATA, channel, data)
        consumed = served.input - len(stream.input)
        if stream.end is not None and not stream.has_output:
            self._add(key, self._served.pop(key), Kind.END, 0, orjson.dumps(tuple(stream.end)))
        elif served.is_pinged or consumed >= WINDOW // 4:
            served.input, served.is_pinged = len(stream.input), False
            self._add(key, served, Kind.ACK, consumed)

    def _abort(self, key: tuple[bytes, int]) -> None:
        self._served.pop(key).stream.close()
        self._replies.append(_lost(key))

    def _add(self, key: tuple[bytes, int], served: Served, kind: Kind, value: int = 0, payload: bytes = b"") -> None:
        self._replies.append(Frame(*key, served.sent, kind, value, payload))
        served.sent += 1

    def _flush(self) -> None:
        replies, self._replies = self._replies, []
        if replies:
            self._send(replies)


def _lost(key: tuple[bytes, int]) -> Frame:
    return Frame(*key, 0, Kind.END, 0, orjson.dumps(tuple(End(error=WORKER_LOST))))
