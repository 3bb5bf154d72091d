"""Replaces secrets in stored text, also inside base64, gzip, tar and etcd snapshots. Pure.

Text is a byte string or JSON. Everything but compressed data keeps its length and its line breaks.
A stored file lacks its trailing NUL bytes, so the replacement must lack as many.
"""

import base64
import gzip
import hashlib
import re
import string
import zlib
from collections.abc import Callable
from functools import partial

import orjson

from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.programs.etcdctl import snapshot_file
from core.models.fields import dump_json, load_json

WORD_MIN = 43  # characters of the shortest secret
DEPTH_MAX = 6  # encodings inside each other
DECODED_MAX = 128 << 20  # bytes of compressed data in one cluster, and as many of distinct words
WORD_COST = 512  # bytes that a shorter word counts as

WORD_MASK = bytes(chr(code) in f"{string.ascii_letters}{string.digits}+/_.-" for code in range(256))
LINE_BREAK = r"(?:\\{1,8}r|\r)?(?:\\{1,8}n|\n) *"
MORE_LINES = rf"(?:{LINE_BREAK}[A-Za-z0-9+/=]++(?![_.: -]))*"
WORD = re.compile(rf"[A-Za-z0-9+/_.-]+(?:=+|{MORE_LINES})")
BASE64 = re.compile(rf"[A-Za-z0-9+/]{{{WORD_MIN},}}(?:{LINE_BREAK}[A-Za-z0-9+/]+)*=*")
GZIP, SNAPSHOT = "\x1f\x8b\x08", from_bytes(snapshot_file.MAGIC)
PACKED = re.compile(rf"{GZIP}|{SNAPSHOT}.{{1,100}}\n")
JSON_STRING = re.compile(r'"(?:[^"\\]++|\\.)*+"?')
CHUNK = 1 << 12
TRAILING_ZEROS = bytes(4)  # at most, of a compressed stream
TAR_BLOCK, TAR_MAGIC = 512, "ustar"
TAR_HEADER = re.compile(rf".{{124}}(?P<size>[0-7]{{11}}).{{122}}{TAR_MAGIC}.{{250}}", re.DOTALL)


