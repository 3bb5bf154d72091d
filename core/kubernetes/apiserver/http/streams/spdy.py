"""The frames of SPDY/3.1 that port forwarding needs. kubectl sends them inside WebSocket messages.

The compression dictionary is a constant of the protocol, from section 2.6.10.1 of Google's "SPDY Protocol - Draft 3.1".
"""

import struct
import zlib
from collections.abc import Iterator
from typing import NamedTuple

DATA, SYN_STREAM, SYN_REPLY, RST_STREAM, PING, GOAWAY = 0, 1, 2, 3, 6, 7
FIN = 1
CONTROL, VERSION, STREAM_ID = 0x8000_0000, 3, 0x7FFF_FFFF
REFUSED_STREAM = 3
FRAME_MAX, HEADERS_MAX = 1 << 20, 16 << 10
HEAD, NUMBER = struct.Struct("!II"), struct.Struct("!I")

WORDS = (
    "options|head|post|put|delete|trace|accept|accept-charset|accept-encoding|accept-language|accept-ranges|age|a"
    "llow|authorization|cache-control|connection|content-base|content-encoding|content-language|content-length|co"
    "ntent-location|content-md5|content-range|content-type|date|etag|expect|expires|from|host|if-match|if-modifie"
    "d-since|if-none-match|if-range|if-unmodified-since|last-modified|location|max-forwards|pragma|proxy-authenti"
    "cate|proxy-authorization|range|referer|retry-after|server|te|trailer|transfer-encoding|upgrade|user-agent|va"
    "ry|via|warning|www-authenticate|method|get|status|200 OK|version|HTTP/1.1|url|public|set-cookie|keep-alive|o"
    "rigin"
)
TEXT = (
    "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505203 Non-Authoritat"
    "ive Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found5"
    "00 Internal Server Error501 Not Implemented503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct N"
    "ov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,applic"
    "ation/xml,application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf"
    "-8charset=iso-8859-1,utf-,*,enq=0."
)
DICTIONARY = b"".join(NUMBER.pack(len(word)) + word.encode() for word in WORDS.split("|")) + TEXT.encode()


class ProtocolError(Exception):
    """The client sent something that is not SPDY."""


class Frame(NamedTuple):
    """A SPDY frame. `stream` is the ID of a stream or a ping. Only SYN_STREAM has `headers`, and only DATA has `data`."""

    kind: int
    stream: int
    is_last: bool
    data: bytes
    headers: dict[str, str]


class Codec:
    """Encodes and decodes the SPDY frames of one connection. Their headers form one zlib stream in each direction."""

    def __init__(self) -> None:
        self._buffer = bytearray()
        self._inflater = zlib.decompressobj(zdict=DICTIONARY)
        self._deflater = zlib.compressobj(zdict=DICTIONARY)

    def feed(self, data: bytes) -> Iterator[Frame]:
        """Yield the frames that `data` completes. Raises ProtocolError."""
        self._buffer += data
        while len(self._buffer) >= HEAD.size:
            first, second = HEAD.unpack_from(self._buffer)
            is_last, end = bool(second >> 24 & FIN), HEAD.size + (second & 0xFF_FFFF)
            if end > FRAME_MAX or (first & CONTROL and first >> 16 & 0x7FFF != VERSION):
                raise ProtocolError
            if len(self._buffer) < end:
                return
            payload = bytes(self._buffer[HEAD.size : end])
            del self._buffer[:end]
            if not first & CONTROL:
                yield Frame(DATA, first, is_last, payload, {})
            elif (kind := first & 0xFFFF) in (SYN_STREAM, RST_STREAM, PING, GOAWAY):
                headers = self._headers(payload[10:]) if kind == SYN_STREAM else {}
                yield Frame(kind, int.from_bytes(payload[:4]) & STREAM_ID, is_last, b"", headers)

    def reply(self, stream: int) -> bytes:
        """Return the frame that accepts a stream. Send these frames in the order in which you made them."""
        no_headers = self._deflater.compress(NUMBER.pack(0)) + self._deflater.flush(zlib.Z_SYNC_FLUSH)
        return control(SYN_REPLY, NUMBER.pack(stream) + no_headers)

    def _headers(self, compressed: bytes) -> dict[str, str]:
        try:
            block = self._inflater.decompress(compressed, HEADERS_MAX)
            texts, at = [], NUMBER.size
            for _ in range(2 * NUMBER.unpack_from(block)[0]):
                end = at + NUMBER.size + NUMBER.unpack_from(block, at)[0]
                texts.append(block[at + NUMBER.size : end].decode("latin-1"))
                at = end
        except zlib.error, struct.error:
            raise ProtocolError from None
        if self._inflater.unconsumed_tail or self._inflater.eof:
            raise ProtocolError
        return dict(zip(texts[::2], texts[1::2], strict=True))


def control(kind: int, payload: bytes) -> bytes:
    """Return a control frame."""
    return HEAD.pack(CONTROL | VERSION << 16 | kind, len(payload)) + payload


def data_frame(stream: int, data: bytes, *, is_last: bool = False) -> bytes:
    """Return a frame with data of a stream."""
    return HEAD.pack(stream, is_last << 24 | len(data)) + data


def refusal(stream: int) -> bytes:
    """Return the frame that refuses a stream."""
    return control(RST_STREAM, HEAD.pack(stream, REFUSED_STREAM))


def ping(number: int) -> bytes:
    """Return a ping. A client's pings have odd numbers, and a server's even ones."""
    return control(PING, NUMBER.pack(number))
