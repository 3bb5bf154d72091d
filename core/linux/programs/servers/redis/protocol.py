"""The Redis protocol (RESP 2). A reply is a `Status`, a `RedisError`, a string, a number, None or a list of replies."""

import re
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.limits import BYTES_PER_UNIT, STRING_MAX

Reply = Any
MESSAGE_MAX, DEPTH_MAX, READS_MAX = 2 << 20, 8, 256
PIECE_MIN = 16 << 10  # bytes; a process replays its reads whenever it wakes, so it must not collect many small ones
HEADER = re.compile(r"([:$*])(-?[0-9]{1,19})")
WORD = re.compile(r"""[ \t]*+(?:"((?:[^"\\]|\\.)*+)"|'([^']*+)'|([^ \t"'][^ \t]*+))(?![^ \t])""")


class Status(str):
    """A short reply, such as OK."""


class RedisError(Exception):
    """An error reply, which starts with its kind."""


class Incomplete(Exception):
    """More data has to arrive. The message cannot end before the position `end`."""

    def __init__(self, end: int = 0) -> None:
        self.end = end


OK = Status("OK")


def encode(reply: Reply) -> str:
    """Return a reply as it is sent. A command is a list of strings."""
    if isinstance(reply, Status | RedisError):
        return ("+" if isinstance(reply, Status) else "-") + re.sub("[\r\n]", " ", str(reply)) + "\r\n"
    if isinstance(reply, list):
        return f"*{len(reply)}\r\n" + "".join(map(encode, reply))
    if isinstance(reply, str):
        return f"${len(reply)}\r\n{reply}\r\n"
    return "$-1\r\n" if reply is None else f":{int(reply)}\r\n"


def decode(data: str, start: int = 0, depth: int = 0) -> tuple[Reply, int]:
    """Return the reply at `start` and where it ends. Raises Incomplete, or RedisError if it is malformed."""
    if (end := data.find("\r\n", start)) < 0:
        raise Incomplete
    line, start = data[start:end], end + 2
    if line[:1] in ("+", "-"):
        return (Status if line[0] == "+" else RedisError)(line[1:]), start
    if (found := HEADER.fullmatch(line)) is None or depth > DEPTH_MAX:
        raise RedisError(f'Protocol error, got "{line[:1]}" as reply type byte')
    kind, number = found[1], int(found[2])
    if kind == ":" or number < 0:
        return number if kind == ":" else None, start
    if kind == "$":
        if len(data) < start + number + 2:
            raise Incomplete(start + number + 2)
        return data[start : start + number], start + number + 2
    items = []
    for _ in range(number):
        item, start = decode(data, start, depth + 1)
        items.append(item)
    return items, start


def decode_command(data: str) -> tuple[list[str], int]:
    """Return the first command, which may also be a plain line, and where it ends. Raises as `decode` does."""
    if data.startswith("*"):
        words, end = decode(data)
        if not isinstance(words, list) or not all(isinstance(word, str) for word in words):
            raise RedisError("Protocol error: expected '$'")
        return words, end
    if (end := data.find("\n")) < 0:
        raise Incomplete
    return split_words(data[:end].removesuffix("\r")), end + 1


def split_words(line: str) -> list[str]:
    """Split a line at spaces outside quotes. Raises RedisError."""
    words, position, line = [], 0, line.rstrip(" \t")
    while position < len(line):
        if (found := WORD.match(line, position)) is None:
            raise RedisError("Protocol error: unbalanced quotes in request")
        word, position = found[found.lastindex or 0], found.end()
        words.append(re.sub(r"\\(.)", lambda each: each[1].replace("n", "\n"), word) if found.lastindex == 1 else word)
    return words


def read_more(system: System, fd: int, missing: int, timeout: float | None = None) -> str:
    """Return the next piece, or enough pieces for `missing` bytes, so that a long string is parsed only once."""
    pieces: list[str] = []
    while piece := system.read(fd, STRING_MAX, timeout=timeout):
        pieces.append(piece)
        missing -= len(piece)
        if missing <= 0 or len(piece) < PIECE_MIN:
            break
    return "".join(pieces)


def call(system: System, fd: int, words: list[str], timeout: float | None = None) -> Reply:
    """Send a command and return its reply. Raises SystemCallError, or RedisError if no reply arrives."""
    system.write(encode(words), fd)
    data, end = "", 0
    for _ in range(READS_MAX):
        if len(data) > STRING_MAX or not (piece := read_more(system, fd, end - len(data), timeout)):
            break
        data += piece
        system.work(len(data) // BYTES_PER_UNIT + data.count("\n") // 16)
        if data.startswith("HTTP/") and (notice := data.partition("\r\n\r\ncluster-viz: ")[2]):
            raise RedisError(f"cluster-viz: {notice}")
        try:
            return decode(data)[0]
        except Incomplete as incomplete:
            end = min(incomplete.end, STRING_MAX)
    raise RedisError("Server closed the connection")