class Rewriter:
    """`replace_word` gets each long word, and `replace_binary` the content of base64. Both must keep the length."""

    def __init__(self, replace_word: Callable[[str], str], replace_binary: Callable[[bytes], bytes]) -> None:
        self._replace_word = replace_word
        self._replace_binary = replace_binary
        self._words: dict[tuple[str, int], str] = {}
        self._bytes_left = self._word_bytes_left = DECODED_MAX

    @property
    def is_exhausted(self) -> bool:
        """Whether it has reached DECODED_MAX, and skips compressed data or new words."""
        return min(self._bytes_left, self._word_bytes_left) <= 0

    def in_json(self, text: str) -> str:
        """Return stored JSON with the replacements. Only a value with an archive has to be parsed."""
        if r"\u001f" in text or SNAPSHOT[:-1] in text or TAR_MAGIC in text:
            return JSON_STRING.sub(self._in_json_string, text)
        return self._in_words(text, 0)

    def _in_json_string(self, found: re.Match[str]) -> str:
        if len(found[0]) < WORD_MIN:
            return found[0]
        try:
            old = load_json(found[0])
        except orjson.JSONDecodeError:
            return found[0]
        new = self._in_text(old, 0)
        return found[0] if new == old else dump_json(new)

    def _in_text(self, text: str, depth: int) -> str:
        if depth > DEPTH_MAX:
            return text
        pieces, start = [], 0
        while header := TAR_HEADER.match(text, start):
            member, start = self._in_tar_member(header, depth)
            pieces.append(member)
        while (found := PACKED.search(text, start)) and self._bytes_left > 0:
            pieces.append(self._in_words(text[start : found.start()], depth))
            packed, start = self._in_packed(found, depth)
            pieces.append(packed)
        return "".join([*pieces, self._in_words(text[start:], depth)])

    def _in_tar_member(self, header: re.Match[str], depth: int) -> tuple[str, int]:
        """Return what replaces a file of an archive, and where it ends."""
        text, start, size = header.string, header.end(), int(header["size"], 8)
        end = start + size + -size % TAR_BLOCK
        old = text[start : start + size]
        if (new := self._in_text(old, depth + 1)) == old:
            return text[header.start() : end], end
        size += len(new) - len(old)
        missing = max(end - len(text), 0)
        return _tar_header(header[0], size) + new.ljust(size + -size % TAR_BLOCK - missing, "\0"), end

    def _in_words(self, text: str, depth: int) -> str:
        """Searching a mask is much faster than searching with WORD."""
        mask, long_word = to_bytes(text).translate(WORD_MASK), b"\1" * WORD_MIN
        pieces, end = [], 0
        while (start := mask.find(long_word, end)) >= 0 and (found := WORD.match(text, start)):
            pieces += [text[end:start], self._in_word(found[0], depth)]
            end = found.end()
        return "".join([*pieces, text[end:]]) if pieces else text

    def _in_word(self, word: str, depth: int) -> str:
        if word.islower():  # a name, a path or a digest
            return word
        if (word, depth) not in self._words and self._word_bytes_left > 0:
            self._word_bytes_left -= max(len(word), WORD_COST)
            self._words[word, depth] = BASE64.sub(partial(self._in_base64, depth), self._replace_word(word))
        return self._words.get((word, depth), word)

    def _in_base64(self, depth: int, found: re.Match[str]) -> str:
        """Try each alignment, because other letters can precede the data, such as the n of an escaped line break."""
        pieces = re.split(f"({LINE_BREAK}|=)", found[0])
        letters = "".join(pieces[::2])
        for offset in range(4):
            data = letters[offset:]
            old = base64.b64decode(data + ("", "A==", "==", "=")[len(data) % 4])
            new = to_bytes(self._in_text(from_bytes(self._replace_binary(old)), depth + 1))
            if new != old:
                encoded = letters[:offset] + base64.b64encode(new).decode()
                return _with_line_breaks(encoded, pieces) if len(new) == len(old) else encoded
        return found[0]

    def _in_packed(self, found: re.Match[str], depth: int) -> tuple[str, int]:
        """Return what replaces the gzip member or the snapshot at a match, and where it ends."""
        text, start, is_gzip = found.string, found.start(), found[0] == GZIP
        try:
            old, end = self._unpack(text, start if is_gzip else found.end())
        except zlib.error:
            return found[0], found.end()
        if (new := self._in_text(old, depth + 1)) == old:
            return text[start:end], end
        if is_gzip:
            packed = from_bytes(gzip.compress(to_bytes(new), 6, mtime=0))
        else:
            packed, end = _snapshot(found, zlib.compress(to_bytes(new)), end)
        return packed.removesuffix("\0" * (end - len(text))), end

    def _unpack(self, text: str, position: int) -> tuple[str, int]:
        """Return the content of a gzip or zlib stream, and its end. Raises zlib.error."""
        unpacker, content = zlib.decompressobj(zlib.MAX_WBITS + 32), bytearray()
        while not unpacker.eof:
            chunk = TRAILING_ZEROS if position == len(text) else to_bytes(text[position : position + CHUNK])
            self._bytes_left -= CHUNK
            if not chunk or self._bytes_left <= 0:
                raise zlib.error
            content += (unpacked := unpacker.decompress(chunk))
            self._bytes_left -= len(unpacked)
            position += len(chunk)
        return from_bytes(bytes(content)), position - len(unpacker.unused_data)


def _with_line_breaks(letters: str, pieces: list[str]) -> str:
    """Put `letters` in place of every second piece."""
    position = 0
    for index in range(0, len(pieces), 2):
        pieces[index] = letters[position : position + len(pieces[index])]
        position += len(pieces[index])
    return "".join(pieces)


def _tar_header(old: str, size: int) -> str:
    """Return a header with another size. The checksum counts its own field as spaces."""
    before, after = f"{old[:124]}{size:011o}{old[135:148]}", old[156:]
    checksum = sum(to_bytes(before + " " * 8 + after))
    return f"{before}{checksum:06o}\0 {after}"


def _snapshot(header: re.Match[str], packed: bytes, end: int) -> tuple[str, int]:
    """Return a snapshot with other content, and the end of the old one. A hash that was right stays right."""
    text, start = header.string, header.start()
    end += (start - end) % snapshot_file.PAGE
    database = to_bytes(header[0]) + packed
    database += bytes(-len(database) % snapshot_file.PAGE)
    old_hash = hashlib.sha256(to_bytes(text[start:end])).digest()
    stored_hash = to_bytes(text[end : end + snapshot_file.HASH_SIZE])
    if old_hash == stored_hash + b"\0":
        database += _page_for_nul_hash(database)
    elif old_hash != stored_hash:
        return from_bytes(database), end
    return from_bytes(database + hashlib.sha256(database).digest()), end + snapshot_file.HASH_SIZE


def _page_for_nul_hash(database: bytes) -> bytes:
    """Return an unused page with which the hash ends in NUL, because the inode appends that byte."""
    hashed, number = hashlib.sha256(database), 0
    while True:
        attempt, page = hashed.copy(), number.to_bytes(snapshot_file.PAGE)
        attempt.update(page)
        if attempt.digest().endswith(b"\0"):
            return page
        number += 1
